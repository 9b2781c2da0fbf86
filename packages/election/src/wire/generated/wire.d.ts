// Generated from ../wire.proto by `npm run generate`. Do not edit.
import type { Codec, DecodeOptions } from 'protons-runtime';
export interface Position {
    term: number;
    index: number;
}
export declare namespace Position {
    const codec: () => Codec<Position, Partial<Position>>;
    function encode(obj: Partial<Position>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<Position>): Position;
}
export interface Ask {
    term: number;
    last?: Position;
    priority: number;
}
export declare namespace Ask {
    const codec: () => Codec<Ask, Partial<Ask>>;
    function encode(obj: Partial<Ask>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<Ask>): Ask;
}
export interface Token {
    term: number;
    origin: string;
    last?: Position;
    priority: number;
}
export declare namespace Token {
    const codec: () => Codec<Token, Partial<Token>>;
    function encode(obj: Partial<Token>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<Token>): Token;
}
export interface Answer {
    term: number;
    outranks: boolean;
}
export declare namespace Answer {
    const codec: () => Codec<Answer, Partial<Answer>>;
    function encode(obj: Partial<Answer>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<Answer>): Answer;
}
export interface Request {
    term: number;
    last?: Position;
    priority: number;
    transferOf?: number;
    handedOver?: number;
}
export declare namespace Request {
    const codec: () => Codec<Request, Partial<Request>>;
    function encode(obj: Partial<Request>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<Request>): Request;
}
export interface Ballot {
    term: number;
    granted: boolean;
    transferOf?: number;
    contactAgeMs?: number;
}
export declare namespace Ballot {
    const codec: () => Codec<Ballot, Partial<Ballot>>;
    function encode(obj: Partial<Ballot>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<Ballot>): Ballot;
}
export interface Prepared {
    term: number;
    isReady: boolean;
}
export declare namespace Prepared {
    const codec: () => Codec<Prepared, Partial<Prepared>>;
    function encode(obj: Partial<Prepared>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<Prepared>): Prepared;
}
export interface Beat {
    term: number;
    round: number;
    electionTimeoutMs?: number;
    stallMs?: number;
}
export declare namespace Beat {
    const codec: () => Codec<Beat, Partial<Beat>>;
    function encode(obj: Partial<Beat>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<Beat>): Beat;
}
export interface Stale {
    term: number;
}
export declare namespace Stale {
    const codec: () => Codec<Stale, Partial<Stale>>;
    function encode(obj: Partial<Stale>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<Stale>): Stale;
}
export interface OfTerm {
    term: number;
}
export declare namespace OfTerm {
    const codec: () => Codec<OfTerm, Partial<OfTerm>>;
    function encode(obj: Partial<OfTerm>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<OfTerm>): OfTerm;
}
export interface ElectionFrame {
    ask?: Ask;
    answer?: Answer;
    preVoteRequest?: Request;
    preVote?: Ballot;
    voteRequest?: Request;
    vote?: Ballot;
    beat?: Beat;
    beatAck?: Beat;
    stale?: Stale;
    token?: Token;
    prepare?: OfTerm;
    prepared?: Prepared;
    handOver?: OfTerm;
}
export declare namespace ElectionFrame {
    const codec: () => Codec<ElectionFrame, Partial<ElectionFrame>>;
    function encode(obj: Partial<ElectionFrame>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<ElectionFrame>): ElectionFrame;
}
export interface VoteRecord {
    term: number;
    vote?: string;
    promisedMs?: number;
}
export declare namespace VoteRecord {
    const codec: () => Codec<VoteRecord, Partial<VoteRecord>>;
    function encode(obj: Partial<VoteRecord>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<VoteRecord>): VoteRecord;
}
