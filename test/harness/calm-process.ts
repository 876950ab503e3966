import type { JoinOptions } from '@keeper/sdk'
import { grpcTransport } from '../../sdk/dist/edge/grpc-transport.js'
import { noStore } from '../../sdk/dist/edge/last-good-store.js'
import { processUsage } from '../../sdk/dist/edge/process-usage.js'
import { systemRuntime } from '../../sdk/dist/edge/system-runtime.js'
import { join } from '../../sdk/dist/join.js'
import { Keeper } from '../../sdk/dist/keeper.js'
import { resolveOptions } from '../../sdk/dist/options.js'

/**
 * Joins as a process that reports no lag. On a busy machine the test's own event loop lags, and the keepers
 * would rightly call such a process slow and suspect the last change. It keeps no last good values.
 */
export async function joinCalmly(given: JoinOptions): Promise<Keeper> {
  const options = resolveOptions(given, process.env)
  const runtime = systemRuntime()
  const transport = grpcTransport(options.tls, options.token, options.endpoints)
  const usage = processUsage()
  const takeUsage = () => ({ ...usage.take(), lagMs: 0, stallMs: 0 })
  const parts = await join(options, { runtime, transport, store: noStore, takeUsage })
  const close = () => {
    usage.close()
    runtime.close()
  }
  return new Keeper({ ...parts, end: () => parts.end().finally(close) })
}
