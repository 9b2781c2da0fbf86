/** The entry point `quorate/election`: leader election and bootstrap, as pure state machines. */
export * from '@quorate/election'
