// Generated from ../report.proto by `npm run generate`. Do not edit.
import type { Codec, DecodeOptions } from 'protons-runtime';
export interface Report {
    release: string;
    clusterId: string;
    epoch: number;
    role: string;
    term: number;
    leader: string;
    revision: number;
    appliedIndex: number;
    lastTerm: number;
    lastIndex: number;
    voters: Voter[];
    targetVoters: number;
    storage: string;
    keys: number;
    bytes: number;
    maxBytes: number;
    waitReason: string;
    uptimeMs: number;
    wallMs: number;
    syncs: Duration[];
    stalls: Duration[];
    paths: Path[];
    list?: List;
    hasDisks?: boolean;
    hasSession?: boolean;
    isRestoring?: boolean;
    isHeldBack?: boolean;
    refusals: Refusal[];
    overloadTimeoutMs?: number;
    zone: string;
    expect: number;
    risks: Risk[];
    machine: string;
    areLifelinesOptional: boolean;
}
export declare namespace Report {
    const codec: () => Codec<Report, Partial<Report>>;
    function encode(obj: Partial<Report>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<Report>): Report;
}
export interface Risk {
    name: string;
    warning: string;
    remedy: string;
}
export declare namespace Risk {
    const codec: () => Codec<Risk, Partial<Risk>>;
    function encode(obj: Partial<Risk>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<Risk>): Risk;
}
export interface Refusal {
    peer: string;
    name: string;
    reason: string;
}
export declare namespace Refusal {
    const codec: () => Codec<Refusal, Partial<Refusal>>;
    function encode(obj: Partial<Refusal>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<Refusal>): Refusal;
}
export interface Voter {
    id: string;
    name: string;
    address: string;
    isMissing: boolean;
}
export declare namespace Voter {
    const codec: () => Codec<Voter, Partial<Voter>>;
    function encode(obj: Partial<Voter>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<Voter>): Voter;
}
export interface Duration {
    ms: number;
}
export declare namespace Duration {
    const codec: () => Codec<Duration, Partial<Duration>>;
    function encode(obj: Partial<Duration>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<Duration>): Duration;
}
export interface Path {
    peer: string;
    missedDatagramProbes?: number;
    missedLinkProbes: number;
}
export declare namespace Path {
    const codec: () => Codec<Path, Partial<Path>>;
    function encode(obj: Partial<Path>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<Path>): Path;
}
export interface List {
    isFailing: boolean;
    lagMs: number;
    omitted: string[];
}
export declare namespace List {
    const codec: () => Codec<List, Partial<List>>;
    function encode(obj: Partial<List>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<List>): List;
}
