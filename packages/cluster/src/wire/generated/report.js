// Generated from ../report.proto by `npm run generate`. Do not edit.
import { decodeMessage, encodeMessage } from '@quorate/kernel';
import { MaxLengthError, message } from 'protons-runtime';
export var Report;
(function (Report) {
    let _codec;
    Report.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.release != null && obj.release !== '')) {
                    w.uint32(10);
                    w.string(obj.release);
                }
                if ((obj.clusterId != null && obj.clusterId !== '')) {
                    w.uint32(18);
                    w.string(obj.clusterId);
                }
                if ((obj.epoch != null && obj.epoch !== 0)) {
                    w.uint32(24);
                    w.uint64Number(obj.epoch);
                }
                if ((obj.role != null && obj.role !== '')) {
                    w.uint32(34);
                    w.string(obj.role);
                }
                if ((obj.term != null && obj.term !== 0)) {
                    w.uint32(40);
                    w.uint64Number(obj.term);
                }
                if ((obj.leader != null && obj.leader !== '')) {
                    w.uint32(50);
                    w.string(obj.leader);
                }
                if ((obj.revision != null && obj.revision !== 0)) {
                    w.uint32(56);
                    w.uint64Number(obj.revision);
                }
                if ((obj.appliedIndex != null && obj.appliedIndex !== 0)) {
                    w.uint32(64);
                    w.uint64Number(obj.appliedIndex);
                }
                if ((obj.lastTerm != null && obj.lastTerm !== 0)) {
                    w.uint32(72);
                    w.uint64Number(obj.lastTerm);
                }
                if ((obj.lastIndex != null && obj.lastIndex !== 0)) {
                    w.uint32(80);
                    w.uint64Number(obj.lastIndex);
                }
                if (obj.voters != null && obj.voters.length > 0) {
                    for (const value of obj.voters) {
                        w.uint32(90);
                        Voter.codec().encode(value, w);
                    }
                }
                if ((obj.targetVoters != null && obj.targetVoters !== 0)) {
                    w.uint32(96);
                    w.uint32(obj.targetVoters);
                }
                if ((obj.storage != null && obj.storage !== '')) {
                    w.uint32(106);
                    w.string(obj.storage);
                }
                if ((obj.keys != null && obj.keys !== 0)) {
                    w.uint32(112);
                    w.uint64Number(obj.keys);
                }
                if ((obj.bytes != null && obj.bytes !== 0)) {
                    w.uint32(120);
                    w.uint64Number(obj.bytes);
                }
                if ((obj.maxBytes != null && obj.maxBytes !== 0)) {
                    w.uint32(128);
                    w.uint64Number(obj.maxBytes);
                }
                if ((obj.waitReason != null && obj.waitReason !== '')) {
                    w.uint32(138);
                    w.string(obj.waitReason);
                }
                if ((obj.uptimeMs != null && obj.uptimeMs !== 0)) {
                    w.uint32(144);
                    w.uint64Number(obj.uptimeMs);
                }
                if ((obj.wallMs != null && obj.wallMs !== 0)) {
                    w.uint32(152);
                    w.uint64Number(obj.wallMs);
                }
                if (obj.syncs != null && obj.syncs.length > 0) {
                    for (const value of obj.syncs) {
                        w.uint32(162);
                        Duration.codec().encode(value, w);
                    }
                }
                if (obj.stalls != null && obj.stalls.length > 0) {
                    for (const value of obj.stalls) {
                        w.uint32(170);
                        Duration.codec().encode(value, w);
                    }
                }
                if (obj.paths != null && obj.paths.length > 0) {
                    for (const value of obj.paths) {
                        w.uint32(178);
                        Path.codec().encode(value, w);
                    }
                }
                if (obj.list != null) {
                    w.uint32(186);
                    List.codec().encode(obj.list, w);
                }
                if (obj.hasDisks != null) {
                    w.uint32(320);
                    w.bool(obj.hasDisks);
                }
                if (obj.hasSession != null) {
                    w.uint32(328);
                    w.bool(obj.hasSession);
                }
                if (obj.isRestoring != null) {
                    w.uint32(336);
                    w.bool(obj.isRestoring);
                }
                if (obj.isHeldBack != null) {
                    w.uint32(400);
                    w.bool(obj.isHeldBack);
                }
                if (obj.refusals != null && obj.refusals.length > 0) {
                    for (const value of obj.refusals) {
                        w.uint32(410);
                        Refusal.codec().encode(value, w);
                    }
                }
                if (obj.overloadTimeoutMs != null) {
                    w.uint32(480);
                    w.uint32(obj.overloadTimeoutMs);
                }
                if ((obj.zone != null && obj.zone !== '')) {
                    w.uint32(562);
                    w.string(obj.zone);
                }
                if ((obj.expect != null && obj.expect !== 0)) {
                    w.uint32(568);
                    w.uint32(obj.expect);
                }
                if (obj.risks != null && obj.risks.length > 0) {
                    for (const value of obj.risks) {
                        w.uint32(578);
                        Risk.codec().encode(value, w);
                    }
                }
                if ((obj.machine != null && obj.machine !== '')) {
                    w.uint32(586);
                    w.string(obj.machine);
                }
                if ((obj.areLifelinesOptional != null && obj.areLifelinesOptional !== false)) {
                    w.uint32(680);
                    w.bool(obj.areLifelinesOptional);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    release: '',
                    clusterId: '',
                    epoch: 0,
                    role: '',
                    term: 0,
                    leader: '',
                    revision: 0,
                    appliedIndex: 0,
                    lastTerm: 0,
                    lastIndex: 0,
                    voters: [],
                    targetVoters: 0,
                    storage: '',
                    keys: 0,
                    bytes: 0,
                    maxBytes: 0,
                    waitReason: '',
                    uptimeMs: 0,
                    wallMs: 0,
                    syncs: [],
                    stalls: [],
                    paths: [],
                    refusals: [],
                    zone: '',
                    expect: 0,
                    risks: [],
                    machine: '',
                    areLifelinesOptional: false
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.release = reader.string();
                            break;
                        }
                        case 2: {
                            obj.clusterId = reader.string();
                            break;
                        }
                        case 3: {
                            obj.epoch = reader.uint64Number();
                            break;
                        }
                        case 4: {
                            obj.role = reader.string();
                            break;
                        }
                        case 5: {
                            obj.term = reader.uint64Number();
                            break;
                        }
                        case 6: {
                            obj.leader = reader.string();
                            break;
                        }
                        case 7: {
                            obj.revision = reader.uint64Number();
                            break;
                        }
                        case 8: {
                            obj.appliedIndex = reader.uint64Number();
                            break;
                        }
                        case 9: {
                            obj.lastTerm = reader.uint64Number();
                            break;
                        }
                        case 10: {
                            obj.lastIndex = reader.uint64Number();
                            break;
                        }
                        case 11: {
                            if (opts.limits?.voters != null && obj.voters.length === opts.limits.voters) {
                                throw new MaxLengthError('Decode error - repeated field "voters" had too many elements');
                            }
                            obj.voters.push(Voter.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.voters$
                            }));
                            break;
                        }
                        case 12: {
                            obj.targetVoters = reader.uint32();
                            break;
                        }
                        case 13: {
                            obj.storage = reader.string();
                            break;
                        }
                        case 14: {
                            obj.keys = reader.uint64Number();
                            break;
                        }
                        case 15: {
                            obj.bytes = reader.uint64Number();
                            break;
                        }
                        case 16: {
                            obj.maxBytes = reader.uint64Number();
                            break;
                        }
                        case 17: {
                            obj.waitReason = reader.string();
                            break;
                        }
                        case 18: {
                            obj.uptimeMs = reader.uint64Number();
                            break;
                        }
                        case 19: {
                            obj.wallMs = reader.uint64Number();
                            break;
                        }
                        case 20: {
                            if (opts.limits?.syncs != null && obj.syncs.length === opts.limits.syncs) {
                                throw new MaxLengthError('Decode error - repeated field "syncs" had too many elements');
                            }
                            obj.syncs.push(Duration.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.syncs$
                            }));
                            break;
                        }
                        case 21: {
                            if (opts.limits?.stalls != null && obj.stalls.length === opts.limits.stalls) {
                                throw new MaxLengthError('Decode error - repeated field "stalls" had too many elements');
                            }
                            obj.stalls.push(Duration.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.stalls$
                            }));
                            break;
                        }
                        case 22: {
                            if (opts.limits?.paths != null && obj.paths.length === opts.limits.paths) {
                                throw new MaxLengthError('Decode error - repeated field "paths" had too many elements');
                            }
                            obj.paths.push(Path.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.paths$
                            }));
                            break;
                        }
                        case 23: {
                            obj.list = List.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.list
                            });
                            break;
                        }
                        case 40: {
                            obj.hasDisks = reader.bool();
                            break;
                        }
                        case 41: {
                            obj.hasSession = reader.bool();
                            break;
                        }
                        case 42: {
                            obj.isRestoring = reader.bool();
                            break;
                        }
                        case 50: {
                            obj.isHeldBack = reader.bool();
                            break;
                        }
                        case 51: {
                            if (opts.limits?.refusals != null && obj.refusals.length === opts.limits.refusals) {
                                throw new MaxLengthError('Decode error - repeated field "refusals" had too many elements');
                            }
                            obj.refusals.push(Refusal.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.refusals$
                            }));
                            break;
                        }
                        case 60: {
                            obj.overloadTimeoutMs = reader.uint32();
                            break;
                        }
                        case 70: {
                            obj.zone = reader.string();
                            break;
                        }
                        case 71: {
                            obj.expect = reader.uint32();
                            break;
                        }
                        case 72: {
                            if (opts.limits?.risks != null && obj.risks.length === opts.limits.risks) {
                                throw new MaxLengthError('Decode error - repeated field "risks" had too many elements');
                            }
                            obj.risks.push(Risk.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.risks$
                            }));
                            break;
                        }
                        case 73: {
                            obj.machine = reader.string();
                            break;
                        }
                        case 85: {
                            obj.areLifelinesOptional = reader.bool();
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
        return encodeMessage(obj, Report.codec());
    }
    Report.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, Report.codec(), opts);
    }
    Report.decode = decode;
})(Report || (Report = {}));
export var Risk;
(function (Risk) {
    let _codec;
    Risk.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.name != null && obj.name !== '')) {
                    w.uint32(10);
                    w.string(obj.name);
                }
                if ((obj.warning != null && obj.warning !== '')) {
                    w.uint32(18);
                    w.string(obj.warning);
                }
                if ((obj.remedy != null && obj.remedy !== '')) {
                    w.uint32(26);
                    w.string(obj.remedy);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    name: '',
                    warning: '',
                    remedy: ''
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.name = reader.string();
                            break;
                        }
                        case 2: {
                            obj.warning = reader.string();
                            break;
                        }
                        case 3: {
                            obj.remedy = reader.string();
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
        return encodeMessage(obj, Risk.codec());
    }
    Risk.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, Risk.codec(), opts);
    }
    Risk.decode = decode;
})(Risk || (Risk = {}));
export var Refusal;
(function (Refusal) {
    let _codec;
    Refusal.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.peer != null && obj.peer !== '')) {
                    w.uint32(10);
                    w.string(obj.peer);
                }
                if ((obj.name != null && obj.name !== '')) {
                    w.uint32(18);
                    w.string(obj.name);
                }
                if ((obj.reason != null && obj.reason !== '')) {
                    w.uint32(26);
                    w.string(obj.reason);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    peer: '',
                    name: '',
                    reason: ''
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.peer = reader.string();
                            break;
                        }
                        case 2: {
                            obj.name = reader.string();
                            break;
                        }
                        case 3: {
                            obj.reason = reader.string();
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
        return encodeMessage(obj, Refusal.codec());
    }
    Refusal.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, Refusal.codec(), opts);
    }
    Refusal.decode = decode;
})(Refusal || (Refusal = {}));
export var Voter;
(function (Voter) {
    let _codec;
    Voter.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.id != null && obj.id !== '')) {
                    w.uint32(10);
                    w.string(obj.id);
                }
                if ((obj.name != null && obj.name !== '')) {
                    w.uint32(18);
                    w.string(obj.name);
                }
                if ((obj.address != null && obj.address !== '')) {
                    w.uint32(26);
                    w.string(obj.address);
                }
                if ((obj.isMissing != null && obj.isMissing !== false)) {
                    w.uint32(32);
                    w.bool(obj.isMissing);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    id: '',
                    name: '',
                    address: '',
                    isMissing: false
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
                            obj.name = reader.string();
                            break;
                        }
                        case 3: {
                            obj.address = reader.string();
                            break;
                        }
                        case 4: {
                            obj.isMissing = reader.bool();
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
        return encodeMessage(obj, Voter.codec());
    }
    Voter.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, Voter.codec(), opts);
    }
    Voter.decode = decode;
})(Voter || (Voter = {}));
export var Duration;
(function (Duration) {
    let _codec;
    Duration.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.ms != null && obj.ms !== 0)) {
                    w.uint32(8);
                    w.uint64Number(obj.ms);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    ms: 0
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.ms = reader.uint64Number();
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
        return encodeMessage(obj, Duration.codec());
    }
    Duration.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, Duration.codec(), opts);
    }
    Duration.decode = decode;
})(Duration || (Duration = {}));
export var Path;
(function (Path) {
    let _codec;
    Path.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.peer != null && obj.peer !== '')) {
                    w.uint32(10);
                    w.string(obj.peer);
                }
                if (obj.missedDatagramProbes != null) {
                    w.uint32(16);
                    w.uint32(obj.missedDatagramProbes);
                }
                if ((obj.missedLinkProbes != null && obj.missedLinkProbes !== 0)) {
                    w.uint32(24);
                    w.uint32(obj.missedLinkProbes);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    peer: '',
                    missedLinkProbes: 0
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.peer = reader.string();
                            break;
                        }
                        case 2: {
                            obj.missedDatagramProbes = reader.uint32();
                            break;
                        }
                        case 3: {
                            obj.missedLinkProbes = reader.uint32();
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
        return encodeMessage(obj, Path.codec());
    }
    Path.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, Path.codec(), opts);
    }
    Path.decode = decode;
})(Path || (Path = {}));
export var List;
(function (List) {
    let _codec;
    List.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.isFailing != null && obj.isFailing !== false)) {
                    w.uint32(8);
                    w.bool(obj.isFailing);
                }
                if ((obj.lagMs != null && obj.lagMs !== 0)) {
                    w.uint32(16);
                    w.uint64Number(obj.lagMs);
                }
                if (obj.omitted != null && obj.omitted.length > 0) {
                    for (const value of obj.omitted) {
                        w.uint32(26);
                        w.string(value);
                    }
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    isFailing: false,
                    lagMs: 0,
                    omitted: []
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.isFailing = reader.bool();
                            break;
                        }
                        case 2: {
                            obj.lagMs = reader.uint64Number();
                            break;
                        }
                        case 3: {
                            if (opts.limits?.omitted != null && obj.omitted.length === opts.limits.omitted) {
                                throw new MaxLengthError('Decode error - repeated field "omitted" had too many elements');
                            }
                            obj.omitted.push(reader.string());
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
        return encodeMessage(obj, List.codec());
    }
    List.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, List.codec(), opts);
    }
    List.decode = decode;
})(List || (List = {}));
