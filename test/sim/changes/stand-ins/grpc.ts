/** As much of gRPC as the client of the command line uses. An endpoint is `SITE.` and that of a simulated keeper. */

import { status as codes, connectivityState, Metadata, type ServiceDefinition } from '@grpc/grpc-js'
import { services, status } from '@keeper/proto'
import { REQUEST_ID } from '../../../../keeper/src/session/grpc/calls.js'
import { ERROR_TRAILER } from '../../../../keeper/src/session/grpc/wire-status.js'
import type { KeeperClientError } from '../../../../sdk/src/errors.js'
import type { Fleet } from '../../fleet/fleet.js'
import { newRequestId } from './machine.js'
import { present } from './present.js'

export { channelSecurity } from '@keeper/proto'
export { connectivityState, Metadata, services }
export const tlsTrouble = async (): Promise<undefined> => undefined

const LATENCY_MS = 1
/** A client notices within this time that its keeper has died. */
const RESET_MS = 500

const methods = new Map(
  Object.values<ServiceDefinition>(services).flatMap((service) =>
    Object.entries(service).map(([method, codec]) => [codec.path, { service, method, codec }] as const),
  ),
)

const failure = (code: number, metadata = new Metadata()): Error =>
  Object.assign(new Error(codes[code]), { code, details: '', metadata })

function refusal({ code, message, details }: KeeperClientError): Error {
  const metadata = new Metadata()
  metadata.set(ERROR_TRAILER, Buffer.from(status.encode({ code, message, detailsJson: JSON.stringify(details ?? {}) })))
  return failure(codes.UNKNOWN, metadata)
}

/** One call. The keeper gets its requests together, at `end`. */
class Call {
  readonly #answers: (object | Error | 'end')[] = []
  #wake = (): void => {}
  readonly #requests: object[] = []
  readonly #over = new AbortController()
  readonly #client: Client
  readonly #path: string
  readonly #requestId: string

  constructor(client: Client, path: string, metadata: Metadata) {
    this.#client = client
    this.#path = path
    this.#requestId = String(metadata.get(REQUEST_ID)[0] ?? newRequestId())
    client.calls.add(this)
  }

  write(request: object, done?: () => void): this {
    this.#requests.push(request)
    done?.()
    return this
  }

  end(): this {
    const { clock, computer } = present.caller()
    const { time } = computer.fleet.keepers
    const { keeper, process } = this.#client.peer
    const [life, path, found] = [process?.owner, this.#path, methods.get(this.#path)]
    if (!keeper || !found) return this.close(failure(codes.UNAVAILABLE))
    const { service, method, codec } = found
    const requests = this.#requests.map((one) => codec.requestDeserialize(codec.requestSerialize(one)))
    const back = (arrive: () => void): unknown => life?.dead || clock.setTimer(LATENCY_MS, arrive)
    const onAnswer = (answer: object): void => {
      const bytes = codec.responseSerialize(answer)
      back(() => this.#arrive(codec.responseDeserialize(bytes)))
    }
    const call = { service, path, method, requests, requestId: this.#requestId, token: undefined, onAnswer }
    const serve = (): unknown =>
      keeper.call(call, this.#over.signal).then(
        (answers) => {
          answers.forEach(onAnswer)
          back(() => this.close())
        },
        (error) => back(() => this.close(refusal(error))),
      )
    time.after(LATENCY_MS, () => this.#over.signal.aborted || serve(), life)
    const watch = setInterval(() => life?.dead && this.close(failure(codes.UNAVAILABLE)), RESET_MS)
    this.#over.signal.addEventListener('abort', () => clearInterval(watch))
    return this
  }

  close(error?: Error): this {
    this.#client.calls.delete(this)
    this.#arrive(error ?? 'end')
    this.#over.abort('closed')
    return this
  }

  cancel(): void {
    this.close(failure(codes.CANCELLED))
  }

  getPeer(): string {
    return this.#client.endpoint
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<object> {
    for (let next = this.#answers.shift(); next !== 'end'; next = this.#answers.shift()) {
      if (next instanceof Error) throw next
      if (next) yield next
      else
        await new Promise<void>((resolve) => {
          this.#wake = resolve
        })
    }
  }

  #arrive(answer: object | Error | 'end'): void {
    this.#answers.push(answer)
    this.#wake()
  }
}

export class Client {
  readonly endpoint: string
  readonly calls = new Set<Call>()

  constructor(endpoint: string) {
    this.endpoint = endpoint
  }

  get peer(): Partial<ReturnType<Fleet['keeperAt']>> {
    const [site = '', endpoint = ''] = this.endpoint.split('.')
    return present.fleets.get(site)?.keeperAt(endpoint) ?? {}
  }

  getChannel(): object {
    const { READY, TRANSIENT_FAILURE } = connectivityState
    return { getConnectivityState: () => (this.peer.keeper ? READY : TRANSIENT_FAILURE) }
  }

  waitForReady(deadline: number, done: (error?: Error) => void): void {
    if (this.peer.keeper) done()
    else if (Date.now() >= deadline) done(failure(codes.DEADLINE_EXCEEDED))
    else setTimeout(() => this.waitForReady(deadline, done), RESET_MS)
  }

  makeBidiStreamRequest(path: string, _encode: unknown, _decode: unknown, metadata: Metadata): Call {
    return new Call(this, path, metadata)
  }

  makeServerStreamRequest(path: string, _encode: unknown, _decode: unknown, request: object, metadata: Metadata): Call {
    return new Call(this, path, metadata).write(request).end()
  }

  makeUnaryRequest(
    path: string,
    encode: unknown,
    decode: unknown,
    request: object,
    metadata: Metadata,
    { deadline }: { readonly deadline: number },
    done: (error: unknown, answer?: object) => void,
  ): void {
    const call = this.makeServerStreamRequest(path, encode, decode, request, metadata)
    const timer = setTimeout(() => call.close(failure(codes.DEADLINE_EXCEEDED)), deadline - Date.now())
    call[Symbol.asyncIterator]()
      .next()
      .finally(() => clearTimeout(timer))
      .then(({ value }) => done(null, value), done)
  }

  close(): void {
    for (const call of this.calls) call.cancel()
  }
}
