import { expect, test } from 'vitest'
import { withCount } from './editing.js'
import { siteEditOf } from './site-edit.js'

const filesOf = (texts: Record<string, string>, format = '') =>
  Object.entries(texts).map(([path, text]) => ({ path, bytes: Buffer.from(text), format }))

function edited(texts: Record<string, string>, edit: (text: string) => string, format = '') {
  const files = filesOf(texts, format)
  const at = siteEditOf(files[0], files, 'bj')
  return at && [at.overlay.path, at.overlayOf(edit(Buffer.from(at.shown.bytes).toString()))]
}

const raise = (text: string) => text.replace('1000', '5000')

test.each([
  ['yaml', 'db: a\npool: { max: 1000 }\n', 'pool:\n  max: 5000\n'],
  ['yaml', '\ufeffdb: a\r\nmax: 1000\r\n', 'max: 5000\n'],
  ['json', '{"db": "a", "max": 1000}', '{\n  "max": 5000\n}\n'],
  ['toml', 'db = "a"\n[pool]\nmax = 1000\n', '[pool]\nmax = 5000\n'],
  ['ini', '[pool]\ndb = a\nmax = 1000\n', '[pool]\nmax = 5000\n'],
  ['properties', 'db=a\npool.max=1000\n', 'pool.max=5000\n'],
  ['env', 'DB=a\nMAX=1000\n', 'MAX=5000\n'],
  ['csv', 'user,max\n7,1000\n', 'user,max\n7,5000\n'],
])('the new overlay of a %s file has what the edit has changed', (extension, base, overlay) => {
  expect(edited({ [`push/room.${extension}`]: base }, raise)).toEqual([`push/room@site=bj.${extension}`, overlay])
})

test('the editor gets the site’s values, and the overlay keeps its comments and other keys', () => {
  const files = { 'push/room.yaml': 'max: 1\ndb: a\nold: 1\n', 'push/room@site=bj.yml': '# large\nmax: 1000\ndb: bj\n' }
  expect(edited(files, (text) => raise(text).replace('old: 1\n', ''))).toEqual([
    'push/room@site=bj.yml',
    '# large\nmax: 5000\ndb: bj\nold:\n  $delete: true\n',
  ])
})

test('a text is replaced as a whole, whatever its extension', () => {
  expect(edited({ 'lb/main.yaml': 'a: 1\nb: 1000\n' }, raise, 'text')).toEqual([
    'lb/main@site=bj.yaml',
    'a: 1\nb: 5000\n',
  ])
  expect(edited({ 'lb/sshd': 'x 1\n', 'lb/sshd@site=bj': 'x 1000\n' }, raise, 'text')).toEqual([
    'lb/sshd@site=bj',
    'x 5000\n',
  ])
})

test.each([
  ['a syntax error', 'yaml', 'a: 1\n', 'a: [\n'],
  ['a null', 'yaml', 'a: 1\n', 'a: null\n'],
  ['a comment alone', 'yaml', 'a: 1\n', 'a: 1 # one\n'],
  ['a removed key of INI', 'ini', 'a = 1\nb = 2\n', 'a = 1\n'],
])('no overlay holds %s', (_, extension, base, text) => {
  expect(edited({ [`push/room.${extension}`]: base }, () => text)[1]).toBeUndefined()
})

test('a site in a list of overlays gets no file beside it', () => {
  const list = '- { when: { site: [bj, sh] }, set: { a: 2 } }\n'
  expect(edited({ 'push/room.yaml': 'a: 1\n', 'push/room.overlays.yaml': list }, raise)).toBeUndefined()
})

test('a count goes into the overlay of the named site, or else into the file that decides it', () => {
  const role = '_keeper/roles/push/room'
  const base = { [`${role}.yaml`]: 'deploy: { command: [x], version: 1.10, count: 2 }\n' }
  const scaled = (more, site?) =>
    withCount(
      filesOf({ ...base, ...more }),
      { role: 'push/room', count: 2 + Number(!!site) },
      { site: 'bj', env: 'prod' },
      site,
    )
  expect(scaled({}, 'bj')).toEqual({ path: `${role}@site=bj.yaml`, before: '', after: 'deploy:\n  count: 3\n' })
  const others = {
    [`${role}@env=prod.yaml`]: 'deploy: { count: 9 }\n',
    [`${role}@site=sh.yaml`]: 'deploy: { count: 8 }\n',
  }
  expect(scaled(others)).toMatchObject({ path: `${role}@env=prod.yaml`, after: 'deploy: { count: 2 }\n' })
})
