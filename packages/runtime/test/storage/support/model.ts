/** A model of the storage contract, and random writes for it. */
import { integerBelow, type Random, type StorageRecord } from '@quorate/kernel'
import { entry, value } from './directories.ts'

/** The simplest implementation of the records' semantics. */
export class Model {
  values: Record<string, number[]> = {}
  entries: number[][] = []
  firstIndex = 1

  get next(): number {
    return this.firstIndex + this.entries.length
  }

  /** The contents in the form that `found` returns. */
  get content() {
    const { values, entries, firstIndex } = this
    return { values: { ...values }, entries: [...entries], firstIndex }
  }

  keep(record: StorageRecord): void {
    if (record.type === 'value') this.values[record.name] = [...record.bytes]
    else if (record.type === 'entry') {
      this.entries.length = record.index - this.firstIndex
      this.entries.push([...record.bytes])
    } else if (record.type === 'set-aside') {
      const { vote } = this.values
      this.values = vote === undefined ? {} : { vote }
      this.entries = []
      this.firstIndex = 1
    } else if (record.upTo >= this.firstIndex) {
      this.entries = this.entries.slice(record.upTo + 1 - this.firstIndex)
      this.firstIndex = record.upTo + 1
    }
  }
}

/** Returns the records of a random write, and applies them to the model. */
export function randomWrite(random: Random, model: Model): StorageRecord[] {
  // Most writes only append.
  const isAppending = integerBelow(random, 2) === 0
  return Array.from({ length: 1 + integerBelow(random, 6) }, () => {
    const record = isAppending ? appended(random, model) : randomRecord(random, model)
    model.keep(record)
    return record
  })
}

function randomRecord(random: Random, model: Model): StorageRecord {
  const kind = integerBelow(random, 10)
  if (kind < 2) {
    const name = ['vote', 'founding', 'snapshot'][integerBelow(random, 3)] ?? ''
    return value(name, ...randomBytes(random))
  }
  if (kind < 3) return { type: 'compact', upTo: integerBelow(random, model.next + 4) }
  const back = kind < 5 ? integerBelow(random, model.entries.length + 1) : 0
  return appended(random, model, back)
}

function appended(random: Random, model: Model, back = 0): StorageRecord {
  return entry(model.next - back, ...randomBytes(random))
}

function randomBytes(random: Random): number[] {
  return Array.from({ length: integerBelow(random, 40) }, () => integerBelow(random, 256))
}
