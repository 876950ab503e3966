import { Keeper, KeeperClientError, silentLogger } from '@keeper/sdk'
import { expect } from 'vitest'
import { startTestServer } from '../../keeper/src/features/control/testing/test-server.js'
import { grpcTransport } from '../../sdk/src/edge/grpc-transport.js'
import { noStore } from '../../sdk/src/edge/last-good-store.js'
import { systemRuntime } from '../../sdk/src/edge/system-runtime.js'
import { join } from '../../sdk/src/join.js'
import { resolveOptions } from '../../sdk/src/options.js'
import type { ClientStream, StreamEvents, Transport } from '../../sdk/src/transport.js'
import { keeperCommand } from '../harness/command-line.js'
import { shortTtlMs } from '../harness/short-timings.js'
import { eventually } from './contract.js'
import { type OpenSubject, placeOf } from './subject.js'

/** A real keeper with a config directory. Processes reach it by gRPC, and an operator by the command line. */
export const openReal: OpenSubject = async (configs) => {
  const files = Object.entries(configs).map(([name, value]) => [`${name}.json`, `${JSON.stringify(value)}\n`])
  const server = await startTestServer(Object.fromEntries(files))
  const runtime = systemRuntime()
  const cables = new Map<Keeper, Cable>()
  const operate = async (verb: string, { self }: Keeper): Promise<void> => {
    const ended = await keeperCommand([verb, `${self.role}/${self.name}`], { KEEPER_ENDPOINTS: server.client })
    expect(ended, ended.stderr).toMatchObject({ code: 0 })
  }
  return {
    get shortTtlMs() {
      return shortTtlMs()
    },
    async join(role, instance, options) {
      const given = {
        ...placeOf(role, instance),
        endpoints: [server.client],
        logger: silentLogger,
        profiling: false,
        ...options,
      }
      const cable = new Cable()
      const parts = await join(resolveOptions(given, {}), { runtime, transport: cable, store: noStore })
      // The compiler reads `@keeper/sdk` from its build, and takes these classes for others.
      const keeper = new Keeper(parts as never)
      cables.set(keeper, cable)
      return keeper
    },
    async publish(name, value) {
      const before = server.record('config', name)
      server.write(`${name}.json`, `${JSON.stringify(value)}\n`)
      await eventually(() => expect(server.record('config', name)).not.toEqual(before))
    },
    stop: (keeper) => operate('stop', keeper),
    start: (keeper) => operate('start', keeper),
    disconnect: async (keeper) => cables.get(keeper)?.pull(),
    async reconnect(keeper) {
      cables.get(keeper)?.plugIn()
      await eventually(() => expect(keeper.status.state).not.toBe('away'))
    },
    async close() {
      await Promise.all([...cables.keys()].map((keeper) => keeper.leave()))
      runtime.close()
      await server.close()
    },
  }
}

/** The network of one process. A proxy would not do, because the SDK learns the keeper's own address. */
class Cable implements Transport {
  readonly #transport = grpcTransport(undefined, {})
  #isPulled = false
  #break = (): void => {}

  open(endpoint: string, events: StreamEvents): ClientStream {
    const stream = this.#transport.open(endpoint, events)
    this.#break = () => {
      stream.cancel()
      events.onClosed(new KeeperClientError('E_CONNECTION', 'the cable is pulled'))
    }
    if (!this.#isPulled) return stream
    stream.cancel()
    setImmediate(this.#break)
    return stream
  }

  pull(): void {
    this.#isPulled = true
    this.#break()
  }

  plugIn(): void {
    this.#isPulled = false
  }
}
