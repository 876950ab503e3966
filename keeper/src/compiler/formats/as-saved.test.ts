/** Files as people, Windows and spreadsheets save them: each gives the right value, or a message that names the cause. */
import { describe, expect, test } from 'vitest'
import { compiled, diagnosticsOf, effective } from '../testing/effective.js'

const { raw } = String
const files = (extension: string, content: string | Uint8Array, schema?: object) => ({
  [`push/a.${extension}`]: content,
  ...(schema && { 'push/a.schema.json': JSON.stringify(schema) }),
})
const said = (...given: Parameters<typeof files>) => diagnosticsOf(files(...given)).join('\n')

function value(...given: Parameters<typeof files>) {
  const output = compiled(files(...given))
  expect(output.diagnostics).toEqual([])
  return effective(output, 'push/a', 'cluster=push role=a')
}

describe.each([
  ['yaml', '# note\nname: café 房\ntext: |-\n  a\n  b\n'],
  ['YML', '---\nname: café 房\ntext: "a\\nb"\n---\n'],
  ['json', '{"name": "café 房",\n"text": "a\\nb"}\n'],
  ['jsonc', '// note\n{"name": "café 房",\n"text": "a\\nb"}\n'],
  ['toml', '# note\nname = "café 房"\ntext = """\na\nb"""\n'],
  ['properties', '# note\nna\\\n  me=café 房\ntext=a\\n\\\n  b\n'],
  ['env', '# note\nname=café 房\ntext="a\nb"\n'],
  ['ini', '; note\nname = café 房\ntext = a\n  b\n'],
  ['CSV', 'name\ncafé 房\n'],
])('.%s', (extension, text) => {
  const wanted = extension === 'CSV' ? [{ name: 'café 房' }] : { name: 'café 房', text: 'a\nb' }
  test.each(
    Object.entries({
      'a byte order mark': `\ufeff${text}`,
      'two byte order marks': `\ufeff\ufeff${text}`,
      CRLF: text.replaceAll('\n', '\r\n'),
      CR: text.replaceAll('\n', '\r'),
      'empty lines': `\n  \n${text}\n \n`,
      'no last line feed': text.trimEnd(),
      'Ctrl-Z': `${text}\x1a`,
      'UTF-16LE': Buffer.from(`\ufeff${text}`, 'utf16le'),
      'UTF-16BE': Buffer.from(`\ufeff${text}`, 'utf16le').swap16(),
      'UTF-16 without a mark': Buffer.from(text, 'utf16le'),
    }),
  )('is read with %s', (_, content) => expect(value(extension, content)).toEqual(wanted))

  test.each(
    Object.entries({
      'not UTF-8': Buffer.from(text, 'latin1'),
      'UTF-32': Buffer.from('fffe000061000000', 'hex'),
      Markdown: ['```', text, '```'].join('\n'),
      'a workbook': 'PK\x03\x04',
      'a part of it is UTF-16': Buffer.concat([Buffer.from(text), Buffer.from('a=1', 'utf16le')]),
      'merge conflict': `${text}<<<<<<< HEAD\n=======\n>>>>>>> feature\n`,
    }),
  )('is refused: %s', (cause, content) => expect(said(extension, content)).toMatch(new RegExp(`^error .*${cause}.*$`)))
})

const room = [{ name: 'room-1', port: '8080' }]

test.each<[string, string, unknown]>([
  ['csv', 'name;port\nroom-1;8080\n', room],
  ['csv', 'name\tport\nroom-1\t8080\n', room],
  ['csv', 'name|port\nroom-1|8080\n', room],
  ['csv', '"name";"port"\n"room-1";"8080"\n"";""\n', room],
  ['csv', 'sep=;\r\nname;port\r\nroom-1;8080\r\n', room],
  ['csv', 'name,port,,\nroom-1,8080,,\n,,,\n', room],
  ['csv', ';;;\n;name;;port\n;room-1;;8080\n', room],
  ['csv', 'name,port\r\r\nroom-1,8080,\r\r\n,\r\r\n', room],
  [
    'csv',
    'a;b, net\nx;1,5\ny;2\n',
    [
      { a: 'x', 'b, net': '1,5' },
      { a: 'y', 'b, net': '2' },
    ],
  ],
  ['csv', 'a,b\n1,x;y;z\n', [{ a: '1', b: 'x;y;z' }]],
  ['csv', 'agent\nMozilla; X11\ncurl\n""\n', [{ agent: 'Mozilla; X11' }, { agent: 'curl' }, { agent: '' }]],
  ['csv', '"a;b"\n1;2\n', [{ 'a;b': '1;2' }]],
  ['env', raw`A="^\d+\.log$"`, { A: raw`^\d+\.log$` }],
  ['env', raw`A="C:\Users\Public"`, { A: raw`C:\Users\Public` }],
  ['env', raw`A='\\server\new'`, { A: raw`\\server\new` }],
  ['env', raw`A="\n\t\"\\\$\'"`, { A: '\n\t"\\$\\\'' }],
  ['ini', 'env=ZONE="bj",\n  TRACK="canary"\nb=1', { env: 'ZONE="bj",\nTRACK="canary"', b: '1' }],
  ['ini', 'deps =\n\ta==1\n# no\n\n\tb\n\n[s]', { deps: '\na==1\n\nb', s: {} }],
  ['ini', '[s]\n\ta = 1\n\tb = 2', { s: { a: '1', b: '2' } }],
  ['ini', 'color = #fff ; white\nnone = # later', { color: '#fff', none: '' }],
  ['properties', '# C:\\users\na=C:\\\\users\\u00e9', { a: 'C:\\usersé' }],
  ['toml', 'a = 2024-02-29\nb = "2021-04-31"\n2021-04-31 = 1', { a: '2024-02-29', b: '2021-04-31', '2021-04-31': 1 }],
  ['yaml', 'on: ["0644", "no", 0o17, 0, 0.50, 1e-3, a:1]', { on: ['0644', 'no', 15, 0, 0.5, 0.001, 'a:1'] }],
  ['yaml', 'a:\t1\nb: 2', { a: 1, b: 2 }],
])('.%s reads %j', (extension, text, wanted) => expect(value(extension, text)).toEqual(wanted))

test.each([
  ['csv', 'Rooms\nname,port\nroom-1,8080', /^error .*title/],
  ['csv', 'Rooms;\n;\nname;port\nroom-1;8080', /^error .*title/],
  ['csv', 'Rooms\nname;port\nroom-1;8080', /^error .*title/],
  ['csv', 'Rooms, May\nname;port;zone\nroom-1;8080;bj', /^error .*title/],
  ['csv', 'Users\n\nname\nann\nbob', /^error .*title/],
  ['csv', 'a,,b\n1,2,3', /^error .*"2" is in a column without a name/],
  ['csv', 'a, b\n1, 2', /^error .*spaces/],
  ['csv', 'a,b\n1,2\na,b', /^error .*repeats the header/],
  ['csv', 'a;b,c\n1;2,3', /^error .*sep=/],
  ['env', raw`A="C:\new"`, /^error .*single quotes/],
  ['env', 'A=#fff', /^error .*comment/],
  ['env', 'A=“x”', /^error .*curly/],
  ['env', 'set A=1', /^error .*Windows/],
  ['ini', 'a = 1\n  b = 2', /^error .*:2:3.*indented/],
  ['properties', 'a=C:\\users', /^error .*:1:5: Malformed/],
  ['properties', 'a\\u12=1', /^error .*Malformed/],
  ['properties', 'a=C:\\temp', /^error .*Windows path/],
  ['properties', 'a＝1', /^error .*full-width/],
  ['properties', '[main]\na=1', /^error .*no sections/],
  ['toml', 'a.b = 2021-04-31', /^error .* \/a\/b: invalid date.*$/],
  ['toml', 'a = [2100-02-29T10:00:00]', /^error .*no day 29/],
  ['toml', 'a = {b = 2024-02-30 10:00:00+08:00}', /^error .*no day 30/],
  ['toml', 'a = True', /^error .*lower case/],
  ['toml', 'a = room', /^error .*needs quotes/],
  ['toml', 'a = """\n<<<<<<< HEAD\n"""', /^warning .*merge conflict/],
  ['json', '{\n// note\n}', /^error .*\.jsonc/],
  ['json', '{“a”: 1}', /^error .*curly/],
  ['json', "{'a': 1}", /^error .*double quotes only/],
  ['json', raw`{"a": "C:\data"}`, /^error .*backslash/],
  ['yaml', 'a:1\nb: 2', /^error .*space is missing after the colon/],
  ['yaml', 'a: 1\nb:2', /^error .*space is missing after the colon/],
  ['yaml', '# note\na:1', /^error .*space is missing after the colon/],
  ['yaml', 'a:\n  b:1\n  c: 2', /^error .*space is missing after the colon/],
  ['yaml', 'a:\n  b:1\n  c:2', /^error .*space is missing after the colon/],
  ['yaml', '{a:1}', /^error .*space is missing after the colon/],
  ['yaml', 'a:\u00a01\nb: 2', /^error .*no-break/],
  ['yaml', 'a:\n\u00a0\u00a0b: 2', /^error .*no-break/],
  ['yaml', 'a:\n\tb: 2\n\tc: 3', /^error .*indented with a tab/],
  ['yaml', 'a：1\nb: 2', /^error .*full-width/],
  ['yaml', 'Rooms\na: 1', /^error .*title/],
  ['yaml', 'a: *.log', /^error .*quote a text that begins with \*/],
  ['yaml', 'a: * * * * *', /^error .*quote a text that begins with \*/],
  ['yaml', 'a: Note: closed', /^error .*quote a text that has a colon/],
  ['yaml', 'a: 0644', /^error .*write `a: 420` or `a: 644` or `a: "0644"`/],
  ['yaml', 'a: 08540', /^error .*number 8540/],
  ['yaml', 'a: 58899e0', /^error .*number 58899/],
  ['yaml', 'version: 1.10', /^error .*number 1.1: /],
  ['yaml', 'a: 1_000', /^error .*number in YAML 1.1/],
  ['yaml', 'a: 22:30', /^error .*number in YAML 1.1/],
  ['yaml', 'a: NO', /^error .*write `a: false` or `a: "NO"`/],
])('.%s names the cause in %j', (extension, text, cause) => expect(said(extension, text)).toMatch(cause))

describe('with a schema', () => {
  const of = (a: object) => ({ properties: { a } })
  const [boolean, array, integer] = [{ type: 'boolean' }, { type: 'array' }, { type: 'integer' }]

  test.each<[string, object, unknown]>([
    ['1', boolean, true],
    ['0', boolean, false],
    ['1', { type: ['boolean', 'integer'] }, 1],
    ['1', { anyOf: [boolean, { type: 'string' }] }, '1'],
    ['["x,y", "z"]', array, ['x,y', 'z']],
    ['[1, 2]', { ...array, items: integer }, [1, 2]],
    ['[]', array, []],
    ['x,y,', array, ['x', 'y']],
    ['\n  x\n  y', array, ['x', 'y']],
    ['[::1]:80,[::2]:80', array, ['[::1]:80', '[::2]:80']],
    ['{"max":5}', { type: 'object' }, { max: 5 }],
    ['[1]', { type: 'string' }, '[1]'],
    ['143.48', { type: 'number', multipleOf: 0.01 }, 143.48],
    ['-0.3', { type: 'number', multipleOf: 0.1 }, -0.3],
    ['123456789012.34', { type: 'number', multipleOf: 0.01 }, 123456789012.34],
  ])('the text %j as %j', (text, schema, a) => expect(value('ini', `a = ${text}`, of(schema))).toEqual({ a }))

  test.each<[string, object, RegExp]>([
    ['a=x', { pattern: 'y'.repeat(81), description: 'a step' }, /^error .*expected a step, got "x"/],
    ['a=2', boolean, /^error .*expected boolean/],
    ["a=['x', 'y']", array, /^error .*must be JSON/],
    ['a=1,5', { type: 'number' }, /^error .*decimal point/],
    ['a=143.485', { type: 'number', multipleOf: 0.01 }, /^error .*a multiple of 0.01, got 143.485/],
    ['a=1e-12', { type: 'number', multipleOf: 1 }, /^error .*a multiple of 1/],
    ['A=5', { ...integer, default: 1 }, /^error .*spells "A" as "a"/],
    ['a=x', { format: 'iri' }, /^warning .*unknown format "iri".*$/],
  ])('%j as %j is reported', (text, schema, cause) => expect(said('env', text, of(schema))).toMatch(cause))

  test('that asks for a text, `off` in YAML gets no warning', () => {
    const schema = { $schema: 'https://json-schema.org/draft-07/schema', ...of({ enum: ['on', 'off'] }) }
    const overlays = { 'push/a.overlays.yaml': '- {when: {zone: no}, set: {a: on}}' }
    expect(diagnosticsOf({ ...files('yaml', 'a: off', schema), ...overlays })).toEqual([])
  })
})
