// Generated from ../wire.proto by `npm run generate`. Do not edit.
import type { Codec, DecodeOptions } from 'protons-runtime';
export interface Packet {
    version: number;
    cluster: string;
    from: string;
    ping?: Ping;
    ack?: Ack;
    pingRequest?: PingRequest;
    join?: Join;
    compare?: Compare;
    sync?: Sync;
    gossip?: Gossip;
    nack?: Nack;
    claim?: Claim;
    updates: Uint8Array<ArrayBuffer>[];
}
export declare namespace Packet {
    const codec: () => Codec<Packet, Partial<Packet>>;
    function encode(obj: Partial<Packet>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<Packet>): Packet;
}
export interface Ping {
    sequence: number;
    target: string;
    introduce: boolean;
}
export declare namespace Ping {
    const codec: () => Codec<Ping, Partial<Ping>>;
    function encode(obj: Partial<Ping>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<Ping>): Ping;
}
export interface Ack {
    sequence: number;
    target: string;
    asks: number;
}
export declare namespace Ack {
    const codec: () => Codec<Ack, Partial<Ack>>;
    function encode(obj: Partial<Ack>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<Ack>): Ack;
}
export interface Nack {
    sequence: number;
    target: string;
}
export declare namespace Nack {
    const codec: () => Codec<Nack, Partial<Nack>>;
    function encode(obj: Partial<Nack>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<Nack>): Nack;
}
export interface PingRequest {
    sequence: number;
    target: string;
    address: string;
}
export declare namespace PingRequest {
    const codec: () => Codec<PingRequest, Partial<PingRequest>>;
    function encode(obj: Partial<PingRequest>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<PingRequest>): PingRequest;
}
export interface Join {
    sequence: number;
}
export declare namespace Join {
    const codec: () => Codec<Join, Partial<Join>>;
    function encode(obj: Partial<Join>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<Join>): Join;
}
export interface Compare {
    digest: number;
}
export declare namespace Compare {
    const codec: () => Codec<Compare, Partial<Compare>>;
    function encode(obj: Partial<Compare>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<Compare>): Compare;
}
export interface Sync {
    sequence: number;
    wantsYours: boolean;
    hub: string;
}
export declare namespace Sync {
    const codec: () => Codec<Sync, Partial<Sync>>;
    function encode(obj: Partial<Sync>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<Sync>): Sync;
}
export interface Gossip {
}
export declare namespace Gossip {
    const codec: () => Codec<Gossip, Partial<Gossip>>;
    function encode(obj: Partial<Gossip>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<Gossip>): Gossip;
}
export interface Claim {
    runId: number;
    ageMs: number;
    echo: number;
}
export declare namespace Claim {
    const codec: () => Codec<Claim, Partial<Claim>>;
    function encode(obj: Partial<Claim>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<Claim>): Claim;
}
export declare enum Status {
    ALIVE = "ALIVE",
    SUSPECT = "SUSPECT",
    DEAD = "DEAD",
    LEFT = "LEFT"
}
export declare namespace Status {
    const codec: () => Codec<Status, Partial<Status>>;
}
export interface Update {
    id: string;
    name: string;
    address: string;
    incarnation: number;
    status: Status;
    tags: Uint8Array<ArrayBuffer>;
    accuser: string;
    isCrash: boolean;
    metadata: Uint8Array<ArrayBuffer>;
}
export declare namespace Update {
    const codec: () => Codec<Update, Partial<Update>>;
    function encode(obj: Partial<Update>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<Update>): Update;
}
