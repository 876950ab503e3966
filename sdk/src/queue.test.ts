import { describe, expect, test } from 'vitest'
import { Backoff } from './core/backoff.js'
import { noStore } from './edge/last-good-store.js'
import { KeeperClientError } from './errors.js'
import { join } from './join.js'
import { Keeper } from './keeper.js'
import { limits } from './limits.js'
import { silentLogger } from './logger.js'
import { resolveOptions } from './options.js'
import { VirtualRuntime } from './testing/virtual-runtime.js'

/** A process that joins three keepers. Their kernels take each connection, and the test does the rest. */
async function joining(given = {}, isBacklogFull = false) {
  const runtime = new VirtualRuntime()
  const [dials, lines, down] = [[], [], new Set()]
  const open = (endpoint, events) => {
    const dial = { endpoint, events, hellos: 0, isOpen: !down.has(endpoint) }
    dials.push(dial)
    runtime.defer(() =>
      dial.isOpen
        ? isBacklogFull || events.onConnected()
        : events.onClosed(new KeeperClientError('E_CONNECTION', 'refused')),
    )
    const close = () => {
      dial.isOpen = false
    }
    const send = ({ hello }) => {
      if (hello) dial.hellos++
    }
    return { send, end: close, cancel: close }
  }
  const logger = { ...silentLogger, warn: (_fields, line) => lines.push(line) }
  const about = { cluster: 'push', role: 'room', instance: 'a', endpoints: ['a:1', 'b:1', 'c:1'], logger, ...given }
  const process = { runtime, dials, lines, down, outcome: undefined }
  const settle = (outcome) => {
    process.outcome = outcome
  }
  process.joined = join(resolveOptions(about, {}), { runtime, transport: { open }, store: noStore })
  process.joined.then(() => settle('live'), settle)
  await runtime.settle()
  return process
}

const queued = { queued: { ahead: 900, nextWithinMs: 5_000 } }
const session = { sessionId: '7', sessionSecret: Buffer.alloc(16), clusterId: 'c1', storeEpoch: '1', serves: '63' }
const welcome = {
  welcome: {
    ...session,
    endpoints: [],
    refused: [],
    current: [],
    absent: [],
    selectors: [],
    revision: '1',
    storeEpoch: '1',
    ttlMs: 15_000,
  },
}

describe('a process whose hello is queued', () => {
  test('keeps its place and does not fail while the queue moves', async () => {
    const process = await joining()
    const { events } = process.dials[0]
    events.onReached()
    for (let seconds = 0; seconds < 120; seconds += 2) {
      events.onFrame(queued)
      await process.runtime.advance(2_000)
    }
    events.onFrame(welcome)
    await process.runtime.settle()
    expect([process.outcome, process.dials.map(({ hellos }) => hellos)]).toEqual(['live', [1]])
    expect(process.lines[0]).toMatch(/still joining after 5 s, waiting for [abc]:1/)
  })

  test('does not leave its busy keeper after a short silence', async () => {
    const { dials, runtime, ...process } = await joining()
    dials[0].events.onReached()
    dials[0].events.onFrame(queued)
    dials[0].events.onFrame({ welcome: { ...welcome.welcome, silenceMs: 600 } })
    await runtime.settle()
    new Keeper(await process.joined).kv.get('a').catch(() => {})
    await runtime.advance(2_500)
    expect(dials.map(({ isOpen }) => isOpen)).toEqual([true])
  })

  test('waits for its first config while it queues again, and 10 s from then on', async () => {
    const { dials, runtime, joined } = await joining()
    dials[0].events.onFrame(welcome)
    let failure
    new Keeper(await joined).config('push/room').catch((error) => {
      failure = error
    })
    dials[0].events.onClosed(new KeeperClientError('E_CONNECTION', 'reset'))
    await runtime.advance(1_000)
    for (let seconds = 0; seconds < 20; seconds += 2) {
      dials[1].events.onFrame(queued)
      await runtime.advance(2_000)
    }
    dials[1].events.onFrame({ welcome: { ...welcome.welcome, ttlMs: 60_000, absent: ['push/room'] } })
    await runtime.advance(9_000)
    expect(failure).toBeUndefined()
    await runtime.advance(1_100)
    expect(failure).toMatchObject({ code: 'E_NOT_FOUND' })
  })

  test('leaves a keeper that is stuck', async () => {
    const { dials, runtime } = await joining()
    dials[0].events.onReached()
    dials[0].events.onFrame(queued)
    await runtime.advance(5_300)
    expect(dials.map(({ isOpen }) => isOpen)).toEqual([false, true])
  })

  test('fails in time if it was given a time', async () => {
    const process = await joining({ joinTimeoutMs: 1_500 })
    process.dials[0].events.onFrame(queued)
    await process.runtime.advance(1_500)
    expect(process.outcome).toMatchObject({ code: 'E_CONNECTION' })
  })
})

describe('a process whose connection is not accepted', () => {
  test('keeps it, dials the others beside it, and greets none of them while it is first', async () => {
    const process = await joining()
    const { dials, runtime } = process
    await runtime.advance(12_000)
    expect(new Set(dials.map(({ endpoint }) => endpoint)).size).toBe(3)
    dials[0].events.onReached()
    dials[0].events.onFrame(welcome)
    await runtime.settle()
    expect(process.outcome).toBe('live')
    expect(dials.map(({ hellos, isOpen }) => `${hellos} ${isOpen}`)).toEqual(['1 true', '0 false', '0 false'])
  })

  test('leaves a keeper that hangs for another that answers', async () => {
    const { dials, runtime } = await joining()
    await runtime.advance(limits.connectFirstTimeoutMs)
    dials[1].events.onReached()
    expect(dials.map(({ hellos, isOpen }) => `${hellos} ${isOpen}`)).toEqual(['1 false', '1 true'])
  })

  test('tries the keepers that were down again', async () => {
    const { dials, down, runtime } = await joining()
    for (const endpoint of ['a:1', 'b:1', 'c:1']) down.add(endpoint)
    await runtime.advance(12_000)
    down.clear()
    await runtime.advance(4_000)
    expect(dials.filter(({ isOpen }) => isOpen).length).toBeGreaterThan(1)
  })

  test('does not fail while the backlogs of all keepers are full, but in the end', async () => {
    const process = await joining({}, true)
    await process.runtime.advance(limits.backlogMsMax)
    expect(process.outcome).toBeUndefined()
    await process.runtime.advance(limits.joinTimeoutMs + 1_000)
    expect(process.outcome).toMatchObject({ code: 'E_CONNECTION' })
  })

  test('keeps its first connection while a slow keeper works off a crowd, and fails in the end if all hang', async () => {
    const process = await joining()
    await process.runtime.advance(limits.handshakeMsMax - 1_000)
    expect(process.dials[0].isOpen).toBe(true)
    await process.runtime.advance(1_000)
    expect(process.outcome).toBeUndefined()
    await process.runtime.advance(limits.joinTimeoutMs + 1_000)
    expect(process.outcome).toMatchObject({ code: 'E_CONNECTION', message: expect.stringContaining('does not answer') })
    expect(process.dials.filter(({ isOpen }) => isOpen)).toEqual([])
  })
})

test('a process whose hellos get no answer at first does not fail', async () => {
  const process = await joining()
  let reached = 0
  for (let ms = 0; ms < 12_000; ms += 100) {
    for (; reached < process.dials.length; reached++) process.dials[reached].events.onReached()
    await process.runtime.advance(100)
  }
  expect([process.outcome, process.dials.length > 2]).toEqual([undefined, true])
})

test('a process that every keeper turns away fails after the default time', async () => {
  const process = await joining()
  for (let ms = 0; ms < limits.joinTimeoutMs; ms += 100) {
    const dial = process.dials.find(({ isOpen }) => isOpen)
    dial?.events.onReached()
    dial?.events.onFrame({ goodbye: { status: { code: 'E_TOO_MANY', message: 'full' }, endpoints: [] } })
    await process.runtime.advance(100)
  }
  expect(process.outcome).toMatchObject({ code: 'E_CONNECTION', message: expect.stringContaining('full') })
})

test('a process with a short TTL dials often enough to keep its session when the keepers return', () => {
  const backoff = new Backoff(() => 1)
  backoff.setTtl(3_000)
  expect(Math.max(...Array.from({ length: 20 }, () => backoff.next()))).toBeLessThan(1_000)
})
