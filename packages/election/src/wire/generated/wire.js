// Generated from ../wire.proto by `npm run generate`. Do not edit.
import { decodeMessage, encodeMessage } from '@quorate/kernel';
import { message } from 'protons-runtime';
export var Position;
(function (Position) {
    let _codec;
    Position.codec = () => {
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
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    term: 0,
                    index: 0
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
        return encodeMessage(obj, Position.codec());
    }
    Position.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, Position.codec(), opts);
    }
    Position.decode = decode;
})(Position || (Position = {}));
export var Ask;
(function (Ask) {
    let _codec;
    Ask.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.term != null && obj.term !== 0)) {
                    w.uint32(8);
                    w.uint64Number(obj.term);
                }
                if (obj.last != null) {
                    w.uint32(18);
                    Position.codec().encode(obj.last, w);
                }
                if ((obj.priority != null && obj.priority !== 0)) {
                    w.uint32(24);
                    w.sint32(obj.priority);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    term: 0,
                    priority: 0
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
                            obj.last = Position.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.last
                            });
                            break;
                        }
                        case 3: {
                            obj.priority = reader.sint32();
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
        return encodeMessage(obj, Ask.codec());
    }
    Ask.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, Ask.codec(), opts);
    }
    Ask.decode = decode;
})(Ask || (Ask = {}));
export var Token;
(function (Token) {
    let _codec;
    Token.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.term != null && obj.term !== 0)) {
                    w.uint32(8);
                    w.uint64Number(obj.term);
                }
                if ((obj.origin != null && obj.origin !== '')) {
                    w.uint32(18);
                    w.string(obj.origin);
                }
                if (obj.last != null) {
                    w.uint32(26);
                    Position.codec().encode(obj.last, w);
                }
                if ((obj.priority != null && obj.priority !== 0)) {
                    w.uint32(32);
                    w.sint32(obj.priority);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    term: 0,
                    origin: '',
                    priority: 0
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
                            obj.origin = reader.string();
                            break;
                        }
                        case 3: {
                            obj.last = Position.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.last
                            });
                            break;
                        }
                        case 4: {
                            obj.priority = reader.sint32();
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
        return encodeMessage(obj, Token.codec());
    }
    Token.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, Token.codec(), opts);
    }
    Token.decode = decode;
})(Token || (Token = {}));
export var Answer;
(function (Answer) {
    let _codec;
    Answer.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.term != null && obj.term !== 0)) {
                    w.uint32(8);
                    w.uint64Number(obj.term);
                }
                if ((obj.outranks != null && obj.outranks !== false)) {
                    w.uint32(16);
                    w.bool(obj.outranks);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    term: 0,
                    outranks: false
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
                            obj.outranks = reader.bool();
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
        return encodeMessage(obj, Answer.codec());
    }
    Answer.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, Answer.codec(), opts);
    }
    Answer.decode = decode;
})(Answer || (Answer = {}));
export var Request;
(function (Request) {
    let _codec;
    Request.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.term != null && obj.term !== 0)) {
                    w.uint32(8);
                    w.uint64Number(obj.term);
                }
                if (obj.last != null) {
                    w.uint32(18);
                    Position.codec().encode(obj.last, w);
                }
                if ((obj.priority != null && obj.priority !== 0)) {
                    w.uint32(24);
                    w.sint32(obj.priority);
                }
                if (obj.transferOf != null) {
                    w.uint32(32);
                    w.uint64Number(obj.transferOf);
                }
                if (obj.handedOver != null) {
                    w.uint32(40);
                    w.uint64Number(obj.handedOver);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    term: 0,
                    priority: 0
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
                            obj.last = Position.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.last
                            });
                            break;
                        }
                        case 3: {
                            obj.priority = reader.sint32();
                            break;
                        }
                        case 4: {
                            obj.transferOf = reader.uint64Number();
                            break;
                        }
                        case 5: {
                            obj.handedOver = reader.uint64Number();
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
        return encodeMessage(obj, Request.codec());
    }
    Request.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, Request.codec(), opts);
    }
    Request.decode = decode;
})(Request || (Request = {}));
export var Ballot;
(function (Ballot) {
    let _codec;
    Ballot.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.term != null && obj.term !== 0)) {
                    w.uint32(8);
                    w.uint64Number(obj.term);
                }
                if ((obj.granted != null && obj.granted !== false)) {
                    w.uint32(16);
                    w.bool(obj.granted);
                }
                if (obj.transferOf != null) {
                    w.uint32(24);
                    w.uint64Number(obj.transferOf);
                }
                if (obj.contactAgeMs != null) {
                    w.uint32(33);
                    w.double(obj.contactAgeMs);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    term: 0,
                    granted: false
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
                            obj.granted = reader.bool();
                            break;
                        }
                        case 3: {
                            obj.transferOf = reader.uint64Number();
                            break;
                        }
                        case 4: {
                            obj.contactAgeMs = reader.double();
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
        return encodeMessage(obj, Ballot.codec());
    }
    Ballot.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, Ballot.codec(), opts);
    }
    Ballot.decode = decode;
})(Ballot || (Ballot = {}));
export var Prepared;
(function (Prepared) {
    let _codec;
    Prepared.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.term != null && obj.term !== 0)) {
                    w.uint32(8);
                    w.uint64Number(obj.term);
                }
                if ((obj.isReady != null && obj.isReady !== false)) {
                    w.uint32(16);
                    w.bool(obj.isReady);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    term: 0,
                    isReady: false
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
                            obj.isReady = reader.bool();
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
        return encodeMessage(obj, Prepared.codec());
    }
    Prepared.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, Prepared.codec(), opts);
    }
    Prepared.decode = decode;
})(Prepared || (Prepared = {}));
export var Beat;
(function (Beat) {
    let _codec;
    Beat.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.term != null && obj.term !== 0)) {
                    w.uint32(8);
                    w.uint64Number(obj.term);
                }
                if ((obj.round != null && obj.round !== 0)) {
                    w.uint32(16);
                    w.uint64Number(obj.round);
                }
                if (obj.electionTimeoutMs != null) {
                    w.uint32(25);
                    w.double(obj.electionTimeoutMs);
                }
                if (obj.stallMs != null) {
                    w.uint32(33);
                    w.double(obj.stallMs);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    term: 0,
                    round: 0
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
                            obj.round = reader.uint64Number();
                            break;
                        }
                        case 3: {
                            obj.electionTimeoutMs = reader.double();
                            break;
                        }
                        case 4: {
                            obj.stallMs = reader.double();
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
        return encodeMessage(obj, Beat.codec());
    }
    Beat.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, Beat.codec(), opts);
    }
    Beat.decode = decode;
})(Beat || (Beat = {}));
export var Stale;
(function (Stale) {
    let _codec;
    Stale.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.term != null && obj.term !== 0)) {
                    w.uint32(8);
                    w.uint64Number(obj.term);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    term: 0
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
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
        return encodeMessage(obj, Stale.codec());
    }
    Stale.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, Stale.codec(), opts);
    }
    Stale.decode = decode;
})(Stale || (Stale = {}));
export var OfTerm;
(function (OfTerm) {
    let _codec;
    OfTerm.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.term != null && obj.term !== 0)) {
                    w.uint32(8);
                    w.uint64Number(obj.term);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    term: 0
                };
                const end = length == null ? reader.len : reader.pos + length;
                while (reader.pos < end) {
                    const tag = reader.uint32();
                    switch (tag >>> 3) {
                        case 1: {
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
        return encodeMessage(obj, OfTerm.codec());
    }
    OfTerm.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, OfTerm.codec(), opts);
    }
    OfTerm.decode = decode;
})(OfTerm || (OfTerm = {}));
export var ElectionFrame;
(function (ElectionFrame) {
    let _codec;
    ElectionFrame.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if (obj.ask != null) {
                    w.uint32(10);
                    Ask.codec().encode(obj.ask, w);
                }
                if (obj.answer != null) {
                    w.uint32(18);
                    Answer.codec().encode(obj.answer, w);
                }
                if (obj.preVoteRequest != null) {
                    w.uint32(26);
                    Request.codec().encode(obj.preVoteRequest, w);
                }
                if (obj.preVote != null) {
                    w.uint32(34);
                    Ballot.codec().encode(obj.preVote, w);
                }
                if (obj.voteRequest != null) {
                    w.uint32(42);
                    Request.codec().encode(obj.voteRequest, w);
                }
                if (obj.vote != null) {
                    w.uint32(50);
                    Ballot.codec().encode(obj.vote, w);
                }
                if (obj.beat != null) {
                    w.uint32(58);
                    Beat.codec().encode(obj.beat, w);
                }
                if (obj.beatAck != null) {
                    w.uint32(66);
                    Beat.codec().encode(obj.beatAck, w);
                }
                if (obj.stale != null) {
                    w.uint32(74);
                    Stale.codec().encode(obj.stale, w);
                }
                if (obj.token != null) {
                    w.uint32(82);
                    Token.codec().encode(obj.token, w);
                }
                if (obj.prepare != null) {
                    w.uint32(90);
                    OfTerm.codec().encode(obj.prepare, w);
                }
                if (obj.prepared != null) {
                    w.uint32(98);
                    Prepared.codec().encode(obj.prepared, w);
                }
                if (obj.handOver != null) {
                    w.uint32(106);
                    OfTerm.codec().encode(obj.handOver, w);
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
                            obj.ask = Ask.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.ask
                            });
                            break;
                        }
                        case 2: {
                            obj.answer = Answer.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.answer
                            });
                            break;
                        }
                        case 3: {
                            obj.preVoteRequest = Request.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.preVoteRequest
                            });
                            break;
                        }
                        case 4: {
                            obj.preVote = Ballot.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.preVote
                            });
                            break;
                        }
                        case 5: {
                            obj.voteRequest = Request.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.voteRequest
                            });
                            break;
                        }
                        case 6: {
                            obj.vote = Ballot.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.vote
                            });
                            break;
                        }
                        case 7: {
                            obj.beat = Beat.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.beat
                            });
                            break;
                        }
                        case 8: {
                            obj.beatAck = Beat.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.beatAck
                            });
                            break;
                        }
                        case 9: {
                            obj.stale = Stale.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.stale
                            });
                            break;
                        }
                        case 10: {
                            obj.token = Token.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.token
                            });
                            break;
                        }
                        case 11: {
                            obj.prepare = OfTerm.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.prepare
                            });
                            break;
                        }
                        case 12: {
                            obj.prepared = Prepared.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.prepared
                            });
                            break;
                        }
                        case 13: {
                            obj.handOver = OfTerm.codec().decode(reader, reader.uint32(), {
                                limits: opts.limits?.handOver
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
        return encodeMessage(obj, ElectionFrame.codec());
    }
    ElectionFrame.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, ElectionFrame.codec(), opts);
    }
    ElectionFrame.decode = decode;
})(ElectionFrame || (ElectionFrame = {}));
export var VoteRecord;
(function (VoteRecord) {
    let _codec;
    VoteRecord.codec = () => {
        if (_codec == null) {
            _codec = message((obj, w, opts = {}) => {
                if (opts.lengthDelimited !== false) {
                    w.fork();
                }
                if ((obj.term != null && obj.term !== 0)) {
                    w.uint32(8);
                    w.uint64Number(obj.term);
                }
                if (obj.vote != null) {
                    w.uint32(18);
                    w.string(obj.vote);
                }
                if (obj.promisedMs != null) {
                    w.uint32(25);
                    w.double(obj.promisedMs);
                }
                if (opts.lengthDelimited !== false) {
                    w.ldelim();
                }
            }, (reader, length, opts = {}) => {
                const obj = {
                    term: 0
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
                            obj.vote = reader.string();
                            break;
                        }
                        case 3: {
                            obj.promisedMs = reader.double();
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
        return encodeMessage(obj, VoteRecord.codec());
    }
    VoteRecord.encode = encode;
    function decode(buf, opts) {
        return decodeMessage(buf, VoteRecord.codec(), opts);
    }
    VoteRecord.decode = decode;
})(VoteRecord || (VoteRecord = {}));
