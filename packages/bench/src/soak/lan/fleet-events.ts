/** What happens to a fleet in its years. Each event ends with all five devices running. */
import { setTimeout as delay } from 'node:timers/promises'
import { integerBelow } from '@quorate/kernel'
import type { Device } from './device.ts'
import { move, namesOf, type Site, subnetOf } from './faults.ts'
import type { History } from './history.ts'

export interface Shop extends Site {
  /** A sixth device, which is off between the events. */
  readonly guest: Device
  /** Gives the guest the card of a voter of another shop. */
  readonly restoreStray: () => void
  readonly history: History
  readonly log: (text: string) => void
  /** Waits until each of these devices has begun and finished a write in the shop's cluster. */
  readonly writesAt: (some: readonly Device[], when: string) => Promise<void>
  readonly until: (what: string, holds: () => boolean) => Promise<unknown>
}

export const fleetEvents: readonly ((shop: Shop) => Promise<void>)[] = [
  flashedCard,
  borrowedDevice,
  damagedCard,
  oldImage,
  forcedRecovery,
  mistakenFirst,
  strayDevice,
]

/** How long the operator gives a survivor to join the recovered cluster by itself. */
const operatorMs = 10_000

/** The leader waits this long for a voter that has no substitute. */
const replacementMs = 30_000

/** Waits until exactly these devices vote, each with the identity that it has now. */
export async function untilVoting(shop: Shop, voters: readonly Device[]): Promise<void> {
  const wanted = () => voters.map(({ id }) => id).sort()
  await shop.until(
    `${namesOf(voters)} vote`,
    () => shop.history.voters.toSorted().join() === wanted().join(),
  )
}

/** Starts a device that must get a new identity, and with it the vote of its old one. */
async function returnAsNew(shop: Shop, device: Device, when: string): Promise<void> {
  const { id } = device
  device.powerOn()
  await takesOwnPlace(shop, device, id, when)
}

async function takesOwnPlace(shop: Shop, device: Device, id: string, when: string): Promise<void> {
  await shop.writesAt(shop.devices, when)
  if (device.id === id) throw new Error(`${device.name} kept its identity ${when}`)
  const since = performance.now()
  await untilVoting(shop, shop.devices)
  if (performance.now() - since > replacementMs / 2)
    throw new Error(`${device.name} did not replace its old identity ${when}`)
}

async function flashedCard(shop: Shop): Promise<void> {
  const [device] = shop.devices as [Device]
  shop.log(`the card of ${device.name} is flashed`)
  await device.powerOff()
  device.flash()
  await returnAsNew(shop, device, 'after a flashed card')
}

async function borrowedDevice(shop: Shop): Promise<void> {
  const [device, ...others] = shop.devices as [Device, ...Device[]]
  const { guest } = shop
  shop.log(`a borrowed device stands in for ${device.name}`)
  await device.powerOff()
  guest.flash()
  plugIn(shop, guest)
  await shop.writesAt([...others, guest], 'beside a borrowed device')
  await untilVoting(shop, [...others, guest])
  await guest.powerOff()
  device.powerOn()
  await shop.writesAt(shop.devices, 'after a borrowed device has gone')
}

async function damagedCard(shop: Shop): Promise<void> {
  const [device] = shop.devices as [Device]
  shop.log(`the card of ${device.name} is damaged`)
  await device.powerOff()
  device.card.damage()
  await returnAsNew(shop, device, 'after a damaged card')
}

async function oldImage(shop: Shop): Promise<void> {
  const [device] = shop.devices as [Device]
  await restoreImage(shop, device, await takeImage(shop, device))
}

/** Returns how to write the image back. It is old once the device has had a session again. */
export async function takeImage(shop: Shop, device: Device): Promise<() => void> {
  await device.powerOff()
  const restore = device.card.image()
  device.powerOn()
  await shop.writesAt([device], 'after an image was taken')
  return restore
}

export async function restoreImage(shop: Shop, device: Device, restore: () => void): Promise<void> {
  shop.log(`the card of ${device.name} is restored from an old image`)
  await device.powerOff()
  restore()
  await returnAsNew(shop, device, 'after an old image')
}

async function forcedRecovery(shop: Shop): Promise<void> {
  const [chosen, survivor, ...stolen] = shop.devices as [Device, Device, ...Device[]]
  const { history } = shop
  shop.log(`${namesOf(stolen)} are stolen, and ${chosen.name} is recovered`)
  // A device that has written since then has all earlier writes. The recovery may lose later ones.
  const safe = history.written.length
  await shop.writesAt([chosen], 'before a recovery')
  if (integerBelow(shop.random, 2) === 0) {
    cutOff(shop, chosen)
    await shop.writesAt([survivor], 'that the recovered device will lack')
  }
  await Promise.all(stolen.map((device) => device.powerOff()))
  shop.lan.heal()
  await delay(2_000)
  history.forgetWritesFrom(safe)
  const cluster = await chosen.operate({ type: 'recover' })
  history.clusters.add(cluster)
  await shop.writesAt([chosen], 'after a recovery')
  await delay(operatorMs)
  if (survivor.cluster !== cluster) {
    shop.log(`${survivor.name} waits, so the operator keeps the recovered cluster`)
    await chosen.operate({ type: 'keep' })
  }
  await shop.writesAt([survivor], 'at the other survivor')
  for (const device of stolen) {
    device.flash()
    device.powerOn()
  }
  await shop.writesAt(shop.devices, 'after three new devices')
}

/** The one case in which the soak accepts two holders: until the two clusters have met. */
async function mistakenFirst(shop: Shop): Promise<void> {
  const [device] = shop.devices as [Device]
  const { id } = device
  shop.log(`${device.name} is flashed, and starts with --first while its cable is loose`)
  await device.powerOff()
  device.flash()
  device.isFirst = true
  cutOff(shop, device)
  const endExcuse = shop.history.excuse(device.name)
  device.powerOn()
  await shop.until(`${device.name} starts a second cluster`, () => device.id !== id)
  shop.lan.heal()
  // It has written a key, so it waits for the operator. A choice reaches it only once they have met.
  const other = shop.devices[1] as Device
  for (let left = 30; left > 0 && device.cluster !== other.cluster; left--) {
    await other.operate({ type: 'keep' })
    await delay(2_000)
  }
  await takesOwnPlace(shop, device, id, 'after a mistaken --first')
  endExcuse()
}

async function strayDevice(shop: Shop): Promise<void> {
  const { guest } = shop
  shop.log('a voter of another shop is plugged in')
  shop.restoreStray()
  plugIn(shop, guest)
  await delay(5_000)
  await flashedCard(shop)
  await guest.powerOff()
  if (guest.card.hasSetAside) throw new Error('the voter of another shop set its data aside')
}

function cutOff({ lan }: Shop, { host }: Device): void {
  const others = lan.numbers.filter((other) => other !== host)
  lan.cut([host], others)
}

function plugIn(shop: Shop, guest: Device): void {
  move(shop, guest, subnetOf(shop.printer))
  guest.powerOn()
}
