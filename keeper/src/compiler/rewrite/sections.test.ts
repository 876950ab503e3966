// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the configs have placeholders

import { expect, test } from 'vitest'
import { seededRandom } from '../../base/testing/seeded-random.js'
import { parseUserConfig } from '../formats/parse.js'
import { mergePatch } from '../overlays/overlays.js'
import { through } from '../testing/through.js'

test.each([
  [
    'a.ini',
    'z = "none"\ny: \'a\' ; b\nx=\n\n[t]\ndeps =\n\tb\n\n\ta\nl[] = 2\nk = 1\nl[] = "1"\n\n[empty]\n\n[s.u]\nb = On\n',
  ],
  ['a.ini', '[user]\n\tname = a\n\n[remote "o"]\n  url = b\n\tfetch = c\n'],
  ['a.conf', 'save 9 1\ninclude x\nsave 3 1\ntitle "{a} \\n {b}"\nskip-grants\nzone = \'UTC\'\t# default\n'],
  ['a.conf', 'Port 1\n\nHost b*\n  User b\n\nHost *\n  User c\n\nHost a*\n  User a\n'],
  ['a.conf', '[Service]\nExecStart=/bin/a \\\n#\n  --flag\nEnvironment="A=1 2"\nEnvironment=B=3\n'],
  ['a.csv', 'sep=;\nz;;a\n1,5;;"x;y"\n'],
  ['a.csv', 'z,a\n'],
])('%s comes out as it is written: %j', async (name, text) => {
  expect(await through({ [name]: text }).file()).toBe(text)
  const saved = `\ufeff${text.replaceAll('\n', '\r\n')}`
  expect(await through({ [name]: saved }).file()).toBe(name === 'a.csv' ? text : saved)
  expect(await through({ [name]: saved }, { isOld: true }).file()).toBe(text)
})

test('a text that the schema converts keeps its spelling, and a default is added', async () => {
  const list = { type: 'array' }
  const properties = {
    mode: { type: 'integer' },
    on: { type: 'boolean' },
    wait: { type: 'integer', unit: 'ms' },
    hosts: list,
    ids: list,
    more: { default: 5 },
  }
  const text = 'mode=0644\non=Yes\nwait=3s\nhosts=a, b\nids[1]="b"\nids[0]=a\n'
  expect(await through({ 'a.ini': text, 'a.schema.json': JSON.stringify({ properties }) }).file()).toBe(
    `${text}more=5\n`,
  )
})

test('the lines of an overlay replace those of the base in their place, and new ones join their section', async () => {
  const files = {
    'a.ini': '[t]\n\tz = 1\n\tl[] = 1\n\tk = 2\n\tl[] = 2\n[empty]\n[s]\n\tb = 3\n',
    'a@zone=bj.ini': '[new]\nn = "1"\n[t]\nl[] = "3"\nz =\n  a\n  b\ny = \'4\'\n[empty]\ne = 5\n',
  }
  expect(await through(files).file()).toBe(
    '[t]\n\tz =\n\t  a\n\t  b\n\tl[] = "3"\n\tk = 2\n\ty = \'4\'\n[empty]\ne = 5\n[s]\n\tb = 3\n\n[new]\nn = "1"\n',
  )
})

test('a new block comes before the block for all hosts', async () => {
  const files = { 'a.conf': 'Host *\n  User a\n', 'a@zone=bj.conf': 'Host b\n  User b\n' }
  expect(await through(files).file()).toBe('Host b\n    User b\n\nHost *\n  User a\n')
})

test('an overlay of another format takes the quotes and the = of the base', async () => {
  const list = '- when: {zone: bj}\n  set: {zone: Asia/Tokyo, ssl: true, port: 2, gone: {$delete: true}}'
  const files = { 'a.conf': "zone = 'UTC'\ngone = 1\nport=1\n", 'a.overlays.yaml': list }
  expect(await through(files).file()).toBe("zone = 'Asia/Tokyo'\nport=2\nssl = yes\n")
})

test('an overlay in CSV brings its own header', async () => {
  expect(await through({ 'a.csv': 'a,b\n1,2', 'a@zone=bj.csv': 'c;b\n3;4' }).file()).toBe('c;b\n3;4\n')
})

test('a host is sent no replaced or deleted value, and no secret', () => {
  const files = {
    'a.ini': '; note\na = hunter2 ; hunter2\nb = hunter2\nc = ${secret:s}\nd[0] = hunter2\n[hunter2]\ne = 1\n',
    'a@zone=bj.yaml': 'a: x\nb: {$delete: true}\nhunter2: {$delete: true}\nd: [y]',
    'a@zone=sh.ini': 'a = hunter2',
    'a.schema.json': '{"properties": {"d": {"type": "array"}}}',
  }
  const { syntax } = through(files, { secret: 'hunter2' })
  expect(syntax).not.toContain('hunter2')
  expect(syntax.replace(/\.\[.*/, '')).toBe('ini.ini.source\n; note\na = x\nc = ${secret:s}\nd[] = y\n')
})

test('placeholders are filled in within their quotes, and the text around them stays', async () => {
  const files = {
    'a.conf':
      'pass "\\t${secret:s}\\n${ref:process#/instance}"  # x\nbind \'${ref:process#/address}\'\nn "${ref:push/a/b#/n}"\nl ${ref:push/a/b#/l}\n',
    'a/b.yaml': 'n: 5\nl: [1, 2]',
  }
  expect(await through(files, { secret: 'a "b\\' }).file()).toBe(
    'pass "\\ta \\"b\\\\\\na-1"  # x\nbind \'::1\'\nn "5"\nl 1\nl 2\n',
  )
})

test.each([
  ['a.ini', 'a = ${secret:s}', 'hunter2 ; x', 'without quotes'],
  ['a.ini', 'a = ${secret:s}', 'hunter2\nadmin = yes', 'without quotes'],
  ['a.ini', "a = '${secret:s}'", "hunter2'", 'in its quotes'],
  ['a.conf', 'a "${secret:s}"', 'hunter2\nadmin yes', 'in its quotes'],
  ['a.conf', 'a b "${secret:s}"', 'hunter2" "c', 'without quotes'],
])('%s with %j refuses the secret %j by its place', async (name, text, secret, place) => {
  const error = await through({ [name]: text }, { secret })
    .file()
    .catch(String)
  expect(error).toMatch(new RegExp(`cannot hold the text of /a ${place}: .* format text`))
  expect(error).not.toContain('hunter2')
})

test('a section that is rendered alone keeps its spelling', async () => {
  const files = { 'a.ini': 'x = 1\n[s.t]\nb = "1"\n[s]\nz = "${secret:s}"\na = \'3\'\n' }
  expect(await through(files, { pointer: '/s', secret: '2' }).file()).toBe('z = "2"\na = \'3\'\n\n[t]\nb = "1"\n')
})

test.each(['ini', 'conf'] as const)(
  'random %s files keep their lines and values, with overlays and secrets',
  async (format) => {
    const random = seededRandom(Number(process.env.SEED ?? 1))
    const pick = <T>(items: readonly T[]) => items[random.below(items.length)] as T
    const some = <T>(items: readonly T[]) => items.filter(() => random.below(2) === 0)
    const values = [
      '007',
      'On',
      '"a b"',
      "'a'",
      '""',
      'a\\b',
      '"\\n\\""',
      'a  # b',
      '房',
      '"${secret:s}"',
      'x${secret:s}y',
    ]
    const file = () => {
      const indent = pick(['', '\t'])
      const gap = () => pick(format === 'ini' ? ['=', ' = ', ': '] : [' ', '\t', '='])
      const keys = () => some(format === 'ini' ? ['z', 'l[]', 'b', 'l[]', 'a'] : ['z', 'l', 'b', 'l', 'a'])
      const lines = (before: string) => keys().map((key) => before + key + gap() + pick(values))
      return [...lines(''), ...some(['[t]', '[s.u]', '[s]']).flatMap((header) => [header, ...lines(indent)])]
    }
    const read = (text: string) => parseUserConfig(format, text).value
    const rounds = Number(process.env.CASES ?? 60)
    let refused = 0
    for (let round = 0; round < rounds; round++) {
      const [base, overlay] = [file(), file()]
      const isPlain = random.below(2) === 0
      const secret = isPlain ? 'pw' : Array.from({ length: 3 }, () => pick([...'a "\'\\;#=\n['])).join('')
      const alone = await through({ [`a.${format}`]: base.join('\n# note\n') }, { secret: 'pw' }).file()
      expect(alone).toBe(base.join('\n# note\n').replaceAll('${secret:s}', 'pw'))
      const files = { [`a.${format}`]: base.join('\n'), [`a@zone=bj.${format}`]: overlay.join('\n') }
      const text = await through(files, { secret })
        .file()
        .catch((error) => {
          if (isPlain || error.code !== 'E_INVALID_ARGUMENT') throw error
          refused++
        })
      if (text === undefined) continue
      const merged = JSON.stringify(mergePatch(read(base.join('\n')), read(overlay.join('\n'))))
      expect(read(text)).toEqual(
        JSON.parse(merged.replaceAll('${secret:s}', () => JSON.stringify(secret).slice(1, -1))),
      )
      const lines = text.split('\n').map((line) => line.trim())
      for (const line of overlay) if (!/^\[|secret/.test(line)) expect(lines).toContain(line.trim())
    }
    expect(refused).toBeGreaterThan(0)
    expect(refused).toBeLessThan(rounds / 3)
  },
)
