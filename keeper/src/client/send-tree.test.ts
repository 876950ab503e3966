import { expect, test } from 'vitest'
import { type ErrorCode, KeeperError } from '../base/errors.js'
import type { CommandClient } from './lazy-client.js'
import { sendTree } from './send-tree.js'
import type { StreamCall } from './streams.js'

const tree = { files: [], problems: [] }
const failure = (code: ErrorCode) => new KeeperError(code, 'no keeper answers at a:7400')

/** What each call in turn comes to: it cannot be begun, or begins to answer and fails, or answers. */
type Call = { readonly refused: ErrorCode } | { readonly broken: ErrorCode } | { readonly answers: readonly string[] }

async function asked(calls: readonly Call[]) {
  const said: string[] = []
  const ids: (string | undefined)[] = []
  const stream = async (_service: string, _method: string, requestId?: string) => {
    const call = calls[ids.length]
    ids.push(requestId)
    if (!call || 'refused' in call) throw failure(call?.refused ?? 'E_INTERNAL')
    return {
      write: async () => {},
      end: () => {},
      cancel: () => {},
      async *[Symbol.asyncIterator]() {
        yield 'a first answer'
        if ('broken' in call) throw failure(call.broken)
        yield* call.answers
      },
    } as unknown as StreamCall<never, never>
  }
  const context = {
    client: { stream } as unknown as CommandClient,
    notify: (event) => event.kind === 'retrying' && said.push(event.error.code),
    signal: new AbortController().signal,
  }
  const outcome = await sendTree(context, (id) => context.client.stream('configs', 'Apply', id), {}, tree).catch(
    (error: KeeperError) => error.code,
  )
  return { outcome, ids, said: said.join('') }
}

test('after a keeper dies the others get the same request under the same id, until one answers', async () => {
  const calls: Call[] = [
    { broken: 'E_CONNECTION' },
    { refused: 'E_CONNECTION' },
    { broken: 'E_UNAVAILABLE' },
    { answers: ['done'] },
  ]
  const { outcome, ids, said } = await asked(calls)
  expect(outcome).toEqual(['a first answer', 'done'])
  expect(ids).toHaveLength(4)
  expect(new Set(ids).size).toBe(1)
  expect(ids[0]).toMatch(/^[\w-]{36}$/)
  expect(said).toBe('E_CONNECTION')
})

test('a request that reached no keeper, or was refused, is not sent again', async () => {
  const silent = await asked([{ refused: 'E_CONNECTION' }, { answers: ['done'] }])
  expect(silent).toMatchObject({ outcome: 'E_CONNECTION', ids: [expect.any(String)], said: '' })
  const refusing = await asked([{ broken: 'E_TOO_LARGE' }, { answers: ['done'] }])
  expect(refusing).toMatchObject({ outcome: 'E_TOO_LARGE', ids: [expect.any(String)], said: '' })
})

test.each(['before', 'during'])('a signal %s the call cancels it, and does not blame the keeper', async (when) => {
  const abort = new AbortController()
  let cancel = () => {}
  const cancelled = new Promise<void>((resolve) => {
    cancel = resolve
  })
  const stream = {
    write: async () => {},
    end: () => {},
    cancel,
    async *[Symbol.asyncIterator]() {
      abort.abort()
      await cancelled
      yield* []
    },
  }
  if (when === 'before') abort.abort()
  const sent = sendTree({ notify: () => {}, signal: abort.signal }, async () => stream, {}, tree)
  await expect(sent).rejects.toMatchObject({ code: 'E_INTERRUPTED' })
})
