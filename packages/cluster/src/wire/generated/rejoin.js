// Generated from ../rejoin.proto by `npm run generate`. Do not edit.
import { decodeMessage, encodeMessage } from '@quorate/kernel';
import { message } from 'protons-runtime';
const nothing = new Uint8Array(0);
export var LeaderCheck;
(function (LeaderCheck) {
    let _codec;
    LeaderCheck.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.nonce != null && obj.nonce !== '')) {
                    w.uint32(10);
                    w.string(obj.nonce);
                }
                if ((obj.askedAt != null && obj.askedAt !== 0)) {
                    w.uint32(17);
                    w.double(obj.askedAt);
                }
                if (obj.leader != null) {
                    w.uint32(26);
                    Leader.codec().encode(obj.leader, w);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    nonce: '',
                    askedAt: 0
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.nonce = reader.string();
                            break;
                        }
                        case 2: {
                            obj.askedAt = reader.double();
                            break;
                        }
                        case 3: {
                            obj.leader = Leader.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.leader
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
        return encodeMessage(obj, LeaderCheck.codec());
    }
    LeaderCheck.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, LeaderCheck.codec(), opts);
    }
    LeaderCheck.decode = decode;
})(LeaderCheck || (LeaderCheck = {}));
export var Leader;
(function (Leader) {
    let _codec;
    Leader.codec = () => {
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
                if ((obj.settings != null && obj.settings.byteLength > 0)) {
                    w.uint32(58);
                    w.bytes(obj.settings);
                }
                if ((obj.hasHadSeveral != null && obj.hasHadSeveral !== false)) {
                    w.uint32(64);
                    w.bool(obj.hasHadSeveral);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    id: '',
                    cluster: '',
                    epoch: 0,
                    settings: nothing,
                    hasHadSeveral: false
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
                        case 7: {
                            obj.settings = reader.bytes();
                            break;
                        }
                        case 8: {
                            obj.hasHadSeveral = reader.bool();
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
        return encodeMessage(obj, Leader.codec());
    }
    Leader.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, Leader.codec(), opts);
    }
    Leader.decode = decode;
})(Leader || (Leader = {}));
