/** Reports that this peer runs with the cluster's settings instead of its options. */
import type { Component } from '../routing/component.ts'
import type { ClusterParts } from '../routing/parts.ts'
import { optionsDifference } from '../settings/settings.ts'

/** `own`: the encoded settings of this peer's options. Each difference is reported once. */
export function adoptionWarning({ state, context }: ClusterParts, own: Uint8Array): Component {
  let reported: string | undefined
  const check = (): void => {
    // Without a session, the log may end before the change that these options were deployed for.
    if (state.session === undefined || state.configuration === undefined) return
    const difference = optionsDifference(own, state.configuration.settings)
    if (difference === undefined || difference === reported) return
    reported = difference
    context.push({ type: 'settings-adopted', difference })
  }
  return {
    onConfiguration: check,
    onState(effect) {
      if (effect.type === 'session' && effect.status === 'opened') check()
    },
  }
}
