/** One ClickHouse server on loopback. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { until } from '@quorate/test-support/until'
import { freePorts, Program } from '../support/programs.ts'

export class ClickHouse {
  readonly #name: string
  readonly #home = mkdtempSync(join(tmpdir(), 'quorate-clickhouse-'))
  #ports: number[] = []
  #program: Program | undefined

  constructor(name: string) {
    this.#name = name
  }

  async start(hosts: readonly string[]): Promise<void> {
    if (this.#ports.length === 0) this.#ports = await freePorts(3)
    const [http, interserver, tcp] = this.#ports
    const nodes = hosts.map(
      (at) => `<node><host>127.0.0.1</host><port>${at.split(':')[1]}</port></node>`,
    )
    const file = join(this.#home, 'config.xml')
    writeFileSync(
      file,
      `<yandex>
        <logger><level>warning</level><console>1</console></logger>
        <timezone>UTC</timezone>
        <listen_host>127.0.0.1</listen_host>
        <http_port>${http}</http_port>
        <tcp_port>${tcp}</tcp_port>
        <interserver_http_host>127.0.0.1</interserver_http_host>
        <interserver_http_port>${interserver}</interserver_http_port>
        <path>${this.#home}/</path>
        <mark_cache_size>100000000</mark_cache_size>
        <macros><replica>${this.#name}</replica></macros>
        <zookeeper>${nodes.join('')}</zookeeper>
        <profiles><default/></profiles>
        <quotas><default/></quotas>
        <users><default>
          <password/><networks><ip>127.0.0.1</ip></networks><profile>default</profile><quota>default</quota>
        </default></users>
      </yandex>`,
    )
    const args = [`--config-file=${file}`]
    this.#program = new Program('/usr/sbin/clickhouse-server', args, {}, { cwd: this.#home })
    await until(
      'ClickHouse serves',
      async () => (await this.sql('select 1')) === '1',
      90_000,
    ).catch((error: Error) => {
      throw new Error(`${error.message}:\n${this.#program?.lines.slice(-20).join('\n')}`)
    })
  }

  /** Returns the result, or the error's text. */
  async sql(text: string): Promise<string> {
    const request = fetch(`http://127.0.0.1:${this.#ports[0]}/`, { method: 'POST', body: text })
    return await request.then(async (reply) => (await reply.text()).trim()).catch(String)
  }

  async kill(): Promise<void> {
    await this.#program?.kill()
  }

  async remove(): Promise<void> {
    await this.kill()
    rmSync(this.#home, { recursive: true, force: true })
  }
}
