/** Key/value requests, watches and telemetry. */

import { writeFile } from 'node:fs/promises'
import { go, hasGo } from '../../harness/go.js'
import { shortTtl } from '../../harness/short-timings.js'
import { each, eventually, pairs, timed } from '../declare.js'

each('samples bring usage and metrics', async ({ scene, sdk, expect }) => {
  const room = await scene.run(sdk, 'room/a')
  await room.ask('gauge', { name: 'broken' })
  await room.ask('gauge', { name: 'phones', value: 42.5 })
  await room.ask('shares', { load: 0.25, errors: 0.0125 })
  const usage = async () => (await scene.client.call('telemetry', 'Usage', { target: scene.name('room') })).processes[0]
  const metrics = async () => JSON.parse((await usage())?.metricsJson || '{}')
  await expect
    .poll(metrics, { ...eventually, interval: 250 })
    .toMatchObject({ phones: 42.5, load: 0.25, errors: 0.0125 })
  expect(await metrics()).not.toHaveProperty('broken')
  expect(Number((await usage()).rssBytes)).toBeGreaterThan(1_000_000)
})

async function profileOf(scene, request) {
  const answers = await scene.client.watch('telemetry', 'Profile', { target: scene.name('room/a'), ...request })
  for await (const { profiles } of answers) return profiles[0]
}

each('go tool pprof reads a CPU profile', async ({ scene, sdk, expect, skip }) => {
  if (!hasGo) skip()
  const room = await scene.run(sdk, 'room/a')
  room.ask('burn', { ms: 30_000 })
  const { error, pprof } = await profileOf(scene, { seconds: 1, withPprof: true })
  await room.kill()
  expect(error).toBe('')
  const file = `${scene.stateDir}.pprof`
  await writeFile(file, pprof)
  expect(await go(['tool', 'pprof', '-top', '-cum', file])).toMatch(/burn/i)
})

each('KEEPER_PROFILING=off refuses profiles', async ({ scene, sdk, expect }) => {
  await scene.run(sdk, 'room/a', { env: { KEEPER_PROFILING: 'off' } })
  expect((await profileOf(scene, { seconds: 1 })).error).toMatch(/forbid|KEEPER_PROFILING/)
})

pairs('keys that one writes, the other reads and watches', async ({ scene, sdk, other, expect }) => {
  const [writer, reader] = await Promise.all([scene.join(sdk, 'job/a'), scene.join(other, 'job/b')])
  const [prefix, key] = [scene.name('用户/'), scene.name('用户/😀')]
  await reader.ask('watchKeys', { prefix })
  expect(await reader.ask('get', { key })).toBeNull()
  const revision = await writer.ask('put', { key, value: 'café' })
  await writer.ask('put', { key: scene.name('用户0'), value: 'the first key behind the prefix' })
  expect(await reader.ask('range', { prefix })).toMatchObject([
    { key, value: 'café', version: 1, modRevision: revision },
  ])
  expect(await reader.ask('swap', { key, version: 2, value: 'no' })).toBe(false)
  expect(await reader.ask('swap', { key, version: 1, value: 'yes' })).toBe(true)
  expect(await writer.ask('delete', { prefix })).toBe(1)
  const changes = [
    { type: 'put', key, value: 'café', revision },
    { type: 'put', value: 'yes' },
    { type: 'delete', key },
  ]
  await writer.ask('watchKeys', { prefix, fromRevision: revision })
  for (const driver of [reader, writer])
    await expect.poll(() => driver.all('change'), eventually).toMatchObject(changes)
})

each('keys end with their lease', async ({ scene, sdk, expect }) => {
  const job = await scene.join(sdk, 'job/a')
  const key = scene.name('leader')
  const lease = await job.ask('grant', { seconds: 60 })
  await job.ask('put', { key, value: 'a', lease })
  await job.ask('renew', { lease })
  expect(await job.ask('get', { key })).toMatchObject({ value: 'a' })
  await job.ask('revoke', { lease })
  expect(await job.ask('get', { key })).toBeNull()
  await expect(job.ask('renew', { lease })).rejects.toMatchObject({ code: 'E_LEASE_NOT_FOUND' })
})

/** A process whose put has happened, and whose answer waits in the link. */
async function withLostAnswer(scene, sdk, env) {
  const link = await scene.link()
  const job = await scene.join(sdk, 'job/a', { ...link.env, ...env })
  const key = scene.name('k')
  const stored = async () => (await scene.client.call('kv', 'Range', { key: Buffer.from(key) })).kvs[0]
  link.loseAnswers()
  const put = job.ask('put', { key, value: 'once', timeoutMs: 60_000 })
  await scene.until('the put', stored)
  return { link, job, key, put, stored }
}

each('a put whose answer is lost happens once', async ({ scene, sdk, expect }) => {
  const { link, put, stored } = await withLostAnswer(scene, sdk)
  link.reset()
  link.heal()
  const revision = await put
  expect(await stored()).toMatchObject({ version: '1', modRevision: String(revision) })
})

timed.each('a put whose session ended is uncertain, and is not repeated', async ({ scene, sdk, expect }) => {
  const { link, job, key, put, stored } = await withLostAnswer(scene, sdk, shortTtl())
  link.cut()
  link.reset()
  const read = job.ask('get', { key, timeoutMs: 60_000 })
  await expect(job.ask('put', { key, value: 'late', timeoutMs: 200 })).rejects.toMatchObject({ code: 'E_TIMEOUT' })
  await expect.poll(() => scene.process('job/a'), eventually).toBeUndefined()
  link.heal()
  await expect(put).rejects.toMatchObject({ code: 'E_UNCERTAIN' })
  expect(await read).toMatchObject({ value: 'once' })
  expect(await stored()).toMatchObject({ version: '1' })
})

each('a watch misses nothing while its stream is lost', async ({ scene, sdk, expect }) => {
  const link = await scene.link()
  const [reader, writer] = await Promise.all([scene.join(sdk, 'job/a', link.env), scene.join(sdk, 'job/b')])
  const prefix = scene.name('')
  await reader.ask('watchKeys', { prefix })
  const revisions = []
  // The first loss comes before any change, when the watch has only the revision at which it began.
  for (const value of ['1', '2']) {
    link.cut()
    revisions.push(await writer.ask('put', { key: `${prefix}k`, value }))
    link.reset()
    link.heal()
    await expect.poll(() => reader.all('change').map(({ revision }) => revision), eventually).toEqual(revisions)
  }
})
