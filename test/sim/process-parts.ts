import type { Random } from '../../keeper/src/base/random.js'
import type { MemberOptions } from '../../keeper/src/node/options.js'
import type { Member } from '../../keeper/src/node/types.js'
import type { MemberIdentity, StoredFounder } from '../../keeper/src/storage/types.js'
import type { AppliedEntry } from '../../keeper/src/store/types.js'
import type { RaftChecker } from './checkers/raft.js'
import type { Encounters } from './encounters.js'
import type { OpenFeatures } from './features.js'
import type { SimNetwork } from './network.js'
import type { SimProcess } from './process.js'
import type { MemberPlan } from './swarm.js'
import type { Trace } from './trace.js'
import type { VirtualTime } from './virtual-time.js'

export interface ProcessParts {
  readonly id: number
  readonly name: string
  /** The cluster knows another folder under its name. */
  readonly lostDisk: boolean
  readonly cluster: Pick<MemberIdentity, 'clusterId' | 'storeEpoch'>
  /** Members of the cluster when it began. */
  readonly founders: readonly StoredFounder[]
  readonly time: VirtualTime
  readonly random: Random
  readonly trace: Trace
  readonly network: () => SimNetwork
  readonly raft: RaftChecker
  readonly encounters: Encounters
  readonly plan: MemberPlan
  /** It was taken out of the cluster, and knows it. */
  readonly removed: (process: SimProcess) => void
  /** It leads from now on. */
  readonly crowned: (member: Member) => void
  /** The first of all members that applied an entry. */
  readonly firstApplied: (process: SimProcess, member: Member, entry: AppliedEntry) => void
  readonly createStore: NonNullable<MemberOptions['createStore']>
  /** Streams to the process broke. */
  readonly streamsLost: (process: SimProcess) => void
  readonly fail: (error: unknown) => void
  /** Default: only sessions and members. */
  readonly openFeatures?: OpenFeatures | undefined
}
