import { join } from 'node:path'
import type { Keeper } from '../../../sdk/src/keeper.js'
import type { Usage } from '../../../sdk/src/telemetry/sampler.js'
import type { Transport } from '../../../sdk/src/transport.js'
import { configName } from '../clients/room.js'
import type { Counts, CrowdSpec, Sessions } from './messages.js'

type Sdk = typeof import('../../../sdk/src/join.js') &
  typeof import('../../../sdk/src/keeper.js') &
  typeof import('../../../sdk/src/options.js') &
  typeof import('../../../sdk/src/logger.js') &
  typeof import('../../../sdk/src/edge/grpc-transport.js') &
  typeof import('../../../sdk/src/edge/last-good-store.js') &
  typeof import('../../../sdk/src/edge/process-usage.js') &
  typeof import('../../../sdk/src/edge/system-runtime.js')

const modules = [
  ...['join', 'keeper', 'options', 'logger'],
  ...['grpc-transport', 'last-good-store', 'process-usage', 'system-runtime'].map((name) => `edge/${name}`),
]

const usageEveryMs = 1_000

/**
 * Sessions of the Node SDK of `spec.tree`, put together as `Keeper.join` does it, with two differences. The transport is watched.
 * All sessions share one meter of the process, because a sample for each would read the process' usage thousands of times.
 */
export async function keeperSessions({ tree, endpoints, ca }: CrowdSpec, counts: Counts): Promise<Sessions> {
  const parts = await Promise.all(modules.map((name) => import(join(tree, 'sdk/dist', `${name}.js`))))
  const sdk: Sdk = Object.assign({}, ...parts)
  const meter = sdk.processUsage()
  let usage: Usage = meter.take()
  setInterval(() => {
    usage = meter.take()
  }, usageEveryMs)
  const joined: Keeper[] = []
  const back = new Set<number>()

  function watched(transport: Transport, index: number): Transport {
    const seen = new Set<string>()
    let wasWelcomed = false
    const welcomed = (resumed: boolean) => {
      counts.lastWelcomeAt = Date.now()
      if (wasWelcomed && !resumed) counts.lost++
      if (wasWelcomed && !back.has(index)) {
        back.add(index)
        counts.backAt.push(Date.now())
      }
      wasWelcomed = true
    }
    return {
      open(endpoint, events) {
        counts.connections++
        const stream = transport.open(endpoint, {
          ...events,
          onFrame(frame) {
            if (frame.welcome) welcomed(frame.welcome.resumed)
            for (const { name, revision } of frame.push?.changes ?? []) {
              if (seen.has(`${name}@${revision}`)) counts.sentTwice = (counts.sentTwice ?? 0) + 1
              seen.add(`${name}@${revision}`)
            }
            events.onFrame(frame)
          },
        })
        const send = stream.send.bind(stream)
        stream.send = (frame) => {
          if (frame.hello) counts.hellos++
          send(frame)
        }
        return stream
      },
    }
  }

  return {
    async join(index) {
      const identity = { cluster: 'push', role: 'room', instance: `room-${index}` }
      const given = { ...identity, endpoints, logger: sdk.silentLogger, ...(ca && { tls: { ca } }) }
      const options = sdk.resolveOptions(given, {})
      const transport = watched(sdk.grpcTransport(options.tls, options.token, options.endpoints), index)
      const standsOn = { runtime: sdk.systemRuntime(), transport, store: sdk.noStore, takeUsage: () => usage }
      const keeper = new sdk.Keeper(await sdk.join(options, standsOn))
      try {
        const config = await keeper.config(configName)
        config.onUpdate(() => {
          counts.updated++
          counts.lastValueAt = Date.now()
        })
        await new Promise<void>((start) => keeper.run({ start: () => start() }))
      } catch (error) {
        void keeper.leave()
        throw error
      }
      joined.push(keeper)
    },
    endpoints: () => joined.flatMap(({ status }) => (status.state === 'live' ? [status.endpoint] : [])),
    mark: () => back.clear(),
  }
}
