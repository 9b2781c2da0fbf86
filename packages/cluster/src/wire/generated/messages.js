// Generated from ../messages.proto by `npm run generate`. Do not edit.
import { decodeMessage, encodeMessage } from '@quorate/kernel';
import { message } from 'protons-runtime';
const nothing = new Uint8Array(0);
export var Packet;
(function (Packet) {
    let _codec;
    Packet.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if (obj.piece != null) {
                    w.uint32(10);
                    Piece.codec().encode(obj.piece, w);
                }
                if (obj.ack != null) {
                    w.uint32(18);
                    Ack.codec().encode(obj.ack, w);
                }
                if ((obj.takesBroadcasts != null && obj.takesBroadcasts !== false)) {
                    w.uint32(24);
                    w.bool(obj.takesBroadcasts);
                }
                if ((obj.lagMs != null && obj.lagMs !== 0)) {
                    w.uint32(32);
                    w.uint32(obj.lagMs);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    takesBroadcasts: false,
                    lagMs: 0
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.piece = Piece.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.piece
                            });
                            break;
                        }
                        case 2: {
                            obj.ack = Ack.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.ack
                            });
                            break;
                        }
                        case 3: {
                            obj.takesBroadcasts = reader.bool();
                            break;
                        }
                        case 4: {
                            obj.lagMs = reader.uint32();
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
        return encodeMessage(obj, Packet.codec());
    }
    Packet.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, Packet.codec(), opts);
    }
    Packet.decode = decode;
})(Packet || (Packet = {}));
export var Piece;
(function (Piece) {
    let _codec;
    Piece.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.run != null && obj.run !== '')) {
                    w.uint32(10);
                    w.string(obj.run);
                }
                if ((obj.stream != null && obj.stream !== 0)) {
                    w.uint32(16);
                    w.uint64Number(obj.stream);
                }
                if ((obj.offset != null && obj.offset !== 0)) {
                    w.uint32(24);
                    w.uint64Number(obj.offset);
                }
                if ((obj.data != null && obj.data.byteLength > 0)) {
                    w.uint32(34);
                    w.bytes(obj.data);
                }
                if ((obj.batchBytes != null && obj.batchBytes !== 0)) {
                    w.uint32(40);
                    w.uint32(obj.batchBytes);
                }
                if ((obj.isBroadcast != null && obj.isBroadcast !== false)) {
                    w.uint32(48);
                    w.bool(obj.isBroadcast);
                }
                if ((obj.wantsAck != null && obj.wantsAck !== false)) {
                    w.uint32(56);
                    w.bool(obj.wantsAck);
                }
                if ((obj.skippedMs != null && obj.skippedMs !== 0)) {
                    w.uint32(65);
                    w.double(obj.skippedMs);
                }
                if ((obj.keptMs != null && obj.keptMs !== 0)) {
                    w.uint32(73);
                    w.double(obj.keptMs);
                }
                if ((obj.serial != null && obj.serial !== 0)) {
                    w.uint32(80);
                    w.uint64Number(obj.serial);
                }
                if ((obj.repeatFor != null && obj.repeatFor !== 0)) {
                    w.uint32(88);
                    w.uint64Number(obj.repeatFor);
                }
                if ((obj.isRepairable != null && obj.isRepairable !== false)) {
                    w.uint32(96);
                    w.bool(obj.isRepairable);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    run: '',
                    stream: 0,
                    offset: 0,
                    data: nothing,
                    batchBytes: 0,
                    isBroadcast: false,
                    wantsAck: false,
                    skippedMs: 0,
                    keptMs: 0,
                    serial: 0,
                    repeatFor: 0,
                    isRepairable: false
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.run = reader.string();
                            break;
                        }
                        case 2: {
                            obj.stream = reader.uint64Number();
                            break;
                        }
                        case 3: {
                            obj.offset = reader.uint64Number();
                            break;
                        }
                        case 4: {
                            obj.data = reader.bytes();
                            break;
                        }
                        case 5: {
                            obj.batchBytes = reader.uint32();
                            break;
                        }
                        case 6: {
                            obj.isBroadcast = reader.bool();
                            break;
                        }
                        case 7: {
                            obj.wantsAck = reader.bool();
                            break;
                        }
                        case 8: {
                            obj.skippedMs = reader.double();
                            break;
                        }
                        case 9: {
                            obj.keptMs = reader.double();
                            break;
                        }
                        case 10: {
                            obj.serial = reader.uint64Number();
                            break;
                        }
                        case 11: {
                            obj.repeatFor = reader.uint64Number();
                            break;
                        }
                        case 12: {
                            obj.isRepairable = reader.bool();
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
        return encodeMessage(obj, Piece.codec());
    }
    Piece.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, Piece.codec(), opts);
    }
    Piece.decode = decode;
})(Piece || (Piece = {}));
export var Ack;
(function (Ack) {
    let _codec;
    Ack.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.run != null && obj.run !== '')) {
                    w.uint32(10);
                    w.string(obj.run);
                }
                if ((obj.stream != null && obj.stream !== 0)) {
                    w.uint32(16);
                    w.uint64Number(obj.stream);
                }
                if ((obj.offset != null && obj.offset !== 0)) {
                    w.uint32(24);
                    w.uint64Number(obj.offset);
                }
                if ((obj.lostUpTo != null && obj.lostUpTo !== 0)) {
                    w.uint32(32);
                    w.uint64Number(obj.lostUpTo);
                }
                if ((obj.serial != null && obj.serial !== 0)) {
                    w.uint32(40);
                    w.uint64Number(obj.serial);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    run: '',
                    stream: 0,
                    offset: 0,
                    lostUpTo: 0,
                    serial: 0
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.run = reader.string();
                            break;
                        }
                        case 2: {
                            obj.stream = reader.uint64Number();
                            break;
                        }
                        case 3: {
                            obj.offset = reader.uint64Number();
                            break;
                        }
                        case 4: {
                            obj.lostUpTo = reader.uint64Number();
                            break;
                        }
                        case 5: {
                            obj.serial = reader.uint64Number();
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
        return encodeMessage(obj, Ack.codec());
    }
    Ack.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, Ack.codec(), opts);
    }
    Ack.decode = decode;
})(Ack || (Ack = {}));
