// biome-ignore-all lint/suspicious/noTemplateCurlyInString: placeholders are what it is about

import { expect, test } from 'vitest'
import { compiled } from '../testing/effective.js'
import { formatDiagnostic } from '../testing/tree.js'
import { roleNeedWarnings } from './role-needs.js'

const ROLE = '_keeper/roles/push/edge'

async function warnings(render: object, files: Record<string, string>, deploy = {}) {
  const role = JSON.stringify({ deploy: { command: ['edge'], ports: { http: 80 }, render, ...deploy } })
  const settings = 'formats: {"*.conf": conf}'
  const output = compiled({ [`${ROLE}.json`]: role, '_keeper/settings.yaml': settings, ...files })
  return (await roleNeedWarnings(output)).map(formatDiagnostic)
}

const edge = { 'push/edge#/conf': 'edge.conf' }

test.each([
  [{ 'push/egde': 'a.json' }, 'conf: a', 'this directory has no config push/egde'],
  [{ 'push/edge#/cnof': 'a' }, 'conf: a', 'push/edge has nothing at /cnof', 'error'],
  [{ 'push/other': 'a.json' }, 'conf: a', 'push/other is for cluster=push role=other'],
  [{ '_shared/x': 'a.json' }, 'conf: a', '_shared/x is for nobody'],
  [edge, 'conf: ${ref:process#/ports/htpp}', 'deploy.ports has no port named htpp', 'error'],
  [edge, 'conf: ${ref:process#/data}', 'add `data: true`', 'error'],
  [{ 'push/edge': 'a.toml' }, 'a: [null]', 'TOML cannot hold the null at /a/0', 'error'],
  [{ 'push/edge': 'a.ini' }, 'a: 1', 'a.ini gets JSON'],
])('render %j of %j is reported at the role file', async (render, text, message, severity = 'warning') => {
  const found = await warnings(render, { 'push/edge.yaml': text, 'push/other.yaml': 'a: 1', '_shared/x.yaml': 'a: 1' })
  expect(found).toEqual([expect.stringContaining(message)])
  expect(found[0]).toMatch(new RegExp(`^${severity} _keeper/roles/push/edge.json:1:\\d+ `))
})

test('a role that has what it renders gets no warning, whatever other parts and other hosts need', async () => {
  const admin = '${ref:process#/ports/admin}'
  const files = {
    'push/edge.yaml': `conf: \${ref:process#/address}:\${ref:process#/ports/http}\nother: ${admin}`,
    'push/edge@zone=sh.yaml': `conf: ${admin}`,
  }
  expect(await warnings(edge, files, { place: { hosts: { zone: 'bj' } } })).toEqual([])
  expect(await warnings(edge, files)).toEqual([expect.stringContaining('admin (with push/edge@zone=sh.yaml)')])
})

test('a value of an overlay that INI cannot hold is named, with text', async () => {
  const files = { 'push/edge.ini': 'a = 1', 'push/edge@zone=bj.yaml': 'a: [[1]]' }
  expect(await warnings({ 'push/edge': 'a.ini' }, files)).toEqual([
    expect.stringMatching(/^warning .*INI cannot hold .* \/a: .*format text.*zone=bj/),
  ])
})

const schema = (type: object) => JSON.stringify({ properties: { a: type } })

test.each([
  ['ini', 'a = 05\nb = "x" ; y'],
  ['conf', 'include x\npersist-key\na = 5\nb "x y"'],
  ['csv', 'z;b\n1;2'],
  ['ini', '; note\nz: 1\na=5\n[s]\nkey = ${secret:k}\nport = ${ref:_shared/x#/a}\nq = " x"'],
  ['conf', 'port 1\na 5\nsave 9 1\nsave 3 1\nlogfile ""\nHost a\n  User a\nHost *\n  User b'],
  ['env', "Z=1\nD='$x y'\nB=${secret:k}\nC=${ref:_shared/x#/a}"],
  ['properties', 'z.y=1\na : 5'],
  ['toml', 'z = 1.5\na = 5\n[s]\nb = "2024-01-02"'],
  ['yaml', 'z: "yes"\na: 5\nb: |\n  x\nc: [x, {d: e}]\nf: ${secret:k}'],
  ['json', '{"z": 1, "a": 5}'],
])('.%s that keeps its values gets no warning', async (extension, text) => {
  const files = { [`push/edge.${extension}`]: text, 'push/edge.schema.json': schema({ type: 'integer' }) }
  expect(await warnings({ 'push/edge': `out.${extension}` }, { ...files, '_shared/x.yaml': 'a: 1' })).toEqual([])
})
