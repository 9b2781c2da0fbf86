/** Decides which components a step calls. A call that it skips would have changed nothing (P1). */
import { earliest, type Instant, isDue } from '@quorate/kernel'
import { type Component, type Listeners, listenersOf } from './component.ts'
import type { StepContext } from './step-context.ts'

/** What is known of a component as of its last `work`. */
interface Entry {
  readonly component: Component
  newsCount: number
  deadline: Instant | undefined
  dueAt: Instant | undefined
}

export class Agenda {
  readonly all: Listeners
  /** The components that have asked for routine events too. */
  readonly routine: Listeners
  readonly context: StepContext
  readonly entries: readonly Entry[]
  /** The components without `work`. Their deadlines can change in any step. */
  readonly #timed: Listeners['deadline']

  constructor(components: readonly Component[], context: StepContext) {
    this.all = listenersOf(components)
    this.routine = listenersOf(components, (one, method) => !!one.routine?.includes(method))
    this.context = context
    const unworked = { newsCount: -1, deadline: undefined, dueAt: undefined }
    this.entries = this.all.work.map((component) => ({ component, ...unworked }))
    this.#timed = listenersOf(components, (one) => one.work === undefined).deadline
  }

  /** Returns the components to call for an event, and records it if it is news. */
  announce(isNews: boolean): Listeners {
    if (!isNews) return this.routine
    this.context.noteNews()
    return this.all
  }

  /** Calls the component's `work` if there is news or its time has come. Returns whether it did. */
  work(entry: Entry, now: Instant): boolean {
    if (entry.newsCount === this.context.newsCount && !isDue(entry.dueAt, now)) return false
    const { component } = entry
    entry.newsCount = this.context.newsCount
    component.work?.(now)
    entry.deadline = component.deadline?.()
    entry.dueAt = earliest(entry.deadline, component.dueAt?.(now))
    return true
  }

  deadline(): Instant | undefined {
    let first: Instant | undefined
    for (const component of this.#timed) first = earliest(first, component.deadline())
    for (const { component, newsCount, deadline } of this.entries) {
      const at = newsCount === this.context.newsCount ? deadline : component.deadline?.()
      if (at !== undefined) first = earliest(first, at)
    }
    return first
  }
}
