import { unreachable } from '@quorate/kernel'
import type { ShutdownStep } from '../lifecycle/shutdown.ts'
import type { StepContext } from './step-context.ts'

export function routeShutdown(context: StepContext, step: ShutdownStep): void {
  switch (step.type) {
    case 'hand-over':
      context.to('election', { type: 'transfer', to: step.to })
      break
    case 'close-session':
      context.to('state', { type: 'close-session' })
      break
    case 'leave-membership':
      context.to('election', { type: 'resign' })
      context.to('membership', { type: 'leave' })
      break
    case 'gone':
      context.push({ type: 'left' })
      break
    default:
      unreachable(step)
  }
}
