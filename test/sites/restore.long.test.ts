/** A restored site, as in "Catch a site up" of docs/operating/site-recipes.md. */

import { rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { noCertificates } from '../harness/certificates.js'
import { until } from '../harness/keeper-process.js'
import { World } from './world.js'

describe.skipIf(noCertificates())('a restored site', () => {
  let world: World
  const file = (name) => join(world.folder, name)
  const sites = async () => (await world.run('sites')).stdout
  async function everywhere(...args) {
    const { code, stdout, stderr } = await world.run(...args, '--site', 'all')
    expect(code, stdout + stderr).toBe(0)
  }
  async function putSecret(value) {
    await writeFile(file('value'), value)
    await everywhere('secret', 'put', 'push/db', '--from-file', file('value'))
  }

  beforeAll(async () => {
    world = await World.begin({ a: {}, b: {} })
    await putSecret('first')
    await world.publish({ max: 1 })
    await world.publish({ max: 2 })
    const b = world.site('b')
    await b.command('snapshot', 'save', file('b.snapshot'))
    await everywhere('undo', 'push/room')
    await putSecret('second')

    await b.cluster.kill('n1', 'SIGTERM')
    const dataDir = b.cluster.dataDirOf('n1')
    await rm(dataDir, { recursive: true })
    await b.command(
      'snapshot',
      'restore',
      file('b.snapshot'),
      '--data-dir',
      dataDir,
      '--initial-cluster',
      b.cluster.founders,
      '--secret-key-file',
      file('secret.key'),
    )
    await b.cluster.start('n1')
    await until('b has a leader', () => b.leader())
  })
  afterAll(() => world?.end())

  test('needs one confirmation, but not for `keeper exec`', async () => {
    const refused = await world.run('sites')
    expect(refused).toMatchObject({ code: 2, stdout: expect.stringContaining('run: keeper sites --site b --trust') })
    const joins = ['--as', 'cluster=push,role=room', '--render', `push/room=${file('room.json')}`]
    expect(await world.run('exec', '--site', 'b', ...joins, '--', 'true')).toMatchObject({ code: 0 })
    expect(await world.run('sites', '--site', 'b', '--trust')).toMatchObject({
      code: 0,
      stderr: expect.stringMatching(/the token of b goes to the cluster \w+ in place of \w+, as confirmed/),
    })
  })

  test('has a change that the others have undone, and they are not behind it', async () => {
    expect(await world.live()).toEqual([1, 2])
    const shown = await sites()
    expect(shown).toMatch(/^a .* held, 1 change undone but live elsewhere/m)
    expect(shown).not.toContain('behind')
    expect(shown).toContain('taken back at a · live at b')
    expect(shown).toMatch(/order:\n {2}keeper secret put push\/db --site b .*\n {2}keeper undo \S+ --site b .*\n$/)

    await everywhere('undo', 'push/room', '--yes')
    expect(await world.live()).toEqual([1, 1])
    expect(await sites()).not.toMatch(/elsewhere|taken back/)
  })

  test('gets the secret that it lacks', async () => {
    expect(await sites()).toMatch(/of secret push\/db .*\n {2}live at a · b never had it/)
    await putSecret('second')
    expect(await sites()).not.toMatch(/push\/db|catch up/)
  })
})
