import { describe, expect, test } from 'vitest'
import { clientFrame, methodOf, serverFrame, typedCalls } from './wire.js'

const onWire = (call) => clientFrame.decode(clientFrame.encode({ calls: { calls: [call] } })).calls.calls[0]
const backOnWire = (result) =>
  serverFrame.decode(serverFrame.encode({ results: { results: [result] } })).results.results[0]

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

const requests = [
  ['lock.release', { name: '锁', epoch: 2 ** 50 }],
  ['life.hidden', {}],
  ['handlers.done', { task: 't', attempt: 1, event: 'e', reason: '' }],
  ['agent.follow', { follows: [wholeOrder], features: ['data'], runs: [{ path: 'push/bill/bill-0', generation: 7 }] }],
  ['agent.report', { runs: [], fetched: [], trials: [{ id: 't', taken: [80, 9_000] }] }],
  ['agent.answer', { id: 'q' }],
  ['agent.answer', { id: 'q', usage: {} }],
  ['agent.answer', { id: 'q', logs: { text: Buffer.from([255, 0]), cursor: '1:2', more: true } }],
  ['command.run', { ...command, target: 'room', labels: {}, argsJson: 'null' }],
  ['command.run', { ...command, labels: { zone: 'a' }, argsJson: '' }],
  ['kv.watch', { key: Buffer.from('a'), rangeEnd: Buffer.alloc(0), startRevision: '5', storeEpoch: '1', prevKv: true }],
]

const responses = [
  ['lock.acquire', { epoch: 7 }],
  ['agent.login', { login: '' }],
  ['agent.follow', { order: wholeOrder }],
  ['agent.follow', { inventory: { paths: [], roles: [], fetch: [], trials: [] } }],
  ['agent.follow', { inventory: { paths: [], roles: [], fetch: [] } }],
  ['agent.follow', { ask: { id: 'q', question: { kind: 'delete-data', path: 'a/b/c' } } }],
  ['discover.ask', { instances: [{ ...instance, metadata: {} }] }],
  ['handlers.serve', { fault: 'why' }],
  ['handlers.serve', { ask: { id: 3, question: { ...question, near: {}, except: {} } } }],
  ['handlers.serve', { task: { task: 't', attempt: 1, event: { ...event, configs: [] } } }],
  ['command.run', { part: 1, answers: [{ instance: 'a', state: 'done', resultJson: '[1]' }] }],
]

describe('a plain value comes back from the wire as it was', () => {
  test.each(requests)('request %s', (method, plain) => {
    const typed = onWire(typedCalls.writeCall(method, plain))
    expect([methodOf(typed), typedCalls.readCall(method, typed)]).toStrictEqual([method, plain])
  })

  test.each(responses)('response %s', (method, plain) => {
    expect(typedCalls.readResult(method, backOnWire(typedCalls.writeResult(method, plain)))).toStrictEqual(plain)
  })
})

test('a program keeps its JSON, by which agents and keepers compare it', () => {
  const result = backOnWire(typedCalls.writeResult('agent.follow', { order: wholeOrder }))
  expect(JSON.stringify(typedCalls.readResult('agent.follow', result).order.program)).toBe(JSON.stringify(program))
})

test.each([
  ['lock.release', { epoch: '7' }, 'LockRelease.epoch: expected a number'],
  ['lock.acquire', [], 'LockAcquire: expected an object'],
  ['lock.acquire', { name: {} }, 'LockAcquire.name: expected a string'],
  ['handlers.serve', { events: [null] }, 'HandlersServe.events: expected a list'],
])('a malformed request of %s is refused with its path', (method, json, message) => {
  expect(() => typedCalls.writeCall(method, json)).toThrow(message)
})

test('a call that this version does not know has no method', () => {
  expect([methodOf(onWire({ id: 1 })), methodOf(onWire({ method: 'lock.acquire' }))]).toEqual([undefined, undefined])
})
