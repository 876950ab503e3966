import { homedir } from 'node:os'
import { join, resolve } from 'node:path'
import { expect, test } from 'vitest'
import { seededRandom } from '../../base/testing/seeded-random.js'
import { siteEntry } from '../../cli/init/texts.js'
import { parseSitesFile } from './file.js'

const path = resolve('/repo/keeper-sites.yaml')
const parse = (text, encoding = 'utf8') => parseSitesFile(path, Buffer.from(text, encoding))

const sample = `sites:
  staging: &shared { endpoints: "k1:7400, k2:7400", cacert: ca/all.pem, tokenEnv: STAGING_TOKEN }
  9:
    endpoints: [k1.bj:7400]
    clusterId: 12E4567890123456
    cert: ~/bj.pem
    key: bj.key
  北京: { <<: *shared, endpoints: "[::1]:7400", tokenEnv: BJ_TOKEN, tls: yes }
waves: [staging]
watch: 10m
`

test('sites keep their order, paths count from the file, and sites that no wave names form the last', () => {
  const { sites, waves, watchMs } = parse(sample)
  expect({ waves, watchMs }).toEqual({ waves: [['staging'], ['9', '北京']], watchMs: 600_000 })
  expect(sites).toMatchObject([
    { options: { endpoints: 'k1:7400,k2:7400', cacert: resolve('/repo/ca/all.pem') }, tokenEnv: 'STAGING_TOKEN' },
    { clusterId: '12e4567890123456', options: { cert: join(homedir(), 'bj.pem'), tls: false } },
    { options: { endpoints: '[::1]:7400', cacert: resolve('/repo/ca/all.pem'), tls: true } },
  ])
})

test('the directory of the source has its name, unless sourceDir gives another', () => {
  expect(parse(`${sample}source: config`).source).toEqual({ name: 'config', dir: resolve('/repo/config') })
  expect(parse(`${sample}source: shop\nsourceDir: .`).source).toEqual({ name: 'shop', dir: resolve('/repo') })
})

test('the file reads the same as Windows saves it', () => {
  const windows = `\ufeff${sample.replaceAll('\n', '\r\n')}`
  for (const encoding of ['utf8', 'utf16le']) expect(parse(windows, encoding)).toEqual(parse(sample))
})

test('the entry that keeper init prints is a valid file', () => {
  const entry = siteEntry('bj', '~/my cluster/admin', [{ name: 'n1', address: '10.0.0.1', keeper: { port: 7400 } }])
  expect(parse(entry.join('\n')).sites[0].options).toMatchObject({
    endpoints: '10.0.0.1:7400',
    key: join(homedir(), 'my cluster/admin/admin.key'),
  })
})

const two = (a, b = 'endpoints: b:1', rest = '') => `sites:\n  a: { ${a} }\n  b: { ${b} }\n${rest}`

test.each([
  ['', 'expected the keys sites, waves, watch'],
  ['sites: [a, b]', ':1: sites: expected each site under its name'],
  ['sites:\n  all: { endpoints: a:1 }', ':2: sites.all: a name has'],
  ['sites:\n  a: { endpoints: a:1 }\n  a: { endpoints: b:1 }', ':3: Map keys must be unique'],
  [two('endpoint: a:1'), ':2: sites.a.endpoint: unknown key; did you mean endpoints?'],
  [two('endpoints: a:1, token-file: x'), 'did you mean tokenFile?'],
  [two('endpoints: a'), 'expected host:port, got "a"'],
  [two('endpoints: []'), 'the list is empty'],
  [two('endpoints: a:1, cert: x'), 'cert and key go together'],
  [two('endpoints: a:1, tokenEnv: $TOKEN'), 'without $'],
  [two('endpoints: a:1, clusterId: e55b'), '16 hex digits'],
  [two('endpoints: a:1, outOfService: false'), ':2: sites.a.outOfService: expected the reason, or no such key'],
  [two('endpoints: a:1', undefined, 'sourceDir: .'), ':4: sourceDir: give its name in `source`'],
  [two('endpoints: B:1'), ':3: sites.b.endpoints: a has b:1 too'],
  [two('endpoints: a:1, tokenEnv: T', 'endpoints: b:1, tokenEnv: T'), 'each site needs its own token'],
  [two('endpoints: a:1', undefined, 'waves: [a, [b, a]]'), ':4: waves.1: a is named twice'],
  [two('endpoints: a:1', undefined, 'waves: [c]'), 'there is no site "c", only a, b'],
  [two('endpoints: a:1', undefined, 'watch: 10'), ':4: watch: expected a duration'],
])('%j is refused with its line and its cause', (text, message) => {
  expect(() => parse(text)).toThrow(message)
})

test.each(['token', 'tokenEnv', 'tokenFile'])('a token in %s is refused, and not printed', (key) => {
  expect(() => parse(two(`endpoints: a:1, ${key}: kpr_secret`))).toThrow(/^(?!.*kpr_).*revoke it/)
})

test('a damaged file is refused as an invalid argument, or has each site in one wave', () => {
  const random = seededRandom(62)
  const pick = (length) => Math.floor(random.unit() * length)
  for (let round = 0; round < 300; round++) {
    const at = pick(sample.length)
    const text = sample.slice(0, at) + ['', '[', '}', ':', '\n', '*', '- ', '? '][pick(8)] + sample.slice(at + pick(12))
    let file
    try {
      file = parse(text)
    } catch (error) {
      expect(error, text).toMatchObject({ code: 'E_INVALID_ARGUMENT' })
      continue
    }
    expect(file.waves.flat().sort(), text).toEqual(file.sites.map(({ name }) => name).sort())
  }
})
