// Generated from ../stored.proto by `npm run generate`. Do not edit.
import type { Codec, DecodeOptions } from 'protons-runtime';
export interface StoredRunningTime {
    ms: number;
    absences: StoredAbsence[];
}
export declare namespace StoredRunningTime {
    const codec: () => Codec<StoredRunningTime, Partial<StoredRunningTime>>;
    function encode(obj: Partial<StoredRunningTime>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<StoredRunningTime>): StoredRunningTime;
}
export interface StoredAbsence {
    voter: string;
    lastSession: string;
    ms: number;
}
export declare namespace StoredAbsence {
    const codec: () => Codec<StoredAbsence, Partial<StoredAbsence>>;
    function encode(obj: Partial<StoredAbsence>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<StoredAbsence>): StoredAbsence;
}
export interface StoredUnmetVoters {
    voters: string[];
}
export declare namespace StoredUnmetVoters {
    const codec: () => Codec<StoredUnmetVoters, Partial<StoredUnmetVoters>>;
    function encode(obj: Partial<StoredUnmetVoters>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<StoredUnmetVoters>): StoredUnmetVoters;
}
export interface StoredDevices {
    several: boolean;
    aloneIn?: number;
}
export declare namespace StoredDevices {
    const codec: () => Codec<StoredDevices, Partial<StoredDevices>>;
    function encode(obj: Partial<StoredDevices>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<StoredDevices>): StoredDevices;
}
export interface StoredLoss {
    firstEpoch: number;
    loser: string;
    winner: string;
}
export declare namespace StoredLoss {
    const codec: () => Codec<StoredLoss, Partial<StoredLoss>>;
    function encode(obj: Partial<StoredLoss>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<StoredLoss>): StoredLoss;
}
