/** The entry point `quorate/kernel`: the driver, timing and types that the state machines share. */
export * from '@quorate/kernel'
