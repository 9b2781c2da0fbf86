/** The components with which a peer on a LAN keeps to one cluster. They share the census's datagrams. */
import type { Address, Instant, Ports } from '@quorate/kernel'
import type { Inbox } from '../routing/inbox.ts'
import type { ClusterParts } from '../routing/parts.ts'
import type { CensusMessage } from '../wire/census.ts'
import type { Device } from '../wire/generated/frame.js'
import { FirstDevice } from './first-device.ts'
import { JoinChoice } from './join-choice.ts'
import { OldImage } from './old-image.ts'
import { isOvertaken } from './overtaken-runs.ts'
import type { RunningTime } from './running-time.ts'

export interface DevicesOptions {
  readonly inbox: Inbox
  /** Undefined at an observer, which starts no cluster. */
  readonly runningTime: RunningTime | undefined
  readonly poll: (address: Address) => void
}

export class Devices {
  readonly choice: JoinChoice
  readonly oldImage: OldImage
  readonly first: FirstDevice | undefined
  readonly #parts: ClusterParts
  readonly #boot: number

  constructor(parts: ClusterParts, ports: Ports, { inbox, runningTime, poll }: DevicesOptions) {
    this.#parts = parts
    this.#boot = ports.boot.counter
    this.choice = new JoinChoice(parts, poll)
    this.oldImage = new OldImage(parts, { inbox, poll, bootCounter: this.#boot })
    this.first = runningTime && new FirstDevice(parts, runningTime, ports)
  }

  get waitReason(): string | undefined {
    return this.oldImage.waitReason ?? this.choice.waitReason
  }

  /** What this peer adds to a poll, or to its answer to `poll`. */
  describe(poll?: CensusMessage): Device {
    const { state } = this.#parts
    return {
      boot: this.#boot,
      configurationIndex: state.log.configurationIndex,
      isOvertaken: poll !== undefined && isOvertaken(state, poll),
      mayYield: this.first?.mayYield ?? false,
    }
  }

  onAnswer(answer: CensusMessage, now: Instant): void {
    this.choice.onAnswer(answer)
    this.oldImage.onAnswer(answer, now)
    // The image may be from before the second device came.
    if (this.oldImage.waitReason !== undefined) this.first?.onSeveral()
  }
}
