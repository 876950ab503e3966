import { expect, test } from 'vitest'
import { type ErrorCode, KeeperError } from '../base/errors.js'
import type { CommandClient } from './lazy-client.js'
import { followStream } from './repeating.js'
import { withRetries } from './retry.js'
import type { StreamCall } from './streams.js'

const failure = (code: ErrorCode) => new KeeperError(code, 'gone')

test('when no keeper says what became of a request in time, its outcome is uncertain', async () => {
  const lost = async (reached: () => void) => {
    reached()
    throw failure('E_CONNECTION')
  }
  await expect(withRetries(lost, { retryForMs: 0 })).rejects.toMatchObject({ code: 'E_UNCERTAIN' })
})

test('a request that no leader ever took fails as that, not as uncertain', async () => {
  const dropped = async (reached: () => void) => {
    reached()
    throw failure('E_PROPOSAL_DROPPED')
  }
  await expect(withRetries(dropped, { retryForMs: 0 })).rejects.toMatchObject({ code: 'E_PROPOSAL_DROPPED' })
})

/** Streams that each give these answers and then fail or end. */
function followed(streams: readonly { readonly answers: readonly number[]; readonly error?: ErrorCode }[]) {
  const asked: object[] = []
  const watch = async (_service: string, _method: string, request: object) => {
    const stream = streams[asked.length]
    asked.push(request)
    if (!stream) throw failure('E_NOT_FOUND')
    return {
      cancel: () => {},
      async *[Symbol.asyncIterator]() {
        yield* stream.answers
        if (stream.error) throw failure(stream.error)
      },
    } as unknown as StreamCall<never, never>
  }
  const context = {
    client: { watch } as unknown as CommandClient,
    notify: () => {},
    signal: new AbortController().signal,
  }
  return { context, asked }
}

test('a stream goes on at another keeper from where it was, after an error and after an end', async () => {
  const { context, asked } = followed([
    { answers: [1, 2], error: 'E_CONNECTION' },
    { answers: [], error: 'E_UNAVAILABLE' },
    { answers: [3] },
    { answers: [4, 5] },
  ])
  let from = 0
  const seen: number[] = []
  for await (const answer of followStream<number>(context, 'kv', 'Watch', () => ({ from }))) {
    seen.push(answer)
    from = answer
    if (answer === 4) break
  }
  expect(seen).toEqual([1, 2, 3, 4])
  expect(asked).toEqual([{ from: 0 }, { from: 2 }, { from: 2 }, { from: 3 }])
})

test('a stream ends with an error that another keeper would give, too', async () => {
  const { context } = followed([{ answers: [1], error: 'E_STORE_EPOCH' }, { answers: [2] }])
  const seen: number[] = []
  const all = async () => {
    for await (const answer of followStream<number>(context, 'kv', 'Watch', () => ({}))) seen.push(answer)
  }
  await expect(all()).rejects.toMatchObject({ code: 'E_STORE_EPOCH' })
  expect(seen).toEqual([1])
})
