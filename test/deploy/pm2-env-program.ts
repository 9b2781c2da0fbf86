/** The guide's service, as the page on pm2 extends it. It records the id of its cluster. */
import { appendFileSync } from 'node:fs'

const { peer } = await import(process.env.SERVICE)
process.send('ready')
const fact = { type: 'ready', id: peer.inspect().cluster.id }
appendFileSync(`${process.env.DATA}/facts`, `${JSON.stringify(fact)}\n`)
