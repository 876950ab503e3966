/** Waves beside holds, a site's overlays, and one approval for all waves. */

import { readFile, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { CLUSTER_VERSION } from '../../keeper/src/base/cluster-versions.js'
import { KeeperClient } from '../../keeper/src/client/client.js'
import { noCertificates } from '../harness/certificates.js'
import { keeperCommand, keeperProcess } from '../harness/command-line.js'
import { until } from '../harness/keeper-process.js'
import { buildRelease, isInClone, releases } from '../harness/older-keeper.js'
import { writeTree } from '../harness/tree.js'
import { jsonLines, World } from './world.js'

const ROLE = '_keeper/roles/push/room'
const role = (count: number, more = '') => `deploy: { command: [/bin/true], count: ${count} }\n${more}`

let world: World
const write = (files: Record<string, string>) => writeTree(world.dir, files)
const said = ({ code, stdout, stderr }) => ({ code, text: stdout + stderr })
const run = async (...args: string[]) => said(await world.run(...args))
const apply = (...more: string[]) => run(...world.applyAll, ...more)
const valuesOf = (name: string) => Promise.all(world.sites.map((site) => site.command('get', name)))

async function edit(site: string, name: string, script: string) {
  const env = { KEEPER_SITES: world.file, VISUAL: `sed -i -e "${script}"`, HOME: world.folder }
  return said(await keeperProcess(['edit', name, '--site', site, '--reason', 'night'], env))
}

/** Starts waves, and resolves when a site has parked them. */
async function parked(...more: string[]) {
  const running = world.start(...world.applyAll, ...more)
  await until('the parking', () => running.stderr.includes('keeper approve'))
  return { running, id: /keeper approve (\S+)/.exec(running.stderr)[1] }
}

afterEach(() => world?.end())

describe.skipIf(noCertificates())('three sites', () => {
  beforeEach(async () => {
    world = await World.begin({ a: {}, b: {}, c: {} }, { waves: ['a', 'b', 'c'] })
    await write({ 'push/gate.yaml': 'rate: 1\n', 'push/common.yaml': 'log: 1\n', [`${ROLE}.yaml`]: role(0) })
    await world.publish({ max: 1 })
  })

  test('a hold keeps out what its role gets, at all sites, and the rest goes', async () => {
    const night = await edit('b', 'push/room', 's/max: 1/max: 9/')
    expect(night).toMatchObject({ code: 0, text: expect.stringMatching(/to push\/room@site=b.yaml.*\n +\+max: 9\n/) })
    await write({ 'push/gate.yaml': 'rate: 2\n' })
    const other = await apply()
    expect(other).toMatchObject({
      code: 0,
      text: expect.stringContaining('left out: push/room · held: push/room at b'),
    })
    expect(other.text).toMatch(/room@site=b.yaml: commit these lines to end the hold\n.*\+max: 9\n/)
    expect(await valuesOf('push/gate#/rate')).toEqual(['2', '2', '2'])

    await write({
      'push/gate.yaml': 'rate: 3\n',
      'push/common.yaml': 'log: 2\n',
      [`${ROLE}.yaml`]: role(0, 'slots: 1\n'),
    })
    await write({ 'push/probe.yaml': 'log: ${ref:push/common#/log}\n' })
    const plan = await run('plan', ...world.applyAll.slice(1))
    expect(plan.text).toMatch(/waves leave out .*push\/common/)
    const partial = await world.run(...world.applyAll, '--output', 'json')
    const last = jsonLines(partial).at(-1)
    expect([partial.code, last.result, last.held]).toEqual([4, 'partial', [{ name: 'push/room', site: 'b' }]])
    expect((last.waiting as string[]).sort()).toEqual([ROLE, 'push/common', 'push/probe'])
    expect([await valuesOf('push/gate#/rate'), await valuesOf('push/common#/log')].flat().join('')).toBe('333111')
    const again = await apply()
    expect(again).toMatchObject({ code: 4, text: expect.stringContaining('(E_HELD) · the rest is done') })

    await write({ 'push/room@site=b.yaml': 'max: 9\n' })
    expect(await apply()).toMatchObject({ code: 0 })
    expect([await world.live(), await valuesOf('push/probe#/log')].flat().join('')).toBe('191222')
    expect(await run('plan', ...world.applyAll.slice(1), '--check')).toMatchObject({ code: 0 })
  })

  test('a hold that is set during the waves stops only a change that it concerns', async () => {
    for (const [name, text, code] of [
      ['gate', 'rate: 2\n', 0],
      ['common', 'log: 2\n', 4],
    ] as const) {
      await write({ [`push/${name}.yaml`]: text })
      const { running, id } = await parked(...(await parkingOptions()))
      expect(await edit('c', 'push/room', 's/max: 1/max: 9/')).toMatchObject({ code: 0 })
      expect(await run('approve', id, '--site', 'all')).toMatchObject({ code: 0 })
      expect([await running.ended(), await valuesOf(`push/${name}`)]).toEqual([
        code,
        expect.toSatisfy((all) => all[2].includes('2') === (code === 0)),
      ])
      await run('release', 'push/room', '--site', 'c')
      expect(await apply()).toMatchObject({ code: 0 })
    }
  })

  /** Any change of a gate's config then needs an approval at the first site. */
  async function parkingOptions() {
    if (world.site('a').processes.length === 0)
      await (await world.site('a').joinAs('gate', 'gate-0')).config('push/gate')
    return ['--max-affected', '1%']
  }

  test('a paused rollout keeps only its own role waiting, and a later run carries it on', async () => {
    await write({ [`${ROLE}.yaml`]: 'rollout: { steps: [1, 100%], watch: 2s }\n' })
    await world.publish({ max: 1 })
    await world.populate(2)
    await world.write({ max: 2 })
    const first = world.start(...world.applyAll)
    await until('the rollout', () =>
      world
        .site('a')
        .command('rollout', 'pause', 'push/room')
        .catch(() => ''),
    )
    await first.kill()
    await write({ 'push/gate.yaml': 'rate: 2\n', 'push/common.yaml': 'log: 2\n' })
    expect(await apply()).toMatchObject({
      code: 4,
      text: expect.stringMatching(/left out: push\/common, push\/room · halted: \S+ at a/),
    })
    const live = async () =>
      [await valuesOf('push/gate#/rate'), await valuesOf('push/common#/log'), await world.live()].flat().join('')
    expect(await live()).toBe('222111111')
    await write({ 'push/common.yaml': 'log: 1\n' })
    await world.site('a').command('rollout', 'resume', 'push/room')
    expect(await apply()).toMatchObject({ code: 0 })
    await world.allHave(2)
  })

  test('release takes the id of a change, and leaves a later edit held', async () => {
    await write({ 'push/gate.yaml': 'rate: 2\n' })
    const [id] = /[0-9a-f]{12}-\d/.exec(await world.publish({ max: 2 }))
    await run('undo', id, '--site', 'all')
    await edit('b', 'push/gate', 's/rate: 1/rate: 7/')
    expect(await run('release', id, '--site', 'all')).toMatchObject({
      code: 0,
      text: expect.stringContaining('push/room released'),
    })
    const holds = await Promise.all(
      world.sites.map(async (site) => JSON.parse(await site.command('status', '--output', 'json')).holds),
    )
    expect(holds).toEqual([[], ['push/gate'], []])
  })

  test('scale writes the site’s overlay, pull brings it into the files, and other sites keep their count', async () => {
    expect(await run('scale', 'push/room', '3', '--site', 'b')).toMatchObject({ code: 0 })
    expect(await run('pull', ROLE, '--out', join(world.dir, `${ROLE}.yaml`), '--site', 'b')).toMatchObject({ code: 0 })
    expect(await readFile(join(world.dir, `${ROLE}@site=b.yaml`), 'utf8')).toBe('deploy:\n  count: 3\n')
    await write({ [`${ROLE}@site=bb.yaml`]: 'slots: 5\n', [`${ROLE}@zone=x.yaml`]: 'slots: 6\n' })
    const { text } = await apply('--dry-run')
    expect(text).toContain('room@site=bb.yaml changes no site: there is no site "bb", only a, b, c')
    expect(text).toMatch(/room@zone=x.yaml: ignored: .* no --label zone/)
    expect(await run('apply', world.dir, '--source', 'config', '--site', 'b')).toMatchObject({
      code: 0,
      text: expect.stringContaining('released'),
    })
    await run('apply', world.dir, '--source', 'config', '--site', 'a')
    expect([await valuesOf(`${ROLE}#/deploy/count`), await world.site('b').command('get', ROLE)]).toEqual([
      ['0', '3', '0'],
      expect.not.stringContaining('slots'),
    ])
  })

  test('the access file takes a site’s overlay, which replaces its lines there', async () => {
    const dir = join(world.folder, 'access')
    const base = await readFile(join(dir, '_keeper/access.yaml'), 'utf8')
    await writeTree(dir, { '_keeper/access@site=b.yaml': "- { who: 'token:ops', may: [all] }\n" })
    const applyAccess = () => run('apply', dir, '--source', 'access', '--site', 'all')
    expect(await applyAccess()).toMatchObject({ code: 0 })
    const reads = world.sites.map(({ env, tokens }) =>
      keeperCommand(['get', 'push/room'], { ...env, KEEPER_TOKEN: tokens.ci }),
    )
    expect((await Promise.all(reads)).map(({ code }) => code === 0)).toEqual([true, false, true])
    await writeTree(dir, { '_keeper/access.yaml': `${base}- { who: 'token:new', may: [read] }\n` })
    expect((await applyAccess()).text).toMatch(
      /b: .*does not count here, because _keeper\/access@site=b.yaml replaces it/,
    )
  })

  test('plan and apply name the keys whose change a site’s overlay hides', async () => {
    const base = (line: string, rate: number) => ({ 'push/gate.yaml': `rate: ${rate}\nconf: |\n  ${line}\n` })
    await write({ ...base('port 1', 1), 'push/gate@site=b.yaml': 'conf: |\n  port 9\n' })
    await apply()
    await write(base('port 1', 2))
    expect((await apply()).text).not.toContain('does not count')
    await write(base('port 2', 3))
    const hidden = /b: .*change of \/conf does not count here, because push\/gate@site=b.yaml/
    expect([(await run('plan', ...world.applyAll.slice(1))).text, (await apply()).text]).toEqual([
      expect.stringMatching(hidden),
      expect.stringMatching(hidden),
    ])
  })

  test('keeper sites compares files, and sees a site with an access file of its own', async () => {
    await world.publish({ max: 2 }, '--skip', 'c')
    expect((await run('sites')).text).toContain('# c: lacks a publish')
    await world.publish({ max: 1 })
    expect((await run('sites')).text).not.toContain('lacks a publish')
    const dir = join(world.folder, 'access')
    const lines = await readFile(join(dir, '_keeper/access.yaml'), 'utf8')
    await writeTree(dir, { '_keeper/access.yaml': `${lines}# shared\n` })
    await run('apply', dir, '--source', 'access', '--site', 'a,b')
    expect((await run('sites')).text).toMatch(/keeper apply \S*access --source access --site all +# c: lacks/)
    await run('apply', dir, '--source', 'access', '--site', 'c')
    expect((await run('sites')).text).not.toMatch(/behind|lacks a publish/)
  })

  test('two entries that are swapped get no change', async () => {
    const entryOf = (name: string) => ({ endpoints: world.site(name).endpoints, tokenFile: `${name}.ops` })
    await world.writeSites({ a: entryOf('c'), c: entryOf('a') })
    await world.write({ max: 2 })
    expect((await apply()).text).toContain('swap the two entries')
    expect(await world.live()).toEqual([1, 1, 1])
  })

  test('one approval lets a change through all waves, though the pipeline may approve nothing', async () => {
    await world.populate(1)
    for (const site of world.sites)
      await writeFile(join(world.folder, `${site.name}.pipeline`), await site.command('token', 'create', 'pipeline'))
    const asPipeline = () =>
      world.writeSites(Object.fromEntries(world.sites.map(({ name }) => [name, { tokenFile: `${name}.pipeline` }])), {
        waves: ['a', 'b', 'c'],
      })
    await asPipeline()
    await world.write({ max: 2 })
    const { running, id } = await parked('--max-affected', '1%')
    expect(running.stdout).toContain('c will park it')
    expect(await run('approve', id, '--site', 'all')).toMatchObject({
      code: 1,
      text: expect.stringContaining('E_PERMISSION'),
    })
    await world.writeSites({})
    expect(await run('approve', id.slice(0, 6), '--site', 'all')).toMatchObject({
      code: 0,
      text: expect.stringContaining('approved for its wave'),
    })
    expect(await running.ended()).toBe(0)
    await world.allHave(2)
    const [newest] = await world.site('c').changeSets()
    expect(newest).toMatchObject({ id, approvedBy: expect.stringContaining('token:ops') })
  })

  test('an approval covers no other files under its id, and no files that have changed since', async () => {
    await world.populate(1)
    await world.write({ max: 2 })
    const first = await parked('--max-affected', '1%')
    await first.running.kill()
    expect(await run('approve', first.id, '--site', 'all')).toMatchObject({ code: 0 })
    const b = world.site('b')
    const client = new KeeperClient(b.cluster.endpoints, { token: b.tokens.ops, tls: { ca: b.env.KEEPER_CACERT } })
    const stream = await client.stream('configs', 'Apply')
    const wave = { changeSet: first.id, checkedRevision: 1e9 }
    await stream.write({ header: { source: 'config', maxAffected: 0.01, wave } })
    for (const path of ['push/room.yaml', 'push/gate.yaml', 'push/common.yaml', `${ROLE}.yaml`]) {
      const bytes = Buffer.from((await readFile(join(world.dir, path), 'utf8')).replace('max: 2', 'max: 666'))
      await stream.write({ file: { path, bytes, last: true } })
    }
    stream.end()
    for await (const { result } of stream) expect(result.parked.id).toBe(first.id)
    client.close()
    expect(await world.live()).toEqual([2, 1, 1])
    await world.write({ max: 3 })
    await run('apply', world.dir, '--source', 'config', '--site', 'b')
    expect(await run('approve', first.id, '--site', 'all')).toMatchObject({
      code: 1,
      text: expect.stringContaining('newer files'),
    })
    expect(await world.live()).toEqual([2, 3, 1])
  })
})

const release = releases.find(({ version }) => version === '0.13.0')

describe.skipIf(noCertificates() || !isInClone(release))('a site of 0.13.0', () => {
  test('has ignored an overlay, which needs an approval after its upgrade', async () => {
    world = await World.begin({ old: { program: (await buildRelease(release)).program } })
    const old = world.site('old')
    await world.write({ max: 1 }, { [`${ROLE}.yaml`]: 'slots: 2\n', [`${ROLE}@site=old.yaml`]: 'slots: 30\n' })
    await old.command('apply', world.dir, '--source', 'config')
    old.program = undefined
    await old.cluster.kill('n1', 'SIGTERM')
    await old.cluster.start('n1', { program: undefined })
    await until(
      'the new version',
      async () =>
        JSON.parse(await old.command('status', '--output', 'json').catch(() => '{}')).clusterVersion ===
        CLUSTER_VERSION,
    )
    const one = ['apply', world.dir, '--source', 'config', '--site', 'old']
    expect((await run('plan', ...one.slice(1))).text).toMatch(/slots.*30.*begins to count/s)
    const { code, text } = await run(...one)
    expect([code, await old.command('get', `${ROLE}#/slots`)]).toEqual([4, '2'])
    await old.command('approve', /keeper approve (\S+)/.exec(text)[1])
    await rm(join(world.dir, `${ROLE}@site=old.yaml`))
    await write({ [`${ROLE}.overlays.yaml`]: '- { when: { site: [old, b] }, set: { slots: 31 } }\n' })
    expect([(await run(...one)).code, await old.command('get', `${ROLE}#/slots`)]).toEqual([0, '31'])
  }, 300_000)
})
