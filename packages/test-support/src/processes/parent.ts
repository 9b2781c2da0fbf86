/** The side of a program that `Forked` starts. Importing this ends it together with its parent. */
process.once('disconnect', () => process.exit())

/** Sends a message to the parent, unless that has ended. */
export function report<Message>(message: Message): void {
  if (process.connected) process.send?.(message, undefined, undefined, () => {})
}
