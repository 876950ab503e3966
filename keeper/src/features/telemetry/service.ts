import {
  type ProcessProfile,
  type ProcessUsage,
  type RevisionUsage,
  type TelemetryHandlers,
  toSafe,
} from '@keeper/proto'
import { asKeeperError, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { proposeBody } from '../../node/writes/propose.js'
import type { Calls } from '../../session/grpc/calls.js'
import { targetsOf } from '../../session/targets.js'
import { inAudience } from '../../store/records/audience.js'
import { readRecord } from '../../store/records/read.js'
import { DEFAULT_NAMESPACE, recordKey } from '../../store/records/records.js'
import { Writes } from '../../store/records/writes.js'
import type { Platform } from '../feature.js'
import type { PastProfiles } from './past-profiles.js'

export interface TelemetryContext extends Platform {
  /** Of the processes of all members. */
  readonly usage: () => Promise<readonly ProcessUsage[]>
  /** Sums of a config by revision, or of `cluster/role@version` by version. */
  readonly revisionsOf: (name: string) => Promise<readonly RevisionUsage[]>
  /** Gzipped JSON of a process, `cluster/role/instance`. */
  readonly profile: (path: string, seconds: number) => Promise<Buffer>
  readonly past: Pick<PastProfiles, 'before'>
}

/** keeper.v1.Telemetry: what processes use. */
export function telemetryService(context: TelemetryContext, calls: Calls): TelemetryHandlers {
  const { member } = context
  return {
    Usage: calls.unary(async () => {
      return { processes: [...(await context.usage())], unreachableMembers: [] }
    }),
    Revisions: calls.unary(async ({ name, namespace }) => {
      const config = readRecord(member.store, namespace || DEFAULT_NAMESPACE, 'config', name)?.record
      const revisions = await context.revisionsOf(name)
      const [cluster = '', role = ''] = name.split('/')
      const isOfRole = config !== undefined && inAudience(config.audience, { cluster, role })
      const versions = isOfRole ? await context.revisionsOf(`${cluster}/${role}@version`) : []
      return { revisions: [...revisions].sort(byRevision), versions: [...versions], unreachableMembers: [] }
    }),
    Profile: calls.serverStream(async ({ target, seconds, beforeRevision }, sink) => {
      requireProfiling(context)
      const paths = targetsOf(member.store, DEFAULT_NAMESPACE, target).map(({ path }) => path)
      const cpu = new Map((await context.usage()).map((one) => [`${one.role}/${one.name}`, one.cpu ?? 0]))
      const busiest = [...paths].sort((a, b) => (cpu.get(b) ?? -1) - (cpu.get(a) ?? -1))
      const length = Math.min(seconds || DEFAULT_SECONDS, limits.profileSecondsMax)
      const profiles = busiest.slice(0, limits.profileProcessesMax).map((path) =>
        context.profile(path, length).then(
          (profile): ProcessProfile => ({ instance: path, profile }),
          (thrown): ProcessProfile => ({ instance: path, error: asKeeperError(thrown).message }),
        ),
      )
      const revision = toSafe(beforeRevision)
      const past = revision > 0 ? await context.past.before(target, revision) : []
      const before = past.map(({ path, profile }) => ({ instance: path, profile: Buffer.from(profile, 'base64') }))
      sink.send({ profiles: await Promise.all(profiles), processes: paths.length, before })
    }),
    SetProfiling: calls.unary(async ({ off, author, reason }, { principal }) => {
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

function requireProfiling({ member }: Platform): void {
  const off = readRecord(member.store, DEFAULT_NAMESPACE, 'profiling', 'off')?.record
  if (!off) return
  const why = off.reason === '' ? '' : `: ${off.reason}`
  throw new KeeperError('E_SWITCHED_OFF', `profiles are off, by ${off.author}${why}; \`keeper profile on\` allows them`)
}

const byRevision = (a: RevisionUsage, b: RevisionUsage): number => Number(b.revision) - Number(a.revision)
