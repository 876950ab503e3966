/** The role `db` of this example, with Debian's PostgreSQL. */

import { execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { userInfo } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { expect, onTestFinished, test } from 'vitest'
import { readAllowList } from '../../agent/src/permissions/allow-list.js'
import { Deployment } from '../../test/harness/deployment.js'
import { writeTree } from '../../test/harness/tree.js'

const versions = '/usr/lib/postgresql'
const bin = (existsSync(versions) ? readdirSync(versions) : [])
  .map((version) => join(versions, version, 'bin'))
  .find((folder) => existsSync(join(folder, 'initdb')))
const user = userInfo().uid === 0 ? 'nobody' : userInfo().username
const read = (file) => readFileSync(join(import.meta.dirname, file), 'utf8')

test.skipIf(!bin)('PostgreSQL is initialised once, stops cleanly under a client, and keeps its rows', async () => {
  const site = await Deployment.begin(1, { user })
  onTestFinished(async () => {
    // A kill would leave its socket and its shared memory behind.
    await site.keeper('agent', 'shutdown', '--data-dir', join(site.folder, 'h1'))
    await site.end()
  })
  await site.startAgent('h1')
  const [role, config] = ['config/_keeper/roles/shop/db.yaml', 'config/shop/db.yaml']
  const publish = async (text) => {
    await writeTree(site.folder, { [role]: read(role).replace(`${versions}/15/bin`, bin), [config]: text })
    return site.keeper('apply', join(site.folder, 'config'), '--wait', '100%')
  }
  expect(await publish(read(config))).toMatchObject({ code: 0 })
  const [db] = await site.until('shop/db')

  const [{ uid, gid }] = (await readAllowList([user], [site.folder])).users
  const env = { PGHOST: '/tmp', PGPORT: db.addresses.postgres.split(':').at(-1), PGDATABASE: 'postgres' }
  const [psql, options] = [join(bin, 'psql'), { uid, gid, env, cwd: '/' }]
  const ask = (sql) => promisify(execFile)(psql, ['-XAtc', sql], options).then(({ stdout }) => stdout.trim(), String)
  await expect.poll(() => ask('select 1')).toBe('1')
  await ask("create table orders as select 'cup' as item")
  const client = spawn(psql, ['-XAtq'], options)
  onTestFinished(() => void client.kill())
  client.stdin.write("begin; insert into orders values ('never committed'); select 'open';\n")
  await once(client.stdout, 'data')

  await site.keeper('restart', 'db-0')
  await site.until('shop/db', ({ up, pid }) => up && pid !== db.pid)
  await expect.poll(() => ask('select item from orders')).toBe('cup')
  const { stdout: log } = await site.keeper('logs', 'db-0', '--lines', '1000')
  expect(log).toMatch(/fast shutdown request.*terminating connection.*exit code 0.*database system was shut down at/s)
  expect(log).not.toMatch(/recovery|killed/)
  expect(log.match(/init succeeded/g)).toHaveLength(1)

  const refused = await publish(read(config).replace('shared_buffers', 'shared_bufers'))
  expect([refused.code, refused.stdout + refused.stderr]).toEqual([5, expect.stringContaining('shared_bufers')])
  expect(await ask('select item from orders')).toBe('cup')
})
