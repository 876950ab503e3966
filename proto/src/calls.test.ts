import { describe, expect, test } from 'vitest'
import { clientFrame, jsonCalls, methodOf, serverFrame, typedCalls } from './wire.js'

const onWire = (call) => clientFrame.decode(clientFrame.encode({ calls: { calls: [call] } })).calls.calls[0]
const backOnWire = (result) =>
  serverFrame.decode(serverFrame.encode({ results: { results: [result] } })).results.results[0]
const released = (method, json) => onWire({ method, body: Buffer.from(JSON.stringify(json)) })

const program = {
  artefact: { from: '/srv/a', login: 'x', sha256: 'ab' },
  check: ['nginx', 1, false],
  command: ['nginx'],
  env: { Z: 0, A: true, Ü: '' },
  limits: { memory: 2 ** 40, openFiles: 16 },
  onChange: 'reread',
  ports: {},
}
const order = { path: 'a/b/c', want: 'kill', generation: 2, program, revision: 0, isJob: false, hasSlots: false }
const wholeOrder = { ...order, startMs: 1, stopMs: 2, why: '', job: { retries: 0 } }
const question = { role: 'push/room', strategy: 'near', key: '', count: 2 }
const event = { id: 'e', kind: 'slot.free', labels: {}, slot: { number: 0, epoch: 7 } }
const instance = { name: 'a', role: 'b/c', state: 'joined', labels: {}, addresses: { tcp: 'h:1' }, load: 0.05 }
const command = { id: 'i', call: 'c', name: 'kick', atOnce: 0, timeoutMs: 5 }

/** The JSON of the releases, and the plain value of the same request. */
const requests = [
  ['lock.release', { name: '锁', epoch: 2 ** 50 }],
  ['life.hidden', {}],
  ['handlers.done', { task: 't', attempt: 1, event: 'e', reason: '' }],
  ['agent.follow', { follows: [wholeOrder], features: ['data'], runs: [{ path: 'push/bill/bill-0', generation: 7 }] }],
  ['agent.report', { runs: [], fetched: [], trials: [{ id: 't', taken: [80, 9_000] }] }],
  ['agent.answer', { id: 'q', answer: true }, { id: 'q' }],
  ['agent.answer', { id: 'q', answer: {} }, { id: 'q', usage: {} }],
  [
    'agent.answer',
    { id: 'q', answer: { base64: '/wA=', cursor: '1:2', more: true } },
    { id: 'q', logs: { text: Buffer.from([255, 0]), cursor: '1:2', more: true } },
  ],
  ['command.run', { ...command, to: 'room', args: null }, { ...command, target: 'room', labels: {}, argsJson: 'null' }],
  ['command.run', { ...command, to: { zone: 'a' } }, { ...command, labels: { zone: 'a' }, argsJson: '' }],
  [
    'kv.watch',
    { key: 'YQ==', rangeEnd: '', startRevision: 5, storeEpoch: 1, prevKv: true },
    { key: Buffer.from('a'), rangeEnd: Buffer.alloc(0), startRevision: '5', storeEpoch: '1', prevKv: true },
  ],
]

const responses = [
  ['lock.acquire', { epoch: 7 }],
  ['agent.login', { login: '' }],
  ['agent.follow', { order: wholeOrder }],
  ['agent.follow', { inventory: { paths: [], roles: [], fetch: [], trials: [] } }],
  ['agent.follow', { inventory: { paths: [], roles: [], fetch: [] } }],
  ['agent.follow', { ask: { id: 'q', question: { kind: 'delete-data', path: 'a/b/c' } } }],
  ['discover.ask', [instance], { instances: [{ ...instance, metadata: {} }] }],
  ['handlers.serve', { fault: 'why' }],
  ['handlers.serve', { ask: 3, question }, { ask: { id: 3, question: { ...question, near: {}, except: {} } } }],
  [
    'handlers.serve',
    { task: 't', attempt: 1, event },
    { task: { task: 't', attempt: 1, event: { ...event, configs: [] } } },
  ],
  [
    'command.run',
    { part: 1, answers: [{ instance: 'a', state: 'done', result: [1] }] },
    { part: 1, answers: [{ instance: 'a', state: 'done', resultJson: '[1]' }] },
  ],
]

describe('a call means the same as a typed message and in the JSON of the releases', () => {
  test.each(requests.map(([method, json, plain = json]) => [method, json, plain]))(
    'request %s',
    (method, json, plain) => {
      const typed = onWire(typedCalls.writeCall(method, plain))
      expect([methodOf(typed), typedCalls.readCall(method, typed)]).toStrictEqual([method, plain])
      expect(jsonCalls.readCall(method, released(method, json))).toStrictEqual(plain)
      expect(JSON.parse(jsonCalls.writeCall(method, plain).body)).toEqual(json)
    },
  )

  test.each(responses.map(([method, json, plain = json]) => [method, json, plain]))(
    'response %s',
    (method, json, plain) => {
      expect(typedCalls.readResult(method, backOnWire(typedCalls.writeResult(method, plain)))).toStrictEqual(plain)
      expect(jsonCalls.readResult(method, { value: Buffer.from(JSON.stringify(json)) })).toStrictEqual(plain)
      expect(JSON.parse(jsonCalls.writeResult(method, plain).value)).toEqual(json)
    },
  )
})

test('a program keeps its JSON, by which agents and keepers compare it', () => {
  const result = backOnWire(typedCalls.writeResult('agent.follow', { order: wholeOrder }))
  expect(JSON.stringify(typedCalls.readResult('agent.follow', result).order.program)).toBe(JSON.stringify(program))
})

test.each([
  ['lock.release', { epoch: '7' }, 'LockRelease.epoch: expected a number'],
  ['lock.release', { epoch: -1 }, 'LockRelease.epoch: expected a whole number'],
  ['command.run', { ...command, to: 'push/room', atOnce: -1 }, 'CommandRun.atOnce: expected a whole number'],
  ['agent.report', { runs: [{ state: 'running', pid: 1.5 }] }, 'AgentReport.runs.pid: expected a whole number'],
  ['lock.acquire', [], 'LockAcquire: expected an object'],
  ['lock.acquire', { name: {} }, 'LockAcquire.name: expected a string'],
  ['handlers.serve', { events: [null] }, 'HandlersServe.events: expected a list'],
  ['agent.report', { runs: [{ state: 'constructor' }] }, 'AgentReport.runs.state: expected STATE_PLACED'],
  ['command.run', command, 'to: expected a role'],
])('malformed JSON of %s is refused with its path', (method, json, message) => {
  expect(() => jsonCalls.readCall(method, released(method, json))).toThrow(message)
})

test('a call that this version does not know has no method', () => {
  expect([methodOf(onWire({ id: 1 })), methodOf(released('constructor', {}))]).toEqual([undefined, undefined])
})
