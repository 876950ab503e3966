import { expect, test } from 'vitest'
import { Requests } from './requests.js'

function fixture() {
  const [timers, delaysMs] = [[], []]
  const runtime = {
    monotonicMs: () => 0,
    unit: () => 0.5,
    setTimer(ms, run) {
      timers.push(run)
      delaysMs.push(ms)
    },
    setDeadline: () => {},
  }
  const requests = new Requests(runtime, { wake() {}, slow() {}, stuck() {} })
  const write = (operation, options) => requests.ask(() => ({ txn: { success: [operation] } }), String, options)
  return {
    requests,
    delaysMs,
    put: (key) => void write({ put: { key: Buffer.from(key) } }),
    remove: (key, end, options) => write({ delete: { key: Buffer.from(key), rangeEnd: Buffer.from(end) } }, options),
    sent: () => {
      for (const run of timers.splice(0)) run()
      return [...requests.take()].flatMap((batch) => batch.requests.map(({ sequence }) => sequence))
    },
  }
}

test.each([
  ['job/', 'job0'],
  ['job/1', ''],
  ['job/', '\0'],
])('a put waits until an earlier delete from %j to %j is answered, also after a refusal', (key, end) => {
  const { requests, put, remove, sent } = fixture()
  put('job/1')
  void remove(key, end)
  put('elsewhere')
  put('job/1')
  expect(sent()).toEqual([1, 2, 3])
  requests.onReply({ sequence: '2', error: { code: 'E_PROPOSAL_DROPPED', retryable: true } })
  expect(sent()).toEqual([2])
  requests.welcomed(true)
  expect(sent()).toEqual([1, 2, 3])
  requests.onReply({ sequence: '2' })
  expect(sent()).toEqual([4])
})

test('a put goes out when the delete before it is aborted', async () => {
  const { put, remove, sent } = fixture()
  const abort = new AbortController()
  const removed = remove('job/', 'job0', { signal: abort.signal })
  put('job/1')
  expect(sent()).toEqual([1])
  abort.abort(new Error('given up'))
  await expect(removed).rejects.toThrow('given up')
  expect(sent()).toEqual([2])
})

test.each([
  ['E_PROPOSAL_DROPPED', [0, 25, 50]],
  ['E_UNCERTAIN', [0, 25, 50]],
  ['E_UNAVAILABLE', [25, 50, 100]],
])('a write that is refused with %s is sent again after %j ms', (code, waitsMs) => {
  const { requests, put, sent, delaysMs } = fixture()
  put('job/1')
  const waited = waitsMs.map(() => {
    expect(sent()).toEqual([1])
    requests.onReply({ sequence: '1', error: { code, retryable: true } })
    return delaysMs.at(-1)
  })
  expect(waited).toEqual(waitsMs)
})
