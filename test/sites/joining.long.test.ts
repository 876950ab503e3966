/** `keeper exec` and agents give a site's token only to endpoints that have answered as that site. */

import { existsSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { userInfo } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { noCertificates } from '../harness/certificates.js'
import { until } from '../harness/keeper-process.js'
import { World } from './world.js'

describe.skipIf(noCertificates())('an endpoint that is down at the start', () => {
  let world: World
  const down = (name) => world.site(name).cluster.kill('n1', 'SIGKILL')
  const up = (name) => world.site(name).cluster.start('n1')
  const refusalsAt = (name) =>
    world
      .site(name)
      .cluster.process('n1')
      .errorOutput.match(/refused/g) ?? []
  const file = (name) => join(world.folder, name)
  const exec = (script, ...more) => {
    const joins = ['--as', 'cluster=push,role=room,instance=x', '--render', `push/room=${file('room.json')}`]
    return world.start('exec', '--site', 'a', ...joins, ...more, '--', 'sh', '-c', script)
  }
  const agent = () => {
    const allowed = ['--allow-user', userInfo().username, '--allow-dir', world.dir]
    return world.start('agent', '--site', 'a', '--name', 'h1', '--data-dir', file('h1'), ...allowed)
  }
  const leadTo = (...names) =>
    world.writeSites({ a: { endpoints: names.flatMap((name) => world.site(name).cluster.endpoints) } })

  beforeEach(async () => {
    world = await World.begin({ a: {}, b: {} })
    await world.publish({ max: 1 })
  })
  afterEach(() => world?.end())

  test('is refused when it comes back as another cluster, and never gets the token', async () => {
    await leadTo('b')
    await down('b')
    const waiting = [exec('true', '--timeout', '100s'), agent()]
    await until('both wait', () => waiting.every(({ stderr }) => stderr.includes('has ever answered as a')))
    await up('b')
    for (const command of waiting) {
      expect(await command.ended()).toBe(2)
      expect(command.stderr).toContain('E_WRONG_SITE')
    }
    expect(refusalsAt('b')).toEqual([])
  })

  test('is left out for the command and its program if it has never answered', async () => {
    await leadTo('b', 'a')
    await down('b')
    const running = exec('echo "$KEEPER_ENDPOINTS"')
    expect(await running.ended()).toBe(0)
    expect(running.stdout.trim()).toBe(world.site('a').cluster.endpoints[0])
    expect(running.stderr).toContain(`${world.site('b').cluster.endpoints[0]} has never answered as a`)
  })

  test('is waited for at the first start, and not at a later one', async () => {
    await leadTo('a')
    await down('a')
    const impatient = exec('true', '--timeout', '1s')
    expect(await impatient.ended()).not.toBe(0)
    expect(existsSync(file('room.json'))).toBe(false)

    const [program, host] = [exec('exec sleep 1000', '--timeout', '100s'), agent()]
    await until('both wait', () => [program, host].every(({ stderr }) => stderr.includes('has ever answered as a')))
    await up('a')
    await host.says('is ready')
    await until('the file', async () => /x .*(written|applied)/.test(await world.site('a').command('ledger')))
    await down('a')
    await Promise.all([program.kill(), host.kill()])

    const later = exec('true')
    await agent().says('following the saved ones')
    expect(await later.ended()).toBe(0)
    expect(JSON.parse(await readFile(file('room.json'), 'utf8')).max).toBe(1)
  })
})
