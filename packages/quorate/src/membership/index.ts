/** The entry point `quorate/membership`: group membership and failure detection, as a pure state machine. */
export * from '@quorate/membership'
