// Generated from ../wire.proto by `npm run generate`. Do not edit.
import type { Codec, DecodeOptions } from 'protons-runtime';
export interface Frame {
    term: number;
    cluster: string;
    append?: Append;
    appendAck?: AppendAck;
    appendReject?: AppendReject;
    snapshotChunk?: SnapshotChunk;
    snapshotAck?: SnapshotAck;
    follow?: Follow;
    operations?: Operations;
    openSession?: OpenSession;
    closeSession?: CloseSession;
    keepAlive?: KeepAlive;
    keepAliveAck?: KeepAliveAck;
    readRequest?: ReadRequest;
    readReply?: ReadReply;
    crash?: Crash;
    setSeats?: SetSeats;
    renewLeases?: Renewal;
    leasesRenewed?: Renewal;
    commitOffer?: Offer;
    offerRecall?: Offer;
    offerReturned?: OfferReturned;
    witnessed?: Witnessed;
}
export declare namespace Frame {
    const codec: () => Codec<Frame, Partial<Frame>>;
    function encode(obj: Partial<Frame>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<Frame>): Frame;
}
export interface Append {
    previousTerm: number;
    previousIndex: number;
    commit: number;
    probe: boolean;
    entries: Uint8Array<ArrayBuffer>[];
    publish: boolean;
    witnessFor?: string;
}
export declare namespace Append {
    const codec: () => Codec<Append, Partial<Append>>;
    function encode(obj: Partial<Append>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<Append>): Append;
}
export interface Offer {
    bootNonce: string;
    index: number;
}
export declare namespace Offer {
    const codec: () => Codec<Offer, Partial<Offer>>;
    function encode(obj: Partial<Offer>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<Offer>): Offer;
}
export interface OfferReturned {
    bootNonce: string;
    index: number;
    commit: number;
}
export declare namespace OfferReturned {
    const codec: () => Codec<OfferReturned, Partial<OfferReturned>>;
    function encode(obj: Partial<OfferReturned>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<OfferReturned>): OfferReturned;
}
export interface Witnessed {
    index: number;
}
export declare namespace Witnessed {
    const codec: () => Codec<Witnessed, Partial<Witnessed>>;
    function encode(obj: Partial<Witnessed>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<Witnessed>): Witnessed;
}
export interface AppendAck {
    index: number;
    persisted: number;
    commit: number;
    listeners: number;
}
export declare namespace AppendAck {
    const codec: () => Codec<AppendAck, Partial<AppendAck>>;
    function encode(obj: Partial<AppendAck>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<AppendAck>): AppendAck;
}
export interface AppendReject {
    index: number;
    hintTerm: number;
    hintIndex: number;
}
export declare namespace AppendReject {
    const codec: () => Codec<AppendReject, Partial<AppendReject>>;
    function encode(obj: Partial<AppendReject>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<AppendReject>): AppendReject;
}
export interface SnapshotChunk {
    lastTerm: number;
    lastIndex: number;
    offset: number;
    total: number;
    chunk: Uint8Array<ArrayBuffer>;
    isExcerpt?: boolean;
}
export declare namespace SnapshotChunk {
    const codec: () => Codec<SnapshotChunk, Partial<SnapshotChunk>>;
    function encode(obj: Partial<SnapshotChunk>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<SnapshotChunk>): SnapshotChunk;
}
export interface SnapshotAck {
    lastTerm: number;
    lastIndex: number;
    offset: number;
}
export declare namespace SnapshotAck {
    const codec: () => Codec<SnapshotAck, Partial<SnapshotAck>>;
    function encode(obj: Partial<SnapshotAck>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<SnapshotAck>): SnapshotAck;
}
export interface Follow {
    lastTerm: number;
    lastIndex: number;
    listens: boolean;
    scope?: string;
}
export declare namespace Follow {
    const codec: () => Codec<Follow, Partial<Follow>>;
    function encode(obj: Partial<Follow>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<Follow>): Follow;
}
export interface Operations {
    session: number;
    first: number;
    acknowledged: number;
    operations: Operation[];
    bootNonce?: string;
}
export declare namespace Operations {
    const codec: () => Codec<Operations, Partial<Operations>>;
    function encode(obj: Partial<Operations>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<Operations>): Operations;
}
export interface OpenSession {
    bootCounter: number;
    bootNonce: string;
    number: number;
}
export declare namespace OpenSession {
    const codec: () => Codec<OpenSession, Partial<OpenSession>>;
    function encode(obj: Partial<OpenSession>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<OpenSession>): OpenSession;
}
export interface CloseSession {
    session: number;
}
export declare namespace CloseSession {
    const codec: () => Codec<CloseSession, Partial<CloseSession>>;
    function encode(obj: Partial<CloseSession>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<CloseSession>): CloseSession;
}
export interface KeepAlive {
    session: number;
    id: number;
    mayWait: boolean;
    nextInMs: number;
}
export declare namespace KeepAlive {
    const codec: () => Codec<KeepAlive, Partial<KeepAlive>>;
    function encode(obj: Partial<KeepAlive>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<KeepAlive>): KeepAlive;
}
export interface KeepAliveAck {
    session: number;
    id: number;
    grant?: Grant;
    nextInMs: number;
}
export declare namespace KeepAliveAck {
    const codec: () => Codec<KeepAliveAck, Partial<KeepAliveAck>>;
    function encode(obj: Partial<KeepAliveAck>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<KeepAliveAck>): KeepAliveAck;
}
export interface Grant {
    sessionTimeoutMs: number;
    driftBound: number;
}
export declare namespace Grant {
    const codec: () => Codec<Grant, Partial<Grant>>;
    function encode(obj: Partial<Grant>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<Grant>): Grant;
}
export interface ReadRequest {
    id: number;
    bootNonce?: string;
}
export declare namespace ReadRequest {
    const codec: () => Codec<ReadRequest, Partial<ReadRequest>>;
    function encode(obj: Partial<ReadRequest>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<ReadRequest>): ReadRequest;
}
export interface ReadReply {
    id: number;
    index: number;
    isOffered?: boolean;
    lastRelease?: number;
}
export declare namespace ReadReply {
    const codec: () => Codec<ReadReply, Partial<ReadReply>>;
    function encode(obj: Partial<ReadReply>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<ReadReply>): ReadReply;
}
export interface Crash {
    peer: string;
    bootCounter: number;
}
export declare namespace Crash {
    const codec: () => Codec<Crash, Partial<Crash>>;
    function encode(obj: Partial<Crash>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<Crash>): Crash;
}
export interface SetSeats {
    seats: number;
    above: number;
}
export declare namespace SetSeats {
    const codec: () => Codec<SetSeats, Partial<SetSeats>>;
    function encode(obj: Partial<SetSeats>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<SetSeats>): SetSeats;
}
export interface Operation {
    create?: Create;
    set?: Set;
    delete?: Delete;
    transaction?: Transaction;
    lease?: LeaseAction;
    add?: Add;
    restore?: Restore;
    put?: Put;
    queue?: QueueAction;
}
export declare namespace Operation {
    const codec: () => Codec<Operation, Partial<Operation>>;
    function encode(obj: Partial<Operation>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<Operation>): Operation;
}
export interface Transaction {
    steps: Step[];
}
export declare namespace Transaction {
    const codec: () => Codec<Transaction, Partial<Transaction>>;
    function encode(obj: Partial<Transaction>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<Transaction>): Transaction;
}
export interface Step {
    create?: Create;
    set?: Set;
    delete?: Delete;
    check?: Check;
    revisionCheck?: RevisionCheck;
    add?: Add;
    put?: Put;
}
export declare namespace Step {
    const codec: () => Codec<Step, Partial<Step>>;
    function encode(obj: Partial<Step>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<Step>): Step;
}
export interface Check {
    path: string;
    version: number;
}
export declare namespace Check {
    const codec: () => Codec<Check, Partial<Check>>;
    function encode(obj: Partial<Check>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<Check>): Check;
}
export interface RevisionCheck {
    path: string;
    revision: number;
}
export declare namespace RevisionCheck {
    const codec: () => Codec<RevisionCheck, Partial<RevisionCheck>>;
    function encode(obj: Partial<RevisionCheck>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<RevisionCheck>): RevisionCheck;
}
export interface Create {
    path: string;
    value: Uint8Array<ArrayBuffer>;
    ephemeral: boolean;
    sequential: boolean;
    container: boolean;
    ttlMs: number;
}
export declare namespace Create {
    const codec: () => Codec<Create, Partial<Create>>;
    function encode(obj: Partial<Create>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<Create>): Create;
}
export interface Set {
    path: string;
    value: Uint8Array<ArrayBuffer>;
    ifVersion?: number;
}
export declare namespace Set {
    const codec: () => Codec<Set, Partial<Set>>;
    function encode(obj: Partial<Set>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<Set>): Set;
}
export interface Put {
    path: string;
    value: Uint8Array<ArrayBuffer>;
    ttlMs: number;
}
export declare namespace Put {
    const codec: () => Codec<Put, Partial<Put>>;
    function encode(obj: Partial<Put>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<Put>): Put;
}
export interface Delete {
    path: string;
    ifVersion?: number;
    recursive: boolean;
    isRelease: boolean;
}
export declare namespace Delete {
    const codec: () => Codec<Delete, Partial<Delete>>;
    function encode(obj: Partial<Delete>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<Delete>): Delete;
}
export interface Add {
    path: string;
    delta: string;
    ttlMs: number;
}
export declare namespace Add {
    const codec: () => Codec<Add, Partial<Add>>;
    function encode(obj: Partial<Add>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<Add>): Add;
}
export interface LogEntry {
    term: number;
    noop?: Noop;
    configuration?: Configuration;
    openSession?: SessionOpening;
    endSession?: SessionEnd;
    operation?: SessionOperation;
    expireKeys?: KeyExpiry;
    endLease?: LeaseEnd;
    commit: number;
}
export declare namespace LogEntry {
    const codec: () => Codec<LogEntry, Partial<LogEntry>>;
    function encode(obj: Partial<LogEntry>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<LogEntry>): LogEntry;
}
export interface Noop {
    termId: number;
}
export declare namespace Noop {
    const codec: () => Codec<Noop, Partial<Noop>>;
    function encode(obj: Partial<Noop>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<Noop>): Noop;
}
export interface Configuration {
    foundingId: string;
    voters: string[];
    settings: Uint8Array<ArrayBuffer>;
    seats: number;
    recoveries: number;
    floorRevision: number;
    floorSequence: number;
}
export declare namespace Configuration {
    const codec: () => Codec<Configuration, Partial<Configuration>>;
    function encode(obj: Partial<Configuration>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<Configuration>): Configuration;
}
export interface SessionOpening {
    peer: string;
    bootCounter: number;
    bootNonce: string;
    number: number;
}
export declare namespace SessionOpening {
    const codec: () => Codec<SessionOpening, Partial<SessionOpening>>;
    function encode(obj: Partial<SessionOpening>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<SessionOpening>): SessionOpening;
}
export interface SessionEnd {
    session: number;
    isClosing: boolean;
}
export declare namespace SessionEnd {
    const codec: () => Codec<SessionEnd, Partial<SessionEnd>>;
    function encode(obj: Partial<SessionEnd>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<SessionEnd>): SessionEnd;
}
export interface SessionOperation {
    session: number;
    sequence: number;
    acknowledged: number;
    operation?: Operation;
    time: number;
}
export declare namespace SessionOperation {
    const codec: () => Codec<SessionOperation, Partial<SessionOperation>>;
    function encode(obj: Partial<SessionOperation>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<SessionOperation>): SessionOperation;
}
export interface KeyExpiry {
    time: number;
}
export declare namespace KeyExpiry {
    const codec: () => Codec<KeyExpiry, Partial<KeyExpiry>>;
    function encode(obj: Partial<KeyExpiry>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<KeyExpiry>): KeyExpiry;
}
export interface Snapshot {
    lastTerm: number;
    lastIndex: number;
    revision: number;
    configuration?: Configuration;
    configurationIndex: number;
    sessions: SnapshotSession[];
    ended: SnapshotSession[];
    openings: SessionOpening[];
    keys: SnapshotKey[];
    sequence?: number;
    time: number;
    leases: SnapshotLease[];
    epochs: EpochStart[];
    wallOffsetMs: number;
    overfullBytes: number;
    freedByQueues: number;
    terms: TermStart[];
    queueSequence: number;
}
export declare namespace Snapshot {
    const codec: () => Codec<Snapshot, Partial<Snapshot>>;
    function encode(obj: Partial<Snapshot>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<Snapshot>): Snapshot;
}
export interface TermStart {
    term: number;
    index: number;
    id: number;
}
export declare namespace TermStart {
    const codec: () => Codec<TermStart, Partial<TermStart>>;
    function encode(obj: Partial<TermStart>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<TermStart>): TermStart;
}
export interface SnapshotSession {
    handle: number;
    id?: SessionOpening;
    acknowledged: number;
    results: SnapshotResult[];
    isClosed: boolean;
}
export declare namespace SnapshotSession {
    const codec: () => Codec<SnapshotSession, Partial<SnapshotSession>>;
    function encode(obj: Partial<SnapshotSession>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<SnapshotSession>): SnapshotSession;
}
export interface SnapshotResult {
    revision: number;
    steps: SnapshotStep[];
    code: string;
    expected: number;
    actual: number;
    problem: string;
    step?: number;
    size: number;
    limit: number;
    lease?: LeaseOutcome;
    sum?: string;
    queue?: QueueOutcome;
}
export declare namespace SnapshotResult {
    const codec: () => Codec<SnapshotResult, Partial<SnapshotResult>>;
    function encode(obj: Partial<SnapshotResult>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<SnapshotResult>): SnapshotResult;
}
export interface SnapshotStep {
    version?: number;
    sequence?: number;
    sum?: string;
}
export declare namespace SnapshotStep {
    const codec: () => Codec<SnapshotStep, Partial<SnapshotStep>>;
    function encode(obj: Partial<SnapshotStep>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<SnapshotStep>): SnapshotStep;
}
export interface SnapshotParts {
    set: number;
    count: number;
}
export declare namespace SnapshotParts {
    const codec: () => Codec<SnapshotParts, Partial<SnapshotParts>>;
    function encode(obj: Partial<SnapshotParts>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<SnapshotParts>): SnapshotParts;
}
export interface SnapshotKey {
    path: string;
    value: Uint8Array<ArrayBuffer>;
    version: number;
    revision: number;
    owner: number;
    isContainer: boolean;
    ttlMs: number;
    expiresAt: number;
    node?: SnapshotNode;
    queue?: QueuePart;
}
export declare namespace SnapshotKey {
    const codec: () => Codec<SnapshotKey, Partial<SnapshotKey>>;
    function encode(obj: Partial<SnapshotKey>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<SnapshotKey>): SnapshotKey;
}
export interface Attachment {
    epoch: number;
    lease: number;
    attachment: number;
}
export declare namespace Attachment {
    const codec: () => Codec<Attachment, Partial<Attachment>>;
    function encode(obj: Partial<Attachment>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<Attachment>): Attachment;
}
export interface Renewal {
    id: number;
    attachments: Attachment[];
}
export declare namespace Renewal {
    const codec: () => Codec<Renewal, Partial<Renewal>>;
    function encode(obj: Partial<Renewal>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<Renewal>): Renewal;
}
export interface LeaseEnd {
    lease: number;
}
export declare namespace LeaseEnd {
    const codec: () => Codec<LeaseEnd, Partial<LeaseEnd>>;
    function encode(obj: Partial<LeaseEnd>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<LeaseEnd>): LeaseEnd;
}
export interface AclEntry {
    rights: number;
    scheme: string;
    id: string;
}
export declare namespace AclEntry {
    const codec: () => Codec<AclEntry, Partial<AclEntry>>;
    function encode(obj: Partial<AclEntry>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<AclEntry>): AclEntry;
}
export interface Identity {
    scheme: string;
    id: string;
}
export declare namespace Identity {
    const codec: () => Codec<Identity, Partial<Identity>>;
    function encode(obj: Partial<Identity>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<Identity>): Identity;
}
export interface LeaseAction {
    kind: number;
    by?: Attachment;
    serial: number;
    wallMs: number;
    identities: Identity[];
    steps: StrictStep[];
    lease: number;
    secret: string;
    timeoutMs: number;
    path: string;
    value: Uint8Array<ArrayBuffer>;
    sequential: boolean;
}
export declare namespace LeaseAction {
    const codec: () => Codec<LeaseAction, Partial<LeaseAction>>;
    function encode(obj: Partial<LeaseAction>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<LeaseAction>): LeaseAction;
}
export interface StrictStep {
    kind: number;
    path: string;
    value: Uint8Array<ArrayBuffer>;
    isNull: boolean;
    version: number;
    acl: AclEntry[];
    ephemeral: boolean;
    sequential: boolean;
    container: boolean;
    ttlMs: number;
}
export declare namespace StrictStep {
    const codec: () => Codec<StrictStep, Partial<StrictStep>>;
    function encode(obj: Partial<StrictStep>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<StrictStep>): StrictStep;
}
export interface SnapshotLease {
    handle: number;
    epoch: number;
    secret: string;
    timeoutMs: number;
    attachment: number;
    writes: number;
}
export declare namespace SnapshotLease {
    const codec: () => Codec<SnapshotLease, Partial<SnapshotLease>>;
    function encode(obj: Partial<SnapshotLease>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<SnapshotLease>): SnapshotLease;
}
export interface EpochStart {
    epoch: number;
    revision: number;
    scale?: TokenScale;
}
export declare namespace EpochStart {
    const codec: () => Codec<EpochStart, Partial<EpochStart>>;
    function encode(obj: Partial<EpochStart>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<EpochStart>): EpochStart;
}
export interface TokenScale {
    startMs: number;
    origin: number;
}
export declare namespace TokenScale {
    const codec: () => Codec<TokenScale, Partial<TokenScale>>;
    function encode(obj: Partial<TokenScale>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<TokenScale>): TokenScale;
}
export interface NodeStat {
    created: number;
    changed: number;
    childrenChanged: number;
    createdAt: number;
    changedAt: number;
    dataChanges: number;
    aclChanges: number;
    childrenCreated: number;
    children: number;
    dataBytes: number;
    owner: number;
    zxids?: Zxids;
}
export declare namespace NodeStat {
    const codec: () => Codec<NodeStat, Partial<NodeStat>>;
    function encode(obj: Partial<NodeStat>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<NodeStat>): NodeStat;
}
export interface Zxids {
    created?: bigint;
    changed?: bigint;
    childrenChanged?: bigint;
}
export declare namespace Zxids {
    const codec: () => Codec<Zxids, Partial<Zxids>>;
    function encode(obj: Partial<Zxids>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<Zxids>): Zxids;
}
export interface Restore {
    wallMs: number;
    nodes: WholeNode[];
    deleted: string[];
    counters: MinCounter[];
    keepsKeys: boolean;
}
export declare namespace Restore {
    const codec: () => Codec<Restore, Partial<Restore>>;
    function encode(obj: Partial<Restore>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<Restore>): Restore;
}
export interface MinCounter {
    path: string;
    counter: number;
}
export declare namespace MinCounter {
    const codec: () => Codec<MinCounter, Partial<MinCounter>>;
    function encode(obj: Partial<MinCounter>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<MinCounter>): MinCounter;
}
export interface WholeNode {
    path: string;
    value: Uint8Array<ArrayBuffer>;
    version: number;
    isContainer: boolean;
    ttlMs: number;
    record?: SnapshotNode;
}
export declare namespace WholeNode {
    const codec: () => Codec<WholeNode, Partial<WholeNode>>;
    function encode(obj: Partial<WholeNode>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<WholeNode>): WholeNode;
}
export interface SnapshotNode {
    history?: NodeStat;
    acl: AclEntry[];
    isNull: boolean;
    lingers: number;
    data?: Uint8Array<ArrayBuffer>;
}
export declare namespace SnapshotNode {
    const codec: () => Codec<SnapshotNode, Partial<SnapshotNode>>;
    function encode(obj: Partial<SnapshotNode>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<SnapshotNode>): SnapshotNode;
}
export interface NodeOutcome {
    stat?: NodeStat;
    sequence?: number;
}
export declare namespace NodeOutcome {
    const codec: () => Codec<NodeOutcome, Partial<NodeOutcome>>;
    function encode(obj: Partial<NodeOutcome>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<NodeOutcome>): NodeOutcome;
}
export interface LeaseOutcome {
    refusal: string;
    step?: number;
    granted?: Attachment;
    timeoutMs: number;
    hasNodes: boolean;
    nodes: NodeOutcome[];
}
export declare namespace LeaseOutcome {
    const codec: () => Codec<LeaseOutcome, Partial<LeaseOutcome>>;
    function encode(obj: Partial<LeaseOutcome>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<LeaseOutcome>): LeaseOutcome;
}
export interface QueueAction {
    kind: number;
    path: string;
    items: QueueItem[];
    steps: Step[];
    endings: QueueEnding[];
    claim?: QueueClaim;
    consumer: number;
    listing?: QueueConsumer;
    now: number;
    isClockConfirmed: boolean;
    startedThrough: number;
    occurrences: QueueOccurrence[];
    capacity?: number;
    ids: string[];
    isPaused: boolean;
    count?: number;
    until?: number;
    schedules: QueueSchedule[];
    listings: QueueConsumer[];
    dueUntil?: number;
    mayReplace: boolean;
    deadLetter?: string;
    numbers: number[];
    group?: string;
    stateKind?: number;
}
export declare namespace QueueAction {
    const codec: () => Codec<QueueAction, Partial<QueueAction>>;
    function encode(obj: Partial<QueueAction>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<QueueAction>): QueueAction;
}
export interface QueueItem {
    value: Uint8Array<ArrayBuffer>;
    id?: string;
    group?: string;
    priority: number;
    time: number;
    kind: number;
    isDelayed: boolean;
    number: number;
    position: number;
    at?: number;
    isIdGenerated: boolean;
    attempts: number;
    crashes: number;
    error?: string;
    isFailed: boolean;
    takes: number;
    suspicion: number;
    isTried: boolean;
    keepsPlace: boolean;
    claim: number;
    holder?: string;
    isCounted: boolean;
    isStarting: boolean;
    isFresh: boolean;
    isParked: boolean;
    isStartingInTotal: boolean;
    isPostponed: boolean;
    isCancelled: boolean;
    origin?: QueueOrigin;
    deadLetter?: string;
}
export declare namespace QueueItem {
    const codec: () => Codec<QueueItem, Partial<QueueItem>>;
    function encode(obj: Partial<QueueItem>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<QueueItem>): QueueItem;
}
export interface QueueOrigin {
    path: string;
    id?: string;
    error: string;
}
export declare namespace QueueOrigin {
    const codec: () => Codec<QueueOrigin, Partial<QueueOrigin>>;
    function encode(obj: Partial<QueueOrigin>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<QueueOrigin>): QueueOrigin;
}
export interface QueueEnding {
    kind: number;
    item: number;
    claim: number;
    error: string;
    dueAt: number;
    durationMs: number;
    isCrash: boolean;
    keepsAttempt: boolean;
    startedAt?: number;
    steps: Step[];
}
export declare namespace QueueEnding {
    const codec: () => Codec<QueueEnding, Partial<QueueEnding>>;
    function encode(obj: Partial<QueueEnding>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<QueueEnding>): QueueEnding;
}
export interface QueueClaim {
    count: number;
    limits?: QueueLimits;
    groupConcurrency: number;
    rate?: QueueRate;
    admits: number[];
    total?: QueueTotal;
}
export declare namespace QueueClaim {
    const codec: () => Codec<QueueClaim, Partial<QueueClaim>>;
    function encode(obj: Partial<QueueClaim>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<QueueClaim>): QueueClaim;
}
export interface QueueTotal {
    concurrency?: number;
    rate?: QueueRate;
}
export declare namespace QueueTotal {
    const codec: () => Codec<QueueTotal, Partial<QueueTotal>>;
    function encode(obj: Partial<QueueTotal>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<QueueTotal>): QueueTotal;
}
export interface QueueLimits {
    attempts: number;
    maxCrashes: number;
}
export declare namespace QueueLimits {
    const codec: () => Codec<QueueLimits, Partial<QueueLimits>>;
    function encode(obj: Partial<QueueLimits>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<QueueLimits>): QueueLimits;
}
export interface QueueRate {
    count: number;
    perMs: number;
}
export declare namespace QueueRate {
    const codec: () => Codec<QueueRate, Partial<QueueRate>>;
    function encode(obj: Partial<QueueRate>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<QueueRate>): QueueRate;
}
export interface QueueOccurrence {
    id: string;
    revision: number;
    at?: number;
    next?: number;
    rule?: string;
    skipped?: QueueRun;
}
export declare namespace QueueOccurrence {
    const codec: () => Codec<QueueOccurrence, Partial<QueueOccurrence>>;
    function encode(obj: Partial<QueueOccurrence>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<QueueOccurrence>): QueueOccurrence;
}
export interface QueueRun {
    at: number;
    kind: number;
    error?: string;
    startedAt?: number;
    durationMs: number;
    peer: string;
    attempt: number;
    count: number;
    isTriggered: boolean;
    next?: number;
}
export declare namespace QueueRun {
    const codec: () => Codec<QueueRun, Partial<QueueRun>>;
    function encode(obj: Partial<QueueRun>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<QueueRun>): QueueRun;
}
export interface QueueSchedule {
    value: Uint8Array<ArrayBuffer>;
    id: string;
    group?: string;
    priority: number;
    rule: string;
    next?: number;
    revision: number;
    isTied: boolean;
    runs: QueueRun[];
    lastSuccess?: QueueRun;
}
export declare namespace QueueSchedule {
    const codec: () => Codec<QueueSchedule, Partial<QueueSchedule>>;
    function encode(obj: Partial<QueueSchedule>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<QueueSchedule>): QueueSchedule;
}
export interface QueueConsumer {
    about: string;
    concurrency: number;
    session: number;
    number: number;
    turn: number;
    name?: string;
    path?: string;
}
export declare namespace QueueConsumer {
    const codec: () => Codec<QueueConsumer, Partial<QueueConsumer>>;
    function encode(obj: Partial<QueueConsumer>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<QueueConsumer>): QueueConsumer;
}
export interface QueueGroup {
    name?: string;
    turn: number;
    rate?: QueueRate;
    starts: number[];
    unstamped: number;
}
export declare namespace QueueGroup {
    const codec: () => Codec<QueueGroup, Partial<QueueGroup>>;
    function encode(obj: Partial<QueueGroup>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<QueueGroup>): QueueGroup;
}
export interface QueuePart {
    path: string;
    isPaused: boolean;
    group?: QueueGroup;
    consumer?: QueueConsumer;
    schedule?: QueueSchedule;
    item?: QueueItem;
    successor?: QueueItem;
}
export declare namespace QueuePart {
    const codec: () => Codec<QueuePart, Partial<QueuePart>>;
    function encode(obj: Partial<QueuePart>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<QueuePart>): QueuePart;
}
export interface QueueOutcome {
    codes: Uint8Array<ArrayBuffer>;
    claimed: number[];
    dropped: number[];
    refusals: QueueRefusal[];
}
export declare namespace QueueOutcome {
    const codec: () => Codec<QueueOutcome, Partial<QueueOutcome>>;
    function encode(obj: Partial<QueueOutcome>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<QueueOutcome>): QueueOutcome;
}
export interface QueueRefusal {
    code: string;
    expected: number;
    actual: number;
    problem: string;
    step?: number;
    size: number;
    limit: number;
    sum?: string;
}
export declare namespace QueueRefusal {
    const codec: () => Codec<QueueRefusal, Partial<QueueRefusal>>;
    function encode(obj: Partial<QueueRefusal>): Uint8Array<ArrayBuffer>;
    function decode(buf: Uint8Array, opts?: DecodeOptions<QueueRefusal>): QueueRefusal;
}
