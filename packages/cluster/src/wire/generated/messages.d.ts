// Generated from ../messages.proto by `npm run generate`. Do not edit.
import type { Codec, DecodeOptions } from 'protons-runtime';
export interface Packet {
    piece?: Piece;
    ack?: Ack;
    takesBroadcasts: boolean;
    lagMs: number;
}
export declare namespace Packet {
    const codec: () => Codec<Packet, Partial<Packet>>;
    function encode(obj: Partial<Packet>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<Packet>): Packet;
}
export interface Piece {
    run: string;
    stream: number;
    offset: number;
    data: Uint8Array<ArrayBuffer>;
    batchBytes: number;
    isBroadcast: boolean;
    wantsAck: boolean;
    skippedMs: number;
    keptMs: number;
    serial: number;
    repeatFor: number;
    isRepairable: boolean;
}
export declare namespace Piece {
    const codec: () => Codec<Piece, Partial<Piece>>;
    function encode(obj: Partial<Piece>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<Piece>): Piece;
}
export interface Ack {
    run: string;
    stream: number;
    offset: number;
    lostUpTo: number;
    serial: number;
}
export declare namespace Ack {
    const codec: () => Codec<Ack, Partial<Ack>>;
    function encode(obj: Partial<Ack>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<Ack>): Ack;
}
