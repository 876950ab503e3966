import type { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import type { Logger } from '../../base/logger.js'
import { readMemberName } from '../../model/read.js'
import { writesAtExpiry } from '../../model/silent.js'
import { type MemberId, NONE } from '../../raft/types.js'
import type { Command, CommandResult, Keyspace, StoreReader } from '../../store/types.js'
import { Compactor } from '../flush/compactor.js'
import { shareOf } from '../flush/flush-stagger.js'
import { Flusher } from '../flush/flusher.js'
import { MemberHealth } from '../health/health.js'
import { agesTopic, delayedTopic, LeaseAges, renewedTopic } from '../leases/lease-ages.js'
import { newLessor } from '../leases/lessor.js'
import { Renewals } from '../leases/renewals.js'
import { EarlyElection } from '../membership/early-election.js'
import { Leadership } from '../membership/leadership.js'
import { Membership } from '../membership/membership.js'
import { Recovery } from '../membership/recovery.js'
import { RemovalNotices } from '../membership/removal-notice.js'
import { Shutdown } from '../membership/shutdown.js'
import { StepDown } from '../membership/step-down.js'
import type { FilledOptions, MemberOptions } from '../options.js'
import { WritePath } from '../writes/write-path.js'
import type { Engine } from './boot.js'
import { loopHost } from './loop-host.js'
import { PeerRequests } from './peer-requests.js'
import { Peers } from './peers.js'
import { ReadRounds } from './reads.js'
import { ReadyLoop } from './ready-loop.js'
import { checkTopic, SpaceQuota, spaceTopic } from './space-quota.js'
import { StatePort } from './state-port.js'

export interface PartsHost {
  readonly logger: Logger
  /** The error for new requests if the member has stopped or halted. */
  closed(): KeeperError | undefined
  halted(): boolean
  /** Halts the member. */
  fault(error: unknown): void
  leadershipChanged(leading: boolean, term: number): void
  campaign(): void
  /** Proposes a command as the principal `system`. */
  propose(body: Command['body']): Promise<CommandResult>
  /** Resolves when a quorum has confirmed, after the call, that the present leader leads. */
  confirm(): Promise<void>
}

/** The components of a running member. `assemble` wires them together. */
export type MemberParts = Readonly<ReturnType<typeof assemble>>

export function assemble(options: MemberOptions, settings: FilledOptions, engine: Engine, host: PartsHost) {
  const { disk, clock, random, transport } = options
  const { raw, log, store, confState } = engine
  const { logger, fault, closed, halted } = host
  const { nextTurn, timeoutTicks } = settings
  const electionMs = settings.electionTimeoutTicks * settings.tickMs
  const retryTicks = settings.heartbeatTicks * 5
  // A random id of this run. It tells responses to this process from those to its predecessor.
  const nonce = Buffer.from(random.bytes(8))
  const incarnation = nonce.toString('hex')
  const applied = disk.recovered.flush.index
  const { memberId } = disk.recovered.identity

  // These closures refer to components that are created further down.
  const wake = () => loop.wake()
  const send: Peers['send'] = (to, messages) => peers.send(to, messages)
  const confirmLeading = () => leadership.confirmLeading()
  const logFull = () => flusher.logBytes > limits.raftLogBytesMax
  const nameOf = (id: MemberId) => readMemberName(store, id)
  const core = { raw, clock, closed, wake, confirmLeading }
  const shared = { disk, log, store, clock, logger, fault }

  const state = new StatePort({
    ...shared,
    ...core,
    transport,
    confState,
    flusher: () => flusher,
    decided: (index, refused) => membership.decided(index, refused),
    stepsDown: (removal) => stepDown.begin(removal),
    lingers: (removal) => stepDown.linger(removal),
    left: (ids) => removalNotices.to(ids),
  })
  const flusher = new Flusher(
    {
      ...shared,
      policy: settings.flush,
      durations: options.timings?.flush,
      confState: () => state.confState,
      share: () => shareOf(memberId, state.confState),
      done: wake,
    },
    applied,
  )
  const writePath = new WritePath({
    ...core,
    random,
    applied,
    send,
    incarnation,
    timeoutTicks,
    quotaRefusal: () => spaceQuota.refusal(),
    useReserve: (command) => spaceQuota.useReserve(command),
    logFull,
  })
  const reads = new ReadRounds({
    ask: (context) => raw.readIndex(context) === 'ok',
    term: () => raw.term,
    timeouts: { retryTicks, failTicks: timeoutTicks, applyTicks: Math.ceil(limits.readApplyMs / settings.tickMs) },
    incarnation: nonce,
    applied,
  })
  const leadership = new Leadership({
    alive: (id) => membership.isActive(id),
    raw,
    halted,
    changed: host.leadershipChanged,
    confirm: host.confirm,
  })
  const timeouts = { timeoutMs: electionMs, othersTimeoutMs: limits.handOverTimeoutMs }
  const shutdown = new Shutdown({ ...core, ...timeouts, leadership, halted, inFlight: () => writePath.inFlight })
  const stepDown = new StepDown({
    ...core,
    leadership,
    shutdown,
    fault,
    timeoutMs: limits.removalLingerMs,
    isBack: () => state.takesPart(raw.status().id),
  })
  const leader = () => leadership.leader()
  const leaseAges = new LeaseAges({
    self: memberId,
    tickMs: settings.tickMs,
    silenceMs: 2 * electionMs,
    leader,
    config: () => raw.status().config,
    ask: (to, topic, body, timeoutMs) => peerRequests.ask(to, topic, body, timeoutMs),
    exists: (id) => (store.lease('user', id) ?? store.lease('system', id)) !== undefined,
  })
  const lessor = newLessor(settings, {
    noteRenewed: (ids, delays) => leaseAges.renewed(ids, delays),
    agesOf: (ids) => leaseAges.agreed(ids, electionMs / 2),
    store,
    clock,
    logger,
    confirmLeading,
    isAlive: (member) => membership.isActive(member),
    revoke: (keyspace, id) => host.propose(revocation(store, keyspace, id, leadership.term)),
    nextTurn: () => new Promise((resolve) => nextTurn(resolve)),
  })
  const renewals = new Renewals({ leader, send, nextTurn }, lessor, { incarnation, retryTicks, timeoutTicks })
  const propose = (keyspace: Keyspace, revision: number) => host.propose({ kind: 'compact', keyspace, revision })
  const compactor = new Compactor({ store, clock, policy: settings.compaction, propose })
  const peerRequests = new PeerRequests({
    clock,
    incarnation,
    send,
    nameOf,
  })
  const spaceQuota = new SpaceQuota({
    raw,
    store,
    clock,
    leader,
    wake,
    quotaBytes: settings.quotaBytes,
    space: () => disk.space(),
    ask: (to, topic, body) => peerRequests.ask(to, topic, body),
  })
  peerRequests.onAsk(spaceTopic, (body, from) => spaceQuota.answer(body, from))
  peerRequests.onAsk(checkTopic, (body) => spaceQuota.answerCheck(body))
  peerRequests.onAsk(renewedTopic, (body) => leaseAges.answerRenewed(body))
  peerRequests.onAsk(delayedTopic, (body) => leaseAges.answerDelayed(body))
  peerRequests.onAsk(agesTopic, (body) => leaseAges.answerAges(body))
  const otherLeader = () => leadership.otherLeader()
  const earlyElection = new EarlyElection({
    clock,
    random,
    leader: otherLeader,
    leaderLost: () => raw.leaderLost,
    campaignFailed: () => raw.campaignFailed,
    votesSplit: () => raw.votesSplit,
    campaign: host.campaign,
  })
  const recovery = new Recovery(
    {
      logger,
      send,
      fault,
      leader: otherLeader,
      lastIndex: () => log.lastIndex(),
      recordVote: () => raw.recordVoteForLeader(),
      markClean: async () => {
        const { term, vote, commit } = raw.status()
        await disk.append({ entries: [], hardState: { term, vote, commit } })
        await disk.setCondition('clean')
      },
    },
    { active: engine.recovering, incarnation },
  )
  const membership = new Membership({
    ...core,
    silenceMs: 2 * electionMs,
    timeoutTicks,
    successor: () => leadership.successor(),
  })
  const removalNotices = new RemovalNotices({
    clock,
    closed,
    send,
    timeoutMs: limits.removalLingerMs,
    // A leader that is transferring leadership, or was removed, cannot propose the entry that `othersKnow` needs.
    leads: () => raw.role === 'leader' && raw.status().leadTransferee === NONE && state.takesPart(raw.status().id),
    othersKnow: () => membership.othersKnow(),
    takesPart: (id) => state.takesPart(id),
  })
  const peers = new Peers({
    ...core,
    store,
    membership,
    transport,
    recovery,
    renewals,
    state,
    peerRequests,
    earlyElection,
    removalNotices,
    halted,
    fault,
    forwarding: writePath.forwarding,
    queue: writePath.queue,
    applied: () => store.appliedIndex,
  })
  const health = new MemberHealth(
    {
      raw,
      clock,
      logger,
      peerRequests,
      nameOf,
      others: () => membership.list().flatMap(({ id }) => (id === memberId ? [] : id)),
      successor: (among) => leadership.successor(among),
      applied: () => store.appliedIndex,
      isDiskLow: () => disk.space().low,
      isLogFull: logFull,
      lacksRoomForSnapshot: () => state.isStuck,
      unansweredMs: () =>
        Math.max(writePath.forwarding.unansweredTicks, reads.unansweredTicks, renewals.unansweredTicks) *
        settings.tickMs,
      // No probe for a damaged folder, which should stay unchanged, or for a low disk, which needs its space for entries.
      probeDisk: () => {
        if (!recovery.active && !disk.space().low) loop.probe()
      },
    },
    settings,
  )
  const loop = new ReadyLoop(
    raw,
    loopHost({
      disk,
      fsync: options.timings?.fsync,
      watch: health.disk,
      log,
      flusher,
      state,
      peers,
      reads,
      fault,
      nextTurn,
      feed: () => {
        writePath.feed()
        reads.start()
      },
      checkLeadership: () => {
        leadership.note()
        membership.noteLeader()
      },
    }),
  )
  return {
    state,
    flusher,
    writePath,
    reads,
    leadership,
    shutdown,
    lessor,
    leaseAges,
    renewals,
    compactor,
    peerRequests,
    earlyElection,
    recovery,
    membership,
    peers,
    loop,
    health,
    spaceQuota,
  }
}

/** Revokes a lease only in `term`, because a queued proposal may reach a later leader. */
const revocation = (store: StoreReader, keyspace: Keyspace, id: bigint, term: number): Command['body'] => ({
  kind: 'txn',
  keyspace,
  txn: {
    compares: [{ target: 'term', term }],
    success: [...(keyspace === 'system' ? writesAtExpiry(store, id) : []), { kind: 'leaseRevoke', id }],
    failure: [],
  },
})
