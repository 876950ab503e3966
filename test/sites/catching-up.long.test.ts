/** A site is away, new or has other secrets. The commands that `keeper sites` prints bring it level. */

import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { noCertificates } from '../harness/certificates.js'
import { keeperProcess } from '../harness/command-line.js'
import { buildRelease, isInClone, newestRelease } from '../harness/older-keeper.js'
import { jsonLines, World } from './world.js'

let world: World
const rest = { source: 'config' }
const away = { b: { outOfService: 'new switches' } }
const valueFile = () => join(world.folder, 'value')

async function succeed(...args) {
  const { code, stdout, stderr } = await world.run(...args)
  expect(code, `${args.join(' ')}: ${stdout}${stderr}`).toBe(0)
  return stdout + stderr
}

async function put(name, value, sites) {
  await writeFile(valueFile(), value)
  await succeed('secret', 'put', name, '--from-file', valueFile(), '--site', sites)
}

const check = (...more) => world.run('plan', world.dir, '--site', 'all', '--check', ...more)
const inRepository = (...args) => keeperProcess(args, {}, undefined, world.folder)
const advice = async () => (await inRepository('sites')).stdout.match(/(?<=^ {2}keeper ).*?(?= +#)/gm) ?? []

/** Runs the advised commands, which must be these, and must leave no advice. */
async function catchUp(...expected) {
  const commands = await advice()
  expect(commands).toEqual(expected)
  for (const command of commands) {
    const input = command.startsWith('secret') ? ['--from-file', valueFile()] : []
    const { code, stdout, stderr } = await inRepository(...command.split(' '), ...input)
    expect(code, `${command}: ${stdout}${stderr}`).toBe(0)
  }
  expect(await succeed('sites')).not.toMatch(/catch up|behind|never had it|elsewhere/)
}

describe.skipIf(noCertificates())('three sites', () => {
  beforeAll(async () => {
    world = await World.begin({ a: {}, b: {}, c: {} }, rest)
    for (const { name } of world.sites)
      await writeFile(join(world.folder, `${name}.review`), await world.site(name).command('token', 'create', 'review'))
  })
  afterAll(() => world?.end())

  test('a new site gets the secrets that its configs need, and then the files', async () => {
    await put('push/db', 'first', 'a,b')
    await put('push/local', 'unused', 'a')
    for (const site of ['a', 'b']) await put('push/word', `of ${site}`, site)
    await world.write({ max: 1 }, { 'push/gate.yaml': 'word: ${secret:push/word}\n' })
    await succeed('apply', world.dir, '--site', 'a,b')
    expect(await succeed('sites')).not.toContain('keeper undo')
    await catchUp('secret put push/db --site c', 'secret put push/word --site c', 'apply config --site all')
    expect(await world.live()).toEqual([1, 1, 1])
    expect((await check()).code).toBe(0)
  })

  test('sites that lack the same get one command', async () => {
    for (const site of world.sites) await site.command('token', 'create', 'wu')
    await world.site('a').command('token', 'revoke', 'wu')
    await world.publish({ max: 0 }, '--skip', 'b,c')
    await catchUp('apply config --site all', 'token revoke wu --site b,c')
    await world.publish({ max: 1 })
  })

  test('only the directory of the source goes without --source', async () => {
    expect(await succeed('apply', world.dir, '--site', 'a')).toContain('nothing to change')
    for (const args of [
      ['apply', '--site', 'a'],
      ['apply', '--site', 'all'],
      ['plan', '--site', 'all'],
    ])
      expect(await world.run(...args, join(world.folder, 'access'))).toMatchObject({
        code: 2,
        stderr: expect.stringContaining('--source NAME'),
      })
    await succeed('plan', world.dir, '--site', 'a', '--out', join(world.folder, 'plan'))
    await succeed('apply', join(world.folder, 'plan'), '--site', 'a')
  })

  test('a site that is out of service is left out and named, and can be named alone', async () => {
    await world.writeSites(away, rest)
    world.shape('b', { stalled: true })
    for (const args of [['ps'], ['sites'], ['plan', world.dir, '--output', 'markdown']])
      expect(await succeed(...args, '--site', 'all')).toContain('b is out of service: new switches')
    expect(jsonLines(await world.run('sites', '--output', 'json'))[2]).toEqual({ site: 'b', ...away.b })
    world.links.heal()
    expect(await succeed('get', 'push/room#/max', '--site', 'b')).toBe('1\n')
    expect(await succeed('get', 'push/room#/max', '--site', 'a,c')).toMatch(/^all +1/m)
    expect(await succeed('get', 'push/room#/max', '--site', 'a,b,c')).toMatch(/^a,b,c +1/m)
    await world.writeSites({ ...away, a: away.b, c: away.b }, rest)
    expect(await world.run('ps', '--site', 'all')).toMatchObject({
      code: 2,
      stderr: expect.stringContaining('no site is left'),
    })
  })

  test('back in service, it gets a secret, the files and a revocation', async () => {
    await world.writeSites(away, rest)
    for (const site of world.sites) await site.command('token', 'create', 'li')
    await succeed('token', 'revoke', 'li', '--site', 'all')
    await put('push/db', 'second', 'all')
    await world.publish({ max: 2 })
    await world.writeSites({}, rest)
    expect(jsonLines(await world.run('sites', '--output', 'json')).map(({ lacks }) => lacks)).toMatchObject([
      [],
      [
        { kind: 'secret', name: 'push/db' },
        { kind: 'source', name: 'config' },
        { kind: 'token', name: 'li' },
      ],
      [],
    ])
    await catchUp('secret put push/db --site b', 'apply config --site all', 'token revoke li --site b')
    expect(await world.live()).toEqual([2, 2, 2])
  })

  test('plan --check sees an old secret with tokens that may only read', async () => {
    await world.write({ max: 2 }, { 'push/saver.yaml': 'password: ${secret:push/db}\n' })
    await succeed(...world.applyAll)
    await put('push/db', 'third', 'a,c')
    const readers = Object.fromEntries(world.sites.map(({ name }) => [name, { tokenFile: `${name}.review` }]))
    await world.writeSites(readers, rest)
    expect(await check()).toMatchObject({ code: 1, stderr: expect.stringMatching(/^b: .*push\/db is behind/) })
    expect(jsonLines(await check('--output', 'json'))[1]).toMatchObject({ site: 'b', oldSecrets: ['push/db'] })
    expect(await check('--skip', 'b')).toMatchObject({ code: 0, stdout: expect.stringContaining('b is skipped') })
    await world.writeSites({}, rest)
    await put('push/db', 'third', 'all')
    expect((await check()).code).toBe(0)
  })

  test('a secret that differs on purpose fails the check once', async () => {
    await put('push/word', 'shared', 'b,c')
    expect((await check()).code).toBe(1)
    await catchUp('secret put push/word --site a')
    await put('push/word', 'shared again', 'b,c')
    expect((await check()).code).toBe(0)
    expect(await advice()).toEqual([])
  })

  async function undoWithoutB(what) {
    await world.writeSites(away, rest)
    expect(await succeed('undo', what, '--site', 'all')).toContain('not done at b')
  }

  test('a missed undo is advised while the others hold it', async () => {
    await world.publish({ max: 3 })
    await undoWithoutB('push/room')
    await world.writeSites({}, rest)
    await catchUp(expect.stringMatching(/^undo \S+-1 --site b$/))
    expect(await world.live()).toEqual([2, 2, 2])
    await world.publish({ max: 2 })
  })

  test('once the files are reverted, the apply alone makes up for a missed undo', async () => {
    await world.publish({ max: 4 })
    await undoWithoutB('push/room')
    await world.publish({ max: 2 })
    await world.writeSites({}, rest)
    await catchUp('apply config --site all')
    expect(await world.live()).toEqual([2, 2, 2])
    expect((await check()).code).toBe(0)
  })

  test('a missed undo of a secret fails the check, and is advised', async () => {
    await put('push/db', 'wrong', 'all')
    await undoWithoutB('push/db')
    await world.writeSites({}, rest)
    expect(await check()).toMatchObject({ code: 1, stderr: expect.stringMatching(/^b: --check/) })
    await catchUp(expect.stringMatching(/^undo \S+ --site b$/))
    expect((await check()).code).toBe(0)
  })

  test('a missed undo of one config leaves the rest of its change', async () => {
    await world.write({ max: 5 }, { 'push/other.yaml': 'on: 1\n' })
    await succeed(...world.applyAll)
    await undoWithoutB('push/room')
    await world.writeSites({}, rest)
    await catchUp('undo push/room --site b')
    expect(await succeed('get', 'push/other#/on', '--site', 'b')).toBe('1\n')
    expect(await world.live()).toEqual([2, 2, 2])
  })
})

describe.skipIf(noCertificates() || !isInClone(newestRelease))('a site of the last release', () => {
  beforeAll(async () => {
    world = await World.begin({ a: {}, old: { program: (await buildRelease(newestRelease)).program } }, rest)
  })
  afterAll(() => world?.end())

  test('catches up', async () => {
    await put('push/db', 'first', 'all')
    await world.publish({ max: 1 })
    await world.writeSites({ old: away.b }, rest)
    await put('push/db', 'second', 'all')
    await world.publish({ max: 2 })
    await succeed('token', 'revoke', 'ci', '--site', 'all')
    await world.writeSites({}, rest)
    expect(await succeed('sites')).not.toContain('warning')
    await catchUp('secret put push/db --site old', 'apply config --site all', 'token revoke ci --site old')
    expect((await check()).code).toBe(0)
  })
})
