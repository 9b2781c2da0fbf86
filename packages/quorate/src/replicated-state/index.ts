/** The entry point `quorate/replicated-state`: the replicated log and its keys, as a pure state machine. */
export * from '@quorate/replicated-state'
