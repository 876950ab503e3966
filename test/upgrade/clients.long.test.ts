/** The Node SDK and the command line of a release work against a keeper of this tree. */

import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeAll, expect, onTestFinished, test, vi } from 'vitest'
import { writeTree } from '../harness/tree.js'
import { newFolder } from '../zookeeper/servers.js'
import { describeReleases, eventually, listWith, newKeyFile, Site } from './site.js'

describeReleases((_release, built) => {
  let site
  beforeAll(async () => {
    const folder = await mkdtemp(join(tmpdir(), 'keeper-key-'))
    site = await Site.open(built(), 1, 'new', ['--secret-key-file', await newKeyFile(folder)])
    return () => site.end().finally(() => rm(folder, { recursive: true }))
  })
  afterEach(() => site.leave())

  test('its SDK gets configs, secrets and updates, refuses a value, and uses keys and leases', async () => {
    await site.putSecret('redis', 'hunter2')
    const files = (limit: number): Record<string, string> => ({
      'shop/till.yaml': `limit: ${limit}\npassword: \${secret:redis}`,
      'shop/common.json': JSON.stringify(listWith(`list ${limit}`)),
    })
    await site.publish(files(1))
    const keeper = await site.join('till-1')
    const validate = ({ limit }: { limit: number }): void => {
      if (limit > 2) throw new Error('too many')
    }
    const [till, list] = [await keeper.config('shop/till', { validate }), await keeper.config('shop/common')]
    await site.publish(files(2))
    await expect.poll(() => till.value, eventually).toEqual({ limit: 2, password: 'hunter2' })
    await site.publish(files(3))
    await expect.poll(() => site.runNew('rollout'), eventually).toMatch(/went back: .*till-1 refused.*too many/)
    expect(list.value).toEqual(listWith('list 2'))
    await site.publish(files(2))

    const { kv } = keeper
    const { id } = await kv.grantLease(60)
    const { revision } = await kv.put('a/1', 'first')
    const swap = {
      compare: [{ key: 'a/1', is: '=', value: 'first' }],
      success: [
        { put: 'a/1', value: 'second' },
        { put: 'a/2', value: 'leased', lease: id },
      ],
    } as const
    expect([(await kv.txn(swap)).succeeded, (await kv.txn(swap)).succeeded]).toEqual([true, false])
    expect((await kv.get('a/1', { revision }))?.text).toBe('first')
    expect((await kv.range({ prefix: 'a/' })).entries.map(({ text }) => text)).toEqual(['second', 'leased'])
    expect(await kv.keepLeaseAlive(id)).toEqual({ id, ttlSeconds: 60 })
    await kv.revokeLease(id)
    const { previous } = await kv.delete({ prefix: 'a/' }, { previous: true })
    expect(previous.map(({ text }) => text)).toEqual(['second'])
  })

  test('its SDK confirms a value whose callback outlasts the stream', async () => {
    const site = await Site.begin(built(), 1, 'new')
    await site.publish({ 'shop/till.yaml': 'limit: 1' })
    const till = await (await site.join('till-1')).config('shop/till')
    const callback = Promise.withResolvers()
    till.onUpdate(() => callback.promise)
    await site.publish({ 'shop/till.yaml': 'limit: 2' })
    await expect.poll(() => till.value, eventually).toEqual({ limit: 2 })
    await site.restartAsNew(site.deployment.cluster.names[0])
    await expect.poll(() => site.runNew('ledger shop/till'), eventually).toMatch(/till-1.*not yet/)
    callback.resolve()
    await expect.poll(() => site.runNew('ledger shop/till'), eventually).toMatch(/till-1.*applied/)
  })

  test('its command line publishes, inspects, undoes and backs up', async () => {
    // `undo` and `pull --all` concern the whole store, so this test has a keeper of its own.
    const site = await Site.begin(built(), 1, 'new', ['--secret-key-file', await newKeyFile(await newFolder())])
    await site.publish({ 'shop/till.yaml': 'limit: 1' })
    await (await site.join('till-1')).config('shop/till')
    const config = await writeTree(site.path('config'), { 'shop/till.yaml': 'limit: 2' })
    const rendered = site.path('till.json')
    vi.stubEnv('KEEPER_STATE_DIR', site.path('state'))
    onTestFinished(() => void vi.unstubAllEnvs())
    const exec = ['--render', `shop/till=${rendered}`, '--', 'cat', rendered]
    const steps: readonly [words: string, output: RegExp, ...more: string[]][] = [
      ['plan', /limit +1 → 2/, config],
      ['apply --wait 100% --reason more', /1\/1/, config],
      ['get shop/till --as till-1', /"limit": ?2/],
      ['history shop/till', /more/],
      ['diff shop/till', /limit +1 → 2/],
      ['explain shop/till#/limit', /till\.yaml:1/],
      ['ledger shop/till', /till-1/],
      ['ps', /till-1/],
      ['undo', /shop\/till/],
      ['exec --as cluster=shop,role=till,instance=till-2', /"limit": ?1/, ...exec],
      ['pull --all', /till\.yaml|1 file/, site.path('pulled')],
      ['release shop/till', /shop\/till/],
      ['rollback shop/till --to ~1', /shop\/till/],
      ['events', /till-1/],
      ['status', /n1/],
      ['member list', /n1/],
      ['kv put colour red', /r\d+/],
      ['kv get colour', /^red\n$/],
      ['kv remove colour', /1/],
      ['secret put redis --from-file', /redis/, rendered],
      ['snapshot save', /\d+ records/, site.path('snapshot')],
    ]
    for (const [words, output, ...more] of steps) expect(await site.run(words, ...more), words).toMatch(output)
    expect(await readFile(site.path('pulled/shop/till.yaml'), 'utf8')).toBe('limit: 1')
  })

  test('its SDK takes slots and locks, discovers, watches, and handles commands and events', async () => {
    await site.publish({ '_keeper/roles/shop/till.yaml': 'slots: 1' })
    const [first, second] = [await site.join('till-1'), await site.join('till-2')]
    const left: unknown[] = []
    second.onEvent({ kind: 'instance.left' }, ({ instance }) => void left.push(instance))
    first.onCommand('double', ({ n }) => 2 * n)
    first.run({ needsSlot: true })
    const tills = await second.discover('shop/till')
    await expect.poll(() => tills.pick('key')?.name, eventually).toBe('till-1')
    second.run({ needsSlot: true })
    expect(await second.command('till-1', 'double', { n: 2 })).toMatchObject([{ state: 'done', result: 4 }])
    expect(await site.run('cmd till-1 double {"n":21}')).toMatch(/done +42/)
    const { revision } = await first.kv.put('watched', 'news')
    const changes = second.kv.watch('watched', { fromRevision: revision })[Symbol.asyncIterator]()
    expect((await changes.next()).value.entry.text).toBe('news')
    await changes.return?.()
    const { epoch } = await first.lock('ledger')
    await first.leave()
    expect((await second.lock('ledger')).epoch).toBeGreaterThan(epoch)
    await expect.poll(() => [tills.pick('key')?.name, left], eventually).toEqual(['till-2', ['till-1']])
  })
})
