/** Data folders and the values of a process in its configs, with real agents, nginx and Redis. */

// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the configs have placeholders

import { execFile } from 'node:child_process'
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { cp, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir, userInfo } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { afterAll, describe, test } from 'vitest'
import { readStates } from '../../agent/src/state/state-file.js'
import { Tree } from '../../agent/src/system/tree.js'
import { freePort } from '../../keeper/src/transport/testing/free-address.js'
import { Deployment } from '../harness/deployment.js'
import { writeTree } from '../harness/tree.js'

const ends: (() => Promise<unknown>)[] = []
afterAll(async () => {
  for (const end of ends.reverse()) await end()
})

/** Only root can start programs as another user. */
const users = userInfo().uid === 0 ? ['nobody', 'daemon'] : [userInfo().username, userInfo().username]
const uidOf = async (user) => Number((await promisify(execFile)('id', ['-u', user])).stdout)

async function scene(hosts: string[]) {
  const keys = await mkdtemp(join(tmpdir(), 'keeper-key-'))
  ends.push(() => rm(keys, { recursive: true }))
  await writeFile(join(keys, 'key'), `${Buffer.alloc(32, 7).toString('base64')}\n`, { mode: 0o600 })
  const site = await Deployment.begin(1, { extra: ['--secret-key-file', join(keys, 'key')] })
  ends.push(async () => {
    // nginx and Redis overwrite their environment, by which the harness finds processes.
    for (const host of hosts) {
      await site.killAgent(host)
      for (const { started } of readStates(join(site.folder, host), () => {}))
        if (started) await new Tree(started.id, started.launch.marker).end()
    }
    await site.end()
  })
  const allowed = users.flatMap((user) => ['--allow-user', user])
  await Promise.all(hosts.map((host) => site.startAgent(host, allowed)))
  return site
}

describe.concurrent('a role with data', () => {
  test('runs nginx from a config that asks for its folder, name and port', async ({ expect }) => {
    const site = await scene(['h1'])
    await writeFile(join(site.folder, 'secret'), '${ref:process#/instance}')
    await site.keeper('secret', 'put', 'shop/word', '--from-file', join(site.folder, 'secret'))
    const temp = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map(
      (one) => `${one}_temp_path \${ref:process#/data}/${one};`,
    )
    const conf = `daemon off; pid \${ref:process#/data}/nginx.pid; error_log stderr; events {}
      http { access_log off; ${temp.join(' ')}
      server { listen 127.0.0.1:\${ref:process#/ports/http}; return 200 '\${ref:process#/instance} {data}'; } }`
    const facts = { port: '${ref:process#/ports/http}', word: '${secret:shop/word} ${ref:process#/instance}' }
    await writeTree(site.folder, { 'config/shop/web.json': JSON.stringify({ conf, facts }) })
    const port = await freePort()
    const deploy = {
      command: ['/usr/sbin/nginx', '-e', 'stderr', '-c', '{data}/nginx.conf'],
      user: users[0],
      data: true,
      ports: { http: port },
      up: 'http/',
      render: { 'shop/web#/conf': '{data}/nginx.conf', 'shop/web#/facts': '{data}/facts.json' },
    }
    const plain = { user: users[0], command: ['sh', '-c', 'echo "data [$KEEPER_DATA_DIR]"; exec sleep 600'] }
    await site.apply({ web: { deploy }, plain: { deploy: plain } })
    await site.until('shop/web')
    expect(await (await fetch(`http://127.0.0.1:${port}/`)).text()).toBe('web-0 {data}')
    const data = join(site.folder, 'h1/data/shop,web,web-0')
    expect(JSON.parse(readFileSync(join(data, 'facts.json'), 'utf8'))).toEqual({
      port,
      word: '${ref:process#/instance} web-0',
    })
    expect([statSync(data).uid, statSync(data).mode & 0o777]).toEqual([await uidOf(users[0]), 0o700])
    await expect.poll(async () => (await site.keeper('logs', 'plain-0')).stdout).toContain('data []')
    expect(readdirSync(join(site.folder, 'h1/data'))).toEqual(['shop,web,web-0'])

    const wrong = { conf, facts: { port: '${ref:process#/ports/admin}' } }
    await writeTree(site.folder, { 'config/shop/web.json': JSON.stringify(wrong) })
    const { stdout, stderr } = await site.apply({}, '--wait', '100%')
    expect(stdout + stderr).toContain('${ref:process#/ports/admin}: deploy.ports has no port named admin')
  })

  test('keeps the keys of Redis on its host, until a command says otherwise', async ({ expect }) => {
    const site = await scene(['h1', 'h2'])
    const conf = 'bind 127.0.0.1\nport ${ref:process#/ports/redis}\ndir ${ref:process#/data}\nappendonly yes\n'
    await writeTree(site.folder, { 'config/shop/db.json': JSON.stringify({ conf }) })
    const port = await freePort()
    const redis = async (...words) =>
      (await promisify(execFile)('redis-cli', ['-p', String(port), ...words])).stdout.trim()
    const deploy = {
      command: ['redis-server', '{data}/redis.conf'],
      user: users[0],
      data: true,
      ports: { redis: port },
      up: 'redis',
      render: { 'shop/db#/conf': '{data}/redis.conf' },
    }
    const apply = (more) => site.apply({ db: { rollout: { watch: '1s' }, deploy: { ...deploy, ...more } } }, '--wait')
    await apply({})
    const [{ host, pid }] = await site.until('shop/db')
    const folderOn = (name) => join(site.folder, name, 'data/shop,db,db-0')
    expect(await redis('set', 'key', 'kept')).toBe('OK')

    await apply({ user: users[1], env: { VERSION: '2' } })
    await site.until('shop/db', (one) => one.up && one.pid !== pid)
    expect([await redis('get', 'key'), await redis('save')]).toEqual(['kept', 'OK'])
    expect(statSync(join(folderOn(host), 'appendonlydir')).uid).toBe(await uidOf(users[1]))

    const other = host === 'h1' ? 'h2' : 'h1'
    const run = async (...args) => {
      const { code, stdout, stderr } = await site.keeper(...args)
      return `${code} ${stdout}${stderr}`
    }
    expect(await run('host', 'drain', host)).toMatch(/^[1-9].*has the data of db-0.*keeper stop db-0.*data move db-0/s)
    expect(await run('ps', 'db-0')).toContain(`it cannot leave ${host}: its data is there`)
    expect(await run('data', 'remove', 'db-0', '--yes')).toContain(`db-0 uses its data on ${host}`)
    expect(await run('data', 'move', 'db-0', '--to', other)).toContain(`${other} has no data folder of db-0`)
    expect(await run('data', 'move', 'db-0', '--empty')).toContain(
      'without its data? There is no terminal to ask at: add --yes',
    )
    expect(await redis('get', 'key')).toBe('kept')

    expect(await run('stop', 'db-0', '--wait')).toMatch(/^0 .*db-0 is stopped/s)
    expect(await run('host', 'drain', host, '--wait')).toMatch(/^0 .*runs nothing, and keeps the data of db-0/s)
    await cp(folderOn(host), folderOn(other), { recursive: true })
    expect(await run('data', 'move', 'db-0', '--to', other)).toMatch(/^0 shop\/db\/db-0 is pinned to/)
    await site.keeper('start', 'db-0')
    await site.until('shop/db', (one) => one.up && one.host === other)
    expect([await redis('get', 'key'), await redis('save')]).toEqual(['kept', 'OK'])
    expect(await run('data', 'list')).toMatch(
      new RegExp(`${other} +in use.*${host} +left +its process is pinned to another host`, 's'),
    )
    expect(await run('data', 'remove', 'db-0', '--host', host, '--yes')).toMatch(/^0 /)
    expect([existsSync(folderOn(host)), existsSync(folderOn(other))]).toEqual([false, true])
    await expect.poll(() => readdirSync(join(site.folder, host, 'data'))).toEqual([])
  })
})
