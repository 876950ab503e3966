import type { Clock } from '../../keeper/src/base/clock.js'
import { CLUSTER_VERSION } from '../../keeper/src/base/cluster-versions.js'
import { silentLogger } from '../../keeper/src/base/logger.js'
import type { Random } from '../../keeper/src/base/random.js'
import { Members } from '../../keeper/src/features/members/members.js'
import type { Member, StartedMember } from '../../keeper/src/node/types.js'
import { Controllers } from '../../keeper/src/runtime/controller.js'
import { TestHub } from '../../keeper/src/session/testing/test-hub.js'
import type { MemberDisk, StoredFounder } from '../../keeper/src/storage/types.js'
import type { SimProcess } from './process.js'
import type { Owner } from './virtual-time.js'

/** A member that has just started, and what it runs on. */
export interface Booted {
  readonly process: SimProcess
  readonly member: StartedMember
  readonly disk: MemberDisk
  readonly owner: Owner
}

/** Starts the features of a keeper. `close` is called on SIGTERM, before the member stops. */
export type OpenFeatures = (booted: Booted) => { close(): Promise<void> }

interface FeatureParts {
  readonly clock: Clock
  readonly random: Random
  readonly name: string
}

/** The members feature of one keeper. It looks less often than a real one, because most looks find nothing new. */
export function openMembers(
  member: Member,
  { name, founders, disks, ...parts }: FeatureParts & { founders: readonly StoredFounder[]; disks: number },
): Members {
  const folder = `folder-${name}${'+'.repeat(disks)}`
  const own = { name, folder, peer: `${name}:7401`, clients: [], version: 'sim', format: CLUSTER_VERSION, features: 0 }
  const members = new Members({ ...parts, member, founders, logger: silentLogger, own: () => own, intervalMs: 150 })
  // A simulated keeper ends by losing its clock, and the controllers with it.
  const controllers = new Controllers({ ...parts, member, logger: silentLogger })
  for (const controller of members.controllers) controllers.run(controller)
  return members
}

/** The sessions of one keeper. */
export function openHub(member: Member, { clock, random, name }: FeatureParts): TestHub {
  return new TestHub({
    member,
    clock,
    random,
    memberName: name,
    logger: silentLogger,
    executeRequests: async (_session, batch) => batch.requests.map(({ sequence }) => ({ sequence })),
    limits: { sessionTtlMs: 5_000, heartbeatIntervalMs: 1_500, reconnectDelayMs: 200 },
  })
}
