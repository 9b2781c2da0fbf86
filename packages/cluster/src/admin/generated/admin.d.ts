// Generated from ../admin.proto by `npm run generate`. Do not edit.
import type { Codec, DecodeOptions } from 'protons-runtime';
export interface AdminMessage {
    setSettings?: SetSettings;
    recover?: Recover;
    recoveryReply?: RecoveryReply;
}
export declare namespace AdminMessage {
    const codec: () => Codec<AdminMessage, Partial<AdminMessage>>;
    function encode(obj: Partial<AdminMessage>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<AdminMessage>): AdminMessage;
}
export interface SetSettings {
    settings: Uint8Array<ArrayBuffer>;
    above: number;
    cluster: string;
}
export declare namespace SetSettings {
    const codec: () => Codec<SetSettings, Partial<SetSettings>>;
    function encode(obj: Partial<SetSettings>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<SetSettings>): SetSettings;
}
export interface Recover {
    id: string;
    isCancelled: boolean;
}
export declare namespace Recover {
    const codec: () => Codec<Recover, Partial<Recover>>;
    function encode(obj: Partial<Recover>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<Recover>): Recover;
}
export interface RecoveryReply {
    id: string;
    cluster: string;
    epoch: number;
    reason: string;
    text: string;
}
export declare namespace RecoveryReply {
    const codec: () => Codec<RecoveryReply, Partial<RecoveryReply>>;
    function encode(obj: Partial<RecoveryReply>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<RecoveryReply>): RecoveryReply;
}
