import { commandKeys } from '@keeper/agent/programs'
import { expect, test } from 'vitest'
import { diagnosticsOf, valueOfFiles } from '../testing/effective.js'
import { deployProperties } from './deploy-schema.js'

const check = (deploy) =>
  diagnosticsOf({
    '_keeper/roles/push/room.json': JSON.stringify({ away: '10%', deploy: { command: ['room', 1], ...deploy } }),
  })

const remote = { from: 'https://127.0.0.1/room.tgz', sha256: 'a'.repeat(64) }

test('a login from a secret is taken, and one in the URL is an error that does not repeat it', () => {
  expect(check({ artefact: { ...remote, login: 'ci:${secret:ci}' } })).toEqual([])
  const found = check({ artefact: { ...remote, from: 'https://ci:hunter2@127.0.0.1/room.tgz' } })
  expect(found).toEqual([expect.stringMatching(/error.*see the login in this URL/)])
  expect(found.join()).not.toContain('hunter2')
})

test.each([
  [
    { count: 2, place: { hosts: { host: 'h1' } }, render: { 'a/b': 'b.json' } },
    /would share b.json: .* 'b-\{instance\}.json'/,
  ],
  [{ render: { 'a/b': 'b.json', 'a/c': 'b.json' } }, /two configs are rendered to b.json/],
])('a file with two owners is an error: %j', (deploy, message) => {
  expect(check(deploy)).toEqual([expect.stringMatching(message)])
})

test('a job with a standby is an error, because the standby would do the work again', () => {
  const job = (slots) => JSON.stringify({ slots, deploy: { command: ['bill'], at: '30 4 * * *', count: 2 } })
  const found = [1, 2].map((slots) => diagnosticsOf({ '_keeper/roles/shop/bill.json': job(slots) }))
  expect(found).toEqual([[expect.stringMatching(/error.*write count: 1/)], []])
})

test('a deploy with units, ranges and a schedule is taken', () => {
  expect(
    check({
      place: { hostLost: '10m' },
      limits: { memory: '6GiB' },
      ports: { admin: '9100-9199' },
      up: 'admin/healthz',
      at: '30 4 * * *',
      timeZone: 'Asia/Shanghai',
    }),
  ).toEqual([])
})

test.each([
  [{ command: 'room --fast' }, '/deploy/command'],
  [{ env: { LD_PRELOAD: 'x.so' } }, 'LD_PRELOAD can load other code'],
  [{ env: { KEEPER_ENDPOINTS: 'proxy:7400' } }, 'the agent sets KEEPER_ENDPOINTS itself'],
  [{ env: { NODE_OPTIONS: '--inspect' } }, '/deploy/env/NODE_OPTIONS'],
  [{ command: ['room', '${secret:redis}'] }, 'put it into deploy.env'],
  [{ env: { A: 'a'.repeat(20_000), B: 'b'.repeat(20_000) } }, 'more than 32768 characters'],
  [{ artefact: { from: 'https://127.0.0.1/room.tgz' } }, 'sha256'],
  [{ artefact: { ...remote, login: 'ci:hunter2' } }, 'keeper secret put'],
  [{ artefact: { from: 'room.tgz', login: '${secret:ci}' } }, 'a login is for an https URL'],
  [{ artefact: { ...remote, from: 'https://127.0.0.1/room.tgz?${secret:ci}' } }, 'name it in artefact.login'],
  [{ ports: { tcp: '9099-9000' } }, 'rising range'],
  [{ up: 'admin/healthz' }, 'no port named admin'],
  [{ command: ['db', '--dir={data}'] }, 'add deploy.data: true'],
  [{ command: ['db', '{ports.htp}'], ports: { http: 80 } }, 'no port named htp'],
  [{ env: { PORT: '{port.http}' }, ports: { http: 80 } }, 'write {ports.http}'],
  [{ at: '61 * * * *' }, '/deploy/at'],
  [{ at: '0 4 * * *', timeZone: 'Beijing' }, 'Beijing'],
])('wrong deploy %# is refused with its cause', (deploy, cause) => {
  expect(check(deploy)).toEqual([expect.stringContaining(cause)])
})

test('commandKeys has each key of the schema that holds a command', () => {
  const { properties } = deployProperties.deploy as { properties: Record<string, { items?: object }> }
  const keys = Object.keys(properties).filter((key) => properties[key].items === properties.command.items)
  expect(keys).toEqual(commandKeys)
})

test.each(commandKeys)('the words of %s stay as they are written, and its placeholders are checked', (key) => {
  const deploy = { command: '[room]', data: true, render: '{push/room: room.json}', [key]: '[x, 1.10, 010, True]' }
  const text = `deploy:\n${Object.entries(deploy)
    .map(([name, value]) => `  ${name}: ${value}\n`)
    .join('')}`
  expect(valueOfFiles({ '_keeper/roles/push/room.yaml': text })).toMatchObject({
    deploy: { [key]: ['x', '1.10', '010', 'True'] },
  })
  const found = check({ data: true, render: { 'push/room': 'room.json' }, [key]: ['x', '{port.a}', '{ports.b}'] })
  expect(found).toHaveLength(2)
  expect(found.join('\n')).toMatch(/^error .*write \{ports.a\}/m)
  expect(found.join('\n')).toMatch(/^error .*named b/m)
})

const ports = { http: 8080 }

test.each([
  [{ command: ['db', '{data}/dump'] }, 'add deploy.data: true'],
  [{ env: { DIR: '{data}' } }, 'add deploy.data: true'],
  [{ env: { OUT: '{data}/{date}.log' } }, 'add deploy.data: true'],
  [{ render: { 'a/b': '{data}/b.json' } }, 'add deploy.data: true'],
  [{ env: { PORT: '{ports.admin}' }, ports }, 'no port named admin'],
  [{ command: ['db', '--name={instanse}'] }, 'write {instance}'],
  [{ command: ['db', '{ Data }'], data: true }, 'write {data}'],
  [{ command: ['db', '{port}'], ports }, 'write {ports.http}'],
  [{ command: ['db', '${ports.http}'], ports }, 'write {ports.http}'],
  [{ command: ['db', '-c', '{file}'] }, 'outside check and verify'],
  [{ up: 'http/{instance}', ports }, 'stays plain text in up'],
  [{ command: ['npm start'] }, 'write [npm, start]'],
  [{ command: ['./server --config conf/a.json'] }, 'write [./server, --config, conf/a.json]'],
  [{ command: ['cd app && npm start'] }, 'write [sh, -c, "cd app && npm start"]'],
  [{ slots: 2 }, 'move it to the top level'],
])('a slip in deploy is an error with the remedy: %j', (deploy, remedy) => {
  const found = check(deploy)
  expect(found).toEqual([expect.stringContaining(remedy)])
  expect(found[0]).toMatch(/^error/)
})

test.each([
  { command: ['sh', '-c', 'echo ${data} ${instance} | awk "{print}"; find . -exec rm {} +'] },
  { command: ['/opt/my app/run', '--log', '{date}.log'] },
  { env: { FORMAT: '{time} {file}:{line} {port} {instance}' }, ports },
  { render: { 'a/b': 'b.json' }, check: ['db', '{file}'], verify: ['db', '{file}', '{ports.http}'], ports },
])('the braces of a program are accepted: %j', (deploy) => {
  expect(check(deploy)).toEqual([])
})

test('a key of deploy at the top level says where it belongs', () => {
  const found = diagnosticsOf({ '_keeper/roles/a/b.yaml': 'retries: 2\ndeploy: { command: [x] }' })
  expect(found).toEqual([expect.stringContaining('move it below deploy')])
})
