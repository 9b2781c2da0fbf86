/**
 * Steps with ZooKeeper's rules: a parent must exist, only leaves are deleted, and ACLs apply. The
 * checks run in the order of ZooKeeper's `PrepRequestProcessor`, because clients see the first error.
 */
import type { Edit, Edited, Owner } from '../kv/edit.ts'
import type { Step } from '../kv/operation.ts'
import { parentOf, pathProblem, rootPath } from '../kv/paths.ts'
import { atOnce } from '../kv/sliced.ts'
import type { LeaseRefusal, NodeOutcome, StrictStep } from '../leases/operation.ts'
import { containerLingerMs } from '../limits.ts'
import { type Identity, permits, rights } from './acl.ts'
import type { RecordEdit } from './record-edit.ts'

type Of<T extends StrictStep['type']> = StrictStep & { type: T }
type Done = NodeOutcome | LeaseRefusal

const noBytes = new Uint8Array(0)

/** Whether both ZooKeeper and Quorate accept the path of a node. */
export function isNodePath(path: string, maxBytes: number): boolean {
  if (path === rootPath) return true
  return pathProblem(path, maxBytes) === undefined && !/[\ud800-\uf8ff\ufff0-\uffff]/.test(path)
}

/** The path of a sequential node. */
export function numberedPath(prefix: string, sequence: number): string {
  return prefix + String(sequence).padStart(10, '0')
}

export interface StrictContext {
  readonly state: Edited
  readonly edit: Edit
  readonly owner: Owner
  readonly identities: readonly Identity[]
  readonly maxPathBytes: number
}

export class StrictSteps {
  readonly #context: StrictContext
  readonly #records: RecordEdit

  /** The state must keep records. */
  constructor(context: StrictContext) {
    this.#context = context
    this.#records = context.edit.records as RecordEdit
  }

  /** Returns the step's outcome, or why it is refused. A refused step changes nothing. */
  perform(step: StrictStep): Done {
    switch (step.type) {
      case 'create':
        return this.#create(step)
      case 'delete':
        return this.#delete(step)
      case 'set':
      case 'set-root':
        return this.#set(step)
      case 'set-acl':
        return this.#setAcl(step)
      case 'check':
        return this.#refusal(step, rights.read, 'dataChanges') ?? {}
      case 'refuse':
        return 'refused'
    }
  }

  #create(step: Of<'create'>): Done {
    const { value, ephemeral, container, acl, isNull } = step
    const above = parentOf(step.path)
    if (!this.#exists(above)) return 'no-node'
    if (!this.#permits(above, rights.create)) return 'no-permission'
    const sequence = step.sequential ? this.#records.of(above).childrenCreated : undefined
    const path = sequence === undefined ? step.path : numberedPath(step.path, sequence)
    if (!isNodePath(path, this.#context.maxPathBytes)) return 'bad-path'
    if (this.#exists(path)) return 'node-exists'
    if (this.#context.state.tree.isBelowEphemeral(path)) return 'ephemeral-parent'
    const ttlMs = container ? containerLingerMs : step.ttlMs
    this.#apply({ type: 'create', path, value, ephemeral, ...(ttlMs === 0 ? {} : { ttlMs }) })
    const lingers = container ? 'container' : ttlMs === 0 ? undefined : 'ttl'
    this.#records.complete(path, { acl, isNull, lingers })
    return sequence === undefined ? this.#stat(path) : { ...this.#stat(path), sequence }
  }

  #delete({ path, version }: Of<'delete'>): Done {
    if (path === rootPath) return 'bad-path'
    if (!this.#exists(parentOf(path))) return 'no-node'
    if (!this.#permits(parentOf(path), rights.delete)) return 'no-permission'
    if (!this.#exists(path)) return 'no-node'
    if (!isVersion(version, this.#records.of(path).dataChanges)) return 'bad-version'
    if (this.#context.state.tree.hasChildren(path)) return 'not-empty'
    this.#apply({ type: 'delete', path })
    return {}
  }

  #set(step: Of<'set' | 'set-root'>): Done {
    const { path, value, isNull } = step
    const refusal = this.#refusal(step, rights.write, 'dataChanges')
    if (refusal !== undefined) return refusal
    // A `set` of the root is refused, and stored logs must apply as they did.
    if ((path === rootPath) !== (step.type === 'set-root')) return 'bad-path'
    if (path === rootPath) {
      this.#records.setRootData(isNull ? undefined : value)
      return this.#stat(path)
    }
    this.#apply({ type: 'set', path, value })
    if (isNull) this.#records.replace({ ...this.#records.of(path), isNull })
    return this.#stat(path)
  }

  #setAcl(step: Of<'set-acl'>): Done {
    const { path } = step
    const { tree, records } = this.#context.state
    const refusal = this.#refusal(step, rights.admin, 'aclChanges')
    if (refusal !== undefined) return refusal
    const record = this.#records.of(path)
    // An implicit parent becomes a key, or its ACL would go with its last child.
    const isImplicit = path !== rootPath && !tree.has(path)
    if (isImplicit) {
      this.#apply({ type: 'set', path, value: noBytes })
      this.#records.events.pop()
    }
    const acl = records.shared(step.acl)
    const isNull = isImplicit || record.isNull
    this.#records.replace({ ...record, acl, aclChanges: record.aclChanges + 1, isNull })
    return this.#stat(path)
  }

  #refusal(
    { path, version }: Of<'set' | 'set-root' | 'set-acl' | 'check'>,
    right: number,
    counter: 'dataChanges' | 'aclChanges',
  ): LeaseRefusal | undefined {
    if (!isNodePath(path, this.#context.maxPathBytes)) return 'bad-path'
    if (!this.#exists(path)) return 'no-node'
    if (!this.#permits(path, right)) return 'no-permission'
    return isVersion(version, this.#records.of(path)[counter]) ? undefined : 'bad-version'
  }

  /** The checks above imply those of the native step, so it is never refused. */
  #apply(step: Step): void {
    atOnce(this.#context.edit.perform(step, this.#context.owner))
  }

  #exists(path: string): boolean {
    return this.#context.state.records.exists(path)
  }

  #permits(path: string, right: number): boolean {
    return permits(this.#records.of(path).acl, right, this.#context.identities)
  }

  #stat(path: string): NodeOutcome {
    return { stat: this.#context.state.records.statOf(this.#records.of(path)) }
  }
}

/** ZooKeeper's versions are 32-bit numbers that wrap around, and -1 matches any. */
function isVersion(expected: number, changes: number): boolean {
  return expected === -1 || expected === (changes | 0)
}
