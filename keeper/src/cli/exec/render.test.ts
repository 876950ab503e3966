// biome-ignore-all lint/suspicious/noTemplateCurlyInString: placeholders are what it is about

import { expect, test } from 'vitest'
import { rendered } from '../../compiler/render/rendered.js'
import { renderedByExec } from './render.js'
import { parseTargets } from './targets.js'

const target = (text) => parseTargets([text])[0]
const lists = (roles = {}) => ({ of: async (role) => roles[role] ?? [], leftOut() {} })

test('a config of the format text is written as it is, whatever the extension', async () => {
  const own = { instance: 'room-0', data: undefined, port: () => 80 }
  const value = '\ufeffa: "$host"\r\nb: ${ref:process#/ports/http}'
  const bytes = Buffer.from(JSON.stringify(value))
  expect((await rendered(target('edge=/x.yaml'), { value, bytes }, own, lists())).text).toBe(
    '\ufeffa: "$host"\r\nb: 80',
  )
})

test('a part of a value is shown in the file’s own format, and one that is not there is told', async () => {
  const value = { redis: { addr: 'a:1' } }
  const own = { instance: 'room-0', data: undefined, port: () => undefined }
  expect((await rendered(target('room#/redis=/x.env'), { value }, own, lists())).text).toBe('ADDR=a:1\n')
  expect((await rendered(target('room#/redis/addr=/x'), { value }, own, lists())).text).toBe('a:1')
  await expect(rendered(target('room#/kafka=/x.env'), { value }, own, lists())).rejects.toThrow(
    expect.objectContaining({ code: 'E_NOT_FOUND' }),
  )
})

test('keeper exec fills in its name, and the folder and ports of its variables', async () => {
  const text = ['instance', 'data', 'ports/http'].map((one) => `$\{ref:process#/${one}}`).join(' ')
  const config = { value: text, bytes: Buffer.from(JSON.stringify(text)) }
  const render = (env) =>
    renderedByExec(target('room=/x.conf'), config, 'room-7', lists(), env).then(({ text }) => text)
  expect(await render({ KEEPER_DATA_DIR: '/d', KEEPER_PORT_HTTP: '80' })).toBe('room-7 /d 80')
  await expect(render({ KEEPER_DATA_DIR: '/d' })).rejects.toThrow('set KEEPER_PORT_HTTP for keeper exec')
})

test('lists are filled in for the part alone, beside values of the process, and never inside a secret', async () => {
  const list = (role) => `{{#instances ${role}}}{{name}}:SECRET {{/instances}}`
  const value = { mine: `\${ref:process#/instance} ${list('shop/api')}SECRET`, other: list('shop/db') }
  // As a keeper writes a secret with the text {{name}}.
  const bytes = Buffer.from(JSON.stringify(value).replaceAll('SECRET', '\\u007b{name}}'))
  const asked: string[] = []
  const source = { ...lists(), of: async (role) => asked.push(role) && [{ name: 'api-0', addresses: {}, labels: {} }] }
  const { text } = await renderedByExec(target('lb#/mine=/x'), { value, bytes }, 'lb-0', source as never)
  expect(text).toBe('lb-0 api-0:{{name}} {{name}}')
  expect(asked).toEqual(['shop/api'])
})

test('keeper exec takes the address of the host from KEEPER_ADDRESS', async () => {
  const text = 'bind ${ref:process#/address}'
  const config = { value: text, bytes: Buffer.from(JSON.stringify(text)) }
  const render = (env) =>
    renderedByExec(target('room=/x.conf'), config, 'room-7', lists(), env).then(({ text }) => text)
  expect(await render({ KEEPER_ADDRESS: '10.0.0.7' })).toBe('bind 10.0.0.7')
  await expect(render({})).rejects.toThrow('set KEEPER_ADDRESS for keeper exec')
})
