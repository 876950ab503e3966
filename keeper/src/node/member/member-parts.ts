import { type Durations, timed } from '../../base/durations.js'
import type { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import type { Logger } from '../../base/logger.js'
import { readMemberName } from '../../model/read.js'
import type { MemoryStorage } from '../../raft/memory-storage.js'
import { NONE } from '../../raft/types.js'
import type { MemberDisk } from '../../storage/types.js'
import type { Command, CommandResult, Keyspace } from '../../store/types.js'
import { Compactor } from '../flush/compactor.js'
import { shareOf } from '../flush/flush-turn.js'
import { Flusher } from '../flush/flusher.js'
import { agesTopic, LeaseAges, renewedTopic } from '../leases/lease-ages.js'
import { type Lessor, newLessor } from '../leases/lessor.js'
import { Renewals } from '../leases/renewals.js'
import { EarlyElection } from '../membership/early-election.js'
import { Membership } from '../membership/membership.js'
import { Recovery } from '../membership/recovery.js'
import { RemovalNotices } from '../membership/removal-notice.js'
import { Shutdown } from '../membership/shutdown.js'
import { Standing } from '../membership/standing.js'
import { StepDown } from '../membership/step-down.js'
import type { MemberOptions, Settings } from '../options.js'
import { Traffic } from '../writes/traffic.js'
import type { Engine } from './boot.js'
import { Peers } from './peers.js'
import { Questions } from './questions.js'
import { ReadRounds } from './reads.js'
import { type ReadyHost, ReadyLoop } from './ready-loop.js'
import { SpaceQuota, spaceTopic } from './space-quota.js'
import { StatePort } from './state-port.js'

/** What the parts of a member need of it. */
export interface PartsHost {
  readonly logger: Logger
  /** Why nothing is taken any more; undefined when all is well. */
  closed(): KeeperError | undefined
  halted(): boolean
  /** The member can go on no longer. */
  fault(error: unknown): void
  leadershipChanged(leading: boolean, term: number): void
  campaign(): void
  /** A command of the keeper itself. */
  propose(body: Command['body']): Promise<CommandResult>
  /** Resolves when a quorum has confirmed, after the call, that the present leader leads. */
  confirm(): Promise<void>
}

/** The parts of a running member: each knows its neighbours only through what it is given here. */
export interface MemberParts {
  readonly state: StatePort
  readonly flusher: Flusher
  readonly traffic: Traffic
  readonly reads: ReadRounds
  readonly standing: Standing
  readonly shutdown: Shutdown
  readonly lessor: Lessor
  readonly leaseAges: LeaseAges
  readonly renewals: Renewals
  readonly compactor: Compactor
  readonly spaceQuota: SpaceQuota
  readonly questions: Questions
  readonly earlyElection: EarlyElection
  readonly recovery: Recovery
  readonly membership: Membership
  readonly peers: Peers
  readonly loop: ReadyLoop
}

export function assemble(options: MemberOptions, settings: Settings, engine: Engine, host: PartsHost): MemberParts {
  const { disk, clock, random, transport } = options
  const { raw, log, store, confState } = engine
  const { logger, fault, closed, halted } = host
  const { nextTurn, patienceTicks } = settings
  const electionMs = settings.electionTimeoutTicks * settings.tickMs
  const retryTicks = settings.heartbeatTicks * 5
  const nonce = Buffer.from(random.bytes(8))
  const incarnation = nonce.toString('hex')
  const applied = disk.recovered.flush.index
  const { memberId } = disk.recovered.identity

  // what is made later is reached by these
  const wake = () => loop.wake()
  const send: Peers['send'] = (to, messages) => peers.send(to, messages)
  const confirmLeading = () => standing.confirmLeading()
  const core = { raw, clock, closed, wake, confirmLeading }
  const ground = { disk, log, store, clock, logger, fault }

  const state = new StatePort({
    ...ground,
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
      ...ground,
      policy: settings.flush,
      durations: options.timings?.flush,
      confState: () => state.confState,
      share: () => shareOf(memberId, state.confState),
      done: wake,
    },
    applied,
  )
  const traffic = new Traffic({
    ...core,
    store,
    random,
    applied,
    send,
    incarnation,
    patienceTicks,
    quotaRefusal: () => spaceQuota.refusal(),
    useReserve: (command) => spaceQuota.useReserve(command),
    logFull: () => flusher.logBytes > limits.raftLogBytesMax,
  })
  const reads = new ReadRounds({
    ask: (context) => raw.readIndex(context) === 'ok',
    term: () => raw.term,
    patience: { retryTicks, failTicks: patienceTicks, applyTicks: Math.ceil(limits.readApplyMs / settings.tickMs) },
    incarnation: nonce,
    applied,
  })
  const standing = new Standing({
    alive: (id) => membership.isActive(id),
    raw,
    halted,
    changed: host.leadershipChanged,
    confirm: host.confirm,
  })
  const patience = { patienceMs: electionMs, othersPatienceMs: limits.handOverPatienceMs }
  const shutdown = new Shutdown({ ...core, ...patience, standing, halted, underWay: () => traffic.underWay })
  const stepDown = new StepDown({
    ...core,
    standing,
    shutdown,
    fault,
    patienceMs: limits.removalPatienceMs,
    isBack: () => state.takesPart(raw.status().id),
  })
  const leader = () => standing.leader()
  const clusterVersion = () => store.clusterVersion()
  const leaseAges = new LeaseAges({
    clusterVersion,
    confirmLeading,
    self: memberId,
    tickMs: settings.tickMs,
    silenceMs: 2 * electionMs,
    leader,
    config: () => raw.status().config,
    ask: (to, topic, body, timeoutMs) => questions.ask(to, topic, body, timeoutMs),
    exists: (id) => (store.lease('user', id) ?? store.lease('system', id)) !== undefined,
  })
  const lessor = newLessor(settings, {
    noteRenewed: (ids) => leaseAges.renewed(ids),
    agesOf: (ids) => leaseAges.agreed(ids, electionMs / 2),
    store,
    clock,
    logger,
    confirmLeading,
    isAlive: (member) => membership.isActive(member),
    revoke: (keyspace, id) => host.propose(revocation(keyspace, id, standing.term)),
    nextTurn: () => new Promise((resolve) => nextTurn(resolve)),
  })
  const renewals = new Renewals({ leader, send, nextTurn }, lessor, { incarnation, retryTicks, patienceTicks })
  const propose = (keyspace: Keyspace, revision: number) => host.propose({ kind: 'compact', keyspace, revision })
  const compactor = new Compactor({ store, clock, policy: settings.compaction, propose })
  const questions = new Questions({
    clock,
    incarnation,
    send,
    clusterVersion,
    nameOf: (id) => readMemberName(store, id),
  })
  const spaceQuota = new SpaceQuota({
    raw,
    store,
    clock,
    leader,
    wake,
    quotaBytes: settings.quotaBytes,
    space: () => disk.space(),
    ask: (to, topic, body) => questions.ask(to, topic, body),
  })
  questions.onAsk(spaceTopic, (body, from) => spaceQuota.answer(body, from))
  questions.onAsk(renewedTopic, (body) => leaseAges.answerRenewed(body))
  questions.onAsk(agesTopic, (body) => leaseAges.answerAges(body))
  const otherLeader = () => standing.otherLeader()
  const earlyElection = new EarlyElection({
    clock,
    random,
    leader: otherLeader,
    leaderLost: () => raw.leaderLost,
    asksInVain: () => raw.asksInVain,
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
      pledge: () => raw.pledgeToLeader(),
      markClean: async () => {
        const { term, vote, commit } = raw.status()
        await disk.append({ entries: [], hardState: { term, vote, commit } })
        await disk.setCondition('clean')
      },
    },
    { active: engine.recovering, incarnation },
  )
  const membership = new Membership({ ...core, silenceMs: 2 * electionMs, patienceTicks, heir: () => standing.heir() })
  const removalNotices = new RemovalNotices({
    clock,
    closed,
    send,
    patienceMs: limits.removalPatienceMs,
    // one that hands over, or was removed itself, may propose nothing by which it could find out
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
    questions,
    earlyElection,
    removalNotices,
    halted,
    fault,
    forwarding: traffic.forwarding,
    queue: traffic.queue,
    applied: () => store.appliedIndex,
  })
  const loop = new ReadyLoop(
    raw,
    loopHost({
      disk,
      fsync: options.timings?.fsync,
      log,
      flusher,
      state,
      peers,
      reads,
      fault,
      nextTurn,
      feed: () => {
        traffic.feed()
        reads.start()
      },
      standingChanged: () => {
        standing.note()
        membership.noteStanding()
      },
    }),
  )
  return {
    state,
    flusher,
    traffic,
    reads,
    standing,
    shutdown,
    lessor,
    leaseAges,
    renewals,
    compactor,
    questions,
    earlyElection,
    recovery,
    membership,
    peers,
    loop,
    spaceQuota,
  }
}

/** By the leader of that term; a proposal may wait, and go to the next leader. */
const revocation = (keyspace: Keyspace, id: bigint, term: number): Command['body'] => ({
  kind: 'txn',
  keyspace,
  txn: { compares: [{ target: 'term', term }], success: [{ kind: 'leaseRevoke', id }], failure: [] },
})

interface LoopParts extends Pick<ReadyHost, 'feed' | 'standingChanged' | 'fault' | 'nextTurn'> {
  readonly disk: MemberDisk
  readonly fsync: Durations | undefined
  readonly log: MemoryStorage
  readonly flusher: Flusher
  readonly state: StatePort
  readonly peers: Peers
  readonly reads: ReadRounds
}

/** What the Ready loop makes happen, done by the member's parts. */
function loopHost(parts: LoopParts): ReadyHost {
  const { disk, log, flusher, state, peers, reads } = parts
  return {
    feed: parts.feed,
    persist: (entries, hardState, sync) => {
      if (!sync && !hardState) return undefined
      const durable = disk.append({ entries, ...(hardState && { hardState }) })
      if (sync) return timed(parts.fsync, durable)
      // a commit index alone rides with the next entries
      durable.catch(parts.fault)
      return undefined
    },
    persisted: (entries, hardState) => {
      flusher.appending(entries)
      log.append(entries)
      if (hardState) log.setHardState(hardState)
    },
    install: (snapshot) => state.install(snapshot),
    send: (messages) => peers.sendRaft(messages),
    readable: () => disk.opening(),
    apply: (entries) => state.apply(entries),
    answer: (states) => {
      for (const one of states) reads.answered(one)
    },
    standingChanged: parts.standingChanged,
    fault: parts.fault,
    nextTurn: parts.nextTurn,
  }
}
