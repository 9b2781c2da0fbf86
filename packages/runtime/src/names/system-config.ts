/** What the system's files say about resolving names. */
import { hostname } from 'node:os'
import { join } from 'node:path'
import { hostsKey, parseHostsFile } from './hosts-file.ts'
import { parseSearchList, type SearchList } from './search-list.ts'
import { SystemFile } from './system-file.ts'

export class SystemConfig {
  readonly #hosts: SystemFile<ReadonlyMap<string, readonly string[]>>
  readonly #searchList: SystemFile<SearchList>
  readonly #usesMulticast: SystemFile<boolean>

  constructor(directory: string = etcDirectory()) {
    this.#hosts = new SystemFile(join(directory, 'hosts'), parseHostsFile)
    this.#searchList = new SystemFile(join(directory, 'resolv.conf'), (text) =>
      parseSearchList(text, process.env, hostname()),
    )
    this.#usesMulticast = new SystemFile(
      join(directory, 'nsswitch.conf'),
      (text) =>
        process.platform === 'darwin' ||
        process.platform === 'win32' ||
        /^\s*hosts:[^#\n]*\b(?:mdns\w*|resolve)\b/m.test(text),
    )
  }

  /** The addresses of a name in the hosts file, or undefined if it is not there. */
  async hostsEntry(name: string): Promise<readonly string[] | undefined> {
    return (await this.#hosts.read()).get(hostsKey(name))
  }

  searchList(): Promise<SearchList> {
    return this.#searchList.read()
  }

  /** Whether the system may resolve a name by multicast (RFC 6762), which no name server knows. */
  async isMulticastName(name: string): Promise<boolean> {
    return /^[^.]+\.local\.?$/i.test(name) && (await this.#usesMulticast.read())
  }
}

function etcDirectory(): string {
  if (process.platform !== 'win32') return '/etc'
  return join(process.env.SystemRoot ?? 'C:\\Windows', 'System32', 'drivers', 'etc')
}
