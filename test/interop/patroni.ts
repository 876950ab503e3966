/** Two Patroni nodes with PostgreSQL. The death of a keeper must cause no failover, and that of the primary must. */

import assert from 'node:assert/strict'
import { execFile } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { existsSync } from 'node:fs'
import { chown, cp, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { freeAddress } from '../../keeper/src/transport/testing/free-address.js'
import { get } from '../zookeeper/client.js'
import { hangsAfterMs, type Program } from './program.js'
import { postgresFolder, pythonWith } from './set-up.js'
import type { Scenario, Site } from './site.js'

/** The least that Patroni accepts. It is also the session timeout. */
const ttlSeconds = 20
/** PostgreSQL refuses to run as root, so root runs it as nobody. */
const user = process.getuid?.() === 0 ? { uid: 65_534, gid: 65_534 } : undefined
const password = randomUUID()

interface Status {
  readonly role?: string
  readonly timeline?: number
  readonly postmaster_start_time?: string
  readonly patroni?: { readonly version: string }
}

interface PatroniNode {
  readonly program: Program
  /** Empty while Patroni does not answer. */
  status(): Promise<Status>
  sql(query: string): Promise<string>
  /** Ends Patroni and PostgreSQL without a handover. */
  crash(): Promise<void>
}

export const patroni: Scenario = async () => {
  const bin = postgresFolder()
  const python = await pythonWith('patroni', 'kazoo', 'psycopg2-binary')
  return async (site) => {
    // The user nobody may be unable to read the clone.
    await cp(python, join(site.folder, 'python'), { recursive: true, verbatimSymlinks: true })
    if (user) await chown(site.folder, user.uid, user.gid)
    await site.startKeepers()
    return surviveKill(site, bin)
  }
}

async function surviveKill(site: Site, bin: string): Promise<string> {
  const stored = (name: string): Promise<string> =>
    site.withClient(async (client) => {
      const { code, body } = await client.ask(get(`/service/shop/${name}`))
      return code === 0 ? body.text() : ''
    })
  const first = await startNode(site, bin, 'first')
  await first.program.until('its election', async () => (await stored('leader')) === 'first')
  await site.leadAtClient()
  const second = await startNode(site, bin, 'second')
  await second.program.until('synchronous replication', async () => (await stored('sync')).includes('"second"'))
  await first.sql('create table orders (id int primary key)')

  const roles = async (): Promise<unknown> => ({
    leader: await site.nodes('/service/shop/leader'),
    nodes: [await first.status(), await second.status()].map((one) => [one.role, one.postmaster_start_time]),
  })
  const before = await roles()
  let rows = 0
  const insertAt = async (node: PatroniNode): Promise<void> => {
    await node.sql(`insert into orders values (${rows})`)
    rows++
  }
  await site.killLeaderDuring([() => insertAt(first)], ttlSeconds * 1_000)
  assert.deepEqual(await roles(), before)
  assert.equal((await first.status()).timeline, 1)

  console.log('  no failover and no failed insert; killing the primary')
  await first.crash()
  await second.program.until('its promotion', async () => (await second.status()).role === 'primary')
  await insertAt(second)
  assert.equal(await stored('leader'), 'second')
  assert.equal(await second.sql('select count(*) from orders'), String(rows))
  console.log(`  the replica took over with all ${rows} rows`)
  const [postgres] = (await second.sql('show server_version')).split(' ')
  return `Patroni ${(await second.status()).patroni?.version}, PostgreSQL ${postgres}`
}

async function startNode(site: Site, bin: string, name: string): Promise<PatroniNode> {
  console.log(`  starting the ${name} node`)
  const [api, database, dataDir] = [await freeAddress(), await freeAddress(), join(site.folder, name)]
  const config = {
    scope: 'shop',
    name,
    zookeeper: { hosts: site.addresses },
    restapi: { listen: api, connect_address: api, authentication: { username: 'admin', password } },
    bootstrap: { dcs: { ttl: ttlSeconds, loop_wait: 1, retry_timeout: 9, synchronous_mode: true } },
    watchdog: { mode: 'off' },
    postgresql: {
      listen: database,
      connect_address: database,
      data_dir: dataDir,
      bin_dir: bin,
      pgpass: `${dataDir}.pgpass`,
      authentication: { superuser: { username: 'postgres', password }, replication: { username: 'replica', password } },
      pg_hba: ['host all all 127.0.0.1/32 md5', 'host replication all 127.0.0.1/32 md5'],
      parameters: { unix_socket_directories: '' },
      basebackup: { checkpoint: 'fast' },
    },
  }
  await writeFile(`${dataDir}.yaml`, JSON.stringify(config))
  // The caller's PG… and PATRONI_… variables could name a real cluster.
  const env = { PATH: '/usr/bin:/bin', HOME: site.folder, LC_ALL: 'C' }
  const options = { ...user, env, cwd: site.folder }
  const run = async (tool: string, ...args: string[]): Promise<string> => {
    const all = { ...options, env: { ...env, PGPASSWORD: password }, timeout: hangsAfterMs }
    return (await promisify(execFile)(join(bin, tool), args, all)).stdout.trim()
  }
  const program = site.start(name, [join(site.folder, 'python/bin/python'), '-m', 'patroni', `${name}.yaml`], options)
  const crash = async (): Promise<void> => {
    await program.kill()
    // PostgreSQL has a session of its own, and outlives Patroni.
    if (existsSync(join(dataDir, 'postmaster.opts')) && existsSync(join(dataDir, 'postmaster.pid')))
      await run('pg_ctl', 'stop', '-m', 'immediate', '-D', dataDir)
  }
  site.atEnd(crash)
  return {
    program,
    crash,
    sql: (query) => run('psql', '-XAt', '-c', query, `postgresql://postgres@${database}/postgres`),
    status: () =>
      fetch(`http://${api}/patroni`).then(
        (response) => response.json() as Promise<Status>,
        () => ({}),
      ),
  }
}
