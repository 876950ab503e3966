// biome-ignore-all lint/suspicious/noTemplateCurlyInString: placeholders are what it is about

import { describe, expect, test } from 'vitest'
import { limits } from '../../base/limits.js'
import { hasListMark } from '../../model/records/deploy.js'
import { compileTree } from '../config/compiler.js'
import { compiled } from '../testing/effective.js'
import { tree } from '../testing/tree.js'
import { fillLists } from './fill.js'
import { listsIn, TemplateError } from './parse.js'
import { listFaults } from './values.js'

const api = (number, more = {}) => ({
  name: `api-${number}`,
  addresses: { http: `10.0.0.${number}:80${number}` },
  labels: { zone: number % 2 ? 'bj' : 'sh', 'app.io/tier': 'web' },
  ...more,
})

function fill(text, instances = [api(10), api(2), api(1)]) {
  const leftOut: string[] = []
  const instancesOf = (role) => (role === 'shop/api' ? instances : [])
  return { text: fillLists(text, { instancesOf, leftOut: ({ warnings }) => leftOut.push(...warnings) }), leftOut }
}
const inline = (body, head = 'shop/api') => `{{#instances ${head}}}${body}{{/instances}}`

describe('a list', () => {
  test.each(['\n', '\r\n'])('has one body for each instance, by name, and its tags take their lines', (end) => {
    const lines = [
      'backend',
      '  {{#instances shop/api}}',
      '  server {{name}} {{addresses.http}}',
      '  {{/instances}} ',
      'x',
    ]
    expect(fill(lines.join(end)).text.split(end)).toEqual([
      'backend',
      '  server api-1 10.0.0.1:801',
      '  server api-2 10.0.0.2:802',
      '  server api-10 10.0.0.10:8010',
      'x',
    ])
  })

  test('has tags that take their lines also in the first column, and at both ends of the text', () => {
    expect(fill(inline('\n{{name}}\n'), [api(1), api(2)]).text).toBe('api-1\napi-2\n')
    expect(fill(`a\n${inline('\n{{name}}\n')}\nb`, [api(1)]).text).toBe('a\napi-1\nb')
  })

  test('makes a JSON array', () => {
    const { text } = fill(
      `{"a":{"b":[${inline('{"h":"{{hosts.http}}","p":{{ports.http}},"i":{{index}} }{{^last}},{{/last}}')}]}}`,
    )
    expect(JSON.parse(text).a.b).toEqual([1, 2, 10].map((one, i) => ({ h: `10.0.0.${one}`, p: Number(`80${one}`), i })))
  })

  test('selects by labels, and has a part for the empty list', () => {
    const text = (zone) =>
      `${inline('{{name}} ', `shop/api zone=${zone}`)}{{^instances shop/api zone=${zone}}}none{{/instances}}`
    expect(['sh', 'gz'].map((zone) => fill(text(zone)).text)).toEqual(['api-2 api-10 ', 'none'])
  })

  test('has labels with dots, metadata, weight, slot 0 and IPv6, without the escapes of HTML', () => {
    const one = api(1, { addresses: { http: 'http://[fd00::1]:80/a' }, metadata: { v: 'a/b=c' }, slot: { number: 0 } })
    const body =
      '{{labels.app.io/tier}} {{metadata.v}} {{weight}} {{#slot}}s{{slot}}{{/slot}} {{hosts.http}} {{addresses.http}}'
    expect(fill(inline(body), [one]).text).toBe('web a/b=c 100 s0 [fd00::1] http://[fd00::1]:80/a')
  })

  test('leaves the braces around it, and templates of other programs, as they are', () => {
    const foreign = '{{ $labels.job }} {{#instances}}{{x}}{{/instances}} {{#instances of}} {{'
    expect(fill(foreign).text).toBe(foreign)
    expect(fill(`{{ .Value }} ${inline('.')} {{`).text).toBe('{{ .Value }} ... {{')
  })

  test.each([
    'a:1\nserver evil b:2',
    'a:1 backup',
    'a:1;',
    'a:1#',
    'a"',
    'a\u2028',
    '$a',
    'a}',
    ':9000',
    'a:0',
    '',
    undefined,
  ])('leaves out an instance with the address %j, and says so', (http) => {
    const bad = api(2, { addresses: http === undefined ? {} : { http } })
    const { text, leftOut } = fill(inline('{{addresses.http}} '), [api(1), bad])
    expect(text).toBe('10.0.0.1:801 ')
    expect(leftOut).toEqual([expect.stringMatching(/^the list of shop\/api leaves one out: [^\n]*api-2[^\n]*$/)])
  })

  test('fails instead of leaving out all instances', () => {
    expect(() => fill(inline('{{addresses.htp}}'))).toThrow(
      'no instance of shop/api fits its list: api-1 has no addresses.htp',
    )
  })

  test('needs no value that a section asks for, and reads no property of an object', () => {
    const body = '{{#metadata.a}}{{metadata.a}}{{/metadata.a}}{{#labels.constructor}}x{{/labels.constructor}}.'
    expect(fill(inline(body))).toEqual({ text: '...', leftOut: [] })
  })

  test.each([
    ['cookie {{metadata.shard}} check', { shard: '' }],
    ['cookie {{{metadata.shard}}}\n', { shard: '' }],
    ['route {{metadata.shard}};', { shard: '' }],
    ['cookie {{metadata.shard}}{{metadata.b}} check', { shard: '', b: '' }],
    ['{{#metadata.b}}cookie {{metadata.shard}} check{{/metadata.b}}', { b: 'x' }],
    ['{{^metadata.b}}cookie {{metadata.shard}} check{{/metadata.b}}', {}],
    ['{{#last}}cookie {{metadata.shard}} check{{/last}}', { shard: '' }],
  ])('leaves out an instance for which %j would lose a word', (body, metadata) => {
    const whole = api(1, { metadata: { ...metadata, shard: 's1' } })
    expect(fill(inline(body), [whole, api(2, { metadata })])).toEqual({
      text: fill(inline(body), [whole]).text,
      leftOut: ['the list of shop/api leaves one out: api-2 has no metadata.shard'],
    })
  })

  test.each([
    ['a tag={{metadata.shard}} b', 'a tag= b'],
    ['a "{{metadata.shard}}" b', 'a "" b'],
    ['a {{metadata.shard}}{{index}} b', 'a 0 b'],
    ['a {{#metadata.shard}}cookie {{metadata.shard}} {{/metadata.shard}}b', 'a b'],
    ['a {{metadata.shard}}{{^metadata.shard}}none{{/metadata.shard}} b', 'a none b'],
  ])('keeps an instance with an empty value in %j, where no word is lost', (body, text) => {
    expect(fill(inline(body), [api(1, { metadata: { shard: '' } })])).toEqual({ text, leftOut: [] })
  })

  test('of 10,000 instances is whole, and a huge text is refused', () => {
    const many = Array.from({ length: 10_000 }, (_, number) => api(number))
    expect(fill(inline('{{name}}\n'), many).text.split('\n')).toHaveLength(10_001)
    expect(() => fill(inline('x'.repeat(10_000)), many)).toThrow(expect.objectContaining({ code: 'E_TOO_LARGE' }))
  })
})

test.each([
  ['a\n{{#instances shop/api}}\nb', 'line 2 of the text: the list has no {{/instances}}'],
  [`a\n${inline('\n{{adress}}')}`, 'line 3 of the text: an instance has no "adress": write name, addresses.NAME'],
  [inline('{{constructor.name}}'), 'an instance has no "constructor.name"'],
  [inline('{{name'), 'Unclosed tag'],
  [inline('{{#last}}'), 'Unclosed section "last"'],
  [inline('{{> /etc/passwd}}'), '{{>…}} is not supported'],
  [inline(inline('')), 'a list begins inside another'],
  [`${inline('')}{{/instances}}`, 'closes no list'],
  [inline('', '"shop/api"'), 'expected CLUSTER/ROLE without quotes'],
  [inline('', 'shop/api bj'), 'expected a label such as zone=bj'],
  ['{{^instances shop/api}}{{name}}{{/instances}}', 'an empty list has no name'],
  [inline('x'.repeat(limits.listBodyCharsMax + 1)), 'more than 65536 characters'],
  [inline('{{#last}}'.repeat(20) + '{{/last}}'.repeat(20)), 'nested sections'],
  [inline('').repeat(limits.listsPerTextMax + 1), 'more than 1000 lists'],
])('an error in template %# is named', (text, message) => {
  expect(listFaults({ conf: text })).toMatchObject([{ pointer: '/conf', message: expect.stringContaining(message) }])
})

test('the compiler refuses an error in an overlay, warns of a role without a cluster, and resolves references first', () => {
  const bad = compileTree(
    tree({ 'shop/lb.yaml': 'conf: a', 'shop/lb@zone=bj.yaml': `x: 1\nconf: '${inline('{{nme}}')}'` }),
  )
  expect(bad.diagnostics).toMatchObject([
    { severity: 'error', rule: 'list/syntax', file: 'shop/lb@zone=bj.yaml', line: 2 },
  ])
  const near = compiled({ 'shop/lb.yaml': `conf: '${inline('{{name}}', 'api')}'` })
  expect(near).toMatchObject({
    ok: true,
    diagnostics: [{ severity: 'warning', message: expect.stringContaining('CLUSTER/ROLE') }],
  })
  const files = { 'shop/lb.yaml': `conf: '${inline('{{name}}:${ref:shop/lb/a#/port}')}'`, 'shop/lb/a.yaml': 'port: 1' }
  expect(compiled(files)).toMatchObject({ ok: true, diagnostics: [] })
})

test.each(['{{#instance shop/api}}{{name}}{{/instances}}', '{{#Instances shop/api}}{{/Instances}}'])(
  '%s gets a warning',
  (conf) => {
    expect(listFaults({ conf })).toMatchObject([
      { severity: 'warning', message: expect.stringContaining('stays plain text') },
    ])
  },
)

test('any mix of tags is filled in or gives a TemplateError, and the mark of a list never misses one', () => {
  const pieces = [
    '{{#instances shop/api}}',
    '{{ ^ instances  shop/api }}',
    '{{/instances}}',
    '{{#instances\tshop/api}}',
  ]
  pieces.push('{{name}}', '{{#last}}', '{{/last}}', '{{', '}}', '{', '\n', '\r\n', ' ', 'a', '{{! b }}')
  let seed = 60
  const draw = (below) => {
    seed = (seed * 48_271) % 2_147_483_647
    return seed % below
  }
  let filled = 0
  for (let round = 0; round < 5_000; round++) {
    const text = Array.from({ length: 1 + draw(6) }, () => pieces[draw(pieces.length)]).join('')
    try {
      if (listsIn(text).length === 0) expect(fill(text).text).toBe(text)
      else {
        expect(hasListMark(Buffer.from(JSON.stringify(text))), text).toBe(true)
        expect(fill(text).text).not.toContain('instances')
        filled++
      }
    } catch (error) {
      if (!(error instanceof TemplateError)) throw error
    }
  }
  expect(filled).toBeGreaterThan(50)
})
