import { inspect } from 'node:util'
import { expect, test } from 'vitest'
import { noStore } from '../edge/last-good-store.js'
import { join } from '../join.js'
import { Keeper } from '../keeper.js'
import { limits } from '../limits.js'
import { resolveOptions } from '../options.js'
import { memoryTransport, type Peer } from '../testing/memory-transport.js'
import { changeOf } from '../testing/scripted-keeper.js'
import { VirtualRuntime } from '../testing/virtual-runtime.js'

const [former, next] = ['Zq81 mXw4"Tr7Lp0Vb', 'Hd55kNe2Yc9Gs3Ju']

/** A process with a config whose URL has a password. `printed` is what a logger that prints all fields shows. */
async function started(validate?: (url: string) => void) {
  const runtime = Object.assign(new VirtualRuntime(), { defer: queueMicrotask })
  const printed: string[] = []
  const write = (fields: object, message: string): void => void printed.push(`${message} ${inspect(fields)}`)
  const options = resolveOptions({ cluster: 'a', role: 'b', instance: 'c', logger: { info: write, warn: write } }, {})
  let stream: Peer | undefined
  const accept = (peer: Peer) => {
    stream = peer
    const times = { ttlMs: 9_000, heartbeatIntervalMs: 3_000 }
    peer.send({ welcome: { clusterId: 'c1', storeEpoch: 1, sessionId: '1', serves: 63, ...times } })
    return { onFrame() {}, onClosed() {} }
  }
  const transport = memoryTransport(accept, runtime.defer)
  const keeper = new Keeper(await join(options, { runtime, transport, store: noStore }))
  const push = (revision: number, password: string, shortSecrets: string[] = []): Promise<void> => {
    const change = { ...changeOf('a/b', revision, `redis://:${password}@db`), secret: true, shortSecrets }
    stream?.send({ push: { storeEpoch: 1, revision, changes: [change] } })
    return runtime.settle()
  }
  const [config] = await Promise.all([keeper.config<string>('a/b', { ...(validate && { validate }) }), push(1, former)])
  return { keeper, config, push, printed, runtime }
}

test('the error of a validator is logged without the secret', async () => {
  const { push, printed } = await started((url) => {
    if (url.includes(next)) throw new Error(`the password ${next} is too weak`)
  })
  await push(2, next)
  expect(printed).toEqual([expect.stringMatching(/^config r2 rejected: a\/b: the password \*\*\* is too weak /)])
  expect(printed.join()).not.toContain('Hd55')
})

test('the error of a callback is logged without the former secret, also where it was cut', async () => {
  const { config, push, printed } = await started()
  config.onUpdate((_url, previous) => {
    throw new Error(`${`cannot close ${JSON.stringify(previous)}`.padEnd(limits.reasonBytesMax - 4)}${next}`)
  })
  await push(2, next)
  expect(printed).toEqual([expect.stringMatching(/^config r2 failed: cannot close "\*\*\*" /)])
  expect(printed.join()).not.toMatch(/Zq81|Tr7L|Hd55/)
})

test('a short secret inside a longer string is masked, also once it is replaced', async () => {
  const { push, printed } = await started((url) => {
    if (!url.includes(former)) throw new Error('neither a!7 nor 4711 is 47110')
  })
  await push(2, 'a!7', ['a!7'])
  await push(3, 'pin4711', ['4711'])
  expect(printed.at(-1)).toMatch(/^config r3 rejected: a\/b: neither \*\*\* nor \*\*\* is 47110 /)
})

test('the error with which `config` rejects has no secret', async () => {
  const { keeper } = await started()
  const validate = (url: unknown): void => {
    throw new Error(`cannot use ${url}`)
  }
  const error: unknown = await keeper.config('a/b', { validate }).catch((thrown: unknown) => thrown)
  expect(error).toMatchObject({ code: 'E_REJECTED', message: 'a/b: cannot use ***' })
  expect(inspect(error)).not.toMatch(/Zq81|Tr7L/)
})

test('a logged error keeps its frames, and loses its cause and properties', async () => {
  const { keeper, config, printed, runtime } = await started()
  keeper.onConnection(() => {
    throw Object.assign(new Error(`no ${config.value}`, { cause: config.value }), { input: config.value })
  })
  void keeper.leave()
  await runtime.settle()
  expect(printed).toEqual([expect.stringMatching(/^a connection callback failed: no \*\*\* .*masking-logger.test/s)])
  expect(printed.join()).not.toMatch(/Zq81|Tr7L/)
})
