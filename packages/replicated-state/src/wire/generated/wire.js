// Generated from ../wire.proto by `npm run generate`. Do not edit.
import { decodeMessage, encodeMessage } from '@quorate/kernel';
import { MaxLengthError, message } from 'protons-runtime';
const nothing = new Uint8Array(0);
export var Frame;
(function (Frame) {
    let _codec;
    Frame.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.term != null && obj.term !== 0)) {
                    w.uint32(8);
                    w.uint64Number(obj.term);
                }
                if ((obj.cluster != null && obj.cluster !== '')) {
                    w.uint32(18);
                    w.string(obj.cluster);
                }
                if (obj.append != null) {
                    w.uint32(26);
                    Append.codec().encode(obj.append, w);
                }
                if (obj.appendAck != null) {
                    w.uint32(34);
                    AppendAck.codec().encode(obj.appendAck, w);
                }
                if (obj.appendReject != null) {
                    w.uint32(42);
                    AppendReject.codec().encode(obj.appendReject, w);
                }
                if (obj.snapshotChunk != null) {
                    w.uint32(50);
                    SnapshotChunk.codec().encode(obj.snapshotChunk, w);
                }
                if (obj.snapshotAck != null) {
                    w.uint32(58);
                    SnapshotAck.codec().encode(obj.snapshotAck, w);
                }
                if (obj.follow != null) {
                    w.uint32(66);
                    Follow.codec().encode(obj.follow, w);
                }
                if (obj.operations != null) {
                    w.uint32(74);
                    Operations.codec().encode(obj.operations, w);
                }
                if (obj.openSession != null) {
                    w.uint32(82);
                    OpenSession.codec().encode(obj.openSession, w);
                }
                if (obj.closeSession != null) {
                    w.uint32(90);
                    CloseSession.codec().encode(obj.closeSession, w);
                }
                if (obj.keepAlive != null) {
                    w.uint32(98);
                    KeepAlive.codec().encode(obj.keepAlive, w);
                }
                if (obj.keepAliveAck != null) {
                    w.uint32(106);
                    KeepAliveAck.codec().encode(obj.keepAliveAck, w);
                }
                if (obj.readRequest != null) {
                    w.uint32(114);
                    ReadRequest.codec().encode(obj.readRequest, w);
                }
                if (obj.readReply != null) {
                    w.uint32(122);
                    ReadReply.codec().encode(obj.readReply, w);
                }
                if (obj.crash != null) {
                    w.uint32(130);
                    Crash.codec().encode(obj.crash, w);
                }
                if (obj.setSeats != null) {
                    w.uint32(138);
                    SetSeats.codec().encode(obj.setSeats, w);
                }
                if (obj.renewLeases != null) {
                    w.uint32(162);
                    Renewal.codec().encode(obj.renewLeases, w);
                }
                if (obj.leasesRenewed != null) {
                    w.uint32(170);
                    Renewal.codec().encode(obj.leasesRenewed, w);
                }
                if (obj.commitOffer != null) {
                    w.uint32(178);
                    Offer.codec().encode(obj.commitOffer, w);
                }
                if (obj.offerRecall != null) {
                    w.uint32(186);
                    Offer.codec().encode(obj.offerRecall, w);
                }
                if (obj.offerReturned != null) {
                    w.uint32(194);
                    OfferReturned.codec().encode(obj.offerReturned, w);
                }
                if (obj.witnessed != null) {
                    w.uint32(202);
                    Witnessed.codec().encode(obj.witnessed, w);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    term: 0,
                    cluster: ''
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.term = reader.uint64Number();
                            break;
                        }
                        case 2: {
                            obj.cluster = reader.string();
                            break;
                        }
                        case 3: {
                            obj.append = Append.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.append
                            });
                            break;
                        }
                        case 4: {
                            obj.appendAck = AppendAck.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.appendAck
                            });
                            break;
                        }
                        case 5: {
                            obj.appendReject = AppendReject.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.appendReject
                            });
                            break;
                        }
                        case 6: {
                            obj.snapshotChunk = SnapshotChunk.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.snapshotChunk
                            });
                            break;
                        }
                        case 7: {
                            obj.snapshotAck = SnapshotAck.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.snapshotAck
                            });
                            break;
                        }
                        case 8: {
                            obj.follow = Follow.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.follow
                            });
                            break;
                        }
                        case 9: {
                            obj.operations = Operations.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.operations
                            });
                            break;
                        }
                        case 10: {
                            obj.openSession = OpenSession.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.openSession
                            });
                            break;
                        }
                        case 11: {
                            obj.closeSession = CloseSession.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.closeSession
                            });
                            break;
                        }
                        case 12: {
                            obj.keepAlive = KeepAlive.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.keepAlive
                            });
                            break;
                        }
                        case 13: {
                            obj.keepAliveAck = KeepAliveAck.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.keepAliveAck
                            });
                            break;
                        }
                        case 14: {
                            obj.readRequest = ReadRequest.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.readRequest
                            });
                            break;
                        }
                        case 15: {
                            obj.readReply = ReadReply.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.readReply
                            });
                            break;
                        }
                        case 16: {
                            obj.crash = Crash.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.crash
                            });
                            break;
                        }
                        case 17: {
                            obj.setSeats = SetSeats.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.setSeats
                            });
                            break;
                        }
                        case 20: {
                            obj.renewLeases = Renewal.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.renewLeases
                            });
                            break;
                        }
                        case 21: {
                            obj.leasesRenewed = Renewal.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.leasesRenewed
                            });
                            break;
                        }
                        case 22: {
                            obj.commitOffer = Offer.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.commitOffer
                            });
                            break;
                        }
                        case 23: {
                            obj.offerRecall = Offer.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.offerRecall
                            });
                            break;
                        }
                        case 24: {
                            obj.offerReturned = OfferReturned.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.offerReturned
                            });
                            break;
                        }
                        case 25: {
                            obj.witnessed = Witnessed.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.witnessed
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
        return encodeMessage(obj, Frame.codec());
    }
    Frame.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, Frame.codec(), opts);
    }
    Frame.decode = decode;
})(Frame || (Frame = {}));
export var Append;
(function (Append) {
    let _codec;
    Append.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.previousTerm != null && obj.previousTerm !== 0)) {
                    w.uint32(8);
                    w.uint64Number(obj.previousTerm);
                }
                if ((obj.previousIndex != null && obj.previousIndex !== 0)) {
                    w.uint32(16);
                    w.uint64Number(obj.previousIndex);
                }
                if ((obj.commit != null && obj.commit !== 0)) {
                    w.uint32(24);
                    w.uint64Number(obj.commit);
                }
                if ((obj.probe != null && obj.probe !== false)) {
                    w.uint32(32);
                    w.bool(obj.probe);
                }
                if (obj.entries != null && obj.entries.length > 0) {
                    for (const value of obj.entries) {
                        w.uint32(42);
                        w.bytes(value);
                    }
                }
                if ((obj.publish != null && obj.publish !== false)) {
                    w.uint32(48);
                    w.bool(obj.publish);
                }
                if (obj.witnessFor != null) {
                    w.uint32(58);
                    w.string(obj.witnessFor);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    previousTerm: 0,
                    previousIndex: 0,
                    commit: 0,
                    probe: false,
                    entries: [],
                    publish: false
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.previousTerm = reader.uint64Number();
                            break;
                        }
                        case 2: {
                            obj.previousIndex = reader.uint64Number();
                            break;
                        }
                        case 3: {
                            obj.commit = reader.uint64Number();
                            break;
                        }
                        case 4: {
                            obj.probe = reader.bool();
                            break;
                        }
                        case 5: {
                            if (opts.limits?.entries != null && obj.entries.length === opts.limits.entries) {
                                throw new MaxLengthError('Decode error - repeated field "entries" had too many elements');
                            }
                            obj.entries.push(reader.bytes());
                            break;
                        }
                        case 6: {
                            obj.publish = reader.bool();
                            break;
                        }
                        case 7: {
                            obj.witnessFor = reader.string();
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
        return encodeMessage(obj, Append.codec());
    }
    Append.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, Append.codec(), opts);
    }
    Append.decode = decode;
})(Append || (Append = {}));
export var Offer;
(function (Offer) {
    let _codec;
    Offer.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.bootNonce != null && obj.bootNonce !== '')) {
                    w.uint32(10);
                    w.string(obj.bootNonce);
                }
                if ((obj.index != null && obj.index !== 0)) {
                    w.uint32(16);
                    w.uint64Number(obj.index);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    bootNonce: '',
                    index: 0
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.bootNonce = reader.string();
                            break;
                        }
                        case 2: {
                            obj.index = reader.uint64Number();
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
        return encodeMessage(obj, Offer.codec());
    }
    Offer.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, Offer.codec(), opts);
    }
    Offer.decode = decode;
})(Offer || (Offer = {}));
export var OfferReturned;
(function (OfferReturned) {
    let _codec;
    OfferReturned.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.bootNonce != null && obj.bootNonce !== '')) {
                    w.uint32(10);
                    w.string(obj.bootNonce);
                }
                if ((obj.index != null && obj.index !== 0)) {
                    w.uint32(16);
                    w.uint64Number(obj.index);
                }
                if ((obj.commit != null && obj.commit !== 0)) {
                    w.uint32(24);
                    w.uint64Number(obj.commit);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    bootNonce: '',
                    index: 0,
                    commit: 0
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.bootNonce = reader.string();
                            break;
                        }
                        case 2: {
                            obj.index = reader.uint64Number();
                            break;
                        }
                        case 3: {
                            obj.commit = reader.uint64Number();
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
        return encodeMessage(obj, OfferReturned.codec());
    }
    OfferReturned.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, OfferReturned.codec(), opts);
    }
    OfferReturned.decode = decode;
})(OfferReturned || (OfferReturned = {}));
export var Witnessed;
(function (Witnessed) {
    let _codec;
    Witnessed.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.index != null && obj.index !== 0)) {
                    w.uint32(8);
                    w.uint64Number(obj.index);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    index: 0
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.index = reader.uint64Number();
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
        return encodeMessage(obj, Witnessed.codec());
    }
    Witnessed.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, Witnessed.codec(), opts);
    }
    Witnessed.decode = decode;
})(Witnessed || (Witnessed = {}));
export var AppendAck;
(function (AppendAck) {
    let _codec;
    AppendAck.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.index != null && obj.index !== 0)) {
                    w.uint32(8);
                    w.uint64Number(obj.index);
                }
                if ((obj.persisted != null && obj.persisted !== 0)) {
                    w.uint32(16);
                    w.uint64Number(obj.persisted);
                }
                if ((obj.commit != null && obj.commit !== 0)) {
                    w.uint32(24);
                    w.uint64Number(obj.commit);
                }
                if ((obj.listeners != null && obj.listeners !== 0)) {
                    w.uint32(32);
                    w.uint32(obj.listeners);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    index: 0,
                    persisted: 0,
                    commit: 0,
                    listeners: 0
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
                            obj.persisted = reader.uint64Number();
                            break;
                        }
                        case 3: {
                            obj.commit = reader.uint64Number();
                            break;
                        }
                        case 4: {
                            obj.listeners = reader.uint32();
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
        return encodeMessage(obj, AppendAck.codec());
    }
    AppendAck.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, AppendAck.codec(), opts);
    }
    AppendAck.decode = decode;
})(AppendAck || (AppendAck = {}));
export var AppendReject;
(function (AppendReject) {
    let _codec;
    AppendReject.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.index != null && obj.index !== 0)) {
                    w.uint32(8);
                    w.uint64Number(obj.index);
                }
                if ((obj.hintTerm != null && obj.hintTerm !== 0)) {
                    w.uint32(16);
                    w.uint64Number(obj.hintTerm);
                }
                if ((obj.hintIndex != null && obj.hintIndex !== 0)) {
                    w.uint32(24);
                    w.uint64Number(obj.hintIndex);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    index: 0,
                    hintTerm: 0,
                    hintIndex: 0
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
                            obj.hintTerm = reader.uint64Number();
                            break;
                        }
                        case 3: {
                            obj.hintIndex = reader.uint64Number();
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
        return encodeMessage(obj, AppendReject.codec());
    }
    AppendReject.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, AppendReject.codec(), opts);
    }
    AppendReject.decode = decode;
})(AppendReject || (AppendReject = {}));
export var SnapshotChunk;
(function (SnapshotChunk) {
    let _codec;
    SnapshotChunk.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.lastTerm != null && obj.lastTerm !== 0)) {
                    w.uint32(8);
                    w.uint64Number(obj.lastTerm);
                }
                if ((obj.lastIndex != null && obj.lastIndex !== 0)) {
                    w.uint32(16);
                    w.uint64Number(obj.lastIndex);
                }
                if ((obj.offset != null && obj.offset !== 0)) {
                    w.uint32(24);
                    w.uint64Number(obj.offset);
                }
                if ((obj.total != null && obj.total !== 0)) {
                    w.uint32(32);
                    w.uint64Number(obj.total);
                }
                if ((obj.chunk != null && obj.chunk.byteLength > 0)) {
                    w.uint32(42);
                    w.bytes(obj.chunk);
                }
                if (obj.isExcerpt != null) {
                    w.uint32(48);
                    w.bool(obj.isExcerpt);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    lastTerm: 0,
                    lastIndex: 0,
                    offset: 0,
                    total: 0,
                    chunk: nothing
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.lastTerm = reader.uint64Number();
                            break;
                        }
                        case 2: {
                            obj.lastIndex = reader.uint64Number();
                            break;
                        }
                        case 3: {
                            obj.offset = reader.uint64Number();
                            break;
                        }
                        case 4: {
                            obj.total = reader.uint64Number();
                            break;
                        }
                        case 5: {
                            obj.chunk = reader.bytes();
                            break;
                        }
                        case 6: {
                            obj.isExcerpt = reader.bool();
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
        return encodeMessage(obj, SnapshotChunk.codec());
    }
    SnapshotChunk.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, SnapshotChunk.codec(), opts);
    }
    SnapshotChunk.decode = decode;
})(SnapshotChunk || (SnapshotChunk = {}));
export var SnapshotAck;
(function (SnapshotAck) {
    let _codec;
    SnapshotAck.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.lastTerm != null && obj.lastTerm !== 0)) {
                    w.uint32(8);
                    w.uint64Number(obj.lastTerm);
                }
                if ((obj.lastIndex != null && obj.lastIndex !== 0)) {
                    w.uint32(16);
                    w.uint64Number(obj.lastIndex);
                }
                if ((obj.offset != null && obj.offset !== 0)) {
                    w.uint32(24);
                    w.uint64Number(obj.offset);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    lastTerm: 0,
                    lastIndex: 0,
                    offset: 0
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.lastTerm = reader.uint64Number();
                            break;
                        }
                        case 2: {
                            obj.lastIndex = reader.uint64Number();
                            break;
                        }
                        case 3: {
                            obj.offset = reader.uint64Number();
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
        return encodeMessage(obj, SnapshotAck.codec());
    }
    SnapshotAck.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, SnapshotAck.codec(), opts);
    }
    SnapshotAck.decode = decode;
})(SnapshotAck || (SnapshotAck = {}));
export var Follow;
(function (Follow) {
    let _codec;
    Follow.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.lastTerm != null && obj.lastTerm !== 0)) {
                    w.uint32(8);
                    w.uint64Number(obj.lastTerm);
                }
                if ((obj.lastIndex != null && obj.lastIndex !== 0)) {
                    w.uint32(16);
                    w.uint64Number(obj.lastIndex);
                }
                if ((obj.listens != null && obj.listens !== false)) {
                    w.uint32(24);
                    w.bool(obj.listens);
                }
                if (obj.scope != null) {
                    w.uint32(34);
                    w.string(obj.scope);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    lastTerm: 0,
                    lastIndex: 0,
                    listens: false
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.lastTerm = reader.uint64Number();
                            break;
                        }
                        case 2: {
                            obj.lastIndex = reader.uint64Number();
                            break;
                        }
                        case 3: {
                            obj.listens = reader.bool();
                            break;
                        }
                        case 4: {
                            obj.scope = reader.string();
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
        return encodeMessage(obj, Follow.codec());
    }
    Follow.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, Follow.codec(), opts);
    }
    Follow.decode = decode;
})(Follow || (Follow = {}));
export var Operations;
(function (Operations) {
    let _codec;
    Operations.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.session != null && obj.session !== 0)) {
                    w.uint32(8);
                    w.uint64Number(obj.session);
                }
                if ((obj.first != null && obj.first !== 0)) {
                    w.uint32(16);
                    w.uint64Number(obj.first);
                }
                if ((obj.acknowledged != null && obj.acknowledged !== 0)) {
                    w.uint32(24);
                    w.uint64Number(obj.acknowledged);
                }
                if (obj.operations != null && obj.operations.length > 0) {
                    for (const value of obj.operations) {
                        w.uint32(34);
                        Operation.codec().encode(value, w);
                    }
                }
                if (obj.bootNonce != null) {
                    w.uint32(42);
                    w.string(obj.bootNonce);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    session: 0,
                    first: 0,
                    acknowledged: 0,
                    operations: []
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.session = reader.uint64Number();
                            break;
                        }
                        case 2: {
                            obj.first = reader.uint64Number();
                            break;
                        }
                        case 3: {
                            obj.acknowledged = reader.uint64Number();
                            break;
                        }
                        case 4: {
                            if (opts.limits?.operations != null && obj.operations.length === opts.limits.operations) {
                                throw new MaxLengthError('Decode error - repeated field "operations" had too many elements');
                            }
                            obj.operations.push(Operation.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.operations$
                            }));
                            break;
                        }
                        case 5: {
                            obj.bootNonce = reader.string();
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
        return encodeMessage(obj, Operations.codec());
    }
    Operations.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, Operations.codec(), opts);
    }
    Operations.decode = decode;
})(Operations || (Operations = {}));
export var OpenSession;
(function (OpenSession) {
    let _codec;
    OpenSession.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.bootCounter != null && obj.bootCounter !== 0)) {
                    w.uint32(8);
                    w.uint64Number(obj.bootCounter);
                }
                if ((obj.bootNonce != null && obj.bootNonce !== '')) {
                    w.uint32(18);
                    w.string(obj.bootNonce);
                }
                if ((obj.number != null && obj.number !== 0)) {
                    w.uint32(24);
                    w.uint64Number(obj.number);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    bootCounter: 0,
                    bootNonce: '',
                    number: 0
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.bootCounter = reader.uint64Number();
                            break;
                        }
                        case 2: {
                            obj.bootNonce = reader.string();
                            break;
                        }
                        case 3: {
                            obj.number = reader.uint64Number();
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
        return encodeMessage(obj, OpenSession.codec());
    }
    OpenSession.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, OpenSession.codec(), opts);
    }
    OpenSession.decode = decode;
})(OpenSession || (OpenSession = {}));
export var CloseSession;
(function (CloseSession) {
    let _codec;
    CloseSession.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.session != null && obj.session !== 0)) {
                    w.uint32(8);
                    w.uint64Number(obj.session);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    session: 0
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.session = reader.uint64Number();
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
        return encodeMessage(obj, CloseSession.codec());
    }
    CloseSession.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, CloseSession.codec(), opts);
    }
    CloseSession.decode = decode;
})(CloseSession || (CloseSession = {}));
export var KeepAlive;
(function (KeepAlive) {
    let _codec;
    KeepAlive.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.session != null && obj.session !== 0)) {
                    w.uint32(8);
                    w.uint64Number(obj.session);
                }
                if ((obj.id != null && obj.id !== 0)) {
                    w.uint32(16);
                    w.uint64Number(obj.id);
                }
                if ((obj.mayWait != null && obj.mayWait !== false)) {
                    w.uint32(24);
                    w.bool(obj.mayWait);
                }
                if ((obj.nextInMs != null && obj.nextInMs !== 0)) {
                    w.uint32(32);
                    w.uint32(obj.nextInMs);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    session: 0,
                    id: 0,
                    mayWait: false,
                    nextInMs: 0
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.session = reader.uint64Number();
                            break;
                        }
                        case 2: {
                            obj.id = reader.uint64Number();
                            break;
                        }
                        case 3: {
                            obj.mayWait = reader.bool();
                            break;
                        }
                        case 4: {
                            obj.nextInMs = reader.uint32();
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
        return encodeMessage(obj, KeepAlive.codec());
    }
    KeepAlive.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, KeepAlive.codec(), opts);
    }
    KeepAlive.decode = decode;
})(KeepAlive || (KeepAlive = {}));
export var KeepAliveAck;
(function (KeepAliveAck) {
    let _codec;
    KeepAliveAck.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.session != null && obj.session !== 0)) {
                    w.uint32(8);
                    w.uint64Number(obj.session);
                }
                if ((obj.id != null && obj.id !== 0)) {
                    w.uint32(16);
                    w.uint64Number(obj.id);
                }
                if (obj.grant != null) {
                    w.uint32(26);
                    Grant.codec().encode(obj.grant, w);
                }
                if ((obj.nextInMs != null && obj.nextInMs !== 0)) {
                    w.uint32(32);
                    w.uint32(obj.nextInMs);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    session: 0,
                    id: 0,
                    nextInMs: 0
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.session = reader.uint64Number();
                            break;
                        }
                        case 2: {
                            obj.id = reader.uint64Number();
                            break;
                        }
                        case 3: {
                            obj.grant = Grant.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.grant
                            });
                            break;
                        }
                        case 4: {
                            obj.nextInMs = reader.uint32();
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
        return encodeMessage(obj, KeepAliveAck.codec());
    }
    KeepAliveAck.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, KeepAliveAck.codec(), opts);
    }
    KeepAliveAck.decode = decode;
})(KeepAliveAck || (KeepAliveAck = {}));
export var Grant;
(function (Grant) {
    let _codec;
    Grant.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.sessionTimeoutMs != null && obj.sessionTimeoutMs !== 0)) {
                    w.uint32(9);
                    w.double(obj.sessionTimeoutMs);
                }
                if ((obj.driftBound != null && obj.driftBound !== 0)) {
                    w.uint32(17);
                    w.double(obj.driftBound);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    sessionTimeoutMs: 0,
                    driftBound: 0
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.sessionTimeoutMs = reader.double();
                            break;
                        }
                        case 2: {
                            obj.driftBound = reader.double();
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
        return encodeMessage(obj, Grant.codec());
    }
    Grant.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, Grant.codec(), opts);
    }
    Grant.decode = decode;
})(Grant || (Grant = {}));
export var ReadRequest;
(function (ReadRequest) {
    let _codec;
    ReadRequest.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.id != null && obj.id !== 0)) {
                    w.uint32(8);
                    w.uint64Number(obj.id);
                }
                if (obj.bootNonce != null) {
                    w.uint32(18);
                    w.string(obj.bootNonce);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    id: 0
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.id = reader.uint64Number();
                            break;
                        }
                        case 2: {
                            obj.bootNonce = reader.string();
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
        return encodeMessage(obj, ReadRequest.codec());
    }
    ReadRequest.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, ReadRequest.codec(), opts);
    }
    ReadRequest.decode = decode;
})(ReadRequest || (ReadRequest = {}));
export var ReadReply;
(function (ReadReply) {
    let _codec;
    ReadReply.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.id != null && obj.id !== 0)) {
                    w.uint32(8);
                    w.uint64Number(obj.id);
                }
                if ((obj.index != null && obj.index !== 0)) {
                    w.uint32(16);
                    w.uint64Number(obj.index);
                }
                if (obj.isOffered != null) {
                    w.uint32(24);
                    w.bool(obj.isOffered);
                }
                if (obj.lastRelease != null) {
                    w.uint32(32);
                    w.uint64Number(obj.lastRelease);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    id: 0,
                    index: 0
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.id = reader.uint64Number();
                            break;
                        }
                        case 2: {
                            obj.index = reader.uint64Number();
                            break;
                        }
                        case 3: {
                            obj.isOffered = reader.bool();
                            break;
                        }
                        case 4: {
                            obj.lastRelease = reader.uint64Number();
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
        return encodeMessage(obj, ReadReply.codec());
    }
    ReadReply.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, ReadReply.codec(), opts);
    }
    ReadReply.decode = decode;
})(ReadReply || (ReadReply = {}));
export var Crash;
(function (Crash) {
    let _codec;
    Crash.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.peer != null && obj.peer !== '')) {
                    w.uint32(10);
                    w.string(obj.peer);
                }
                if ((obj.bootCounter != null && obj.bootCounter !== 0)) {
                    w.uint32(16);
                    w.uint64Number(obj.bootCounter);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    peer: '',
                    bootCounter: 0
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
                            obj.bootCounter = reader.uint64Number();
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
        return encodeMessage(obj, Crash.codec());
    }
    Crash.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, Crash.codec(), opts);
    }
    Crash.decode = decode;
})(Crash || (Crash = {}));
export var SetSeats;
(function (SetSeats) {
    let _codec;
    SetSeats.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.seats != null && obj.seats !== 0)) {
                    w.uint32(8);
                    w.uint32(obj.seats);
                }
                if ((obj.above != null && obj.above !== 0)) {
                    w.uint32(16);
                    w.uint64Number(obj.above);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    seats: 0,
                    above: 0
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.seats = reader.uint32();
                            break;
                        }
                        case 2: {
                            obj.above = reader.uint64Number();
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
        return encodeMessage(obj, SetSeats.codec());
    }
    SetSeats.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, SetSeats.codec(), opts);
    }
    SetSeats.decode = decode;
})(SetSeats || (SetSeats = {}));
export var Operation;
(function (Operation) {
    let _codec;
    Operation.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if (obj.create != null) {
                    w.uint32(10);
                    Create.codec().encode(obj.create, w);
                }
                if (obj.set != null) {
                    w.uint32(18);
                    Set.codec().encode(obj.set, w);
                }
                if (obj.delete != null) {
                    w.uint32(26);
                    Delete.codec().encode(obj.delete, w);
                }
                if (obj.transaction != null) {
                    w.uint32(34);
                    Transaction.codec().encode(obj.transaction, w);
                }
                if (obj.lease != null) {
                    w.uint32(58);
                    LeaseAction.codec().encode(obj.lease, w);
                }
                if (obj.add != null) {
                    w.uint32(50);
                    Add.codec().encode(obj.add, w);
                }
                if (obj.restore != null) {
                    w.uint32(66);
                    Restore.codec().encode(obj.restore, w);
                }
                if (obj.put != null) {
                    w.uint32(74);
                    Put.codec().encode(obj.put, w);
                }
                if (obj.queue != null) {
                    w.uint32(82);
                    QueueAction.codec().encode(obj.queue, w);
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
                            obj.create = Create.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.create
                            });
                            break;
                        }
                        case 2: {
                            obj.set = Set.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.set
                            });
                            break;
                        }
                        case 3: {
                            obj.delete = Delete.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.delete
                            });
                            break;
                        }
                        case 4: {
                            obj.transaction = Transaction.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.transaction
                            });
                            break;
                        }
                        case 7: {
                            obj.lease = LeaseAction.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.lease
                            });
                            break;
                        }
                        case 6: {
                            obj.add = Add.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.add
                            });
                            break;
                        }
                        case 8: {
                            obj.restore = Restore.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.restore
                            });
                            break;
                        }
                        case 9: {
                            obj.put = Put.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.put
                            });
                            break;
                        }
                        case 10: {
                            obj.queue = QueueAction.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.queue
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
        return encodeMessage(obj, Operation.codec());
    }
    Operation.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, Operation.codec(), opts);
    }
    Operation.decode = decode;
})(Operation || (Operation = {}));
export var Transaction;
(function (Transaction) {
    let _codec;
    Transaction.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if (obj.steps != null && obj.steps.length > 0) {
                    for (const value of obj.steps) {
                        w.uint32(10);
                        Step.codec().encode(value, w);
                    }
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    steps: []
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            if (opts.limits?.steps != null && obj.steps.length === opts.limits.steps) {
                                throw new MaxLengthError('Decode error - repeated field "steps" had too many elements');
                            }
                            obj.steps.push(Step.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.steps$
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
        return encodeMessage(obj, Transaction.codec());
    }
    Transaction.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, Transaction.codec(), opts);
    }
    Transaction.decode = decode;
})(Transaction || (Transaction = {}));
export var Step;
(function (Step) {
    let _codec;
    Step.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if (obj.create != null) {
                    w.uint32(10);
                    Create.codec().encode(obj.create, w);
                }
                if (obj.set != null) {
                    w.uint32(18);
                    Set.codec().encode(obj.set, w);
                }
                if (obj.delete != null) {
                    w.uint32(26);
                    Delete.codec().encode(obj.delete, w);
                }
                if (obj.check != null) {
                    w.uint32(34);
                    Check.codec().encode(obj.check, w);
                }
                if (obj.revisionCheck != null) {
                    w.uint32(42);
                    RevisionCheck.codec().encode(obj.revisionCheck, w);
                }
                if (obj.add != null) {
                    w.uint32(50);
                    Add.codec().encode(obj.add, w);
                }
                if (obj.put != null) {
                    w.uint32(74);
                    Put.codec().encode(obj.put, w);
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
                            obj.create = Create.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.create
                            });
                            break;
                        }
                        case 2: {
                            obj.set = Set.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.set
                            });
                            break;
                        }
                        case 3: {
                            obj.delete = Delete.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.delete
                            });
                            break;
                        }
                        case 4: {
                            obj.check = Check.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.check
                            });
                            break;
                        }
                        case 5: {
                            obj.revisionCheck = RevisionCheck.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.revisionCheck
                            });
                            break;
                        }
                        case 6: {
                            obj.add = Add.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.add
                            });
                            break;
                        }
                        case 9: {
                            obj.put = Put.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.put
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
        return encodeMessage(obj, Step.codec());
    }
    Step.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, Step.codec(), opts);
    }
    Step.decode = decode;
})(Step || (Step = {}));
export var Check;
(function (Check) {
    let _codec;
    Check.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.path != null && obj.path !== '')) {
                    w.uint32(10);
                    w.string(obj.path);
                }
                if ((obj.version != null && obj.version !== 0)) {
                    w.uint32(16);
                    w.uint64Number(obj.version);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    path: '',
                    version: 0
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.path = reader.string();
                            break;
                        }
                        case 2: {
                            obj.version = reader.uint64Number();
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
        return encodeMessage(obj, Check.codec());
    }
    Check.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, Check.codec(), opts);
    }
    Check.decode = decode;
})(Check || (Check = {}));
export var RevisionCheck;
(function (RevisionCheck) {
    let _codec;
    RevisionCheck.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.path != null && obj.path !== '')) {
                    w.uint32(10);
                    w.string(obj.path);
                }
                if ((obj.revision != null && obj.revision !== 0)) {
                    w.uint32(16);
                    w.uint64Number(obj.revision);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    path: '',
                    revision: 0
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.path = reader.string();
                            break;
                        }
                        case 2: {
                            obj.revision = reader.uint64Number();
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
        return encodeMessage(obj, RevisionCheck.codec());
    }
    RevisionCheck.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, RevisionCheck.codec(), opts);
    }
    RevisionCheck.decode = decode;
})(RevisionCheck || (RevisionCheck = {}));
export var Create;
(function (Create) {
    let _codec;
    Create.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.path != null && obj.path !== '')) {
                    w.uint32(10);
                    w.string(obj.path);
                }
                if ((obj.value != null && obj.value.byteLength > 0)) {
                    w.uint32(18);
                    w.bytes(obj.value);
                }
                if ((obj.ephemeral != null && obj.ephemeral !== false)) {
                    w.uint32(24);
                    w.bool(obj.ephemeral);
                }
                if ((obj.sequential != null && obj.sequential !== false)) {
                    w.uint32(32);
                    w.bool(obj.sequential);
                }
                if ((obj.container != null && obj.container !== false)) {
                    w.uint32(40);
                    w.bool(obj.container);
                }
                if ((obj.ttlMs != null && obj.ttlMs !== 0)) {
                    w.uint32(48);
                    w.uint64Number(obj.ttlMs);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    path: '',
                    value: nothing,
                    ephemeral: false,
                    sequential: false,
                    container: false,
                    ttlMs: 0
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.path = reader.string();
                            break;
                        }
                        case 2: {
                            obj.value = reader.bytes();
                            break;
                        }
                        case 3: {
                            obj.ephemeral = reader.bool();
                            break;
                        }
                        case 4: {
                            obj.sequential = reader.bool();
                            break;
                        }
                        case 5: {
                            obj.container = reader.bool();
                            break;
                        }
                        case 6: {
                            obj.ttlMs = reader.uint64Number();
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
        return encodeMessage(obj, Create.codec());
    }
    Create.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, Create.codec(), opts);
    }
    Create.decode = decode;
})(Create || (Create = {}));
export var Set;
(function (Set) {
    let _codec;
    Set.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.path != null && obj.path !== '')) {
                    w.uint32(10);
                    w.string(obj.path);
                }
                if ((obj.value != null && obj.value.byteLength > 0)) {
                    w.uint32(18);
                    w.bytes(obj.value);
                }
                if (obj.ifVersion != null) {
                    w.uint32(24);
                    w.uint64Number(obj.ifVersion);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    path: '',
                    value: nothing
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.path = reader.string();
                            break;
                        }
                        case 2: {
                            obj.value = reader.bytes();
                            break;
                        }
                        case 3: {
                            obj.ifVersion = reader.uint64Number();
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
        return encodeMessage(obj, Set.codec());
    }
    Set.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, Set.codec(), opts);
    }
    Set.decode = decode;
})(Set || (Set = {}));
export var Put;
(function (Put) {
    let _codec;
    Put.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.path != null && obj.path !== '')) {
                    w.uint32(10);
                    w.string(obj.path);
                }
                if ((obj.value != null && obj.value.byteLength > 0)) {
                    w.uint32(18);
                    w.bytes(obj.value);
                }
                if ((obj.ttlMs != null && obj.ttlMs !== 0)) {
                    w.uint32(24);
                    w.uint64Number(obj.ttlMs);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    path: '',
                    value: nothing,
                    ttlMs: 0
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.path = reader.string();
                            break;
                        }
                        case 2: {
                            obj.value = reader.bytes();
                            break;
                        }
                        case 3: {
                            obj.ttlMs = reader.uint64Number();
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
        return encodeMessage(obj, Put.codec());
    }
    Put.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, Put.codec(), opts);
    }
    Put.decode = decode;
})(Put || (Put = {}));
export var Delete;
(function (Delete) {
    let _codec;
    Delete.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.path != null && obj.path !== '')) {
                    w.uint32(10);
                    w.string(obj.path);
                }
                if (obj.ifVersion != null) {
                    w.uint32(16);
                    w.uint64Number(obj.ifVersion);
                }
                if ((obj.recursive != null && obj.recursive !== false)) {
                    w.uint32(24);
                    w.bool(obj.recursive);
                }
                if ((obj.isRelease != null && obj.isRelease !== false)) {
                    w.uint32(32);
                    w.bool(obj.isRelease);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    path: '',
                    recursive: false,
                    isRelease: false
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.path = reader.string();
                            break;
                        }
                        case 2: {
                            obj.ifVersion = reader.uint64Number();
                            break;
                        }
                        case 3: {
                            obj.recursive = reader.bool();
                            break;
                        }
                        case 4: {
                            obj.isRelease = reader.bool();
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
        return encodeMessage(obj, Delete.codec());
    }
    Delete.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, Delete.codec(), opts);
    }
    Delete.decode = decode;
})(Delete || (Delete = {}));
export var Add;
(function (Add) {
    let _codec;
    Add.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.path != null && obj.path !== '')) {
                    w.uint32(10);
                    w.string(obj.path);
                }
                if ((obj.delta != null && obj.delta !== '')) {
                    w.uint32(18);
                    w.string(obj.delta);
                }
                if ((obj.ttlMs != null && obj.ttlMs !== 0)) {
                    w.uint32(24);
                    w.uint64Number(obj.ttlMs);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    path: '',
                    delta: '',
                    ttlMs: 0
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.path = reader.string();
                            break;
                        }
                        case 2: {
                            obj.delta = reader.string();
                            break;
                        }
                        case 3: {
                            obj.ttlMs = reader.uint64Number();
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
        return encodeMessage(obj, Add.codec());
    }
    Add.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, Add.codec(), opts);
    }
    Add.decode = decode;
})(Add || (Add = {}));
export var LogEntry;
(function (LogEntry) {
    let _codec;
    LogEntry.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.term != null && obj.term !== 0)) {
                    w.uint32(8);
                    w.uint64Number(obj.term);
                }
                if (obj.noop != null) {
                    w.uint32(18);
                    Noop.codec().encode(obj.noop, w);
                }
                if (obj.configuration != null) {
                    w.uint32(26);
                    Configuration.codec().encode(obj.configuration, w);
                }
                if (obj.openSession != null) {
                    w.uint32(34);
                    SessionOpening.codec().encode(obj.openSession, w);
                }
                if (obj.endSession != null) {
                    w.uint32(42);
                    SessionEnd.codec().encode(obj.endSession, w);
                }
                if (obj.operation != null) {
                    w.uint32(50);
                    SessionOperation.codec().encode(obj.operation, w);
                }
                if (obj.expireKeys != null) {
                    w.uint32(58);
                    KeyExpiry.codec().encode(obj.expireKeys, w);
                }
                if (obj.endLease != null) {
                    w.uint32(74);
                    LeaseEnd.codec().encode(obj.endLease, w);
                }
                if ((obj.commit != null && obj.commit !== 0)) {
                    w.uint32(64);
                    w.uint64Number(obj.commit);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    term: 0,
                    commit: 0
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.term = reader.uint64Number();
                            break;
                        }
                        case 2: {
                            obj.noop = Noop.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.noop
                            });
                            break;
                        }
                        case 3: {
                            obj.configuration = Configuration.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.configuration
                            });
                            break;
                        }
                        case 4: {
                            obj.openSession = SessionOpening.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.openSession
                            });
                            break;
                        }
                        case 5: {
                            obj.endSession = SessionEnd.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.endSession
                            });
                            break;
                        }
                        case 6: {
                            obj.operation = SessionOperation.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.operation
                            });
                            break;
                        }
                        case 7: {
                            obj.expireKeys = KeyExpiry.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.expireKeys
                            });
                            break;
                        }
                        case 9: {
                            obj.endLease = LeaseEnd.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.endLease
                            });
                            break;
                        }
                        case 8: {
                            obj.commit = reader.uint64Number();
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
        return encodeMessage(obj, LogEntry.codec());
    }
    LogEntry.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, LogEntry.codec(), opts);
    }
    LogEntry.decode = decode;
})(LogEntry || (LogEntry = {}));
export var Noop;
(function (Noop) {
    let _codec;
    Noop.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.termId != null && obj.termId !== 0)) {
                    w.uint32(8);
                    w.uint64Number(obj.termId);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    termId: 0
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.termId = reader.uint64Number();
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
        return encodeMessage(obj, Noop.codec());
    }
    Noop.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, Noop.codec(), opts);
    }
    Noop.decode = decode;
})(Noop || (Noop = {}));
export var Configuration;
(function (Configuration) {
    let _codec;
    Configuration.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.foundingId != null && obj.foundingId !== '')) {
                    w.uint32(10);
                    w.string(obj.foundingId);
                }
                if (obj.voters != null && obj.voters.length > 0) {
                    for (const value of obj.voters) {
                        w.uint32(18);
                        w.string(value);
                    }
                }
                if ((obj.settings != null && obj.settings.byteLength > 0)) {
                    w.uint32(26);
                    w.bytes(obj.settings);
                }
                if ((obj.seats != null && obj.seats !== 0)) {
                    w.uint32(32);
                    w.uint32(obj.seats);
                }
                if ((obj.recoveries != null && obj.recoveries !== 0)) {
                    w.uint32(40);
                    w.uint64Number(obj.recoveries);
                }
                if ((obj.floorRevision != null && obj.floorRevision !== 0)) {
                    w.uint32(80);
                    w.uint64Number(obj.floorRevision);
                }
                if ((obj.floorSequence != null && obj.floorSequence !== 0)) {
                    w.uint32(88);
                    w.uint64Number(obj.floorSequence);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    foundingId: '',
                    voters: [],
                    settings: nothing,
                    seats: 0,
                    recoveries: 0,
                    floorRevision: 0,
                    floorSequence: 0
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.foundingId = reader.string();
                            break;
                        }
                        case 2: {
                            if (opts.limits?.voters != null && obj.voters.length === opts.limits.voters) {
                                throw new MaxLengthError('Decode error - repeated field "voters" had too many elements');
                            }
                            obj.voters.push(reader.string());
                            break;
                        }
                        case 3: {
                            obj.settings = reader.bytes();
                            break;
                        }
                        case 4: {
                            obj.seats = reader.uint32();
                            break;
                        }
                        case 5: {
                            obj.recoveries = reader.uint64Number();
                            break;
                        }
                        case 10: {
                            obj.floorRevision = reader.uint64Number();
                            break;
                        }
                        case 11: {
                            obj.floorSequence = reader.uint64Number();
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
        return encodeMessage(obj, Configuration.codec());
    }
    Configuration.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, Configuration.codec(), opts);
    }
    Configuration.decode = decode;
})(Configuration || (Configuration = {}));
export var SessionOpening;
(function (SessionOpening) {
    let _codec;
    SessionOpening.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.peer != null && obj.peer !== '')) {
                    w.uint32(10);
                    w.string(obj.peer);
                }
                if ((obj.bootCounter != null && obj.bootCounter !== 0)) {
                    w.uint32(16);
                    w.uint64Number(obj.bootCounter);
                }
                if ((obj.bootNonce != null && obj.bootNonce !== '')) {
                    w.uint32(26);
                    w.string(obj.bootNonce);
                }
                if ((obj.number != null && obj.number !== 0)) {
                    w.uint32(32);
                    w.uint64Number(obj.number);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    peer: '',
                    bootCounter: 0,
                    bootNonce: '',
                    number: 0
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
                            obj.bootCounter = reader.uint64Number();
                            break;
                        }
                        case 3: {
                            obj.bootNonce = reader.string();
                            break;
                        }
                        case 4: {
                            obj.number = reader.uint64Number();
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
        return encodeMessage(obj, SessionOpening.codec());
    }
    SessionOpening.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, SessionOpening.codec(), opts);
    }
    SessionOpening.decode = decode;
})(SessionOpening || (SessionOpening = {}));
export var SessionEnd;
(function (SessionEnd) {
    let _codec;
    SessionEnd.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.session != null && obj.session !== 0)) {
                    w.uint32(8);
                    w.uint64Number(obj.session);
                }
                if ((obj.isClosing != null && obj.isClosing !== false)) {
                    w.uint32(16);
                    w.bool(obj.isClosing);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    session: 0,
                    isClosing: false
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.session = reader.uint64Number();
                            break;
                        }
                        case 2: {
                            obj.isClosing = reader.bool();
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
        return encodeMessage(obj, SessionEnd.codec());
    }
    SessionEnd.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, SessionEnd.codec(), opts);
    }
    SessionEnd.decode = decode;
})(SessionEnd || (SessionEnd = {}));
export var SessionOperation;
(function (SessionOperation) {
    let _codec;
    SessionOperation.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.session != null && obj.session !== 0)) {
                    w.uint32(8);
                    w.uint64Number(obj.session);
                }
                if ((obj.sequence != null && obj.sequence !== 0)) {
                    w.uint32(16);
                    w.uint64Number(obj.sequence);
                }
                if ((obj.acknowledged != null && obj.acknowledged !== 0)) {
                    w.uint32(24);
                    w.uint64Number(obj.acknowledged);
                }
                if (obj.operation != null) {
                    w.uint32(34);
                    Operation.codec().encode(obj.operation, w);
                }
                if ((obj.time != null && obj.time !== 0)) {
                    w.uint32(40);
                    w.uint64Number(obj.time);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    session: 0,
                    sequence: 0,
                    acknowledged: 0,
                    time: 0
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.session = reader.uint64Number();
                            break;
                        }
                        case 2: {
                            obj.sequence = reader.uint64Number();
                            break;
                        }
                        case 3: {
                            obj.acknowledged = reader.uint64Number();
                            break;
                        }
                        case 4: {
                            obj.operation = Operation.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.operation
                            });
                            break;
                        }
                        case 5: {
                            obj.time = reader.uint64Number();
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
        return encodeMessage(obj, SessionOperation.codec());
    }
    SessionOperation.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, SessionOperation.codec(), opts);
    }
    SessionOperation.decode = decode;
})(SessionOperation || (SessionOperation = {}));
export var KeyExpiry;
(function (KeyExpiry) {
    let _codec;
    KeyExpiry.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.time != null && obj.time !== 0)) {
                    w.uint32(8);
                    w.uint64Number(obj.time);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    time: 0
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.time = reader.uint64Number();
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
        return encodeMessage(obj, KeyExpiry.codec());
    }
    KeyExpiry.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, KeyExpiry.codec(), opts);
    }
    KeyExpiry.decode = decode;
})(KeyExpiry || (KeyExpiry = {}));
export var Snapshot;
(function (Snapshot) {
    let _codec;
    Snapshot.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.lastTerm != null && obj.lastTerm !== 0)) {
                    w.uint32(8);
                    w.uint64Number(obj.lastTerm);
                }
                if ((obj.lastIndex != null && obj.lastIndex !== 0)) {
                    w.uint32(16);
                    w.uint64Number(obj.lastIndex);
                }
                if ((obj.revision != null && obj.revision !== 0)) {
                    w.uint32(24);
                    w.uint64Number(obj.revision);
                }
                if (obj.configuration != null) {
                    w.uint32(34);
                    Configuration.codec().encode(obj.configuration, w);
                }
                if ((obj.configurationIndex != null && obj.configurationIndex !== 0)) {
                    w.uint32(40);
                    w.uint64Number(obj.configurationIndex);
                }
                if (obj.sessions != null && obj.sessions.length > 0) {
                    for (const value of obj.sessions) {
                        w.uint32(50);
                        SnapshotSession.codec().encode(value, w);
                    }
                }
                if (obj.ended != null && obj.ended.length > 0) {
                    for (const value of obj.ended) {
                        w.uint32(58);
                        SnapshotSession.codec().encode(value, w);
                    }
                }
                if (obj.openings != null && obj.openings.length > 0) {
                    for (const value of obj.openings) {
                        w.uint32(66);
                        SessionOpening.codec().encode(value, w);
                    }
                }
                if (obj.keys != null && obj.keys.length > 0) {
                    for (const value of obj.keys) {
                        w.uint32(74);
                        SnapshotKey.codec().encode(value, w);
                    }
                }
                if (obj.sequence != null) {
                    w.uint32(80);
                    w.uint64Number(obj.sequence);
                }
                if ((obj.time != null && obj.time !== 0)) {
                    w.uint32(88);
                    w.uint64Number(obj.time);
                }
                if (obj.leases != null && obj.leases.length > 0) {
                    for (const value of obj.leases) {
                        w.uint32(98);
                        SnapshotLease.codec().encode(value, w);
                    }
                }
                if (obj.epochs != null && obj.epochs.length > 0) {
                    for (const value of obj.epochs) {
                        w.uint32(106);
                        EpochStart.codec().encode(value, w);
                    }
                }
                if ((obj.wallOffsetMs != null && obj.wallOffsetMs !== 0)) {
                    w.uint32(113);
                    w.double(obj.wallOffsetMs);
                }
                if ((obj.overfullBytes != null && obj.overfullBytes !== 0)) {
                    w.uint32(120);
                    w.uint64Number(obj.overfullBytes);
                }
                if ((obj.freedByQueues != null && obj.freedByQueues !== 0)) {
                    w.uint32(128);
                    w.uint32(obj.freedByQueues);
                }
                if (obj.terms != null && obj.terms.length > 0) {
                    for (const value of obj.terms) {
                        w.uint32(138);
                        TermStart.codec().encode(value, w);
                    }
                }
                if ((obj.queueSequence != null && obj.queueSequence !== 0)) {
                    w.uint32(144);
                    w.uint64Number(obj.queueSequence);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    lastTerm: 0,
                    lastIndex: 0,
                    revision: 0,
                    configurationIndex: 0,
                    sessions: [],
                    ended: [],
                    openings: [],
                    keys: [],
                    time: 0,
                    leases: [],
                    epochs: [],
                    wallOffsetMs: 0,
                    overfullBytes: 0,
                    freedByQueues: 0,
                    terms: [],
                    queueSequence: 0
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.lastTerm = reader.uint64Number();
                            break;
                        }
                        case 2: {
                            obj.lastIndex = reader.uint64Number();
                            break;
                        }
                        case 3: {
                            obj.revision = reader.uint64Number();
                            break;
                        }
                        case 4: {
                            obj.configuration = Configuration.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.configuration
                            });
                            break;
                        }
                        case 5: {
                            obj.configurationIndex = reader.uint64Number();
                            break;
                        }
                        case 6: {
                            if (opts.limits?.sessions != null && obj.sessions.length === opts.limits.sessions) {
                                throw new MaxLengthError('Decode error - repeated field "sessions" had too many elements');
                            }
                            obj.sessions.push(SnapshotSession.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.sessions$
                            }));
                            break;
                        }
                        case 7: {
                            if (opts.limits?.ended != null && obj.ended.length === opts.limits.ended) {
                                throw new MaxLengthError('Decode error - repeated field "ended" had too many elements');
                            }
                            obj.ended.push(SnapshotSession.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.ended$
                            }));
                            break;
                        }
                        case 8: {
                            if (opts.limits?.openings != null && obj.openings.length === opts.limits.openings) {
                                throw new MaxLengthError('Decode error - repeated field "openings" had too many elements');
                            }
                            obj.openings.push(SessionOpening.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.openings$
                            }));
                            break;
                        }
                        case 9: {
                            if (opts.limits?.keys != null && obj.keys.length === opts.limits.keys) {
                                throw new MaxLengthError('Decode error - repeated field "keys" had too many elements');
                            }
                            obj.keys.push(SnapshotKey.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.keys$
                            }));
                            break;
                        }
                        case 10: {
                            obj.sequence = reader.uint64Number();
                            break;
                        }
                        case 11: {
                            obj.time = reader.uint64Number();
                            break;
                        }
                        case 12: {
                            if (opts.limits?.leases != null && obj.leases.length === opts.limits.leases) {
                                throw new MaxLengthError('Decode error - repeated field "leases" had too many elements');
                            }
                            obj.leases.push(SnapshotLease.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.leases$
                            }));
                            break;
                        }
                        case 13: {
                            if (opts.limits?.epochs != null && obj.epochs.length === opts.limits.epochs) {
                                throw new MaxLengthError('Decode error - repeated field "epochs" had too many elements');
                            }
                            obj.epochs.push(EpochStart.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.epochs$
                            }));
                            break;
                        }
                        case 14: {
                            obj.wallOffsetMs = reader.double();
                            break;
                        }
                        case 15: {
                            obj.overfullBytes = reader.uint64Number();
                            break;
                        }
                        case 16: {
                            obj.freedByQueues = reader.uint32();
                            break;
                        }
                        case 17: {
                            if (opts.limits?.terms != null && obj.terms.length === opts.limits.terms) {
                                throw new MaxLengthError('Decode error - repeated field "terms" had too many elements');
                            }
                            obj.terms.push(TermStart.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.terms$
                            }));
                            break;
                        }
                        case 18: {
                            obj.queueSequence = reader.uint64Number();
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
        return encodeMessage(obj, Snapshot.codec());
    }
    Snapshot.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, Snapshot.codec(), opts);
    }
    Snapshot.decode = decode;
})(Snapshot || (Snapshot = {}));
export var TermStart;
(function (TermStart) {
    let _codec;
    TermStart.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.term != null && obj.term !== 0)) {
                    w.uint32(8);
                    w.uint64Number(obj.term);
                }
                if ((obj.index != null && obj.index !== 0)) {
                    w.uint32(16);
                    w.uint64Number(obj.index);
                }
                if ((obj.id != null && obj.id !== 0)) {
                    w.uint32(24);
                    w.uint64Number(obj.id);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    term: 0,
                    index: 0,
                    id: 0
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.term = reader.uint64Number();
                            break;
                        }
                        case 2: {
                            obj.index = reader.uint64Number();
                            break;
                        }
                        case 3: {
                            obj.id = reader.uint64Number();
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
        return encodeMessage(obj, TermStart.codec());
    }
    TermStart.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, TermStart.codec(), opts);
    }
    TermStart.decode = decode;
})(TermStart || (TermStart = {}));
export var SnapshotSession;
(function (SnapshotSession) {
    let _codec;
    SnapshotSession.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.handle != null && obj.handle !== 0)) {
                    w.uint32(8);
                    w.uint64Number(obj.handle);
                }
                if (obj.id != null) {
                    w.uint32(18);
                    SessionOpening.codec().encode(obj.id, w);
                }
                if ((obj.acknowledged != null && obj.acknowledged !== 0)) {
                    w.uint32(24);
                    w.uint64Number(obj.acknowledged);
                }
                if (obj.results != null && obj.results.length > 0) {
                    for (const value of obj.results) {
                        w.uint32(34);
                        SnapshotResult.codec().encode(value, w);
                    }
                }
                if ((obj.isClosed != null && obj.isClosed !== false)) {
                    w.uint32(40);
                    w.bool(obj.isClosed);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    handle: 0,
                    acknowledged: 0,
                    results: [],
                    isClosed: false
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.handle = reader.uint64Number();
                            break;
                        }
                        case 2: {
                            obj.id = SessionOpening.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.id
                            });
                            break;
                        }
                        case 3: {
                            obj.acknowledged = reader.uint64Number();
                            break;
                        }
                        case 4: {
                            if (opts.limits?.results != null && obj.results.length === opts.limits.results) {
                                throw new MaxLengthError('Decode error - repeated field "results" had too many elements');
                            }
                            obj.results.push(SnapshotResult.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.results$
                            }));
                            break;
                        }
                        case 5: {
                            obj.isClosed = reader.bool();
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
        return encodeMessage(obj, SnapshotSession.codec());
    }
    SnapshotSession.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, SnapshotSession.codec(), opts);
    }
    SnapshotSession.decode = decode;
})(SnapshotSession || (SnapshotSession = {}));
export var SnapshotResult;
(function (SnapshotResult) {
    let _codec;
    SnapshotResult.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.revision != null && obj.revision !== 0)) {
                    w.uint32(8);
                    w.uint64Number(obj.revision);
                }
                if (obj.steps != null && obj.steps.length > 0) {
                    for (const value of obj.steps) {
                        w.uint32(18);
                        SnapshotStep.codec().encode(value, w);
                    }
                }
                if ((obj.code != null && obj.code !== '')) {
                    w.uint32(26);
                    w.string(obj.code);
                }
                if ((obj.expected != null && obj.expected !== 0)) {
                    w.uint32(32);
                    w.uint64Number(obj.expected);
                }
                if ((obj.actual != null && obj.actual !== 0)) {
                    w.uint32(40);
                    w.uint64Number(obj.actual);
                }
                if ((obj.problem != null && obj.problem !== '')) {
                    w.uint32(50);
                    w.string(obj.problem);
                }
                if (obj.step != null) {
                    w.uint32(56);
                    w.uint32(obj.step);
                }
                if ((obj.size != null && obj.size !== 0)) {
                    w.uint32(64);
                    w.uint64Number(obj.size);
                }
                if ((obj.limit != null && obj.limit !== 0)) {
                    w.uint32(72);
                    w.uint64Number(obj.limit);
                }
                if (obj.lease != null) {
                    w.uint32(90);
                    LeaseOutcome.codec().encode(obj.lease, w);
                }
                if (obj.sum != null) {
                    w.uint32(82);
                    w.string(obj.sum);
                }
                if (obj.queue != null) {
                    w.uint32(98);
                    QueueOutcome.codec().encode(obj.queue, w);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    revision: 0,
                    steps: [],
                    code: '',
                    expected: 0,
                    actual: 0,
                    problem: '',
                    size: 0,
                    limit: 0
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.revision = reader.uint64Number();
                            break;
                        }
                        case 2: {
                            if (opts.limits?.steps != null && obj.steps.length === opts.limits.steps) {
                                throw new MaxLengthError('Decode error - repeated field "steps" had too many elements');
                            }
                            obj.steps.push(SnapshotStep.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.steps$
                            }));
                            break;
                        }
                        case 3: {
                            obj.code = reader.string();
                            break;
                        }
                        case 4: {
                            obj.expected = reader.uint64Number();
                            break;
                        }
                        case 5: {
                            obj.actual = reader.uint64Number();
                            break;
                        }
                        case 6: {
                            obj.problem = reader.string();
                            break;
                        }
                        case 7: {
                            obj.step = reader.uint32();
                            break;
                        }
                        case 8: {
                            obj.size = reader.uint64Number();
                            break;
                        }
                        case 9: {
                            obj.limit = reader.uint64Number();
                            break;
                        }
                        case 11: {
                            obj.lease = LeaseOutcome.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.lease
                            });
                            break;
                        }
                        case 10: {
                            obj.sum = reader.string();
                            break;
                        }
                        case 12: {
                            obj.queue = QueueOutcome.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.queue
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
        return encodeMessage(obj, SnapshotResult.codec());
    }
    SnapshotResult.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, SnapshotResult.codec(), opts);
    }
    SnapshotResult.decode = decode;
})(SnapshotResult || (SnapshotResult = {}));
export var SnapshotStep;
(function (SnapshotStep) {
    let _codec;
    SnapshotStep.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if (obj.version != null) {
                    w.uint32(8);
                    w.uint64Number(obj.version);
                }
                if (obj.sequence != null) {
                    w.uint32(16);
                    w.uint64Number(obj.sequence);
                }
                if (obj.sum != null) {
                    w.uint32(26);
                    w.string(obj.sum);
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
                            obj.version = reader.uint64Number();
                            break;
                        }
                        case 2: {
                            obj.sequence = reader.uint64Number();
                            break;
                        }
                        case 3: {
                            obj.sum = reader.string();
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
        return encodeMessage(obj, SnapshotStep.codec());
    }
    SnapshotStep.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, SnapshotStep.codec(), opts);
    }
    SnapshotStep.decode = decode;
})(SnapshotStep || (SnapshotStep = {}));
export var SnapshotParts;
(function (SnapshotParts) {
    let _codec;
    SnapshotParts.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.set != null && obj.set !== 0)) {
                    w.uint32(8);
                    w.uint32(obj.set);
                }
                if ((obj.count != null && obj.count !== 0)) {
                    w.uint32(16);
                    w.uint32(obj.count);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    set: 0,
                    count: 0
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.set = reader.uint32();
                            break;
                        }
                        case 2: {
                            obj.count = reader.uint32();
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
        return encodeMessage(obj, SnapshotParts.codec());
    }
    SnapshotParts.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, SnapshotParts.codec(), opts);
    }
    SnapshotParts.decode = decode;
})(SnapshotParts || (SnapshotParts = {}));
export var SnapshotKey;
(function (SnapshotKey) {
    let _codec;
    SnapshotKey.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.path != null && obj.path !== '')) {
                    w.uint32(10);
                    w.string(obj.path);
                }
                if ((obj.value != null && obj.value.byteLength > 0)) {
                    w.uint32(18);
                    w.bytes(obj.value);
                }
                if ((obj.version != null && obj.version !== 0)) {
                    w.uint32(24);
                    w.uint64Number(obj.version);
                }
                if ((obj.revision != null && obj.revision !== 0)) {
                    w.uint32(32);
                    w.uint64Number(obj.revision);
                }
                if ((obj.owner != null && obj.owner !== 0)) {
                    w.uint32(40);
                    w.uint64Number(obj.owner);
                }
                if ((obj.isContainer != null && obj.isContainer !== false)) {
                    w.uint32(48);
                    w.bool(obj.isContainer);
                }
                if ((obj.ttlMs != null && obj.ttlMs !== 0)) {
                    w.uint32(56);
                    w.uint64Number(obj.ttlMs);
                }
                if ((obj.expiresAt != null && obj.expiresAt !== 0)) {
                    w.uint32(64);
                    w.uint64Number(obj.expiresAt);
                }
                if (obj.node != null) {
                    w.uint32(74);
                    SnapshotNode.codec().encode(obj.node, w);
                }
                if (obj.queue != null) {
                    w.uint32(82);
                    QueuePart.codec().encode(obj.queue, w);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    path: '',
                    value: nothing,
                    version: 0,
                    revision: 0,
                    owner: 0,
                    isContainer: false,
                    ttlMs: 0,
                    expiresAt: 0
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.path = reader.string();
                            break;
                        }
                        case 2: {
                            obj.value = reader.bytes();
                            break;
                        }
                        case 3: {
                            obj.version = reader.uint64Number();
                            break;
                        }
                        case 4: {
                            obj.revision = reader.uint64Number();
                            break;
                        }
                        case 5: {
                            obj.owner = reader.uint64Number();
                            break;
                        }
                        case 6: {
                            obj.isContainer = reader.bool();
                            break;
                        }
                        case 7: {
                            obj.ttlMs = reader.uint64Number();
                            break;
                        }
                        case 8: {
                            obj.expiresAt = reader.uint64Number();
                            break;
                        }
                        case 9: {
                            obj.node = SnapshotNode.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.node
                            });
                            break;
                        }
                        case 10: {
                            obj.queue = QueuePart.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.queue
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
        return encodeMessage(obj, SnapshotKey.codec());
    }
    SnapshotKey.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, SnapshotKey.codec(), opts);
    }
    SnapshotKey.decode = decode;
})(SnapshotKey || (SnapshotKey = {}));
export var Attachment;
(function (Attachment) {
    let _codec;
    Attachment.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.epoch != null && obj.epoch !== 0)) {
                    w.uint32(8);
                    w.uint64Number(obj.epoch);
                }
                if ((obj.lease != null && obj.lease !== 0)) {
                    w.uint32(16);
                    w.uint64Number(obj.lease);
                }
                if ((obj.attachment != null && obj.attachment !== 0)) {
                    w.uint32(24);
                    w.uint64Number(obj.attachment);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    epoch: 0,
                    lease: 0,
                    attachment: 0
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
                            obj.lease = reader.uint64Number();
                            break;
                        }
                        case 3: {
                            obj.attachment = reader.uint64Number();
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
        return encodeMessage(obj, Attachment.codec());
    }
    Attachment.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, Attachment.codec(), opts);
    }
    Attachment.decode = decode;
})(Attachment || (Attachment = {}));
export var Renewal;
(function (Renewal) {
    let _codec;
    Renewal.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.id != null && obj.id !== 0)) {
                    w.uint32(9);
                    w.double(obj.id);
                }
                if (obj.attachments != null && obj.attachments.length > 0) {
                    for (const value of obj.attachments) {
                        w.uint32(18);
                        Attachment.codec().encode(value, w);
                    }
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    id: 0,
                    attachments: []
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.id = reader.double();
                            break;
                        }
                        case 2: {
                            if (opts.limits?.attachments != null && obj.attachments.length === opts.limits.attachments) {
                                throw new MaxLengthError('Decode error - repeated field "attachments" had too many elements');
                            }
                            obj.attachments.push(Attachment.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.attachments$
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
        return encodeMessage(obj, Renewal.codec());
    }
    Renewal.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, Renewal.codec(), opts);
    }
    Renewal.decode = decode;
})(Renewal || (Renewal = {}));
export var LeaseEnd;
(function (LeaseEnd) {
    let _codec;
    LeaseEnd.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.lease != null && obj.lease !== 0)) {
                    w.uint32(8);
                    w.uint64Number(obj.lease);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    lease: 0
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.lease = reader.uint64Number();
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
        return encodeMessage(obj, LeaseEnd.codec());
    }
    LeaseEnd.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, LeaseEnd.codec(), opts);
    }
    LeaseEnd.decode = decode;
})(LeaseEnd || (LeaseEnd = {}));
export var AclEntry;
(function (AclEntry) {
    let _codec;
    AclEntry.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.rights != null && obj.rights !== 0)) {
                    w.uint32(8);
                    w.uint32(obj.rights);
                }
                if ((obj.scheme != null && obj.scheme !== '')) {
                    w.uint32(18);
                    w.string(obj.scheme);
                }
                if ((obj.id != null && obj.id !== '')) {
                    w.uint32(26);
                    w.string(obj.id);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    rights: 0,
                    scheme: '',
                    id: ''
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.rights = reader.uint32();
                            break;
                        }
                        case 2: {
                            obj.scheme = reader.string();
                            break;
                        }
                        case 3: {
                            obj.id = reader.string();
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
        return encodeMessage(obj, AclEntry.codec());
    }
    AclEntry.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, AclEntry.codec(), opts);
    }
    AclEntry.decode = decode;
})(AclEntry || (AclEntry = {}));
export var Identity;
(function (Identity) {
    let _codec;
    Identity.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.scheme != null && obj.scheme !== '')) {
                    w.uint32(10);
                    w.string(obj.scheme);
                }
                if ((obj.id != null && obj.id !== '')) {
                    w.uint32(18);
                    w.string(obj.id);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    scheme: '',
                    id: ''
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.scheme = reader.string();
                            break;
                        }
                        case 2: {
                            obj.id = reader.string();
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
        return encodeMessage(obj, Identity.codec());
    }
    Identity.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, Identity.codec(), opts);
    }
    Identity.decode = decode;
})(Identity || (Identity = {}));
export var LeaseAction;
(function (LeaseAction) {
    let _codec;
    LeaseAction.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.kind != null && obj.kind !== 0)) {
                    w.uint32(8);
                    w.uint32(obj.kind);
                }
                if (obj.by != null) {
                    w.uint32(18);
                    Attachment.codec().encode(obj.by, w);
                }
                if ((obj.serial != null && obj.serial !== 0)) {
                    w.uint32(24);
                    w.uint64Number(obj.serial);
                }
                if ((obj.wallMs != null && obj.wallMs !== 0)) {
                    w.uint32(32);
                    w.uint64Number(obj.wallMs);
                }
                if (obj.identities != null && obj.identities.length > 0) {
                    for (const value of obj.identities) {
                        w.uint32(42);
                        Identity.codec().encode(value, w);
                    }
                }
                if (obj.steps != null && obj.steps.length > 0) {
                    for (const value of obj.steps) {
                        w.uint32(50);
                        StrictStep.codec().encode(value, w);
                    }
                }
                if ((obj.lease != null && obj.lease !== 0)) {
                    w.uint32(56);
                    w.uint64Number(obj.lease);
                }
                if ((obj.secret != null && obj.secret !== '')) {
                    w.uint32(66);
                    w.string(obj.secret);
                }
                if ((obj.timeoutMs != null && obj.timeoutMs !== 0)) {
                    w.uint32(72);
                    w.uint64Number(obj.timeoutMs);
                }
                if ((obj.path != null && obj.path !== '')) {
                    w.uint32(82);
                    w.string(obj.path);
                }
                if ((obj.value != null && obj.value.byteLength > 0)) {
                    w.uint32(90);
                    w.bytes(obj.value);
                }
                if ((obj.sequential != null && obj.sequential !== false)) {
                    w.uint32(96);
                    w.bool(obj.sequential);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    kind: 0,
                    serial: 0,
                    wallMs: 0,
                    identities: [],
                    steps: [],
                    lease: 0,
                    secret: '',
                    timeoutMs: 0,
                    path: '',
                    value: nothing,
                    sequential: false
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.kind = reader.uint32();
                            break;
                        }
                        case 2: {
                            obj.by = Attachment.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.by
                            });
                            break;
                        }
                        case 3: {
                            obj.serial = reader.uint64Number();
                            break;
                        }
                        case 4: {
                            obj.wallMs = reader.uint64Number();
                            break;
                        }
                        case 5: {
                            if (opts.limits?.identities != null && obj.identities.length === opts.limits.identities) {
                                throw new MaxLengthError('Decode error - repeated field "identities" had too many elements');
                            }
                            obj.identities.push(Identity.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.identities$
                            }));
                            break;
                        }
                        case 6: {
                            if (opts.limits?.steps != null && obj.steps.length === opts.limits.steps) {
                                throw new MaxLengthError('Decode error - repeated field "steps" had too many elements');
                            }
                            obj.steps.push(StrictStep.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.steps$
                            }));
                            break;
                        }
                        case 7: {
                            obj.lease = reader.uint64Number();
                            break;
                        }
                        case 8: {
                            obj.secret = reader.string();
                            break;
                        }
                        case 9: {
                            obj.timeoutMs = reader.uint64Number();
                            break;
                        }
                        case 10: {
                            obj.path = reader.string();
                            break;
                        }
                        case 11: {
                            obj.value = reader.bytes();
                            break;
                        }
                        case 12: {
                            obj.sequential = reader.bool();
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
        return encodeMessage(obj, LeaseAction.codec());
    }
    LeaseAction.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, LeaseAction.codec(), opts);
    }
    LeaseAction.decode = decode;
})(LeaseAction || (LeaseAction = {}));
export var StrictStep;
(function (StrictStep) {
    let _codec;
    StrictStep.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.kind != null && obj.kind !== 0)) {
                    w.uint32(8);
                    w.uint32(obj.kind);
                }
                if ((obj.path != null && obj.path !== '')) {
                    w.uint32(18);
                    w.string(obj.path);
                }
                if ((obj.value != null && obj.value.byteLength > 0)) {
                    w.uint32(26);
                    w.bytes(obj.value);
                }
                if ((obj.isNull != null && obj.isNull !== false)) {
                    w.uint32(32);
                    w.bool(obj.isNull);
                }
                if ((obj.version != null && obj.version !== 0)) {
                    w.uint32(40);
                    w.sint32(obj.version);
                }
                if (obj.acl != null && obj.acl.length > 0) {
                    for (const value of obj.acl) {
                        w.uint32(50);
                        AclEntry.codec().encode(value, w);
                    }
                }
                if ((obj.ephemeral != null && obj.ephemeral !== false)) {
                    w.uint32(56);
                    w.bool(obj.ephemeral);
                }
                if ((obj.sequential != null && obj.sequential !== false)) {
                    w.uint32(64);
                    w.bool(obj.sequential);
                }
                if ((obj.container != null && obj.container !== false)) {
                    w.uint32(72);
                    w.bool(obj.container);
                }
                if ((obj.ttlMs != null && obj.ttlMs !== 0)) {
                    w.uint32(80);
                    w.uint64Number(obj.ttlMs);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    kind: 0,
                    path: '',
                    value: nothing,
                    isNull: false,
                    version: 0,
                    acl: [],
                    ephemeral: false,
                    sequential: false,
                    container: false,
                    ttlMs: 0
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.kind = reader.uint32();
                            break;
                        }
                        case 2: {
                            obj.path = reader.string();
                            break;
                        }
                        case 3: {
                            obj.value = reader.bytes();
                            break;
                        }
                        case 4: {
                            obj.isNull = reader.bool();
                            break;
                        }
                        case 5: {
                            obj.version = reader.sint32();
                            break;
                        }
                        case 6: {
                            if (opts.limits?.acl != null && obj.acl.length === opts.limits.acl) {
                                throw new MaxLengthError('Decode error - repeated field "acl" had too many elements');
                            }
                            obj.acl.push(AclEntry.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.acl$
                            }));
                            break;
                        }
                        case 7: {
                            obj.ephemeral = reader.bool();
                            break;
                        }
                        case 8: {
                            obj.sequential = reader.bool();
                            break;
                        }
                        case 9: {
                            obj.container = reader.bool();
                            break;
                        }
                        case 10: {
                            obj.ttlMs = reader.uint64Number();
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
        return encodeMessage(obj, StrictStep.codec());
    }
    StrictStep.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, StrictStep.codec(), opts);
    }
    StrictStep.decode = decode;
})(StrictStep || (StrictStep = {}));
export var SnapshotLease;
(function (SnapshotLease) {
    let _codec;
    SnapshotLease.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.handle != null && obj.handle !== 0)) {
                    w.uint32(8);
                    w.uint64Number(obj.handle);
                }
                if ((obj.epoch != null && obj.epoch !== 0)) {
                    w.uint32(16);
                    w.uint64Number(obj.epoch);
                }
                if ((obj.secret != null && obj.secret !== '')) {
                    w.uint32(26);
                    w.string(obj.secret);
                }
                if ((obj.timeoutMs != null && obj.timeoutMs !== 0)) {
                    w.uint32(32);
                    w.uint64Number(obj.timeoutMs);
                }
                if ((obj.attachment != null && obj.attachment !== 0)) {
                    w.uint32(40);
                    w.uint64Number(obj.attachment);
                }
                if ((obj.writes != null && obj.writes !== 0)) {
                    w.uint32(48);
                    w.uint64Number(obj.writes);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    handle: 0,
                    epoch: 0,
                    secret: '',
                    timeoutMs: 0,
                    attachment: 0,
                    writes: 0
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.handle = reader.uint64Number();
                            break;
                        }
                        case 2: {
                            obj.epoch = reader.uint64Number();
                            break;
                        }
                        case 3: {
                            obj.secret = reader.string();
                            break;
                        }
                        case 4: {
                            obj.timeoutMs = reader.uint64Number();
                            break;
                        }
                        case 5: {
                            obj.attachment = reader.uint64Number();
                            break;
                        }
                        case 6: {
                            obj.writes = reader.uint64Number();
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
        return encodeMessage(obj, SnapshotLease.codec());
    }
    SnapshotLease.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, SnapshotLease.codec(), opts);
    }
    SnapshotLease.decode = decode;
})(SnapshotLease || (SnapshotLease = {}));
export var EpochStart;
(function (EpochStart) {
    let _codec;
    EpochStart.codec = () => {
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
                if (obj.scale != null) {
                    w.uint32(26);
                    TokenScale.codec().encode(obj.scale, w);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    epoch: 0,
                    revision: 0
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
                            obj.scale = TokenScale.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.scale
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
        return encodeMessage(obj, EpochStart.codec());
    }
    EpochStart.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, EpochStart.codec(), opts);
    }
    EpochStart.decode = decode;
})(EpochStart || (EpochStart = {}));
export var TokenScale;
(function (TokenScale) {
    let _codec;
    TokenScale.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.startMs != null && obj.startMs !== 0)) {
                    w.uint32(8);
                    w.uint64Number(obj.startMs);
                }
                if ((obj.origin != null && obj.origin !== 0)) {
                    w.uint32(16);
                    w.uint64Number(obj.origin);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    startMs: 0,
                    origin: 0
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.startMs = reader.uint64Number();
                            break;
                        }
                        case 2: {
                            obj.origin = reader.uint64Number();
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
        return encodeMessage(obj, TokenScale.codec());
    }
    TokenScale.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, TokenScale.codec(), opts);
    }
    TokenScale.decode = decode;
})(TokenScale || (TokenScale = {}));
export var NodeStat;
(function (NodeStat) {
    let _codec;
    NodeStat.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.created != null && obj.created !== 0)) {
                    w.uint32(8);
                    w.uint64Number(obj.created);
                }
                if ((obj.changed != null && obj.changed !== 0)) {
                    w.uint32(16);
                    w.uint64Number(obj.changed);
                }
                if ((obj.childrenChanged != null && obj.childrenChanged !== 0)) {
                    w.uint32(24);
                    w.uint64Number(obj.childrenChanged);
                }
                if ((obj.createdAt != null && obj.createdAt !== 0)) {
                    w.uint32(32);
                    w.uint64Number(obj.createdAt);
                }
                if ((obj.changedAt != null && obj.changedAt !== 0)) {
                    w.uint32(40);
                    w.uint64Number(obj.changedAt);
                }
                if ((obj.dataChanges != null && obj.dataChanges !== 0)) {
                    w.uint32(48);
                    w.uint64Number(obj.dataChanges);
                }
                if ((obj.aclChanges != null && obj.aclChanges !== 0)) {
                    w.uint32(56);
                    w.uint64Number(obj.aclChanges);
                }
                if ((obj.childrenCreated != null && obj.childrenCreated !== 0)) {
                    w.uint32(64);
                    w.uint64Number(obj.childrenCreated);
                }
                if ((obj.children != null && obj.children !== 0)) {
                    w.uint32(72);
                    w.uint64Number(obj.children);
                }
                if ((obj.dataBytes != null && obj.dataBytes !== 0)) {
                    w.uint32(80);
                    w.uint64Number(obj.dataBytes);
                }
                if ((obj.owner != null && obj.owner !== 0)) {
                    w.uint32(88);
                    w.uint64Number(obj.owner);
                }
                if (obj.zxids != null) {
                    w.uint32(98);
                    Zxids.codec().encode(obj.zxids, w);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    created: 0,
                    changed: 0,
                    childrenChanged: 0,
                    createdAt: 0,
                    changedAt: 0,
                    dataChanges: 0,
                    aclChanges: 0,
                    childrenCreated: 0,
                    children: 0,
                    dataBytes: 0,
                    owner: 0
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.created = reader.uint64Number();
                            break;
                        }
                        case 2: {
                            obj.changed = reader.uint64Number();
                            break;
                        }
                        case 3: {
                            obj.childrenChanged = reader.uint64Number();
                            break;
                        }
                        case 4: {
                            obj.createdAt = reader.uint64Number();
                            break;
                        }
                        case 5: {
                            obj.changedAt = reader.uint64Number();
                            break;
                        }
                        case 6: {
                            obj.dataChanges = reader.uint64Number();
                            break;
                        }
                        case 7: {
                            obj.aclChanges = reader.uint64Number();
                            break;
                        }
                        case 8: {
                            obj.childrenCreated = reader.uint64Number();
                            break;
                        }
                        case 9: {
                            obj.children = reader.uint64Number();
                            break;
                        }
                        case 10: {
                            obj.dataBytes = reader.uint64Number();
                            break;
                        }
                        case 11: {
                            obj.owner = reader.uint64Number();
                            break;
                        }
                        case 12: {
                            obj.zxids = Zxids.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.zxids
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
        return encodeMessage(obj, NodeStat.codec());
    }
    NodeStat.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, NodeStat.codec(), opts);
    }
    NodeStat.decode = decode;
})(NodeStat || (NodeStat = {}));
export var Zxids;
(function (Zxids) {
    let _codec;
    Zxids.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if (obj.created != null) {
                    w.uint32(8);
                    w.uint64(obj.created);
                }
                if (obj.changed != null) {
                    w.uint32(16);
                    w.uint64(obj.changed);
                }
                if (obj.childrenChanged != null) {
                    w.uint32(24);
                    w.uint64(obj.childrenChanged);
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
                            obj.created = reader.uint64();
                            break;
                        }
                        case 2: {
                            obj.changed = reader.uint64();
                            break;
                        }
                        case 3: {
                            obj.childrenChanged = reader.uint64();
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
        return encodeMessage(obj, Zxids.codec());
    }
    Zxids.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, Zxids.codec(), opts);
    }
    Zxids.decode = decode;
})(Zxids || (Zxids = {}));
export var Restore;
(function (Restore) {
    let _codec;
    Restore.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.wallMs != null && obj.wallMs !== 0)) {
                    w.uint32(8);
                    w.uint64Number(obj.wallMs);
                }
                if (obj.nodes != null && obj.nodes.length > 0) {
                    for (const value of obj.nodes) {
                        w.uint32(18);
                        WholeNode.codec().encode(value, w);
                    }
                }
                if (obj.deleted != null && obj.deleted.length > 0) {
                    for (const value of obj.deleted) {
                        w.uint32(26);
                        w.string(value);
                    }
                }
                if (obj.counters != null && obj.counters.length > 0) {
                    for (const value of obj.counters) {
                        w.uint32(34);
                        MinCounter.codec().encode(value, w);
                    }
                }
                if ((obj.keepsKeys != null && obj.keepsKeys !== false)) {
                    w.uint32(40);
                    w.bool(obj.keepsKeys);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    wallMs: 0,
                    nodes: [],
                    deleted: [],
                    counters: [],
                    keepsKeys: false
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.wallMs = reader.uint64Number();
                            break;
                        }
                        case 2: {
                            if (opts.limits?.nodes != null && obj.nodes.length === opts.limits.nodes) {
                                throw new MaxLengthError('Decode error - repeated field "nodes" had too many elements');
                            }
                            obj.nodes.push(WholeNode.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.nodes$
                            }));
                            break;
                        }
                        case 3: {
                            if (opts.limits?.deleted != null && obj.deleted.length === opts.limits.deleted) {
                                throw new MaxLengthError('Decode error - repeated field "deleted" had too many elements');
                            }
                            obj.deleted.push(reader.string());
                            break;
                        }
                        case 4: {
                            if (opts.limits?.counters != null && obj.counters.length === opts.limits.counters) {
                                throw new MaxLengthError('Decode error - repeated field "counters" had too many elements');
                            }
                            obj.counters.push(MinCounter.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.counters$
                            }));
                            break;
                        }
                        case 5: {
                            obj.keepsKeys = reader.bool();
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
        return encodeMessage(obj, Restore.codec());
    }
    Restore.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, Restore.codec(), opts);
    }
    Restore.decode = decode;
})(Restore || (Restore = {}));
export var MinCounter;
(function (MinCounter) {
    let _codec;
    MinCounter.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.path != null && obj.path !== '')) {
                    w.uint32(10);
                    w.string(obj.path);
                }
                if ((obj.counter != null && obj.counter !== 0)) {
                    w.uint32(16);
                    w.uint64Number(obj.counter);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    path: '',
                    counter: 0
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.path = reader.string();
                            break;
                        }
                        case 2: {
                            obj.counter = reader.uint64Number();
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
        return encodeMessage(obj, MinCounter.codec());
    }
    MinCounter.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, MinCounter.codec(), opts);
    }
    MinCounter.decode = decode;
})(MinCounter || (MinCounter = {}));
export var WholeNode;
(function (WholeNode) {
    let _codec;
    WholeNode.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.path != null && obj.path !== '')) {
                    w.uint32(10);
                    w.string(obj.path);
                }
                if ((obj.value != null && obj.value.byteLength > 0)) {
                    w.uint32(18);
                    w.bytes(obj.value);
                }
                if ((obj.version != null && obj.version !== 0)) {
                    w.uint32(24);
                    w.uint64Number(obj.version);
                }
                if ((obj.isContainer != null && obj.isContainer !== false)) {
                    w.uint32(32);
                    w.bool(obj.isContainer);
                }
                if ((obj.ttlMs != null && obj.ttlMs !== 0)) {
                    w.uint32(40);
                    w.uint64Number(obj.ttlMs);
                }
                if (obj.record != null) {
                    w.uint32(50);
                    SnapshotNode.codec().encode(obj.record, w);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    path: '',
                    value: nothing,
                    version: 0,
                    isContainer: false,
                    ttlMs: 0
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.path = reader.string();
                            break;
                        }
                        case 2: {
                            obj.value = reader.bytes();
                            break;
                        }
                        case 3: {
                            obj.version = reader.uint64Number();
                            break;
                        }
                        case 4: {
                            obj.isContainer = reader.bool();
                            break;
                        }
                        case 5: {
                            obj.ttlMs = reader.uint64Number();
                            break;
                        }
                        case 6: {
                            obj.record = SnapshotNode.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.record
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
        return encodeMessage(obj, WholeNode.codec());
    }
    WholeNode.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, WholeNode.codec(), opts);
    }
    WholeNode.decode = decode;
})(WholeNode || (WholeNode = {}));
export var SnapshotNode;
(function (SnapshotNode) {
    let _codec;
    SnapshotNode.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if (obj.history != null) {
                    w.uint32(10);
                    NodeStat.codec().encode(obj.history, w);
                }
                if (obj.acl != null && obj.acl.length > 0) {
                    for (const value of obj.acl) {
                        w.uint32(18);
                        AclEntry.codec().encode(value, w);
                    }
                }
                if ((obj.isNull != null && obj.isNull !== false)) {
                    w.uint32(24);
                    w.bool(obj.isNull);
                }
                if ((obj.lingers != null && obj.lingers !== 0)) {
                    w.uint32(32);
                    w.uint32(obj.lingers);
                }
                if (obj.data != null) {
                    w.uint32(42);
                    w.bytes(obj.data);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    acl: [],
                    isNull: false,
                    lingers: 0
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.history = NodeStat.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.history
                            });
                            break;
                        }
                        case 2: {
                            if (opts.limits?.acl != null && obj.acl.length === opts.limits.acl) {
                                throw new MaxLengthError('Decode error - repeated field "acl" had too many elements');
                            }
                            obj.acl.push(AclEntry.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.acl$
                            }));
                            break;
                        }
                        case 3: {
                            obj.isNull = reader.bool();
                            break;
                        }
                        case 4: {
                            obj.lingers = reader.uint32();
                            break;
                        }
                        case 5: {
                            obj.data = reader.bytes();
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
        return encodeMessage(obj, SnapshotNode.codec());
    }
    SnapshotNode.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, SnapshotNode.codec(), opts);
    }
    SnapshotNode.decode = decode;
})(SnapshotNode || (SnapshotNode = {}));
export var NodeOutcome;
(function (NodeOutcome) {
    let _codec;
    NodeOutcome.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if (obj.stat != null) {
                    w.uint32(10);
                    NodeStat.codec().encode(obj.stat, w);
                }
                if (obj.sequence != null) {
                    w.uint32(16);
                    w.uint64Number(obj.sequence);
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
                            obj.stat = NodeStat.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.stat
                            });
                            break;
                        }
                        case 2: {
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
        return encodeMessage(obj, NodeOutcome.codec());
    }
    NodeOutcome.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, NodeOutcome.codec(), opts);
    }
    NodeOutcome.decode = decode;
})(NodeOutcome || (NodeOutcome = {}));
export var LeaseOutcome;
(function (LeaseOutcome) {
    let _codec;
    LeaseOutcome.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.refusal != null && obj.refusal !== '')) {
                    w.uint32(10);
                    w.string(obj.refusal);
                }
                if (obj.step != null) {
                    w.uint32(16);
                    w.uint32(obj.step);
                }
                if (obj.granted != null) {
                    w.uint32(26);
                    Attachment.codec().encode(obj.granted, w);
                }
                if ((obj.timeoutMs != null && obj.timeoutMs !== 0)) {
                    w.uint32(32);
                    w.uint64Number(obj.timeoutMs);
                }
                if ((obj.hasNodes != null && obj.hasNodes !== false)) {
                    w.uint32(40);
                    w.bool(obj.hasNodes);
                }
                if (obj.nodes != null && obj.nodes.length > 0) {
                    for (const value of obj.nodes) {
                        w.uint32(50);
                        NodeOutcome.codec().encode(value, w);
                    }
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    refusal: '',
                    timeoutMs: 0,
                    hasNodes: false,
                    nodes: []
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.refusal = reader.string();
                            break;
                        }
                        case 2: {
                            obj.step = reader.uint32();
                            break;
                        }
                        case 3: {
                            obj.granted = Attachment.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.granted
                            });
                            break;
                        }
                        case 4: {
                            obj.timeoutMs = reader.uint64Number();
                            break;
                        }
                        case 5: {
                            obj.hasNodes = reader.bool();
                            break;
                        }
                        case 6: {
                            if (opts.limits?.nodes != null && obj.nodes.length === opts.limits.nodes) {
                                throw new MaxLengthError('Decode error - repeated field "nodes" had too many elements');
                            }
                            obj.nodes.push(NodeOutcome.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.nodes$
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
        return encodeMessage(obj, LeaseOutcome.codec());
    }
    LeaseOutcome.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, LeaseOutcome.codec(), opts);
    }
    LeaseOutcome.decode = decode;
})(LeaseOutcome || (LeaseOutcome = {}));
export var QueueAction;
(function (QueueAction) {
    let _codec;
    QueueAction.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.kind != null && obj.kind !== 0)) {
                    w.uint32(8);
                    w.uint32(obj.kind);
                }
                if ((obj.path != null && obj.path !== '')) {
                    w.uint32(18);
                    w.string(obj.path);
                }
                if (obj.items != null && obj.items.length > 0) {
                    for (const value of obj.items) {
                        w.uint32(26);
                        QueueItem.codec().encode(value, w);
                    }
                }
                if (obj.steps != null && obj.steps.length > 0) {
                    for (const value of obj.steps) {
                        w.uint32(34);
                        Step.codec().encode(value, w);
                    }
                }
                if (obj.endings != null && obj.endings.length > 0) {
                    for (const value of obj.endings) {
                        w.uint32(42);
                        QueueEnding.codec().encode(value, w);
                    }
                }
                if (obj.claim != null) {
                    w.uint32(50);
                    QueueClaim.codec().encode(obj.claim, w);
                }
                if ((obj.consumer != null && obj.consumer !== 0)) {
                    w.uint32(57);
                    w.double(obj.consumer);
                }
                if (obj.listing != null) {
                    w.uint32(66);
                    QueueConsumer.codec().encode(obj.listing, w);
                }
                if ((obj.now != null && obj.now !== 0)) {
                    w.uint32(73);
                    w.double(obj.now);
                }
                if ((obj.isClockConfirmed != null && obj.isClockConfirmed !== false)) {
                    w.uint32(80);
                    w.bool(obj.isClockConfirmed);
                }
                if ((obj.startedThrough != null && obj.startedThrough !== 0)) {
                    w.uint32(89);
                    w.double(obj.startedThrough);
                }
                if (obj.occurrences != null && obj.occurrences.length > 0) {
                    for (const value of obj.occurrences) {
                        w.uint32(98);
                        QueueOccurrence.codec().encode(value, w);
                    }
                }
                if (obj.capacity != null) {
                    w.uint32(105);
                    w.double(obj.capacity);
                }
                if (obj.ids != null && obj.ids.length > 0) {
                    for (const value of obj.ids) {
                        w.uint32(114);
                        w.string(value);
                    }
                }
                if ((obj.isPaused != null && obj.isPaused !== false)) {
                    w.uint32(120);
                    w.bool(obj.isPaused);
                }
                if (obj.count != null) {
                    w.uint32(129);
                    w.double(obj.count);
                }
                if (obj.until != null) {
                    w.uint32(137);
                    w.double(obj.until);
                }
                if (obj.schedules != null && obj.schedules.length > 0) {
                    for (const value of obj.schedules) {
                        w.uint32(146);
                        QueueSchedule.codec().encode(value, w);
                    }
                }
                if (obj.listings != null && obj.listings.length > 0) {
                    for (const value of obj.listings) {
                        w.uint32(154);
                        QueueConsumer.codec().encode(value, w);
                    }
                }
                if (obj.dueUntil != null) {
                    w.uint32(161);
                    w.double(obj.dueUntil);
                }
                if ((obj.mayReplace != null && obj.mayReplace !== false)) {
                    w.uint32(168);
                    w.bool(obj.mayReplace);
                }
                if (obj.deadLetter != null) {
                    w.uint32(178);
                    w.string(obj.deadLetter);
                }
                if (obj.numbers != null && obj.numbers.length > 0) {
                    for (const value of obj.numbers) {
                        w.uint32(185);
                        w.double(value);
                    }
                }
                if (obj.group != null) {
                    w.uint32(194);
                    w.string(obj.group);
                }
                if (obj.stateKind != null) {
                    w.uint32(200);
                    w.uint32(obj.stateKind);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    kind: 0,
                    path: '',
                    items: [],
                    steps: [],
                    endings: [],
                    consumer: 0,
                    now: 0,
                    isClockConfirmed: false,
                    startedThrough: 0,
                    occurrences: [],
                    ids: [],
                    isPaused: false,
                    schedules: [],
                    listings: [],
                    mayReplace: false,
                    numbers: []
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.kind = reader.uint32();
                            break;
                        }
                        case 2: {
                            obj.path = reader.string();
                            break;
                        }
                        case 3: {
                            if (opts.limits?.items != null && obj.items.length === opts.limits.items) {
                                throw new MaxLengthError('Decode error - repeated field "items" had too many elements');
                            }
                            obj.items.push(QueueItem.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.items$
                            }));
                            break;
                        }
                        case 4: {
                            if (opts.limits?.steps != null && obj.steps.length === opts.limits.steps) {
                                throw new MaxLengthError('Decode error - repeated field "steps" had too many elements');
                            }
                            obj.steps.push(Step.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.steps$
                            }));
                            break;
                        }
                        case 5: {
                            if (opts.limits?.endings != null && obj.endings.length === opts.limits.endings) {
                                throw new MaxLengthError('Decode error - repeated field "endings" had too many elements');
                            }
                            obj.endings.push(QueueEnding.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.endings$
                            }));
                            break;
                        }
                        case 6: {
                            obj.claim = QueueClaim.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.claim
                            });
                            break;
                        }
                        case 7: {
                            obj.consumer = reader.double();
                            break;
                        }
                        case 8: {
                            obj.listing = QueueConsumer.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.listing
                            });
                            break;
                        }
                        case 9: {
                            obj.now = reader.double();
                            break;
                        }
                        case 10: {
                            obj.isClockConfirmed = reader.bool();
                            break;
                        }
                        case 11: {
                            obj.startedThrough = reader.double();
                            break;
                        }
                        case 12: {
                            if (opts.limits?.occurrences != null && obj.occurrences.length === opts.limits.occurrences) {
                                throw new MaxLengthError('Decode error - repeated field "occurrences" had too many elements');
                            }
                            obj.occurrences.push(QueueOccurrence.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.occurrences$
                            }));
                            break;
                        }
                        case 13: {
                            obj.capacity = reader.double();
                            break;
                        }
                        case 14: {
                            if (opts.limits?.ids != null && obj.ids.length === opts.limits.ids) {
                                throw new MaxLengthError('Decode error - repeated field "ids" had too many elements');
                            }
                            obj.ids.push(reader.string());
                            break;
                        }
                        case 15: {
                            obj.isPaused = reader.bool();
                            break;
                        }
                        case 16: {
                            obj.count = reader.double();
                            break;
                        }
                        case 17: {
                            obj.until = reader.double();
                            break;
                        }
                        case 18: {
                            if (opts.limits?.schedules != null && obj.schedules.length === opts.limits.schedules) {
                                throw new MaxLengthError('Decode error - repeated field "schedules" had too many elements');
                            }
                            obj.schedules.push(QueueSchedule.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.schedules$
                            }));
                            break;
                        }
                        case 19: {
                            if (opts.limits?.listings != null && obj.listings.length === opts.limits.listings) {
                                throw new MaxLengthError('Decode error - repeated field "listings" had too many elements');
                            }
                            obj.listings.push(QueueConsumer.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.listings$
                            }));
                            break;
                        }
                        case 20: {
                            obj.dueUntil = reader.double();
                            break;
                        }
                        case 21: {
                            obj.mayReplace = reader.bool();
                            break;
                        }
                        case 22: {
                            obj.deadLetter = reader.string();
                            break;
                        }
                        case 23: {
                            if (opts.limits?.numbers != null && obj.numbers.length === opts.limits.numbers) {
                                throw new MaxLengthError('Decode error - repeated field "numbers" had too many elements');
                            }
                            obj.numbers.push(reader.double());
                            break;
                        }
                        case 24: {
                            obj.group = reader.string();
                            break;
                        }
                        case 25: {
                            obj.stateKind = reader.uint32();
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
        return encodeMessage(obj, QueueAction.codec());
    }
    QueueAction.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, QueueAction.codec(), opts);
    }
    QueueAction.decode = decode;
})(QueueAction || (QueueAction = {}));
export var QueueItem;
(function (QueueItem) {
    let _codec;
    QueueItem.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.value != null && obj.value.byteLength > 0)) {
                    w.uint32(10);
                    w.bytes(obj.value);
                }
                if (obj.id != null) {
                    w.uint32(18);
                    w.string(obj.id);
                }
                if (obj.group != null) {
                    w.uint32(26);
                    w.string(obj.group);
                }
                if ((obj.priority != null && obj.priority !== 0)) {
                    w.uint32(33);
                    w.double(obj.priority);
                }
                if ((obj.time != null && obj.time !== 0)) {
                    w.uint32(41);
                    w.double(obj.time);
                }
                if ((obj.kind != null && obj.kind !== 0)) {
                    w.uint32(48);
                    w.uint32(obj.kind);
                }
                if ((obj.isDelayed != null && obj.isDelayed !== false)) {
                    w.uint32(56);
                    w.bool(obj.isDelayed);
                }
                if ((obj.number != null && obj.number !== 0)) {
                    w.uint32(64);
                    w.uint64Number(obj.number);
                }
                if ((obj.position != null && obj.position !== 0)) {
                    w.uint32(72);
                    w.uint64Number(obj.position);
                }
                if (obj.at != null) {
                    w.uint32(81);
                    w.double(obj.at);
                }
                if ((obj.isIdGenerated != null && obj.isIdGenerated !== false)) {
                    w.uint32(88);
                    w.bool(obj.isIdGenerated);
                }
                if ((obj.attempts != null && obj.attempts !== 0)) {
                    w.uint32(97);
                    w.double(obj.attempts);
                }
                if ((obj.crashes != null && obj.crashes !== 0)) {
                    w.uint32(105);
                    w.double(obj.crashes);
                }
                if (obj.error != null) {
                    w.uint32(114);
                    w.string(obj.error);
                }
                if ((obj.isFailed != null && obj.isFailed !== false)) {
                    w.uint32(120);
                    w.bool(obj.isFailed);
                }
                if ((obj.takes != null && obj.takes !== 0)) {
                    w.uint32(129);
                    w.double(obj.takes);
                }
                if ((obj.suspicion != null && obj.suspicion !== 0)) {
                    w.uint32(137);
                    w.double(obj.suspicion);
                }
                if ((obj.isTried != null && obj.isTried !== false)) {
                    w.uint32(144);
                    w.bool(obj.isTried);
                }
                if ((obj.keepsPlace != null && obj.keepsPlace !== false)) {
                    w.uint32(152);
                    w.bool(obj.keepsPlace);
                }
                if ((obj.claim != null && obj.claim !== 0)) {
                    w.uint32(160);
                    w.uint64Number(obj.claim);
                }
                if (obj.holder != null) {
                    w.uint32(170);
                    w.string(obj.holder);
                }
                if ((obj.isCounted != null && obj.isCounted !== false)) {
                    w.uint32(176);
                    w.bool(obj.isCounted);
                }
                if ((obj.isStarting != null && obj.isStarting !== false)) {
                    w.uint32(184);
                    w.bool(obj.isStarting);
                }
                if ((obj.isFresh != null && obj.isFresh !== false)) {
                    w.uint32(192);
                    w.bool(obj.isFresh);
                }
                if ((obj.isParked != null && obj.isParked !== false)) {
                    w.uint32(200);
                    w.bool(obj.isParked);
                }
                if ((obj.isStartingInTotal != null && obj.isStartingInTotal !== false)) {
                    w.uint32(208);
                    w.bool(obj.isStartingInTotal);
                }
                if ((obj.isPostponed != null && obj.isPostponed !== false)) {
                    w.uint32(216);
                    w.bool(obj.isPostponed);
                }
                if ((obj.isCancelled != null && obj.isCancelled !== false)) {
                    w.uint32(224);
                    w.bool(obj.isCancelled);
                }
                if (obj.origin != null) {
                    w.uint32(234);
                    QueueOrigin.codec().encode(obj.origin, w);
                }
                if (obj.deadLetter != null) {
                    w.uint32(242);
                    w.string(obj.deadLetter);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    value: nothing,
                    priority: 0,
                    time: 0,
                    kind: 0,
                    isDelayed: false,
                    number: 0,
                    position: 0,
                    isIdGenerated: false,
                    attempts: 0,
                    crashes: 0,
                    isFailed: false,
                    takes: 0,
                    suspicion: 0,
                    isTried: false,
                    keepsPlace: false,
                    claim: 0,
                    isCounted: false,
                    isStarting: false,
                    isFresh: false,
                    isParked: false,
                    isStartingInTotal: false,
                    isPostponed: false,
                    isCancelled: false
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.value = reader.bytes();
                            break;
                        }
                        case 2: {
                            obj.id = reader.string();
                            break;
                        }
                        case 3: {
                            obj.group = reader.string();
                            break;
                        }
                        case 4: {
                            obj.priority = reader.double();
                            break;
                        }
                        case 5: {
                            obj.time = reader.double();
                            break;
                        }
                        case 6: {
                            obj.kind = reader.uint32();
                            break;
                        }
                        case 7: {
                            obj.isDelayed = reader.bool();
                            break;
                        }
                        case 8: {
                            obj.number = reader.uint64Number();
                            break;
                        }
                        case 9: {
                            obj.position = reader.uint64Number();
                            break;
                        }
                        case 10: {
                            obj.at = reader.double();
                            break;
                        }
                        case 11: {
                            obj.isIdGenerated = reader.bool();
                            break;
                        }
                        case 12: {
                            obj.attempts = reader.double();
                            break;
                        }
                        case 13: {
                            obj.crashes = reader.double();
                            break;
                        }
                        case 14: {
                            obj.error = reader.string();
                            break;
                        }
                        case 15: {
                            obj.isFailed = reader.bool();
                            break;
                        }
                        case 16: {
                            obj.takes = reader.double();
                            break;
                        }
                        case 17: {
                            obj.suspicion = reader.double();
                            break;
                        }
                        case 18: {
                            obj.isTried = reader.bool();
                            break;
                        }
                        case 19: {
                            obj.keepsPlace = reader.bool();
                            break;
                        }
                        case 20: {
                            obj.claim = reader.uint64Number();
                            break;
                        }
                        case 21: {
                            obj.holder = reader.string();
                            break;
                        }
                        case 22: {
                            obj.isCounted = reader.bool();
                            break;
                        }
                        case 23: {
                            obj.isStarting = reader.bool();
                            break;
                        }
                        case 24: {
                            obj.isFresh = reader.bool();
                            break;
                        }
                        case 25: {
                            obj.isParked = reader.bool();
                            break;
                        }
                        case 26: {
                            obj.isStartingInTotal = reader.bool();
                            break;
                        }
                        case 27: {
                            obj.isPostponed = reader.bool();
                            break;
                        }
                        case 28: {
                            obj.isCancelled = reader.bool();
                            break;
                        }
                        case 29: {
                            obj.origin = QueueOrigin.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.origin
                            });
                            break;
                        }
                        case 30: {
                            obj.deadLetter = reader.string();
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
        return encodeMessage(obj, QueueItem.codec());
    }
    QueueItem.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, QueueItem.codec(), opts);
    }
    QueueItem.decode = decode;
})(QueueItem || (QueueItem = {}));
export var QueueOrigin;
(function (QueueOrigin) {
    let _codec;
    QueueOrigin.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.path != null && obj.path !== '')) {
                    w.uint32(10);
                    w.string(obj.path);
                }
                if (obj.id != null) {
                    w.uint32(18);
                    w.string(obj.id);
                }
                if ((obj.error != null && obj.error !== '')) {
                    w.uint32(26);
                    w.string(obj.error);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    path: '',
                    error: ''
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.path = reader.string();
                            break;
                        }
                        case 2: {
                            obj.id = reader.string();
                            break;
                        }
                        case 3: {
                            obj.error = reader.string();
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
        return encodeMessage(obj, QueueOrigin.codec());
    }
    QueueOrigin.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, QueueOrigin.codec(), opts);
    }
    QueueOrigin.decode = decode;
})(QueueOrigin || (QueueOrigin = {}));
export var QueueEnding;
(function (QueueEnding) {
    let _codec;
    QueueEnding.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.kind != null && obj.kind !== 0)) {
                    w.uint32(8);
                    w.uint32(obj.kind);
                }
                if ((obj.item != null && obj.item !== 0)) {
                    w.uint32(17);
                    w.double(obj.item);
                }
                if ((obj.claim != null && obj.claim !== 0)) {
                    w.uint32(25);
                    w.double(obj.claim);
                }
                if ((obj.error != null && obj.error !== '')) {
                    w.uint32(34);
                    w.string(obj.error);
                }
                if ((obj.dueAt != null && obj.dueAt !== 0)) {
                    w.uint32(41);
                    w.double(obj.dueAt);
                }
                if ((obj.durationMs != null && obj.durationMs !== 0)) {
                    w.uint32(49);
                    w.double(obj.durationMs);
                }
                if ((obj.isCrash != null && obj.isCrash !== false)) {
                    w.uint32(56);
                    w.bool(obj.isCrash);
                }
                if ((obj.keepsAttempt != null && obj.keepsAttempt !== false)) {
                    w.uint32(64);
                    w.bool(obj.keepsAttempt);
                }
                if (obj.startedAt != null) {
                    w.uint32(73);
                    w.double(obj.startedAt);
                }
                if (obj.steps != null && obj.steps.length > 0) {
                    for (const value of obj.steps) {
                        w.uint32(82);
                        Step.codec().encode(value, w);
                    }
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    kind: 0,
                    item: 0,
                    claim: 0,
                    error: '',
                    dueAt: 0,
                    durationMs: 0,
                    isCrash: false,
                    keepsAttempt: false,
                    steps: []
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.kind = reader.uint32();
                            break;
                        }
                        case 2: {
                            obj.item = reader.double();
                            break;
                        }
                        case 3: {
                            obj.claim = reader.double();
                            break;
                        }
                        case 4: {
                            obj.error = reader.string();
                            break;
                        }
                        case 5: {
                            obj.dueAt = reader.double();
                            break;
                        }
                        case 6: {
                            obj.durationMs = reader.double();
                            break;
                        }
                        case 7: {
                            obj.isCrash = reader.bool();
                            break;
                        }
                        case 8: {
                            obj.keepsAttempt = reader.bool();
                            break;
                        }
                        case 9: {
                            obj.startedAt = reader.double();
                            break;
                        }
                        case 10: {
                            if (opts.limits?.steps != null && obj.steps.length === opts.limits.steps) {
                                throw new MaxLengthError('Decode error - repeated field "steps" had too many elements');
                            }
                            obj.steps.push(Step.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.steps$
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
        return encodeMessage(obj, QueueEnding.codec());
    }
    QueueEnding.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, QueueEnding.codec(), opts);
    }
    QueueEnding.decode = decode;
})(QueueEnding || (QueueEnding = {}));
export var QueueClaim;
(function (QueueClaim) {
    let _codec;
    QueueClaim.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.count != null && obj.count !== 0)) {
                    w.uint32(9);
                    w.double(obj.count);
                }
                if (obj.limits != null) {
                    w.uint32(18);
                    QueueLimits.codec().encode(obj.limits, w);
                }
                if ((obj.groupConcurrency != null && obj.groupConcurrency !== 0)) {
                    w.uint32(25);
                    w.double(obj.groupConcurrency);
                }
                if (obj.rate != null) {
                    w.uint32(34);
                    QueueRate.codec().encode(obj.rate, w);
                }
                if (obj.admits != null && obj.admits.length > 0) {
                    for (const value of obj.admits) {
                        w.uint32(41);
                        w.double(value);
                    }
                }
                if (obj.total != null) {
                    w.uint32(50);
                    QueueTotal.codec().encode(obj.total, w);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    count: 0,
                    groupConcurrency: 0,
                    admits: []
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.count = reader.double();
                            break;
                        }
                        case 2: {
                            obj.limits = QueueLimits.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.limits
                            });
                            break;
                        }
                        case 3: {
                            obj.groupConcurrency = reader.double();
                            break;
                        }
                        case 4: {
                            obj.rate = QueueRate.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.rate
                            });
                            break;
                        }
                        case 5: {
                            if (opts.limits?.admits != null && obj.admits.length === opts.limits.admits) {
                                throw new MaxLengthError('Decode error - repeated field "admits" had too many elements');
                            }
                            obj.admits.push(reader.double());
                            break;
                        }
                        case 6: {
                            obj.total = QueueTotal.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.total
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
        return encodeMessage(obj, QueueClaim.codec());
    }
    QueueClaim.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, QueueClaim.codec(), opts);
    }
    QueueClaim.decode = decode;
})(QueueClaim || (QueueClaim = {}));
export var QueueTotal;
(function (QueueTotal) {
    let _codec;
    QueueTotal.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if (obj.concurrency != null) {
                    w.uint32(9);
                    w.double(obj.concurrency);
                }
                if (obj.rate != null) {
                    w.uint32(18);
                    QueueRate.codec().encode(obj.rate, w);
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
                            obj.concurrency = reader.double();
                            break;
                        }
                        case 2: {
                            obj.rate = QueueRate.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.rate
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
        return encodeMessage(obj, QueueTotal.codec());
    }
    QueueTotal.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, QueueTotal.codec(), opts);
    }
    QueueTotal.decode = decode;
})(QueueTotal || (QueueTotal = {}));
export var QueueLimits;
(function (QueueLimits) {
    let _codec;
    QueueLimits.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.attempts != null && obj.attempts !== 0)) {
                    w.uint32(9);
                    w.double(obj.attempts);
                }
                if ((obj.maxCrashes != null && obj.maxCrashes !== 0)) {
                    w.uint32(17);
                    w.double(obj.maxCrashes);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    attempts: 0,
                    maxCrashes: 0
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.attempts = reader.double();
                            break;
                        }
                        case 2: {
                            obj.maxCrashes = reader.double();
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
        return encodeMessage(obj, QueueLimits.codec());
    }
    QueueLimits.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, QueueLimits.codec(), opts);
    }
    QueueLimits.decode = decode;
})(QueueLimits || (QueueLimits = {}));
export var QueueRate;
(function (QueueRate) {
    let _codec;
    QueueRate.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.count != null && obj.count !== 0)) {
                    w.uint32(9);
                    w.double(obj.count);
                }
                if ((obj.perMs != null && obj.perMs !== 0)) {
                    w.uint32(17);
                    w.double(obj.perMs);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    count: 0,
                    perMs: 0
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.count = reader.double();
                            break;
                        }
                        case 2: {
                            obj.perMs = reader.double();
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
        return encodeMessage(obj, QueueRate.codec());
    }
    QueueRate.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, QueueRate.codec(), opts);
    }
    QueueRate.decode = decode;
})(QueueRate || (QueueRate = {}));
export var QueueOccurrence;
(function (QueueOccurrence) {
    let _codec;
    QueueOccurrence.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.id != null && obj.id !== '')) {
                    w.uint32(10);
                    w.string(obj.id);
                }
                if ((obj.revision != null && obj.revision !== 0)) {
                    w.uint32(17);
                    w.double(obj.revision);
                }
                if (obj.at != null) {
                    w.uint32(25);
                    w.double(obj.at);
                }
                if (obj.next != null) {
                    w.uint32(33);
                    w.double(obj.next);
                }
                if (obj.rule != null) {
                    w.uint32(42);
                    w.string(obj.rule);
                }
                if (obj.skipped != null) {
                    w.uint32(50);
                    QueueRun.codec().encode(obj.skipped, w);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    id: '',
                    revision: 0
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
                            obj.revision = reader.double();
                            break;
                        }
                        case 3: {
                            obj.at = reader.double();
                            break;
                        }
                        case 4: {
                            obj.next = reader.double();
                            break;
                        }
                        case 5: {
                            obj.rule = reader.string();
                            break;
                        }
                        case 6: {
                            obj.skipped = QueueRun.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.skipped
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
        return encodeMessage(obj, QueueOccurrence.codec());
    }
    QueueOccurrence.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, QueueOccurrence.codec(), opts);
    }
    QueueOccurrence.decode = decode;
})(QueueOccurrence || (QueueOccurrence = {}));
export var QueueRun;
(function (QueueRun) {
    let _codec;
    QueueRun.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.at != null && obj.at !== 0)) {
                    w.uint32(9);
                    w.double(obj.at);
                }
                if ((obj.kind != null && obj.kind !== 0)) {
                    w.uint32(16);
                    w.uint32(obj.kind);
                }
                if (obj.error != null) {
                    w.uint32(26);
                    w.string(obj.error);
                }
                if (obj.startedAt != null) {
                    w.uint32(33);
                    w.double(obj.startedAt);
                }
                if ((obj.durationMs != null && obj.durationMs !== 0)) {
                    w.uint32(41);
                    w.double(obj.durationMs);
                }
                if ((obj.peer != null && obj.peer !== '')) {
                    w.uint32(50);
                    w.string(obj.peer);
                }
                if ((obj.attempt != null && obj.attempt !== 0)) {
                    w.uint32(57);
                    w.double(obj.attempt);
                }
                if ((obj.count != null && obj.count !== 0)) {
                    w.uint32(65);
                    w.double(obj.count);
                }
                if ((obj.isTriggered != null && obj.isTriggered !== false)) {
                    w.uint32(72);
                    w.bool(obj.isTriggered);
                }
                if (obj.next != null) {
                    w.uint32(81);
                    w.double(obj.next);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    at: 0,
                    kind: 0,
                    durationMs: 0,
                    peer: '',
                    attempt: 0,
                    count: 0,
                    isTriggered: false
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.at = reader.double();
                            break;
                        }
                        case 2: {
                            obj.kind = reader.uint32();
                            break;
                        }
                        case 3: {
                            obj.error = reader.string();
                            break;
                        }
                        case 4: {
                            obj.startedAt = reader.double();
                            break;
                        }
                        case 5: {
                            obj.durationMs = reader.double();
                            break;
                        }
                        case 6: {
                            obj.peer = reader.string();
                            break;
                        }
                        case 7: {
                            obj.attempt = reader.double();
                            break;
                        }
                        case 8: {
                            obj.count = reader.double();
                            break;
                        }
                        case 9: {
                            obj.isTriggered = reader.bool();
                            break;
                        }
                        case 10: {
                            obj.next = reader.double();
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
        return encodeMessage(obj, QueueRun.codec());
    }
    QueueRun.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, QueueRun.codec(), opts);
    }
    QueueRun.decode = decode;
})(QueueRun || (QueueRun = {}));
export var QueueSchedule;
(function (QueueSchedule) {
    let _codec;
    QueueSchedule.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.value != null && obj.value.byteLength > 0)) {
                    w.uint32(10);
                    w.bytes(obj.value);
                }
                if ((obj.id != null && obj.id !== '')) {
                    w.uint32(18);
                    w.string(obj.id);
                }
                if (obj.group != null) {
                    w.uint32(26);
                    w.string(obj.group);
                }
                if ((obj.priority != null && obj.priority !== 0)) {
                    w.uint32(33);
                    w.double(obj.priority);
                }
                if ((obj.rule != null && obj.rule !== '')) {
                    w.uint32(42);
                    w.string(obj.rule);
                }
                if (obj.next != null) {
                    w.uint32(49);
                    w.double(obj.next);
                }
                if ((obj.revision != null && obj.revision !== 0)) {
                    w.uint32(56);
                    w.uint64Number(obj.revision);
                }
                if ((obj.isTied != null && obj.isTied !== false)) {
                    w.uint32(64);
                    w.bool(obj.isTied);
                }
                if (obj.runs != null && obj.runs.length > 0) {
                    for (const value of obj.runs) {
                        w.uint32(74);
                        QueueRun.codec().encode(value, w);
                    }
                }
                if (obj.lastSuccess != null) {
                    w.uint32(82);
                    QueueRun.codec().encode(obj.lastSuccess, w);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    value: nothing,
                    id: '',
                    priority: 0,
                    rule: '',
                    revision: 0,
                    isTied: false,
                    runs: []
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.value = reader.bytes();
                            break;
                        }
                        case 2: {
                            obj.id = reader.string();
                            break;
                        }
                        case 3: {
                            obj.group = reader.string();
                            break;
                        }
                        case 4: {
                            obj.priority = reader.double();
                            break;
                        }
                        case 5: {
                            obj.rule = reader.string();
                            break;
                        }
                        case 6: {
                            obj.next = reader.double();
                            break;
                        }
                        case 7: {
                            obj.revision = reader.uint64Number();
                            break;
                        }
                        case 8: {
                            obj.isTied = reader.bool();
                            break;
                        }
                        case 9: {
                            if (opts.limits?.runs != null && obj.runs.length === opts.limits.runs) {
                                throw new MaxLengthError('Decode error - repeated field "runs" had too many elements');
                            }
                            obj.runs.push(QueueRun.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.runs$
                            }));
                            break;
                        }
                        case 10: {
                            obj.lastSuccess = QueueRun.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.lastSuccess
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
        return encodeMessage(obj, QueueSchedule.codec());
    }
    QueueSchedule.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, QueueSchedule.codec(), opts);
    }
    QueueSchedule.decode = decode;
})(QueueSchedule || (QueueSchedule = {}));
export var QueueConsumer;
(function (QueueConsumer) {
    let _codec;
    QueueConsumer.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.about != null && obj.about !== '')) {
                    w.uint32(10);
                    w.string(obj.about);
                }
                if ((obj.concurrency != null && obj.concurrency !== 0)) {
                    w.uint32(17);
                    w.double(obj.concurrency);
                }
                if ((obj.session != null && obj.session !== 0)) {
                    w.uint32(24);
                    w.uint64Number(obj.session);
                }
                if ((obj.number != null && obj.number !== 0)) {
                    w.uint32(32);
                    w.uint64Number(obj.number);
                }
                if ((obj.turn != null && obj.turn !== 0)) {
                    w.uint32(40);
                    w.uint64Number(obj.turn);
                }
                if (obj.name != null) {
                    w.uint32(50);
                    w.string(obj.name);
                }
                if (obj.path != null) {
                    w.uint32(58);
                    w.string(obj.path);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    about: '',
                    concurrency: 0,
                    session: 0,
                    number: 0,
                    turn: 0
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.about = reader.string();
                            break;
                        }
                        case 2: {
                            obj.concurrency = reader.double();
                            break;
                        }
                        case 3: {
                            obj.session = reader.uint64Number();
                            break;
                        }
                        case 4: {
                            obj.number = reader.uint64Number();
                            break;
                        }
                        case 5: {
                            obj.turn = reader.uint64Number();
                            break;
                        }
                        case 6: {
                            obj.name = reader.string();
                            break;
                        }
                        case 7: {
                            obj.path = reader.string();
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
        return encodeMessage(obj, QueueConsumer.codec());
    }
    QueueConsumer.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, QueueConsumer.codec(), opts);
    }
    QueueConsumer.decode = decode;
})(QueueConsumer || (QueueConsumer = {}));
export var QueueGroup;
(function (QueueGroup) {
    let _codec;
    QueueGroup.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if (obj.name != null) {
                    w.uint32(10);
                    w.string(obj.name);
                }
                if ((obj.turn != null && obj.turn !== 0)) {
                    w.uint32(16);
                    w.uint64Number(obj.turn);
                }
                if (obj.rate != null) {
                    w.uint32(26);
                    QueueRate.codec().encode(obj.rate, w);
                }
                if (obj.starts != null && obj.starts.length > 0) {
                    for (const value of obj.starts) {
                        w.uint32(33);
                        w.double(value);
                    }
                }
                if ((obj.unstamped != null && obj.unstamped !== 0)) {
                    w.uint32(40);
                    w.uint32(obj.unstamped);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    turn: 0,
                    starts: [],
                    unstamped: 0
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
                            obj.turn = reader.uint64Number();
                            break;
                        }
                        case 3: {
                            obj.rate = QueueRate.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.rate
                            });
                            break;
                        }
                        case 4: {
                            if (opts.limits?.starts != null && obj.starts.length === opts.limits.starts) {
                                throw new MaxLengthError('Decode error - repeated field "starts" had too many elements');
                            }
                            obj.starts.push(reader.double());
                            break;
                        }
                        case 5: {
                            obj.unstamped = reader.uint32();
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
        return encodeMessage(obj, QueueGroup.codec());
    }
    QueueGroup.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, QueueGroup.codec(), opts);
    }
    QueueGroup.decode = decode;
})(QueueGroup || (QueueGroup = {}));
export var QueuePart;
(function (QueuePart) {
    let _codec;
    QueuePart.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.path != null && obj.path !== '')) {
                    w.uint32(10);
                    w.string(obj.path);
                }
                if ((obj.isPaused != null && obj.isPaused !== false)) {
                    w.uint32(16);
                    w.bool(obj.isPaused);
                }
                if (obj.group != null) {
                    w.uint32(26);
                    QueueGroup.codec().encode(obj.group, w);
                }
                if (obj.consumer != null) {
                    w.uint32(34);
                    QueueConsumer.codec().encode(obj.consumer, w);
                }
                if (obj.schedule != null) {
                    w.uint32(42);
                    QueueSchedule.codec().encode(obj.schedule, w);
                }
                if (obj.item != null) {
                    w.uint32(50);
                    QueueItem.codec().encode(obj.item, w);
                }
                if (obj.successor != null) {
                    w.uint32(58);
                    QueueItem.codec().encode(obj.successor, w);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    path: '',
                    isPaused: false
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.path = reader.string();
                            break;
                        }
                        case 2: {
                            obj.isPaused = reader.bool();
                            break;
                        }
                        case 3: {
                            obj.group = QueueGroup.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.group
                            });
                            break;
                        }
                        case 4: {
                            obj.consumer = QueueConsumer.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.consumer
                            });
                            break;
                        }
                        case 5: {
                            obj.schedule = QueueSchedule.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.schedule
                            });
                            break;
                        }
                        case 6: {
                            obj.item = QueueItem.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.item
                            });
                            break;
                        }
                        case 7: {
                            obj.successor = QueueItem.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.successor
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
        return encodeMessage(obj, QueuePart.codec());
    }
    QueuePart.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, QueuePart.codec(), opts);
    }
    QueuePart.decode = decode;
})(QueuePart || (QueuePart = {}));
export var QueueOutcome;
(function (QueueOutcome) {
    let _codec;
    QueueOutcome.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.codes != null && obj.codes.byteLength > 0)) {
                    w.uint32(10);
                    w.bytes(obj.codes);
                }
                if (obj.claimed != null && obj.claimed.length > 0) {
                    for (const value of obj.claimed) {
                        w.uint32(16);
                        w.uint64Number(value);
                    }
                }
                if (obj.dropped != null && obj.dropped.length > 0) {
                    for (const value of obj.dropped) {
                        w.uint32(24);
                        w.uint64Number(value);
                    }
                }
                if (obj.refusals != null && obj.refusals.length > 0) {
                    for (const value of obj.refusals) {
                        w.uint32(34);
                        QueueRefusal.codec().encode(value, w);
                    }
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    codes: nothing,
                    claimed: [],
                    dropped: [],
                    refusals: []
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
                            obj.codes = reader.bytes();
                            break;
                        }
                        case 2: {
                            if (opts.limits?.claimed != null && obj.claimed.length === opts.limits.claimed) {
                                throw new MaxLengthError('Decode error - repeated field "claimed" had too many elements');
                            }
                            obj.claimed.push(reader.uint64Number());
                            break;
                        }
                        case 3: {
                            if (opts.limits?.dropped != null && obj.dropped.length === opts.limits.dropped) {
                                throw new MaxLengthError('Decode error - repeated field "dropped" had too many elements');
                            }
                            obj.dropped.push(reader.uint64Number());
                            break;
                        }
                        case 4: {
                            if (opts.limits?.refusals != null && obj.refusals.length === opts.limits.refusals) {
                                throw new MaxLengthError('Decode error - repeated field "refusals" had too many elements');
                            }
                            obj.refusals.push(QueueRefusal.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.refusals$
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
        return encodeMessage(obj, QueueOutcome.codec());
    }
    QueueOutcome.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, QueueOutcome.codec(), opts);
    }
    QueueOutcome.decode = decode;
})(QueueOutcome || (QueueOutcome = {}));
export var QueueRefusal;
(function (QueueRefusal) {
    let _codec;
    QueueRefusal.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.code != null && obj.code !== '')) {
                    w.uint32(26);
                    w.string(obj.code);
                }
                if ((obj.expected != null && obj.expected !== 0)) {
                    w.uint32(32);
                    w.uint64Number(obj.expected);
                }
                if ((obj.actual != null && obj.actual !== 0)) {
                    w.uint32(40);
                    w.uint64Number(obj.actual);
                }
                if ((obj.problem != null && obj.problem !== '')) {
                    w.uint32(50);
                    w.string(obj.problem);
                }
                if (obj.step != null) {
                    w.uint32(56);
                    w.uint32(obj.step);
                }
                if ((obj.size != null && obj.size !== 0)) {
                    w.uint32(64);
                    w.uint64Number(obj.size);
                }
                if ((obj.limit != null && obj.limit !== 0)) {
                    w.uint32(72);
                    w.uint64Number(obj.limit);
                }
                if (obj.sum != null) {
                    w.uint32(82);
                    w.string(obj.sum);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    code: '',
                    expected: 0,
                    actual: 0,
                    problem: '',
                    size: 0,
                    limit: 0
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 3: {
                            obj.code = reader.string();
                            break;
                        }
                        case 4: {
                            obj.expected = reader.uint64Number();
                            break;
                        }
                        case 5: {
                            obj.actual = reader.uint64Number();
                            break;
                        }
                        case 6: {
                            obj.problem = reader.string();
                            break;
                        }
                        case 7: {
                            obj.step = reader.uint32();
                            break;
                        }
                        case 8: {
                            obj.size = reader.uint64Number();
                            break;
                        }
                        case 9: {
                            obj.limit = reader.uint64Number();
                            break;
                        }
                        case 10: {
                            obj.sum = reader.string();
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
        return encodeMessage(obj, QueueRefusal.codec());
    }
    QueueRefusal.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, QueueRefusal.codec(), opts);
    }
    QueueRefusal.decode = decode;
})(QueueRefusal || (QueueRefusal = {}));
