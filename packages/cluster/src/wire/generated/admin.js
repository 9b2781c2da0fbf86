// Generated from ../admin.proto by `npm run generate`. Do not edit.
import { decodeMessage, encodeMessage } from '@quorate/kernel';
import { MaxLengthError, message } from 'protons-runtime';
const nothing = new Uint8Array(0);
export var AdminMessage;
(function (AdminMessage) {
    let _codec;
    AdminMessage.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if (obj.setSettings != null) {
                    w.uint32(10);
                    SetSettings.codec().encode(obj.setSettings, w);
                }
                if (obj.recover != null) {
                    w.uint32(18);
                    Recover.codec().encode(obj.recover, w);
                }
                if (obj.recoveryReply != null) {
                    w.uint32(26);
                    RecoveryReply.codec().encode(obj.recoveryReply, w);
                }
                if (obj.askSupport != null) {
                    w.uint32(34);
                    AskSupport.codec().encode(obj.askSupport, w);
                }
                if (obj.supportReply != null) {
                    w.uint32(42);
                    SupportReply.codec().encode(obj.supportReply, w);
                }
                if (obj.transfer != null) {
                    w.uint32(82);
                    Transfer.codec().encode(obj.transfer, w);
                }
                if (obj.transferReply != null) {
                    w.uint32(90);
                    TransferReply.codec().encode(obj.transferReply, w);
                }
                if (obj.askReport != null) {
                    w.uint32(162);
                    AskReport.codec().encode(obj.askReport, w);
                }
                if (obj.reportReply != null) {
                    w.uint32(170);
                    ReportReply.codec().encode(obj.reportReply, w);
                }
                if (obj.linkProbe != null) {
                    w.uint32(178);
                    LinkProbe.codec().encode(obj.linkProbe, w);
                }
                if (obj.copyRequest != null) {
                    w.uint32(242);
                    CopyRequest.codec().encode(obj.copyRequest, w);
                }
                if (obj.copyReply != null) {
                    w.uint32(250);
                    CopyReply.codec().encode(obj.copyReply, w);
                }
                if (obj.readRequest != null) {
                    w.uint32(258);
                    CopyRequest.codec().encode(obj.readRequest, w);
                }
                if (obj.askLifelines != null) {
                    w.uint32(322);
                    AskLifelines.codec().encode(obj.askLifelines, w);
                }
                if (obj.lifelineOffer != null) {
                    w.uint32(330);
                    LifelineOffer.codec().encode(obj.lifelineOffer, w);
                }
                if (obj.lifelinePair != null) {
                    w.uint32(338);
                    LifelinePair.codec().encode(obj.lifelinePair, w);
                }
                if (obj.lifelineVerdict != null) {
                    w.uint32(346);
                    LifelineVerdict.codec().encode(obj.lifelineVerdict, w);
                }
                if (obj.askHeard != null) {
                    w.uint32(562);
                    AskHeard.codec().encode(obj.askHeard, w);
                }
                if (obj.heardReply != null) {
                    w.uint32(570);
                    HeardReply.codec().encode(obj.heardReply, w);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {};
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.setSettings = SetSettings.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.setSettings
                            });
                            break;
                        }
                        case 2: {
                            obj.recover = Recover.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.recover
                            });
                            break;
                        }
                        case 3: {
                            obj.recoveryReply = RecoveryReply.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.recoveryReply
                            });
                            break;
                        }
                        case 4: {
                            obj.askSupport = AskSupport.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.askSupport
                            });
                            break;
                        }
                        case 5: {
                            obj.supportReply = SupportReply.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.supportReply
                            });
                            break;
                        }
                        case 10: {
                            obj.transfer = Transfer.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.transfer
                            });
                            break;
                        }
                        case 11: {
                            obj.transferReply = TransferReply.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.transferReply
                            });
                            break;
                        }
                        case 20: {
                            obj.askReport = AskReport.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.askReport
                            });
                            break;
                        }
                        case 21: {
                            obj.reportReply = ReportReply.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.reportReply
                            });
                            break;
                        }
                        case 22: {
                            obj.linkProbe = LinkProbe.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.linkProbe
                            });
                            break;
                        }
                        case 30: {
                            obj.copyRequest = CopyRequest.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.copyRequest
                            });
                            break;
                        }
                        case 31: {
                            obj.copyReply = CopyReply.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.copyReply
                            });
                            break;
                        }
                        case 32: {
                            obj.readRequest = CopyRequest.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.readRequest
                            });
                            break;
                        }
                        case 40: {
                            obj.askLifelines = AskLifelines.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.askLifelines
                            });
                            break;
                        }
                        case 41: {
                            obj.lifelineOffer = LifelineOffer.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.lifelineOffer
                            });
                            break;
                        }
                        case 42: {
                            obj.lifelinePair = LifelinePair.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.lifelinePair
                            });
                            break;
                        }
                        case 43: {
                            obj.lifelineVerdict = LifelineVerdict.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.lifelineVerdict
                            });
                            break;
                        }
                        case 70: {
                            obj.askHeard = AskHeard.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.askHeard
                            });
                            break;
                        }
                        case 71: {
                            obj.heardReply = HeardReply.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.heardReply
                            });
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
        return encodeMessage(obj, AdminMessage.codec());
    }
    AdminMessage.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, AdminMessage.codec(), opts);
    }
    AdminMessage.decode = decode;
})(AdminMessage || (AdminMessage = {}));
export var SetSettings;
(function (SetSettings) {
    let _codec;
    SetSettings.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.settings != null && obj.settings.byteLength > 0)) {
                    w.uint32(10);
                    w.bytes(obj.settings);
                }
                if ((obj.above != null && obj.above !== 0)) {
                    w.uint32(16);
                    w.uint64Number(obj.above);
                }
                if ((obj.cluster != null && obj.cluster !== '')) {
                    w.uint32(26);
                    w.string(obj.cluster);
                }
                if (obj.counters != null) {
                    w.uint32(82);
                    Counters.codec().encode(obj.counters, w);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    settings: nothing,
                    above: 0,
                    cluster: ''
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.settings = reader.bytes();
                            break;
                        }
                        case 2: {
                            obj.above = reader.uint64Number();
                            break;
                        }
                        case 3: {
                            obj.cluster = reader.string();
                            break;
                        }
                        case 10: {
                            obj.counters = Counters.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.counters
                            });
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
        return encodeMessage(obj, SetSettings.codec());
    }
    SetSettings.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, SetSettings.codec(), opts);
    }
    SetSettings.decode = decode;
})(SetSettings || (SetSettings = {}));
export var Counters;
(function (Counters) {
    let _codec;
    Counters.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.epoch != null && obj.epoch !== 0)) {
                    w.uint32(8);
                    w.uint64Number(obj.epoch);
                }
                if ((obj.revision != null && obj.revision !== 0)) {
                    w.uint32(16);
                    w.uint64Number(obj.revision);
                }
                if ((obj.sequence != null && obj.sequence !== 0)) {
                    w.uint32(24);
                    w.uint64Number(obj.sequence);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    epoch: 0,
                    revision: 0,
                    sequence: 0
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.epoch = reader.uint64Number();
                            break;
                        }
                        case 2: {
                            obj.revision = reader.uint64Number();
                            break;
                        }
                        case 3: {
                            obj.sequence = reader.uint64Number();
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
        return encodeMessage(obj, Counters.codec());
    }
    Counters.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, Counters.codec(), opts);
    }
    Counters.decode = decode;
})(Counters || (Counters = {}));
export var AskSupport;
(function (AskSupport) {
    let _codec;
    AskSupport.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {};
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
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
        return encodeMessage(obj, AskSupport.codec());
    }
    AskSupport.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, AskSupport.codec(), opts);
    }
    AskSupport.decode = decode;
})(AskSupport || (AskSupport = {}));
export var SupportReply;
(function (SupportReply) {
    let _codec;
    SupportReply.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if (obj.voters != null && obj.voters.length > 0) {
                    for (const value of obj.voters) {
                        w.uint32(10);
                        Support.codec().encode(value, w);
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
                            obj.voters.push(Support.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.voters$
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
        return encodeMessage(obj, SupportReply.codec());
    }
    SupportReply.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, SupportReply.codec(), opts);
    }
    SupportReply.decode = decode;
})(SupportReply || (SupportReply = {}));
export var Support;
(function (Support) {
    let _codec;
    Support.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.id != null && obj.id !== '')) {
                    w.uint32(10);
                    w.string(obj.id);
                }
                if ((obj.boot != null && obj.boot !== 0)) {
                    w.uint32(16);
                    w.uint64Number(obj.boot);
                }
                if ((obj.featureBits != null && obj.featureBits !== 0)) {
                    w.uint32(24);
                    w.uint32(obj.featureBits);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    id: '',
                    boot: 0,
                    featureBits: 0
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.id = reader.string();
                            break;
                        }
                        case 2: {
                            obj.boot = reader.uint64Number();
                            break;
                        }
                        case 3: {
                            obj.featureBits = reader.uint32();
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
        return encodeMessage(obj, Support.codec());
    }
    Support.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, Support.codec(), opts);
    }
    Support.decode = decode;
})(Support || (Support = {}));
export var AskHeard;
(function (AskHeard) {
    let _codec;
    AskHeard.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.isWaiting != null && obj.isWaiting !== false)) {
                    w.uint32(8);
                    w.bool(obj.isWaiting);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    isWaiting: false
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.isWaiting = reader.bool();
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
        return encodeMessage(obj, AskHeard.codec());
    }
    AskHeard.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, AskHeard.codec(), opts);
    }
    AskHeard.decode = decode;
})(AskHeard || (AskHeard = {}));
export var HeardReply;
(function (HeardReply) {
    let _codec;
    HeardReply.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.configurationIndex != null && obj.configurationIndex !== 0)) {
                    w.uint32(8);
                    w.uint64Number(obj.configurationIndex);
                }
                if (obj.voters != null && obj.voters.length > 0) {
                    for (const value of obj.voters) {
                        w.uint32(18);
                        w.string(value);
                    }
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    configurationIndex: 0,
                    voters: []
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.configurationIndex = reader.uint64Number();
                            break;
                        }
                        case 2: {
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
        return encodeMessage(obj, HeardReply.codec());
    }
    HeardReply.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, HeardReply.codec(), opts);
    }
    HeardReply.decode = decode;
})(HeardReply || (HeardReply = {}));
export var Transfer;
(function (Transfer) {
    let _codec;
    Transfer.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.target != null && obj.target !== '')) {
                    w.uint32(10);
                    w.string(obj.target);
                }
                if ((obj.term != null && obj.term !== 0)) {
                    w.uint32(16);
                    w.uint64Number(obj.term);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    target: '',
                    term: 0
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.target = reader.string();
                            break;
                        }
                        case 2: {
                            obj.term = reader.uint64Number();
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
        return encodeMessage(obj, Transfer.codec());
    }
    Transfer.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, Transfer.codec(), opts);
    }
    Transfer.decode = decode;
})(Transfer || (Transfer = {}));
export var TransferReply;
(function (TransferReply) {
    let _codec;
    TransferReply.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.target != null && obj.target !== '')) {
                    w.uint32(10);
                    w.string(obj.target);
                }
                if ((obj.outcome != null && obj.outcome !== '')) {
                    w.uint32(18);
                    w.string(obj.outcome);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    target: '',
                    outcome: ''
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.target = reader.string();
                            break;
                        }
                        case 2: {
                            obj.outcome = reader.string();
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
        return encodeMessage(obj, TransferReply.codec());
    }
    TransferReply.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, TransferReply.codec(), opts);
    }
    TransferReply.decode = decode;
})(TransferReply || (TransferReply = {}));
export var CopyRequest;
(function (CopyRequest) {
    let _codec;
    CopyRequest.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.copy != null && obj.copy !== '')) {
                    w.uint32(10);
                    w.string(obj.copy);
                }
                if ((obj.offset != null && obj.offset !== 0)) {
                    w.uint32(16);
                    w.uint64Number(obj.offset);
                }
                if (obj.scope != null) {
                    w.uint32(26);
                    Scope.codec().encode(obj.scope, w);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    copy: '',
                    offset: 0
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.copy = reader.string();
                            break;
                        }
                        case 2: {
                            obj.offset = reader.uint64Number();
                            break;
                        }
                        case 3: {
                            obj.scope = Scope.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.scope
                            });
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
        return encodeMessage(obj, CopyRequest.codec());
    }
    CopyRequest.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, CopyRequest.codec(), opts);
    }
    CopyRequest.decode = decode;
})(CopyRequest || (CopyRequest = {}));
export var Scope;
(function (Scope) {
    let _codec;
    Scope.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if (obj.paths != null && obj.paths.length > 0) {
                    for (const value of obj.paths) {
                        w.uint32(10);
                        w.string(value);
                    }
                }
                if ((obj.depth != null && obj.depth !== '')) {
                    w.uint32(18);
                    w.string(obj.depth);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    paths: [],
                    depth: ''
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            if (opts.limits?.paths != null && obj.paths.length === opts.limits.paths) {
                                throw new MaxLengthError('Decode error - repeated field "paths" had too many elements');
                            }
                            obj.paths.push(reader.string());
                            break;
                        }
                        case 2: {
                            obj.depth = reader.string();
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
        return encodeMessage(obj, Scope.codec());
    }
    Scope.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, Scope.codec(), opts);
    }
    Scope.decode = decode;
})(Scope || (Scope = {}));
export var CopyReply;
(function (CopyReply) {
    let _codec;
    CopyReply.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.copy != null && obj.copy !== '')) {
                    w.uint32(10);
                    w.string(obj.copy);
                }
                if ((obj.offset != null && obj.offset !== 0)) {
                    w.uint32(16);
                    w.uint64Number(obj.offset);
                }
                if ((obj.index != null && obj.index !== 0)) {
                    w.uint32(24);
                    w.uint64Number(obj.index);
                }
                if ((obj.bytes != null && obj.bytes.byteLength > 0)) {
                    w.uint32(34);
                    w.bytes(obj.bytes);
                }
                if ((obj.isLast != null && obj.isLast !== false)) {
                    w.uint32(40);
                    w.bool(obj.isLast);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    copy: '',
                    offset: 0,
                    index: 0,
                    bytes: nothing,
                    isLast: false
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.copy = reader.string();
                            break;
                        }
                        case 2: {
                            obj.offset = reader.uint64Number();
                            break;
                        }
                        case 3: {
                            obj.index = reader.uint64Number();
                            break;
                        }
                        case 4: {
                            obj.bytes = reader.bytes();
                            break;
                        }
                        case 5: {
                            obj.isLast = reader.bool();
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
        return encodeMessage(obj, CopyReply.codec());
    }
    CopyReply.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, CopyReply.codec(), opts);
    }
    CopyReply.decode = decode;
})(CopyReply || (CopyReply = {}));
export var Recover;
(function (Recover) {
    let _codec;
    Recover.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.id != null && obj.id !== '')) {
                    w.uint32(10);
                    w.string(obj.id);
                }
                if ((obj.isCancelled != null && obj.isCancelled !== false)) {
                    w.uint32(16);
                    w.bool(obj.isCancelled);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    id: '',
                    isCancelled: false
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.id = reader.string();
                            break;
                        }
                        case 2: {
                            obj.isCancelled = reader.bool();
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
        return encodeMessage(obj, Recover.codec());
    }
    Recover.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, Recover.codec(), opts);
    }
    Recover.decode = decode;
})(Recover || (Recover = {}));
export var RecoveryReply;
(function (RecoveryReply) {
    let _codec;
    RecoveryReply.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.id != null && obj.id !== '')) {
                    w.uint32(10);
                    w.string(obj.id);
                }
                if ((obj.cluster != null && obj.cluster !== '')) {
                    w.uint32(18);
                    w.string(obj.cluster);
                }
                if ((obj.epoch != null && obj.epoch !== 0)) {
                    w.uint32(24);
                    w.uint64Number(obj.epoch);
                }
                if ((obj.reason != null && obj.reason !== '')) {
                    w.uint32(34);
                    w.string(obj.reason);
                }
                if ((obj.text != null && obj.text !== '')) {
                    w.uint32(42);
                    w.string(obj.text);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    id: '',
                    cluster: '',
                    epoch: 0,
                    reason: '',
                    text: ''
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.id = reader.string();
                            break;
                        }
                        case 2: {
                            obj.cluster = reader.string();
                            break;
                        }
                        case 3: {
                            obj.epoch = reader.uint64Number();
                            break;
                        }
                        case 4: {
                            obj.reason = reader.string();
                            break;
                        }
                        case 5: {
                            obj.text = reader.string();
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
        return encodeMessage(obj, RecoveryReply.codec());
    }
    RecoveryReply.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, RecoveryReply.codec(), opts);
    }
    RecoveryReply.decode = decode;
})(RecoveryReply || (RecoveryReply = {}));
export var AskReport;
(function (AskReport) {
    let _codec;
    AskReport.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.askedAt != null && obj.askedAt !== 0)) {
                    w.uint32(9);
                    w.double(obj.askedAt);
                }
                if ((obj.probesLinks != null && obj.probesLinks !== false)) {
                    w.uint32(16);
                    w.bool(obj.probesLinks);
                }
                if (obj.hashIndex != null) {
                    w.uint32(24);
                    w.uint64Number(obj.hashIndex);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    askedAt: 0,
                    probesLinks: false
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.askedAt = reader.double();
                            break;
                        }
                        case 2: {
                            obj.probesLinks = reader.bool();
                            break;
                        }
                        case 3: {
                            obj.hashIndex = reader.uint64Number();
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
        return encodeMessage(obj, AskReport.codec());
    }
    AskReport.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, AskReport.codec(), opts);
    }
    AskReport.decode = decode;
})(AskReport || (AskReport = {}));
export var ReportReply;
(function (ReportReply) {
    let _codec;
    ReportReply.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.askedAt != null && obj.askedAt !== 0)) {
                    w.uint32(9);
                    w.double(obj.askedAt);
                }
                if ((obj.report != null && obj.report.byteLength > 0)) {
                    w.uint32(18);
                    w.bytes(obj.report);
                }
                if (obj.keys != null) {
                    w.uint32(26);
                    HashReply.codec().encode(obj.keys, w);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    askedAt: 0,
                    report: nothing
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.askedAt = reader.double();
                            break;
                        }
                        case 2: {
                            obj.report = reader.bytes();
                            break;
                        }
                        case 3: {
                            obj.keys = HashReply.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.keys
                            });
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
        return encodeMessage(obj, ReportReply.codec());
    }
    ReportReply.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, ReportReply.codec(), opts);
    }
    ReportReply.decode = decode;
})(ReportReply || (ReportReply = {}));
export var HashReply;
(function (HashReply) {
    let _codec;
    HashReply.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.index != null && obj.index !== 0)) {
                    w.uint32(8);
                    w.uint64Number(obj.index);
                }
                if (obj.hash != null) {
                    w.uint32(16);
                    w.uint64Number(obj.hash);
                }
                if ((obj.firstIndex != null && obj.firstIndex !== 0)) {
                    w.uint32(24);
                    w.uint64Number(obj.firstIndex);
                }
                if ((obj.isScanning != null && obj.isScanning !== false)) {
                    w.uint32(32);
                    w.bool(obj.isScanning);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    index: 0,
                    firstIndex: 0,
                    isScanning: false
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.index = reader.uint64Number();
                            break;
                        }
                        case 2: {
                            obj.hash = reader.uint64Number();
                            break;
                        }
                        case 3: {
                            obj.firstIndex = reader.uint64Number();
                            break;
                        }
                        case 4: {
                            obj.isScanning = reader.bool();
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
        return encodeMessage(obj, HashReply.codec());
    }
    HashReply.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, HashReply.codec(), opts);
    }
    HashReply.decode = decode;
})(HashReply || (HashReply = {}));
export var LinkProbe;
(function (LinkProbe) {
    let _codec;
    LinkProbe.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.isAnswer != null && obj.isAnswer !== false)) {
                    w.uint32(8);
                    w.bool(obj.isAnswer);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    isAnswer: false
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.isAnswer = reader.bool();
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
        return encodeMessage(obj, LinkProbe.codec());
    }
    LinkProbe.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, LinkProbe.codec(), opts);
    }
    LinkProbe.decode = decode;
})(LinkProbe || (LinkProbe = {}));
export var AskLifelines;
(function (AskLifelines) {
    let _codec;
    AskLifelines.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.number != null && obj.number !== 0)) {
                    w.uint32(8);
                    w.uint32(obj.number);
                }
                if ((obj.wantsTrial != null && obj.wantsTrial !== false)) {
                    w.uint32(16);
                    w.bool(obj.wantsTrial);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    number: 0,
                    wantsTrial: false
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.number = reader.uint32();
                            break;
                        }
                        case 2: {
                            obj.wantsTrial = reader.bool();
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
        return encodeMessage(obj, AskLifelines.codec());
    }
    AskLifelines.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, AskLifelines.codec(), opts);
    }
    AskLifelines.decode = decode;
})(AskLifelines || (AskLifelines = {}));
export var LifelineOffer;
(function (LifelineOffer) {
    let _codec;
    LifelineOffer.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.number != null && obj.number !== 0)) {
                    w.uint32(8);
                    w.uint32(obj.number);
                }
                if ((obj.token != null && obj.token !== '')) {
                    w.uint32(18);
                    w.string(obj.token);
                }
                if ((obj.trialToken != null && obj.trialToken !== '')) {
                    w.uint32(26);
                    w.string(obj.trialToken);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    number: 0,
                    token: '',
                    trialToken: ''
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.number = reader.uint32();
                            break;
                        }
                        case 2: {
                            obj.token = reader.string();
                            break;
                        }
                        case 3: {
                            obj.trialToken = reader.string();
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
        return encodeMessage(obj, LifelineOffer.codec());
    }
    LifelineOffer.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, LifelineOffer.codec(), opts);
    }
    LifelineOffer.decode = decode;
})(LifelineOffer || (LifelineOffer = {}));
export var LifelinePair;
(function (LifelinePair) {
    let _codec;
    LifelinePair.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.token != null && obj.token !== '')) {
                    w.uint32(10);
                    w.string(obj.token);
                }
                if ((obj.nonce != null && obj.nonce !== '')) {
                    w.uint32(18);
                    w.string(obj.nonce);
                }
                if ((obj.drained != null && obj.drained !== '')) {
                    w.uint32(26);
                    w.string(obj.drained);
                }
                if ((obj.unread != null && obj.unread !== '')) {
                    w.uint32(34);
                    w.string(obj.unread);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    token: '',
                    nonce: '',
                    drained: '',
                    unread: ''
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.token = reader.string();
                            break;
                        }
                        case 2: {
                            obj.nonce = reader.string();
                            break;
                        }
                        case 3: {
                            obj.drained = reader.string();
                            break;
                        }
                        case 4: {
                            obj.unread = reader.string();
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
        return encodeMessage(obj, LifelinePair.codec());
    }
    LifelinePair.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, LifelinePair.codec(), opts);
    }
    LifelinePair.decode = decode;
})(LifelinePair || (LifelinePair = {}));
export var LifelineVerdict;
(function (LifelineVerdict) {
    let _codec;
    LifelineVerdict.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.token != null && obj.token !== '')) {
                    w.uint32(10);
                    w.string(obj.token);
                }
                if ((obj.isAccepted != null && obj.isAccepted !== false)) {
                    w.uint32(16);
                    w.bool(obj.isAccepted);
                }
                if ((obj.hasFailedTrial != null && obj.hasFailedTrial !== false)) {
                    w.uint32(24);
                    w.bool(obj.hasFailedTrial);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    token: '',
                    isAccepted: false,
                    hasFailedTrial: false
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.token = reader.string();
                            break;
                        }
                        case 2: {
                            obj.isAccepted = reader.bool();
                            break;
                        }
                        case 3: {
                            obj.hasFailedTrial = reader.bool();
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
        return encodeMessage(obj, LifelineVerdict.codec());
    }
    LifelineVerdict.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, LifelineVerdict.codec(), opts);
    }
    LifelineVerdict.decode = decode;
})(LifelineVerdict || (LifelineVerdict = {}));
