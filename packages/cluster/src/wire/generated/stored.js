// Generated from ../stored.proto by `npm run generate`. Do not edit.
import { decodeMessage, encodeMessage } from '@quorate/kernel';
import { MaxLengthError, message } from 'protons-runtime';
export var StoredRunningTime;
(function (StoredRunningTime) {
    let _codec;
    StoredRunningTime.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.ms != null && obj.ms !== 0)) {
                    w.uint32(8);
                    w.uint32(obj.ms);
                }
                if (obj.absences != null && obj.absences.length > 0) {
                    for (const value of obj.absences) {
                        w.uint32(18);
                        StoredAbsence.codec().encode(value, w);
                    }
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    ms: 0,
                    absences: []
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.ms = reader.uint32();
                            break;
                        }
                        case 2: {
                            if (opts.limits?.absences != null && obj.absences.length === opts.limits.absences) {
                                throw new MaxLengthError('Decode error - repeated field "absences" had too many elements');
                            }
                            obj.absences.push(StoredAbsence.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.absences$
                            }));
                            break;
                        }
                        default: {
                            reader.skipType(tag & 7);
                            break;
                        }
                    }
                }
                return obj;
            });
        }
        return _codec;
    };
    function encode(obj) {
        return encodeMessage(obj, StoredRunningTime.codec());
    }
    StoredRunningTime.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, StoredRunningTime.codec(), opts);
    }
    StoredRunningTime.decode = decode;
})(StoredRunningTime || (StoredRunningTime = {}));
export var StoredAbsence;
(function (StoredAbsence) {
    let _codec;
    StoredAbsence.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.voter != null && obj.voter !== '')) {
                    w.uint32(10);
                    w.string(obj.voter);
                }
                if ((obj.lastSession != null && obj.lastSession !== '')) {
                    w.uint32(18);
                    w.string(obj.lastSession);
                }
                if ((obj.ms != null && obj.ms !== 0)) {
                    w.uint32(24);
                    w.uint32(obj.ms);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    voter: '',
                    lastSession: '',
                    ms: 0
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.voter = reader.string();
                            break;
                        }
                        case 2: {
                            obj.lastSession = reader.string();
                            break;
                        }
                        case 3: {
                            obj.ms = reader.uint32();
                            break;
                        }
                        default: {
                            reader.skipType(tag & 7);
                            break;
                        }
                    }
                }
                return obj;
            });
        }
        return _codec;
    };
    function encode(obj) {
        return encodeMessage(obj, StoredAbsence.codec());
    }
    StoredAbsence.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, StoredAbsence.codec(), opts);
    }
    StoredAbsence.decode = decode;
})(StoredAbsence || (StoredAbsence = {}));
export var StoredUnmetVoters;
(function (StoredUnmetVoters) {
    let _codec;
    StoredUnmetVoters.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if (obj.voters != null && obj.voters.length > 0) {
                    for (const value of obj.voters) {
                        w.uint32(10);
                        w.string(value);
                    }
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    voters: []
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            if (opts.limits?.voters != null && obj.voters.length === opts.limits.voters) {
                                throw new MaxLengthError('Decode error - repeated field "voters" had too many elements');
                            }
                            obj.voters.push(reader.string());
                            break;
                        }
                        default: {
                            reader.skipType(tag & 7);
                            break;
                        }
                    }
                }
                return obj;
            });
        }
        return _codec;
    };
    function encode(obj) {
        return encodeMessage(obj, StoredUnmetVoters.codec());
    }
    StoredUnmetVoters.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, StoredUnmetVoters.codec(), opts);
    }
    StoredUnmetVoters.decode = decode;
})(StoredUnmetVoters || (StoredUnmetVoters = {}));
export var StoredDevices;
(function (StoredDevices) {
    let _codec;
    StoredDevices.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.several != null && obj.several !== false)) {
                    w.uint32(8);
                    w.bool(obj.several);
                }
                if (obj.aloneIn != null) {
                    w.uint32(16);
                    w.uint64Number(obj.aloneIn);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    several: false
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.several = reader.bool();
                            break;
                        }
                        case 2: {
                            obj.aloneIn = reader.uint64Number();
                            break;
                        }
                        default: {
                            reader.skipType(tag & 7);
                            break;
                        }
                    }
                }
                return obj;
            });
        }
        return _codec;
    };
    function encode(obj) {
        return encodeMessage(obj, StoredDevices.codec());
    }
    StoredDevices.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, StoredDevices.codec(), opts);
    }
    StoredDevices.decode = decode;
})(StoredDevices || (StoredDevices = {}));
export var StoredLoss;
(function (StoredLoss) {
    let _codec;
    StoredLoss.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.firstEpoch != null && obj.firstEpoch !== 0)) {
                    w.uint32(8);
                    w.uint64Number(obj.firstEpoch);
                }
                if ((obj.loser != null && obj.loser !== '')) {
                    w.uint32(18);
                    w.string(obj.loser);
                }
                if ((obj.winner != null && obj.winner !== '')) {
                    w.uint32(26);
                    w.string(obj.winner);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    firstEpoch: 0,
                    loser: '',
                    winner: ''
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.firstEpoch = reader.uint64Number();
                            break;
                        }
                        case 2: {
                            obj.loser = reader.string();
                            break;
                        }
                        case 3: {
                            obj.winner = reader.string();
                            break;
                        }
                        default: {
                            reader.skipType(tag & 7);
                            break;
                        }
                    }
                }
                return obj;
            });
        }
        return _codec;
    };
    function encode(obj) {
        return encodeMessage(obj, StoredLoss.codec());
    }
    StoredLoss.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, StoredLoss.codec(), opts);
    }
    StoredLoss.decode = decode;
})(StoredLoss || (StoredLoss = {}));
