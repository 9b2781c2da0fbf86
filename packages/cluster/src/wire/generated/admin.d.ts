// Generated from ../admin.proto by `npm run generate`. Do not edit.
import type { Codec, DecodeOptions } from 'protons-runtime';
export interface AdminMessage {
    setSettings?: SetSettings;
    recover?: Recover;
    recoveryReply?: RecoveryReply;
    askSupport?: AskSupport;
    supportReply?: SupportReply;
    transfer?: Transfer;
    transferReply?: TransferReply;
    askReport?: AskReport;
    reportReply?: ReportReply;
    linkProbe?: LinkProbe;
    copyRequest?: CopyRequest;
    copyReply?: CopyReply;
    readRequest?: CopyRequest;
    askLifelines?: AskLifelines;
    lifelineOffer?: LifelineOffer;
    lifelinePair?: LifelinePair;
    lifelineVerdict?: LifelineVerdict;
    askHeard?: AskHeard;
    heardReply?: HeardReply;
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
    counters?: Counters;
}
export declare namespace SetSettings {
    const codec: () => Codec<SetSettings, Partial<SetSettings>>;
    function encode(obj: Partial<SetSettings>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<SetSettings>): SetSettings;
}
export interface Counters {
    epoch: number;
    revision: number;
    sequence: number;
}
export declare namespace Counters {
    const codec: () => Codec<Counters, Partial<Counters>>;
    function encode(obj: Partial<Counters>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<Counters>): Counters;
}
export interface AskSupport {
}
export declare namespace AskSupport {
    const codec: () => Codec<AskSupport, Partial<AskSupport>>;
    function encode(obj: Partial<AskSupport>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<AskSupport>): AskSupport;
}
export interface SupportReply {
    voters: Support[];
}
export declare namespace SupportReply {
    const codec: () => Codec<SupportReply, Partial<SupportReply>>;
    function encode(obj: Partial<SupportReply>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<SupportReply>): SupportReply;
}
export interface Support {
    id: string;
    boot: number;
    featureBits: number;
}
export declare namespace Support {
    const codec: () => Codec<Support, Partial<Support>>;
    function encode(obj: Partial<Support>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<Support>): Support;
}
export interface AskHeard {
    isWaiting: boolean;
}
export declare namespace AskHeard {
    const codec: () => Codec<AskHeard, Partial<AskHeard>>;
    function encode(obj: Partial<AskHeard>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<AskHeard>): AskHeard;
}
export interface HeardReply {
    configurationIndex: number;
    voters: string[];
}
export declare namespace HeardReply {
    const codec: () => Codec<HeardReply, Partial<HeardReply>>;
    function encode(obj: Partial<HeardReply>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<HeardReply>): HeardReply;
}
export interface Transfer {
    target: string;
    term: number;
}
export declare namespace Transfer {
    const codec: () => Codec<Transfer, Partial<Transfer>>;
    function encode(obj: Partial<Transfer>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<Transfer>): Transfer;
}
export interface TransferReply {
    target: string;
    outcome: string;
}
export declare namespace TransferReply {
    const codec: () => Codec<TransferReply, Partial<TransferReply>>;
    function encode(obj: Partial<TransferReply>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<TransferReply>): TransferReply;
}
export interface CopyRequest {
    copy: string;
    offset: number;
    scope?: Scope;
}
export declare namespace CopyRequest {
    const codec: () => Codec<CopyRequest, Partial<CopyRequest>>;
    function encode(obj: Partial<CopyRequest>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<CopyRequest>): CopyRequest;
}
export interface Scope {
    paths: string[];
    depth: string;
}
export declare namespace Scope {
    const codec: () => Codec<Scope, Partial<Scope>>;
    function encode(obj: Partial<Scope>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<Scope>): Scope;
}
export interface CopyReply {
    copy: string;
    offset: number;
    index: number;
    bytes: Uint8Array<ArrayBuffer>;
    isLast: boolean;
}
export declare namespace CopyReply {
    const codec: () => Codec<CopyReply, Partial<CopyReply>>;
    function encode(obj: Partial<CopyReply>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<CopyReply>): CopyReply;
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
export interface AskReport {
    askedAt: number;
    probesLinks: boolean;
    hashIndex?: number;
}
export declare namespace AskReport {
    const codec: () => Codec<AskReport, Partial<AskReport>>;
    function encode(obj: Partial<AskReport>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<AskReport>): AskReport;
}
export interface ReportReply {
    askedAt: number;
    report: Uint8Array<ArrayBuffer>;
    keys?: HashReply;
}
export declare namespace ReportReply {
    const codec: () => Codec<ReportReply, Partial<ReportReply>>;
    function encode(obj: Partial<ReportReply>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<ReportReply>): ReportReply;
}
export interface HashReply {
    index: number;
    hash?: number;
    firstIndex: number;
    isScanning: boolean;
}
export declare namespace HashReply {
    const codec: () => Codec<HashReply, Partial<HashReply>>;
    function encode(obj: Partial<HashReply>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<HashReply>): HashReply;
}
export interface LinkProbe {
    isAnswer: boolean;
}
export declare namespace LinkProbe {
    const codec: () => Codec<LinkProbe, Partial<LinkProbe>>;
    function encode(obj: Partial<LinkProbe>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<LinkProbe>): LinkProbe;
}
export interface AskLifelines {
    number: number;
    wantsTrial: boolean;
}
export declare namespace AskLifelines {
    const codec: () => Codec<AskLifelines, Partial<AskLifelines>>;
    function encode(obj: Partial<AskLifelines>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<AskLifelines>): AskLifelines;
}
export interface LifelineOffer {
    number: number;
    token: string;
    trialToken: string;
}
export declare namespace LifelineOffer {
    const codec: () => Codec<LifelineOffer, Partial<LifelineOffer>>;
    function encode(obj: Partial<LifelineOffer>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<LifelineOffer>): LifelineOffer;
}
export interface LifelinePair {
    token: string;
    nonce: string;
    drained: string;
    unread: string;
}
export declare namespace LifelinePair {
    const codec: () => Codec<LifelinePair, Partial<LifelinePair>>;
    function encode(obj: Partial<LifelinePair>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<LifelinePair>): LifelinePair;
}
export interface LifelineVerdict {
    token: string;
    isAccepted: boolean;
    hasFailedTrial: boolean;
}
export declare namespace LifelineVerdict {
    const codec: () => Codec<LifelineVerdict, Partial<LifelineVerdict>>;
    function encode(obj: Partial<LifelineVerdict>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<LifelineVerdict>): LifelineVerdict;
}
