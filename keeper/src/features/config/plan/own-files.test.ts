import { describe, expect, test } from 'vitest'
import { compileTree } from '../../../compiler/config/compiler.js'
import { tree } from '../../../compiler/testing/tree.js'
import type { Diagnostic, SourceTree } from '../../../compiler/types.js'
import { readRecord } from '../../../model/read.js'
import { plainName, qualifiedName, qualifierOf } from '../../../model/sources.js'
import type { ConfigContext } from '../context.js'
import { explain } from '../service/explain.js'
import { compiled, makeShop, type Shop, type ShopFiles } from '../testing/shop.js'
import type { PublishResult } from '../types.js'

const ann = { author: 'ann', reason: 'at night' }
const compile = async (files: SourceTree) => compileTree(files)
const ref = (target: string): string => `\${ref:${target}}`
const team = (cluster: string, addr: string): ShopFiles => ({
  '_shared/redis.yaml': `addr: ${addr}`,
  [`${cluster}/api.yaml`]: `redis: ${ref('_shared/redis#/addr')}`,
})
const recordOf = (shop: Shop, name: string) => readRecord(shop.member.store, 'default', 'config', name)
const namesOf = ({ deltas }: PublishResult): string[] => deltas.map(({ name, kind }) => `${name} ${kind}`).sort()
const rulesOf = (diagnostics: readonly Diagnostic[]): string[] => diagnostics.map(({ rule }) => rule)
const edit = (shop: Shop, name: string, files: ShopFiles): Promise<PublishResult> =>
  shop.publisher.edit({ name, ...ann, baseRevision: recordOf(shop, name)?.modRevision ?? 0, ...tree(files), compile })

/** push has the plain names. */
async function twoTeams(): Promise<Shop> {
  const shop = makeShop()
  await shop.publish(team('push', 'p'), { source: 'push' })
  await shop.publish(team('billing', 'b'), { source: 'billing' })
  return shop
}

test.each(['billing', 'dir:/srv/a@b#c', '100%2F'])('a qualified name tells its file and the source %s', (source) => {
  const name = qualifiedName('_shared/a@b/redis', source)
  expect([plainName(name), qualifierOf(name), qualifierOf('_shared/a@b/redis')]).toEqual([
    '_shared/a@b/redis',
    source,
    undefined,
  ])
})

describe('two sources with own files of one name', () => {
  test('each compiles with its own, in an apply and in an edit', async () => {
    const shop = await twoTeams()
    expect([shop.value('push/api'), shop.value('billing/api')]).toEqual([{ redis: 'p' }, { redis: 'b' }])
    const edited = await edit(shop, '_shared/redis@billing', { '_shared/redis.yaml': 'addr: c' })
    expect(namesOf(edited)).toEqual(['_shared/redis@billing changed', 'billing/api changed'])
    const applied = await shop.publish(team('billing', 'c'), { source: 'billing', release: ['_shared/redis'] })
    expect([applied.deltas, applied.held, shop.value('push/api')]).toEqual([[], [], { redis: 'p' }])
  })

  test.each([
    ['audiences', 'audiences: { push/api: everyone, billing/log: everyone }'],
    ['flatProperties', 'flatProperties: [push/log, billing/log]'],
    ['overlayOrder', 'overlayOrder: [track, zone]'],
  ])('the setting %s reaches its own source only, and an edit gives what an apply gives', async (_, settings) => {
    const shop = makeShop()
    const files = (cluster: string, text: string): ShopFiles => ({
      ...team(cluster, 'a'),
      '_keeper/settings.yaml': text,
      [`${cluster}/log.properties`]: 'a.b=1\nn=0',
      [`${cluster}/log@zone=bj.yaml`]: 'n: zone',
      [`${cluster}/log@track=canary.yaml`]: 'n: track',
    })
    for (const source of ['push', 'billing']) await shop.publish(files(source, '{}'), { source })
    const edited = await edit(shop, '_keeper/settings@billing', { '_keeper/settings.yaml': settings })
    expect(namesOf(edited)).toEqual(['_keeper/settings@billing changed', 'billing/log changed'])
    expect(rulesOf(edited.diagnostics).includes('settings/unused')).toBe(settings.includes('push/'))
    expect((await edit(shop, 'push/log', { 'push/log.properties': 'a.b=1\nn=0' })).changed).toBe(false)
    const applied = await shop.publish(files('billing', settings), { source: 'billing', release: ['_keeper/settings'] })
    expect(applied.deltas).toEqual([])
  })

  test('an edit takes no file of the other source', async () => {
    await expect(edit(await twoTeams(), 'billing/api', { 'push/api.yaml': 'a: 1' })).rejects.toThrow(
      'is not a file of a live config in the source',
    )
  })

  test('the release of an edited file also takes back what the edit did to its readers', async () => {
    const shop = await twoTeams()
    await edit(shop, '_shared/redis', { '_shared/redis.yaml': 'addr: x' })
    await shop.publish(team('push', 'p'), { source: 'push', release: ['_shared/redis'] })
    expect(shop.value('push/api')).toEqual({ redis: 'p' })
  })

  test('a rollback changes the readers, or warns when they do not compile with it', async () => {
    const shop = await twoTeams()
    const back = () => shop.publisher.rollback({ name: '_shared/redis@billing', stepsBack: 1, ...ann, compile })
    await shop.publish({ ...team('billing', 'c'), '_shared/redis@zone=bj.yaml': 'addr: d' }, { source: 'billing' })
    expect(namesOf(await back())).toEqual(['_shared/redis@billing changed', 'billing/api changed'])
    expect([shop.value('billing/api'), recordOf(shop, 'billing/api')?.record.overlays]).toEqual([{ redis: 'b' }, []])
    const renamed = { '_shared/redis.yaml': 'host: e', 'billing/api.yaml': `redis: ${ref('_shared/redis#/host')}` }
    await shop.publish(renamed, { source: 'billing', release: ['_shared/redis'] })
    const alone = await back()
    expect([namesOf(alone), rulesOf(alone.diagnostics)]).toEqual([
      ['_shared/redis@billing changed'],
      ['rollback/dependents'],
    ])
  })

  test('a takeover moves the own files of the source that it replaces, and no others', async () => {
    const shop = await twoTeams()
    const moved = await shop.publish(team('billing', 'b'), { source: 'moved', takeover: true })
    expect(namesOf(moved)).toEqual(['_shared/redis@billing removed', '_shared/redis@moved added'])
    expect((await edit(shop, '_shared/redis@moved', { '_shared/redis.yaml': 'addr: m' })).deltas).toHaveLength(2)
    expect(namesOf(await shop.publish(team('push', 'q'), { source: 'new', takeover: true }))).toEqual([
      '_shared/redis changed',
      'push/api changed',
    ])
  })

  test('a removed file does not hand its history to the next source', async () => {
    const shop = makeShop()
    await shop.publish(team('push', 'p'), { source: 'push', gitCommit: 'abc' })
    await shop.publish({ 'push/api.yaml': 'a: 1' }, { source: 'push', gitCommit: 'abd' })
    expect(namesOf(await shop.publish(team('billing', 'b'), { source: 'billing' }))).toContain(
      '_shared/redis@billing added',
    )
    expect(namesOf(await shop.publish(team('push', 'p'), { source: 'push' }))).toContain('_shared/redis added')
  })

  test('a file with an audience is warned of, and a name over the limit is refused', async () => {
    const shop = await twoTeams()
    const files = { ...team('chat', 'c'), '_keeper/settings.yaml': 'audiences: { _shared/redis: everyone }' }
    await expect(shop.publish(files, { source: 's'.repeat(499) })).rejects.toThrow('give a shorter --source')
    expect(rulesOf((await shop.publish(files, { source: 's'.repeat(498) })).diagnostics)).toEqual([
      'settings/qualified-name',
    ])
  })
})

describe('a config that an earlier release compiled with the files of another source', () => {
  async function stored(foreign: ShopFiles, own: ShopFiles): Promise<Shop> {
    const shop = makeShop()
    await shop.publish(foreign, { source: 'other' })
    const all = compiled({ ...foreign, ...own })
    await shop.publish(
      {},
      { source: 'push', output: { ...all, configs: all.configs.filter(({ name }) => name.startsWith('push/')) } },
    )
    return shop
  }

  test('keeps the value of its reference, shows no newer one, and stops no other edit', async () => {
    const text = `redis: ${ref('_shared/redis#/addr')}`
    const shop = await stored(team('billing', 'b'), { 'push/room.yaml': text, 'push/gate.yaml': 'n: 1' })
    expect(namesOf(await edit(shop, '_shared/redis', { '_shared/redis.yaml': 'addr: newer' }))).toEqual([
      '_shared/redis changed',
      'billing/api changed',
    ])
    expect(namesOf(await edit(shop, 'push/gate', { 'push/gate.yaml': 'n: 2' }))).toEqual(['push/gate changed'])
    await expect(edit(shop, 'push/room', { 'push/room.yaml': `${text}\nn: 1` })).rejects.toThrow(
      'a reference reaches no other source',
    )
    const asked = { namespace: '', name: 'push/room', pointer: '', asInstance: '', asLabels: {} }
    const [value] = explain(shop as unknown as ConfigContext, asked).values ?? []
    expect(value).toMatchObject({ valueJson: '"b"', refs: [{ from: { valueJson: '', layers: [] } }] })
  })

  test('keeps its audience until it changes, and is warned of then', async () => {
    const own = { 'push/tuning.yaml': 'n: 1', 'push/gate.yaml': 'n: 1' }
    const shop = await stored({ '_keeper/settings.yaml': 'audiences: { push/tuning: everyone }' }, own)
    expect(namesOf(await edit(shop, 'push/gate', { 'push/gate.yaml': 'n: 2' }))).toEqual(['push/gate changed'])
    const applied = await shop.publish({ ...own, 'push/tuning.yaml': 'n: 2' }, { source: 'push', dryRun: true })
    const edited = await edit(shop, 'push/tuning', { 'push/tuning.yaml': 'n: 2' })
    expect(rulesOf([...applied.diagnostics, ...edited.diagnostics])).toEqual([
      'settings/audience-lost',
      'settings/audience-lost',
    ])
  })
})
