/**
 * Converts between a protocol's messages and the `oneof` of its protobuf frame. The table lists the
 * fields of each type of message with their checks, so a field without a check does not compile.
 */

/** Checks a field from the network. `absent` accepts it, but leaves it out of the message. */
export type FieldCheck<Value> = (value: Value) => boolean | 'absent'

type FieldChecks<Message> = {
  readonly [Name in Exclude<keyof Message, 'type'>]-?: FieldCheck<NonNullable<Message[Name]>>
}

export type MessageChecks<Message extends { readonly type: string }> = {
  readonly [Type in Message['type']]: FieldChecks<Message & { readonly type: Type }>
}

/** Accepts every value that protobuf can decode for the field. */
export const isAnyValue: FieldCheck<unknown> = () => true

/** Checks an optional field, which has the value `absent` on the wire if the sender left it out. */
export function optionalField<Value>(
  check: FieldCheck<Value>,
  absent?: NoInfer<Value>,
): FieldCheck<Value> {
  return (value) => (value === absent ? 'absent' : check(value))
}

type Fields = Record<string, unknown>

export class MessageTable<Message extends { readonly type: string }> {
  readonly #rows = new Map<string, { name: string; checks: [string, FieldCheck<unknown>][] }>()

  /** A type such as `beat-ack` has the name `beatAck` in the frame. List the common types first. */
  constructor(table: MessageChecks<Message>) {
    for (const [type, checks] of Object.entries<object>(table)) {
      const name = type.replace(/-(.)/g, (_, letter: string) => letter.toUpperCase())
      this.#rows.set(type, { name, checks: Object.entries(checks) })
    }
  }

  /** Adds the message to the other fields of a frame. The encoder ignores its `type`. */
  toFrame(message: Message, frame: Fields = {}): Fields {
    frame[this.#rows.get(message.type)?.name ?? message.type] = message
    return frame
  }

  /** The frame's message; undefined if it has none that is known, or if a check fails. */
  fromFrame(frame: object): Message | undefined {
    for (const [type, { name, checks }] of this.#rows) {
      const fields = (frame as Record<string, Fields | undefined>)[name]
      if (fields === undefined) continue
      const message: Fields = { type }
      for (const [field, check] of checks) {
        const verdict = check(fields[field])
        if (verdict === false) return undefined
        if (verdict === true) message[field] = fields[field]
      }
      return message as Message
    }
    return undefined
  }
}
