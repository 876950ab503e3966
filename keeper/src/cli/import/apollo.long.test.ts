/** A process gets from an imported directory what Apollo's config service would serve it. */
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { seededRandom } from '../../base/testing/seeded-random.js'
import { compileTree } from '../../compiler/config/compiler.js'
import { printValue } from '../../compiler/formats/print.js'
import { readTree } from '../../compiler/source/read-tree.js'
import { effective } from '../../compiler/testing/effective.js'
import { isObject, type Json } from '../../compiler/text/json.js'
import { runImport } from '../commands/import.js'
import { openApollo } from './apollo.js'
import { zipOf } from './testing/zip.js'

type Pairs = Record<string, string>

async function imported(files: Pairs | Buffer) {
  const folder = await mkdtemp(join(tmpdir(), 'keeper-apollo-'))
  onTestFinished(() => rm(folder, { recursive: true, force: true }))
  const from = join(folder, 'a+default+b.properties')
  await writeFile(from, Buffer.isBuffer(files) ? files : zipOf(files))
  const options = { out: join(folder, 'out'), cluster: 'top', signal: new AbortController().signal, progress: () => {} }
  const { examples: left, notes } = await runImport(await openApollo(from, 'PRO'), options)
  const output = compileTree(await readTree(options.out))
  expect(output.diagnostics.filter(({ severity, rule }) => severity !== 'note' && !rule.startsWith('spring/'))).toEqual(
    [],
  )
  const get = (name: string, idc = 'none', app = name.split('/')[0]) =>
    effective(output, name, `cluster=${app} role=any idc=${idc}`)
  return { get, left, notes: Object.fromEntries(notes.map(({ reason, paths }) => [reason, paths])) }
}

const itemsOf = (pairs: Pairs) => Object.entries(pairs).map(([key, value], lineNum) => ({ key, value, lineNum }))
const items = (pairs: Pairs) => JSON.stringify(itemsOf(pairs))
const definition = (appId: string, name: string, isPublic: boolean): Pairs => ({
  [`${appId}+${name}.appnamespace.metadata`]: JSON.stringify({ appId, name, isPublic }),
})

/** Joins nested keys by dots, as properties name them. */
const flattened = (value: Json | undefined, above = ''): [string, Json | undefined][] =>
  isObject(value)
    ? Object.entries(value).flatMap(([key, part]) => flattened(part, above ? `${above}.${key}` : key))
    : [[above, value]]

const apps = ['infra', 'shop', 'vault']
const clusters = ['default', 'bj', 'eu.env']
/** Each namespace with its config. `infra` owns those of TEAM, `shop` links them, and `vault` has private namesakes. */
const configs = {
  application: 'application',
  'application.yml': 'application.yml',
  'TEAM.redis': 'TEAM.redis',
  'TEAM.routes.json': 'TEAM.routes',
  'TEAM.log.xml': 'TEAM.log',
  'motd.txt': 'motd',
}
const formatOf = (namespace: string) => /\.(yml|json|xml|txt)$/.exec(namespace)?.[1] ?? 'properties'

/** A random Apollo: its export, and the releases and parsed texts that its clients see. */
function randomApollo(seed: number) {
  const random = seededRandom(seed)
  const oneOf = <T>(all: readonly T[]): T => all[random.below(all.length)] as T
  const someOf = <T>(keys: string[], value: () => T) =>
    Object.fromEntries(keys.filter(() => random.below(3) === 0).map((key) => [key, value()]))
  const text = () => oneOf(['', '16', 'on', ' a\\b ', 'x=y\n#z', '房间', '${port}', '{"a": 1}', '<a/>\r\n'])
  const tree = (depth: number): Json =>
    someOf(['a', 'b', 'c', 'd.e'], () => oneOf([text(), 7, null, [null, {}], depth > 0 ? tree(depth - 1) : {}]))
  const files: Pairs = {}
  const releases = new Map<string, Pairs>()
  const parsed = new Map<string | undefined, Json>()
  const releaseOf = (format: string): Pairs => {
    if (format === 'properties') return someOf(['a', 'a.b', 'A', 'c.d', 'c.e', 'f[0]', 'g h', 'i'], text)
    if (format === 'xml' || format === 'txt') return { content: text() }
    const value = tree(2)
    const content = printValue(format === 'json' ? format : 'yaml', value)
    parsed.set(content, value)
    return { content }
  }
  for (const app of apps)
    for (const namespace of Object.keys(configs)) {
      const isTeams = namespace.startsWith('TEAM.')
      const format = formatOf(namespace)
      if (!isTeams || app !== 'shop') Object.assign(files, definition(app, namespace, isTeams && app === 'infra'))
      for (const cluster of clusters) {
        const state = oneOf(['released', 'released', 'empty', cluster === 'default' ? 'empty' : 'missing'])
        if (state === 'missing') continue
        const pairs = state === 'released' ? releaseOf(format) : {}
        if (Object.keys(pairs).length > 0) releases.set(`${app} ${cluster} ${namespace}`, pairs)
        const remarks = [{ key: '', value: '', comment: oneOf(['', '# a=b']), lineNum: 0 }]
        const all = [...(format === 'properties' ? remarks : []), ...itemsOf(pairs)]
        const file = `${app}+${cluster}+${namespace}${format === 'properties' ? '.properties' : ''}`
        files[`ann/${app}/PRO/${file}`] = all.length > 0 ? JSON.stringify(all) : ''
      }
    }
  return { files, releases, parsed }
}

test.each([1, 2, 3, 4, 5, 6, 7, 8])(
  'each cluster of a random export gets what Apollo serves, seed %i',
  async (seed) => {
    const { files, releases, parsed } = randomApollo(seed)
    const { get, left } = await imported(files)
    expect(left).toEqual([])
    for (const app of apps)
      for (const [namespace, config] of Object.entries(configs))
        for (const cluster of [...clusters, 'unknown']) {
          const load = (from: string) =>
            releases.get(`${from} ${cluster} ${namespace}`) ?? releases.get(`${from} default ${namespace}`)
          const served = { ...(app === 'shop' && namespace.startsWith('TEAM.') && load('infra')), ...load(app) }
          const got = get(`${app}/${config}`, cluster)
          const place = `${app} ${cluster} ${namespace}`
          const format = formatOf(namespace)
          if (format === 'properties') expect(Object.fromEntries(flattened(got)), place).toEqual(served)
          else if (format === 'xml' || format === 'txt') expect(got, place).toBe(served.content ?? '')
          else expect(got, place).toEqual(parsed.get(served.content) ?? {})
        }
  },
)

test('a link finds its owner and the owner’s cluster in any letter case, and only a public namespace is for all', async () => {
  const { get, notes } = await imported({
    ...definition('Infra', 'TEAM.redis', true),
    'PRO/infra+default+TEAM.redis.properties': items({ host: 'one', pool: '8' }),
    'PRO/infra+BJ+TEAM.redis.properties': items({ host: 'bj' }),
    'PRO/shop+default+team.REDIS.properties': items({ pool: '32' }),
    'PRO/shop+bj+application.properties': '[]',
  })
  expect(get('shop/team.REDIS', 'bj')).toEqual({ host: 'bj', pool: '32' })
  expect(get('infra/TEAM.redis', 'none', 'other')).toEqual({ host: 'one', pool: '8' })
  expect(get('shop/team.REDIS', 'none', 'other')).toBeUndefined()
  expect(notes).toMatchObject({ apolloDrafts: [], apolloGray: [], apolloLinked: ['shop/team.REDIS'] })
})

test('the import names each namespace whose values it cannot know', async () => {
  const { get, notes } = await imported({
    ...definition('infra', 'TEAM.redis', true),
    'DEV/infra+default+TEAM.redis.properties': items({ host: 'dev' }),
    'PRO/shop+default+TEAM.redis.properties': items({ pool: '32' }),
    'PRO/shop+bj+TEAM.redis.properties': '[]',
    'PRO/shop+bj+other.json': items({ content: '[1]' }),
  })
  expect([get('shop/TEAM.redis'), get('shop/other'), get('shop/other', 'bj')]).toEqual([{ pool: '32' }, [], [1]])
  expect(notes).toMatchObject({
    apolloNoOwner: ['shop/TEAM.redis'],
    apolloEmpty: ['shop/TEAM.redis@idc=bj'],
    apolloNoMetadata: ['shop/other'],
    apolloNoDefault: ['shop/other'],
  })
})

test('a cluster that cannot be an overlay is listed, and so is a link to a damaged owner', async () => {
  const { get, left, notes } = await imported({
    ...definition('infra', 'db', true),
    'PRO/infra+default+db.properties': '[{"id":',
    'PRO/shop+default+db.properties': items({ pool: '32' }),
    'PRO/shop+default+gate.yaml': items({ content: 'a: 1' }),
    'PRO/shop+broken+gate.yaml': items({ content: 'a: [' }),
    'PRO/shop+list+gate.yaml': items({ content: '- 1' }),
    'PRO/shop+old+gate.yaml': items({ content: 'b: on' }),
    'PRO/shop+silent+gate.yaml': items({ content: '# a: 1\n' }),
  })
  expect(left).toMatchObject([
    { path: 'PRO/infra+default+db.properties' },
    { path: 'PRO/shop+default+db.properties', reason: expect.stringContaining('it links PRO/infra+default') },
    { reason: expect.stringContaining('idc=broken gets the default of shop/gate') },
    { reason: expect.stringContaining('idc=list gets the default of shop/gate') },
  ])
  expect([get('shop/gate', 'silent'), notes.yamlVersion]).toEqual([{}, ['shop/gate@idc=old']])
})

test('the last item of a key counts, and an export in a code page is listed, not misread', async () => {
  const twice = await imported(Buffer.from(JSON.stringify([...itemsOf({ a: '1' }), ...itemsOf({ a: '2' })])))
  expect(twice.get('a/b')).toEqual({ a: '2' })
  const { left } = await imported(Buffer.from(items({ city: 'Köln' }), 'latin1'))
  expect(left).toMatchObject([{ reason: expect.stringContaining('not UTF-8') }])
})

test('items below a line of other text are listed, not read as properties', async () => {
  const { left } = await imported(Buffer.from(`// saved on Monday\n${items({ a: '1' })}`))
  expect(left).toMatchObject([{ reason: expect.stringContaining('neither a list') }])
})
