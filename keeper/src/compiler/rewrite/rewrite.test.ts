// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the configs have placeholders

import { expect, test } from 'vitest'
import { limits } from '../../base/limits.js'
import { through } from '../testing/through.js'

const sources = {
  'a.yaml': `# Routes\ntag:   1.10  # \${secret:s}\nmode: 0640\nroutes:\n    /admin/**: login\n\n    /**: anybody\n404: [ a,b ]\n`,
  'a.json': '{ "z": 1.0,\n\t"404": [1e3, "\\u00e4"], "a": {} }',
  'a.jsonc': '{ // ${secret:s}\n  "z": 1.0, /* b */ "a": [1,],\n}\n',
  'a.toml': `# \${secret:s}\nz = 1.0\nday = 2024-01-02\n\n[b]\nx   = 0o640 # mode\n[[a]]\ny = 'C:\\x'\n`,
  'a.properties': '! ${secret:s}\nz : ä\nlist = a,\\\n    b\na.b 1\n',
  'a.env': `# \${secret:s}\nexport z=$HOME/x\nA='b c' # d\n`,
  'a.ini': '; ${secret:s}\nz=1\n\n\n[s]\n# b\na = "c"  \n',
}

test.each(Object.entries(sources))('%s comes back byte for byte, however it is saved', async (name, text) => {
  const schema = { [name.replace(/\..*/, '.schema.json')]: '{"type": "object"}' }
  for (const saved of [text, `\ufeff${text.replaceAll('\n', '\r\n')}`, text.trimEnd()])
    for (const more of [{}, schema])
      expect(await through({ [name]: saved, ...more }, { secret: 'pw' }).file()).toBe(saved)
})

test.each([
  [
    'yaml',
    'z:   1  # one\nm:\n    a: x   # a\n    gone: 1\n    l:\n    - 1\n# end\n',
    'z: 1.10\nm: {404: 0640, gone: {$delete: true}, l: [{b: off, a: "1"}]}',
    'z:   1.10  # one\nm:\n    a: x   # a\n    l:\n    - b: off\n      a: "1"\n    404: 0640\n# end\n',
  ],
  [
    'yaml',
    'a: { b: 1, c: 2 } # d\ne:\nf: 1\n',
    'a: {b: {$delete: true}, g: x y}\ne: 2\nf: {h: 1}',
    'a: { c: 2, g: x y } # d\ne: 2\nf:\n  h: 1\n',
  ],
  ['yaml', 'a: | # script\n    x\nb: 1\n', 'a: "y\\nz\\n"', 'a: | # script\n    y\n    z\nb: 1\n'],
  ['yaml', 'a: |+\n  x\nb: 1\n\n   # b\n# c\nc: 1\n', 'b: {$delete: true}', 'a: |+\n  x\n# c\nc: 1\n'],
  ['yaml', 'tag: 1.10\n', 'tag: 1.1', 'tag: 1.1\n'],
  [
    'json',
    '{\n\t"z": 1,\n\t"gone": 2,\n\t"a": [1]\n}\n',
    '{"z": 2.0, "gone": {"$delete": true}, "a": [3, 4], "n": {"2": 1, "1": 2}}',
    '{\n\t"z": 2.0,\n\t"a": [3, 4],\n\t"n": {\n\t\t"2": 1,\n\t\t"1": 2\n\t}\n}\n',
  ],
  ['jsonc', '{\n  "a": 1, // one\n}', '{"b": 2}', '{\n  "a": 1, // one\n  "b": 2,\n}'],
  [
    'toml',
    'z = 1 # one\nd.a = 1\n\n[s]\nb = { c = 1 }\n\n[[l]]\nx = 1\n',
    "z = 2.0\nd.b = 2024-01-02\nl = [{ x = 2 }]\n[s]\nb.e = 0x1F\n[n]\nf = 'g'",
    "z = 2.0 # one\nd.a = 1\nd.b = 2024-01-02\nl = [{x = 2}]\n\n[s]\nb = { c = 1, e = 0x1F }\n\n\n[n]\nf = 'g'\n",
  ],
  ['ini', 'a = 1\na = 2\nb = 1\nb = 1\n', 'b = 2', 'a = 1\na = 2\nb = 2\nb = 2\n'],
  ['properties', '# a\nz : 1\nl = a,\\\n  b\n# end\n', 'l=c\nn.m=ä', '# a\nz : 1\nl = c\nn.m : ä\n# end\n'],
  [
    'env',
    'export A=1 # one\nexport B= # two\n',
    'B="$A/x"\nA=\'y\'\nc=3',
    'export A=\'y\' # one\nexport B="$A/x" # two\nexport c=3\n',
  ],
])(
  'in %s, an overlay brings its spelling and changes no other byte: %j',
  async (extension, base, overlay, expected) => {
    const files = (eol: string) => ({
      [`a.${extension}`]: base.replaceAll('\n', eol),
      [`a@zone=bj.${extension}`]: overlay,
    })
    for (const eol of ['\n', '\r\n']) expect(await through(files(eol)).file()).toBe(expected.replaceAll('\n', eol))
  },
)

const anchored = 'base: &b\n  mode: 0640\n  n: 1\nweb:\n  <<: *b # shared\n  x: 1\ncopy: *b\n'

test.each([
  ['web: {n: 2}', anchored.replace('x: 1\n', 'x: 1\n  n: 2\n')],
  [
    'base: {n: 2}',
    'base: &b\n  mode: 0640\n  n: 2\nweb:\n  <<: *b # shared\n  x: 1\n  n: 1\ncopy:\n  mode: 0640\n  n: 1\n',
  ],
  ['base: {$delete: true}', 'web:\n  x: 1\n  mode: 0640\n  n: 1\ncopy:\n  mode: 0640\n  n: 1\n'],
  ['web: {n: {$delete: true}}', 'base: &b\n  mode: 0640\n  n: 1\nweb:\n  x: 1\n  mode: 0640\ncopy: *b\n'],
])('the overlay %j on an anchor or a merge key changes only its own keys', async (overlay, expected) => {
  expect(await through({ 'a.yaml': anchored, 'a@zone=bj.yaml': overlay }).file()).toBe(expected)
})

test('a default, a reference and a value of the process are written, and what the schema converts stays', async () => {
  const properties = { wait: { type: 'integer', unit: 'ms' }, more: { default: 'off' } }
  const files = {
    'a.yaml':
      "wait: 30s # long\nport: ${ref:process#/ports/http}\nurl: 'x/${ref:push/a/b#/n}'\nall: ${ref:push/a/b#/l}\n",
    'a.schema.json': JSON.stringify({ properties }),
    'a/b.json': '{"n": 5, "l": [1]}',
  }
  expect(await through(files).file()).toBe('wait: 30s # long\nport: 80\nurl: \'x/5\'\nall:\n  - 1\nmore: "off"\n')
})

test('an overlay of another format gets the types of the schema', async () => {
  const properties = { n: { type: 'integer' }, wait: { type: 'integer', unit: 'ms' } }
  const files = {
    'a.yaml': 'n: 1\nwait: 1s\n',
    'a@zone=bj.ini': 'n=2\nwait=2s',
    'a.schema.json': JSON.stringify({ properties }),
  }
  expect(await through(files).file()).toBe('n: 2\nwait: 2s\n')
})

test.each([
  ['a.ini', 'h = a, b\n', 'h: [c, d]', 'h = c, d\n'],
  ['a.properties', 'h=a,b\n', 'h: ["c,d"]', 'h[0]=c,d\n'],
  ['a.toml', 'f = 1.5\n', 'f: 2', 'f = 2.0\n'],
])('%s with %j writes the overlay %j in the form of the old value', async (name, text, overlay, expected) => {
  expect(await through({ [name]: text, 'a@zone=bj.yaml': overlay }).file()).toBe(expected)
})

test('a secret in a text that the schema reads as JSON stays in that text', async () => {
  const files = { 'a.env': `J='{"a":"\${secret:s}"}'`, 'a.schema.json': '{"properties": {"J": {"type": "object"}}}' }
  expect(await through(files, { secret: 'x"y' }).file()).toBe(`J='{"a":"x\\"y"}'`)
})

test.each([
  ['A=${secret:s} # c', 'a b', "A='a b' # c"],
  ['A="${secret:s}"', 'a b', 'A="a b"'],
  ['A="${secret:s}"', 'a$b', "A='a$b'"],
  ['A=${secret:s}', "it's", `A="it's"`],
  ['A="${secret:s}"', `a'b"`, `A="a'b\\""`],
  ['A="$HOME/${secret:s}"', 'a$b', 'A="$HOME/a\\$b"'],
])('in the .env line %j, the secret %j is quoted only as it needs', async (text, secret, expected) => {
  expect(await through({ 'a.env': text }, { secret }).file()).toBe(expected)
})

test.each([
  [
    'yaml',
    '# all\na: ${secret:dev}\nb: 1\n---\n# dev\nspring.config.activate.on-profile: dev\nb: 2\n---\n# prod\nspring:\n  config:\n    activate:\n      on-profile: prod\na: ${secret:s}\nc: 1\n',
    '# all\nb: 1\n---\n# prod\na: pw\nc: 3\n',
    'c: 3',
  ],
  [
    'properties',
    'b=1\n#---\nspring.config.activate.on-profile=prod\nb=2\nc=${secret:s}\n#---\nspring.config.activate.on-profile=dev\nb=3\n',
    '#---\nc=pw\n',
    undefined,
  ],
])(
  'a %s file keeps the documents of its profile, without their condition',
  async (extension, text, expected, overlay) => {
    const files = { [`a.${extension}`]: text, 'a@zone=bj.yaml': overlay ?? 'b: {$delete: true}' }
    expect(await through(files, { secret: 'pw' }).file()).toBe(expected)
  },
)

test.each([
  ['a.yaml', 's:\n  z: 0640 # a\n  404: [1.10]\nt: 1', 'z: 0640\n404:\n  - 1.10\n'],
  ['a.json', '{"s": {"z": 1.0, "a": []}}', '{\n  "z": 1.0,\n  "a": []\n}\n'],
  ['a.toml', '[s]\nz = 1.0\n[s.t]\na = 2024-01-02', 'z = 1.0\n\n[t]\na = 2024-01-02\n'],
  ['a.properties', 's.z=1\nt=2\ns.a=3', 'z=1\na=3\n'],
])('a part of %s keeps its order and spelling', async (name, text, expected) => {
  expect(await through({ [name]: text }, { pointer: '/s' }).file()).toBe(expected)
})

test('YAML as .properties has what Spring gives for an empty value, an empty list and 1.0', async () => {
  const files = { 'a.yaml': 'password:\nratio: 1.0\nhosts: []\nn: 1\n' }
  expect(await through(files, { as: 'a.properties' }).file()).toBe('hosts=\nn=1\npassword=\nratio=1.0\n')
})

test('a record of an earlier release is printed from its values', async () => {
  expect(await through({ 'a.yaml': '# a\nz: 1.50\na: 1\n' }, { isOld: true }).file()).toBe('a: 1\nz: 1.5\n')
  const ini = '; a\nz = 1\n\n\ny = 2\n[s]\n# b\na = "c"\n'
  expect(await through({ 'a.ini': ini }, { isOld: true }).file()).toBe('z = 1\ny = 2\n\n[s]\na = "c"\n')
})

test.each([
  [
    'a.yaml',
    'a: 1\nb: |\n  # x\n\n  y\n',
    '# c\n\na: 1 # d\n  # e\nb: |\n  # x\n\n  y\n# f',
    'b: |\n  # x\n\n  y\na: 1\n',
    'a: 1\nb: |\n  # z\n\n  y\n',
    'a: 1.0\nb: |\n  # x\n\n  y\n',
  ],
  [
    'a.jsonc',
    '{"a": "// x", "b": 1}',
    '/* c */ {"a": "// x", // d\n"b": 1}',
    '{"b": 1, "a": "// x"}',
    '{"a": "// y", "b": 1}',
  ],
  [
    'a.toml',
    'a = ["# x",\n 2]\nb = 1\n',
    '# c\na = ["# x", # d\n 2]\n\nb = 1 # e\n',
    'b = 1\na = ["# x",\n 2]\n',
    'a = ["# y",\n 2]\nb = 1\n',
  ],
  ['a.properties', 'a=1 # x\nb=2\n', '! c\na=1 # x\n\nb=2\n', 'b=2\na=1 # x\n', 'a=1 # y\nb=2\n'],
  ['a.env', 'A=1\nB=2\n', '# c\nA=1 # d\nB=2\n', 'B=2\nA=1\n', 'export A=1\nB=2\n'],
  [
    'a.ini',
    'a=1\n[s]\nb=2\n',
    '; c\na=1\n\n[s]\n# d\nb=2\n',
    'a="1"\n[s]\nb=2\n',
    'a=1 ; x\n[s]\nb=2\n',
    'a=1\n[t]\nb=2\n',
  ],
])(
  'the essence of %s changes with order and spelling, and not with comments',
  async (name, text, commented, ...others) => {
    const essenceOf = async (one: string) => (await through({ [name]: one }).render()).essence
    const essence = await essenceOf(text)
    expect(await essenceOf(commented)).toBe(essence)
    for (const other of others) expect(await essenceOf(other)).not.toBe(essence)
  },
)

test.each([
  ['A=${secret:s}', "it's$5"],
  ["A='${secret:s}'", `a'b"`],
  ['A=$HOME/${secret:s}', 'a$b'],
])('the .env line %j refuses the secret %j, because readers differ about backslashes', async (text, secret) => {
  await expect(through({ 'a.env': text }, { secret }).file()).rejects.toThrow(/\/A .*in double quotes/)
})

test('a large file is filled in by a thread, which also passes on a refusal', async () => {
  const comment = `;${'-'.repeat(limits.spellingBytesMax)}\n`
  const files = { 'a.ini': `${comment}a = \${secret:s}\n` }
  expect(await through(files, { secret: 'pw' }).file()).toBe(`${comment}a = pw\n`)
  await expect(through(files, { secret: 'a ; b' }).file()).rejects.toMatchObject({ code: 'E_INVALID_ARGUMENT' })
})

test.each([
  ['a.yaml', 'a: &s ${secret:s}\nb: *s\nc: {d: "${secret:s}"}\n', 'a: &s p,w\nb: *s\nc: {d: "p,w"}\n'],
  ['a.yaml', 'a: !!str ${secret:s}\nb: ["${secret:s}"]\n', 'a: p,w\nb: ["p,w"]\n'],
  ['a.json', '{"a": "${secret:s}", "a": "${secret:s}"}', '{"a": "p,w", "a": "p,w"}'],
  ['a.toml', 'a = {b.c = "${secret:s}"}\n[[d]]\ne = ["${secret:s}"]\n', 'a = {b.c = "p,w"}\n[[d]]\ne = ["p,w"]\n'],
  ['a.properties', 'a=${secret\\:s}\nb.c=${secret:s}\n', 'a=p,w\nb.c=p,w\n'],
])('each placeholder of %s is filled in: %j', async (name, text, expected) => {
  expect(await through({ [name]: text }, { secret: 'p,w' }).file()).toBe(expected)
})

test('an overlay leaves a block scalar as it is in a file without a last line break', async () => {
  const file = (text: string, overlay: string) => through({ 'a.yaml': text, 'a@zone=bj.yaml': overlay }).file()
  expect(await file('a: |\n  x\nb: 1', 'b: {$delete: true}')).toBe('a: |\n  x\n')
  await expect(file('a: |\n  x', 'b: 1')).rejects.toThrow('end the file with a line break')
})
