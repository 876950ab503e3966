import { createHash } from 'node:crypto'
import { type Clock, delay } from '../base/clock.js'
import { asKeeperError, KeeperError } from '../base/errors.js'
import { limits } from '../base/limits.js'
import type { Logger } from '../base/logger.js'
import type { Certificates } from '../base/tls.js'
import type { MemberId } from '../raft/types.js'
import { askAddress } from './dial.js'
import type { PeerListener } from './peer-listener.js'

export interface Founder {
  readonly id: MemberId
  readonly name: string
  readonly peer: string
}

export interface KnownFounder extends Founder {
  readonly folder: string
}

export interface Formed {
  readonly clusterId: string
  readonly storeEpoch: number
  readonly founders: readonly KnownFounder[]
  /** The cluster knows this member with another data folder, so its acknowledged data is lost. */
  readonly lostDisk: boolean
}

export interface FormationOptions {
  readonly own: KnownFounder
  /** All members, this one among them. */
  readonly planned: readonly Founder[]
  readonly listener: PeerListener
  readonly clock: Clock
  readonly logger: Logger
  readonly tls?: Certificates | undefined
  readonly timeoutMs?: number | undefined
  /** Called after each round with the names of members that did not answer. */
  readonly onWaiting?: ((names: readonly string[]) => void) | undefined
  readonly signal?: AbortSignal | undefined
}

/** The response of a member whose cluster already exists. */
export interface FormedAnswer extends Omit<Formed, 'lostDisk'> {
  readonly state: 'formed'
  /** The id of the data folder that the cluster has on record for the requesting member. */
  readonly folder: string
}

interface FormingAnswer {
  readonly state: 'forming'
  readonly name: string
  readonly folder: string
  /** The member's `--initial-cluster` list. */
  readonly seats: string
}

/** Topic of the request by which members find their cluster. */
export const formationTopic = 'form'

/**
 * Finds or forms the cluster of a member with an empty data folder. A new cluster forms only when all founders have
 * answered, which proves that none of them holds an older cluster. The cluster id derives from the random ids of the
 * founders' data folders, and those ids are recorded. A member that later returns with another folder has lost its
 * disk, and must recover before it votes.
 *
 * Rejects with E_CLUSTER_FOREIGN (another list of members, or two clusters), E_MEMBER_UNKNOWN or E_STOPPED.
 */
export const findCluster = (options: FormationOptions): Promise<Formed> => new Formation(options).run()

class Formation {
  readonly #options: FormationOptions
  /**
   * This member and the members that answered in this round, by name. Answers of earlier rounds do not count, because
   * a member may have lost its data folder since.
   */
  #answered = new Map<string, KnownFounder>()
  /** The last error per peer address. */
  readonly #errors = new Map<string, string>()
  #nextLogAt: number

  constructor(options: FormationOptions) {
    this.#options = options
    this.#nextLogAt = options.clock.monotonic() + logIntervalMs
  }

  async run(): Promise<Formed> {
    const { listener, clock, signal } = this.#options
    listener.onQuestion(formationTopic, () => this.#answer())
    for (;;) {
      if (signal?.aborted) throw new KeeperError('E_STOPPED', 'stopped while it was discovering its cluster')
      const formed = await this.#ask()
      if (formed) return formed
      this.#options.onWaiting?.(this.#missing().map(({ name }) => name))
      this.#logWaiting()
      await delay(clock, formationRetryMs, signal).catch(() => {})
    }
  }

  #answer(): FormingAnswer {
    const { own, planned } = this.#options
    return { state: 'forming', name: own.name, folder: own.folder, seats: listOf(planned) }
  }

  /** Asks all other founders in parallel. Joining an existing cluster takes precedence over forming one. */
  async #ask(): Promise<Formed | undefined> {
    const { planned, own } = this.#options
    const others = planned.filter(({ name }) => name !== own.name)
    const answers = await Promise.all(others.map((founder) => this.#askFounder(founder)))
    const formed = answers.filter((answer) => answer?.state === 'formed')
    const [first] = formed
    if (first) return this.#join(first, formed)
    this.#answered = new Map([[own.name, own]])
    answers.forEach((answer, at) => {
      const founder = others[at]
      if (founder && answer?.state === 'forming') this.#recordAnswer(founder, answer)
    })
    return this.#answered.size === planned.length ? this.#begin() : undefined
  }

  async #askFounder({ peer }: Founder): Promise<FormedAnswer | FormingAnswer | undefined> {
    const { own, clock, tls, signal, timeoutMs } = this.#options
    try {
      const answer = await askAddress({ address: peer, clock, tls, signal, timeoutMs }, formationTopic, own)
      return readAnswer(answer, peer)
    } catch (thrown) {
      const error = asKeeperError(thrown)
      // The peer is down, not ready, or has the wrong certificates. Retry in the next round.
      if (error.kind.retry || error.code === 'E_TLS') {
        this.#errors.set(peer, error.message)
        return undefined
      }
      throw error
    }
  }

  #join({ clusterId, storeEpoch, founders, folder }: FormedAnswer, all: readonly FormedAnswer[]): Formed {
    const { own, logger } = this.#options
    const other = all.find((one) => one.clusterId !== clusterId)
    if (other)
      throw new KeeperError(
        'E_CLUSTER_FOREIGN',
        `the others belong to two clusters, ${clusterId} and ${other.clusterId}`,
      )
    const lostDisk = folder !== own.folder
    if (lostDisk)
      logger.warn(
        { clusterId },
        `the cluster knows ${own.name} with another data folder: its disk was lost, it recovers from the others`,
      )
    return { clusterId, storeEpoch, founders, lostDisk }
  }

  #recordAnswer(founder: Founder, { name, folder, seats }: FormingAnswer): void {
    const wanted = listOf(this.#options.planned)
    if (seats !== wanted)
      throw new KeeperError(
        'E_CLUSTER_FOREIGN',
        `${founder.peer} was started with --initial-cluster ${seats}, this one with ${wanted}`,
      )
    if (name !== founder.name)
      throw new KeeperError(
        'E_CLUSTER_FOREIGN',
        `${founder.peer} is ${name}, but --initial-cluster says ${founder.name}`,
      )
    this.#answered.set(name, { ...founder, folder })
  }

  #begin(): Formed {
    const founders = [...this.#answered.values()].sort((a, b) => (a.name < b.name ? -1 : 1))
    const names = founders.map(({ name, folder }) => `${name}=${folder}`).join(',')
    const clusterId = createHash('sha256').update(names).digest('hex').slice(0, 16)
    return { clusterId, storeEpoch: 1, founders, lostDisk: false }
  }

  #missing(): readonly Founder[] {
    return this.#options.planned.filter(({ name }) => !this.#answered.has(name))
  }

  #logWaiting(): void {
    const { clock, logger } = this.#options
    if (clock.monotonic() < this.#nextLogAt) return
    this.#nextLogAt = clock.monotonic() + logIntervalMs
    const missing = this.#missing().map(
      ({ name, peer }) => `${name} (${peer}${this.#errors.has(peer) ? `: ${this.#errors.get(peer)}` : ''})`,
    )
    logger.info({}, `waits for ${missing.join(', ')}: a new cluster begins once all of its members have answered`)
  }
}

function readAnswer(answer: Record<string, unknown>, peer: string): FormedAnswer | FormingAnswer {
  const { state, folder, name, seats, clusterId, storeEpoch, founders } = answer
  if (state === 'forming' && isText(name, folder, seats)) return answer as unknown as FormingAnswer
  if (state === 'formed' && isText(clusterId, folder) && Number.isSafeInteger(storeEpoch) && isFounders(founders))
    return answer as unknown as FormedAnswer
  throw new KeeperError('E_FRAME_GARBAGE', `${peer} does not answer as a member does`)
}

const isText = (...values: readonly unknown[]): boolean => values.every((value) => typeof value === 'string')

const isFounders = (founders: unknown): boolean =>
  Array.isArray(founders) &&
  founders.every((one) => Number.isSafeInteger(one?.id) && isText(one.name, one.peer, one.folder))

const formationRetryMs = limits.peerRedialMinMs * 5
const logIntervalMs = 5_000

const listOf = (founders: readonly Founder[]): string =>
  founders
    .map(({ name, peer }) => `${name}=${peer}`)
    .sort()
    .join(',')
