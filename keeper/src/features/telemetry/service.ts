import { type TelemetryHandlers, toSafe } from '@keeper/proto'
import { limits } from '../../base/limits.js'
import { readRecord } from '../../model/read.js'
import { DEFAULT_NAMESPACE, recordKey } from '../../model/records.js'
import { selectLive } from '../../model/selector.js'
import { Writes } from '../../model/writes.js'
import { proposeBody } from '../../node/writes/propose.js'
import type { Calls } from '../../session/grpc/calls.js'
import type { Platform } from '../feature.js'
import { switchedOff } from './captures.js'
import type { Profiles } from './profiles.js'
import type { Samples } from './samples.js'

export interface TelemetryContext extends Platform {
  readonly samples: Samples
  readonly profiles: Profiles
}

/** keeper.v1.Telemetry: what processes use. */
export function telemetryService(context: TelemetryContext, calls: Calls): TelemetryHandlers {
  const { member, samples, profiles } = context
  return {
    Usage: calls.unary(async ({ target }) => {
      const off = readRecord(member.store, DEFAULT_NAMESPACE, 'profiling', 'off')?.record
      return { ...(await samples.usage(target)), profilingOff: off ?? null }
    }),
    Series: calls.unary(async ({ instance }) => {
      return await samples.series(instance)
    }),
    Revisions: calls.unary(async ({ name }) => {
      return await samples.revisions(name)
    }),
    Profile: calls.serverStream(async ({ target, seconds, beforeRevision, heap, allowLongPause }, sink) => {
      const off = switchedOff(member.store)
      if (off) throw off
      const paths = selectLive(member.store, target).map(({ path }) => path)
      const cpu = new Map(
        (await samples.usage(target)).processes.map((one) => [`${one.role}/${one.name}`, one.cpu ?? 0]),
      )
      const busiest = [...paths].sort((a, b) => (cpu.get(b) ?? -1) - (cpu.get(a) ?? -1))
      const length = Math.min(seconds || DEFAULT_SECONDS, limits.profileSecondsMax)
      const taken = busiest
        .slice(0, limits.profileProcessesMax)
        .map((instance) => profiles.take({ instance, seconds: length, ...(heap && { heap: { allowLongPause } }) }))
      const before = await profiles.before(target, toSafe(beforeRevision))
      sink.send({ profiles: await Promise.all(taken), processes: paths.length, before })
    }),
    KeptProfiles: calls.unary(async ({ target }) => {
      const offBy = readRecord(member.store, DEFAULT_NAMESPACE, 'profiling', 'off')?.record.author ?? ''
      return { profiles: await profiles.list(target), offBy }
    }),
    KeptProfile: calls.unary(async ({ id, beforeRevision }, { rights }) => {
      const found = await profiles.get(id, toSafe(beforeRevision))
      rights.require('read', found.info?.instance ?? '')
      return found
    }),
    SetProfiling: calls.unary(async ({ off, author, reason }, { principal }) => {
      await member.linearizableRead()
      if (off === (switchedOff(member.store) !== undefined)) return { revision: member.store.revision('system') }
      const by = author || principal
      const wallMs = context.clock.wall()
      const writes = new Writes()
      if (off) writes.put(OFF_KEY, 'profiling', { v: 1, author: by, reason, wallMs })
      else writes.delete(OFF_KEY)
      const text = `${by} ${off ? 'forbids' : 'allows'} profiles`
      writes.tell(DEFAULT_NAMESPACE, wallMs, { kind: off ? 'stopped' : 'started', text, author: by, reason })
      const txn = { compares: [], success: [...writes.puts, ...writes.deletes], failure: [] }
      await proposeBody(member, by, { kind: 'txn', keyspace: 'system', txn })
      return { revision: member.store.revision('system') }
    }),
  }
}

const DEFAULT_SECONDS = 10
const OFF_KEY = recordKey(DEFAULT_NAMESPACE, 'profiling', 'off')
