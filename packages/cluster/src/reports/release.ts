/** Which release a peer runs. */
import type { Member } from '@quorate/membership'
import { supports } from '../members/feature-support.ts'

/** The version in package.json, which a pure package cannot read. A test compares the two. */
export const release = '0.11.0'

/** The release that introduced this feature also introduced reports. */
export function answersReports(member: Member): boolean {
  return supports(member, 'zookeeper-2')
}
