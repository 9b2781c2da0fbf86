/**
 * The clauses of the model in test/model/promela, each as a predicate of the same name:
 * `with(WAIT_FOR_GAP)` there is `clause.waitForGap` here. The classes of `auto` gather the facts and
 * act on the answers. The numbered rules are in docs/explanation/automatic-bootstrap.md, and T is the
 * safety period.
 */
export * from './epoch.ts'
export * from './meeting.ts'
export * from './permit.ts'
export * from './resumption.ts'
export * from './start.ts'
