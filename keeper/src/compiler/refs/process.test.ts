// biome-ignore-all lint/suspicious/noTemplateCurlyInString: placeholders are what it is about

import { expect, test } from 'vitest'
import { compiled, diagnosticsOf, effective } from '../testing/effective.js'
import { mapTexts, withProcessValues } from './process.js'

const port = '${ref:process#/ports/http}'
const own = { instance: 'web-0', data: '/d/$&"', port: (name) => (name === 'http' ? 8080 : undefined) }
const lacks = { address: 'no address', data: 'no folder', port: (name) => `no port ${name}` }
const fill = (json: string, partOf = (value) => value, values: object = {}) =>
  mapTexts(Buffer.from(json), partOf, (text) => withProcessValues(text, { ...own, ...values }, lacks))

test('a value of the process stays in the compiled config, also through a reference and a schema', () => {
  const output = compiled({
    '_shared/web.json': JSON.stringify({ port }),
    'push/web.json': JSON.stringify({ port: '${ref:_shared/web#/port}', dir: '${ref:process#/data}/x' }),
    'push/web.schema.json': JSON.stringify({
      properties: { port: { type: 'integer', minimum: 1 }, dir: { type: 'string', pattern: '^/' } },
    }),
  })
  expect(effective(output, 'push/web', 'cluster=push role=web')).toEqual({ port, dir: '${ref:process#/data}/x' })
})

test('a schema refuses a value of the process that can never have its type', () => {
  for (const [text, type] of [
    [port, 'boolean'],
    [`:${port}`, 'integer'],
    ['${ref:process#/data}', 'integer'],
  ]) {
    const schema = JSON.stringify({ properties: { a: { type } } })
    const files = { 'push/web.json': JSON.stringify({ a: text }), 'push/web.schema.json': schema }
    expect(diagnosticsOf(files).join()).toContain(`expected ${type}`)
  }
})

test.for(['', '#', '#/ports', '#/ports/', '#/ports/HTTP', '#/port/http', '#/data/x', '#data', '#/Instance'])(
  'the compiler refuses the value "process%s"',
  (rest) => {
    expect(diagnosticsOf({ 'push/web.json': JSON.stringify({ a: `\${ref:process${rest}}` }) }).join()).toContain(
      'a process has /address, /data, /instance and /ports/NAME',
    )
  },
)

test('a role file is told to write the short form', () => {
  const files = { '_keeper/roles/push/web.json': JSON.stringify({ deploy: { command: ['x', port] } }) }
  expect(diagnosticsOf(files).join()).toContain('in deploy, write {data}, {instance} or {ports.NAME}')
})

test('a port alone becomes a number, and keys and the spellings of released files stay', () => {
  const kept = '{data} {instance} {ports.http} ${data} ${process:data} \\u0024'
  const conf = `listen ${port}; root \${ref:process#/data}/\${ref:process#/instance}; ${kept}`
  expect(fill(JSON.stringify({ port, list: [conf], [port]: 1 }))).toEqual({
    port: 8080,
    list: [`listen 8080; root /d/$&"/web-0; ${kept}`],
    [port]: 1,
  })
})

test('a value that the process lacks is an error only in the part that is rendered', () => {
  const json = JSON.stringify({ a: port, b: '${ref:process#/ports/admin}', c: '${ref:process#/data}' })
  expect(fill(json, ({ a }) => a)).toBe(8080)
  expect(() => fill(json, ({ b }) => b)).toThrow('${ref:process#/ports/admin}: no port admin')
  expect(() => fill(json, ({ c }) => c, { data: undefined })).toThrow('${ref:process#/data}: no folder')
})

test('the address of the host compiles, and is filled in where the process has one', () => {
  const json = JSON.stringify({ bind: `\${ref:process#/address}:${port}` })
  expect(diagnosticsOf({ 'push/web.json': json })).toEqual([])
  expect(fill(json, undefined, { address: '10.0.0.7' })).toEqual({ bind: '10.0.0.7:8080' })
  expect(() => fill(json)).toThrow('${ref:process#/address}: no address')
})
