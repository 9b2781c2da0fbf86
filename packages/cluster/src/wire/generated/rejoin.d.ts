// Generated from ../rejoin.proto by `npm run generate`. Do not edit.
import type { Codec, DecodeOptions } from 'protons-runtime';
export interface LeaderCheck {
    nonce: string;
    askedAt: number;
    leader?: Leader;
}
export declare namespace LeaderCheck {
    const codec: () => Codec<LeaderCheck, Partial<LeaderCheck>>;
    function encode(obj: Partial<LeaderCheck>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<LeaderCheck>): LeaderCheck;
}
export interface Leader {
    id: string;
    cluster: string;
    epoch: number;
    settings: Uint8Array<ArrayBuffer>;
    hasHadSeveral: boolean;
}
export declare namespace Leader {
    const codec: () => Codec<Leader, Partial<Leader>>;
    function encode(obj: Partial<Leader>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<Leader>): Leader;
}
