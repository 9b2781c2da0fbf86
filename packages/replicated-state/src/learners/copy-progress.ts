/** How far a peer is with copying the store. */
export interface CopyProgress {
  /**
   * A snapshot is first received and then loaded, both counted in bytes. If the leader still has its
   * whole log, it sends that instead, counted in entries.
   */
  readonly phase: 'receiving' | 'loading' | 'replaying'
  readonly done: number
  readonly total: number
}
