import type { MethodDefinition } from '@grpc/grpc-js'
import type { MethodOf, RequestOf, ResponseOf, ServiceName } from '@keeper/proto'
import { type ApplyHeader, type PublishResult__Output, services } from '@keeper/proto'
import { errorKinds } from '../../../keeper/src/base/errors.js'
import { pieces } from '../../../keeper/src/client/send-tree.js'
import { tree } from '../../../keeper/src/compiler/testing/tree.js'
import { KeeperClientError } from '../../../sdk/src/errors.js'
import { pick } from '../swarm.js'
import type { Fleet } from './fleet.js'
import type { Call } from './keeper.js'

/** Path → text. */
export type Files = Readonly<Record<string, string>>

/** A keeper that halts says why; another one may answer. */
const keeperFaults: ReadonlySet<string> = new Set(['E_DISK', 'E_HALTED', 'E_STOPPED'])

/** A client of the gRPC port. Like the command line, it repeats a request under one id until a keeper answers. */
export class Operator {
  readonly #fleet: Fleet
  readonly #name: string
  #requests = 0
  token: string | undefined
  /** A call that takes longer is sent to another keeper. */
  timeoutMs = 3_000
  /** The keepers that it asks. Default: all. */
  endpoints: readonly string[] | undefined

  constructor(fleet: Fleet, name: string, token?: string) {
    this.#fleet = fleet
    this.#name = name
    this.token = token
  }

  /** Resolves with all answers. Rejects with the keepers' refusal. */
  async call<Service extends ServiceName, Method extends MethodOf<Service>>(
    name: Service,
    method: Method,
    ...messages: RequestOf<Service, Method>[]
  ): Promise<ResponseOf<Service, Method>[]> {
    const { time, random, trace } = this.#fleet.keepers
    const service = services[name]
    const codec = service[method] as MethodDefinition<object, object>
    const requestId = `${this.#name}-request-${++this.#requests}`
    trace.note(`${this.#name} calls ${method} ${JSON.stringify(messages[0])}`)
    for (; ; await time.sleep(50 + random.below(200))) {
      const requests = messages.map((message) => codec.requestDeserialize(codec.requestSerialize(message)))
      const outcome = await this.#callOnce({
        service,
        path: codec.path,
        method,
        requests,
        requestId,
        token: this.token,
      })
      if (outcome instanceof Error) {
        trace.note(`${this.#name} gets for ${method}: ${outcome.message}`)
        if (!mayRepeat(outcome)) throw outcome
      } else if (outcome) {
        const encoded = outcome.map((answer) => codec.responseSerialize(answer))
        for (const bytes of encoded) this.#fleet.onDelivery(undefined, bytes)
        return encoded.map((bytes) => codec.responseDeserialize(bytes) as ResponseOf<Service, Method>)
      }
    }
  }

  /** `keeper apply`. Rejects when the files are refused. */
  async apply(files: Files, header: ApplyHeader = {}): Promise<PublishResult__Output> {
    const sent = tree(files).files.flatMap((file) => [...pieces(file)].map((piece) => ({ file: piece })))
    const first = { header: { source: 'git', author: this.#name, ...header } }
    const [answer] = await this.call('configs', 'Apply', first, ...sent)
    const result = answer?.result
    if (result?.ok) return result
    const places = result?.diagnostics.map(({ file, line, message }) => `${file}:${line}: ${message}`)
    throw new KeeperClientError(result?.status?.code ?? 'E_INTERNAL', `${result?.status?.message} ${places}`)
  }

  /** Undefined: no answer came. */
  #callOnce(call: Call): Promise<object[] | Error | undefined> {
    const { time, random } = this.#fleet.keepers
    const { process, keeper } = this.#fleet.keeperAt(pick(random, this.endpoints ?? this.#fleet.endpoints))
    if (!keeper) return Promise.resolve(undefined)
    const life = process?.owner
    const gone = new AbortController()
    return new Promise((resolve) => {
      const answer = (outcome: object[] | Error): unknown => time.after(random.unit() * 2, () => resolve(outcome), life)
      const onRead = (): void => {
        life?.loop?.spend('call')
        keeper.call(call, gone.signal).then(answer, answer)
      }
      // Each call has a connection of its own, which waits behind those of a crowd.
      if (life?.loop) time.after(random.unit() * 2, () => keeper.enqueue({ onRead }))
      else time.after(random.unit() * 2, onRead, life)
      time.after(this.timeoutMs, () => resolve(undefined))
      time.after(this.timeoutMs, () => gone.abort(), life)
    })
  }
}

function mayRepeat(error: Error): boolean {
  const { code = '' } = error as { code?: string }
  // A conflict may last until the operator does something else.
  if (code === 'E_CONFLICT') return false
  return keeperFaults.has(code) || (errorKinds as Record<string, { retry?: boolean }>)[code]?.retry === true
}
