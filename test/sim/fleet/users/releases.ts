import { pick } from '../../swarm.js'
import { StepChecker } from '../checkers/steps.js'
import { type DeployedRoom, flawOf, flaws } from '../deployed-room.js'
import { type RoomConfig, version } from '../room.js'
import { type Acts, type Stage, unlessRefused } from './users.js'

export const ROOMS = { count: 3, away: 1, watchMs: 500 } as const
/** Only the rooms may get it. */
export const SECRET = 'correct-horse-battery'

/** Time in which a rollout ends, if it can end by itself. */
const PATIENCE_MS = 25_000

const ROLE_CONFIG = '_keeper/roles/push/room'
const NAMES = ['push/room', 'push/common', ROLE_CONFIG]

export const releaseKinds = ['good config', 'good program', 'bad config', 'bad program'] as const
export type ReleaseKind = (typeof releaseKinds)[number]

interface Release {
  readonly program: string
  readonly refusedBy?: readonly string[]
}

const isBad = (release: Release | undefined): boolean =>
  release?.refusedBy !== undefined || flawOf(release?.program ?? '').flaw !== undefined

const roleFile = (program: string, restartAfter: string | undefined): string =>
  JSON.stringify({
    away: ROOMS.away,
    start: '5s',
    stop: '2s',
    rollout: { steps: [1], watch: ROOMS.watchMs },
    deploy: { count: ROOMS.count, command: ['room', program], place: { hostLost: '2s' }, restartAfter },
  })

/** The versions of the rooms that an operator publishes, good and bad, and the checks of their rollouts. */
export class Releases {
  readonly acts: Acts
  readonly steps: StepChecker
  readonly #stage: Stage
  /** By version. */
  readonly #releases = new Map<number, Release>()
  /** The names that have run each program. */
  readonly #ran = new Map<string, Set<string>>()
  #goodProgram = 'p1'
  #isPublishing = false
  #publishedAt = 0

  constructor(stage: Stage) {
    this.#stage = stage
    this.steps = new StepChecker(stage.fleet)
    this.acts = Object.fromEntries(releaseKinds.map((kind) => [`a ${kind} is published`, () => this.#publish(kind)]))
  }

  async start(): Promise<void> {
    await this.#stage.fleet.operator.call('secrets', 'Put', { name: 'db', value: Buffer.from(SECRET) })
    await this.#publish('good config')
  }

  /** Publishes a version without harm. The result checks that a good one has stayed, and that a bad one went back in time. */
  async publishLast(kind: ReleaseKind): Promise<() => void> {
    const { fleet } = this.#stage
    await this.#publish(kind)
    const n = this.#releases.size
    return () => {
      const ended = fleet.rollouts.find(({ record }) => record.reason === String(n))?.record.ended
      const { program = '' } = this.#releases.get(n) ?? {}
      const { flaw, afterMs } = flawOf(program)
      if (afterMs > ROOMS.watchMs) return
      if (ended?.as !== (isBad(this.#releases.get(n)) ? 'reverted' : 'done'))
        fleet.fail('rollout', `without harm, a ${kind} (${program}) ended as ${ended?.as}: ${ended?.reason}`)
      const reached = [...(this.#ran.get(program) ?? [])]
      if (flaw && reached.length > 1) fleet.fail('rollout', `without harm, ${program} reached ${reached}`)
    }
  }

  /** A bad version stays if its flaw shows after its rollout, or if the rooms that it hurts are silent. Publishes the cure. */
  async cure(): Promise<void> {
    const { fleet } = this.#stage
    const isMoving = fleet.rollouts.some(({ record }) => !record.ended) || fleet.records('pending').length > 0
    if (!isMoving && isBad(this.#releases.get(this.live))) await this.#publish('good config')
  }

  /**
   * The rollout of a bad version that cannot go back by itself: its first room was unhealthy before, or rooms without it fail too.
   * So the version may be innocent, and it waits for an operator.
   */
  get stuck(): string | undefined {
    const open = this.#stage.fleet.rollouts.find(({ record }) => !record.ended)?.record
    const isUnjudged =
      open?.roles.some(({ unhealthy = {} }) => Object.keys(unhealthy).length > 0) ||
      this.#stage.fleet.record('problem', 'rollout-stuck/push/room')?.reason.includes('without the change fail')
    const isLong = this.#stage.fleet.keepers.time.now - this.#publishedAt > PATIENCE_MS
    return isUnjudged && isLong && isBad(this.#releases.get(Number(open?.reason))) ? open?.id : undefined
  }

  /** The newest version that the keepers have published. */
  get live(): number {
    return this.#stage.fleet.config<RoomConfig>('push/room')?.n ?? 0
  }

  programOf(n: number): string | undefined {
    return this.#releases.get(n)?.program
  }

  started({ program, name }: DeployedRoom): void {
    this.#ran.set(program, (this.#ran.get(program) ?? new Set<string>()).add(name))
  }

  took(room: DeployedRoom, own: number, common: number): void {
    const { fleet } = this.#stage
    const newest = fleet.rollouts[0]?.record
    this.steps.took(room, own, common)
    if (own < this.steps.firstVersion || newest?.reason !== String(own) || !newest.roles[0]?.restarts) return
    if (room.program !== this.#releases.get(own)?.program)
      fleet.fail('rollout', `${room.service} runs ${room.program}, and got the config of version ${own}`)
  }

  unfinished(rooms: readonly DeployedRoom[]): string | undefined {
    const { fleet } = this.#stage
    const open = fleet.rollouts.find(({ record }) => !record.ended)
    if (open) return `the rollout of version ${open.record.reason} is at step ${open.record.roles[0]?.step}`
    const [pending] = fleet.records('pending')
    if (pending) return `the change set ${pending.path} waits`
    const n = this.live
    if (isBad(this.#releases.get(n))) return `the bad version ${n} is live`
    const program = fleet.config<{ deploy: { command: string[] } }>(ROLE_CONFIG)?.deploy.command[1]
    const behind = rooms.find((room) => room.value?.own !== n || room.program !== program || room.password !== SECRET)
    return (
      behind && `${behind.service} runs ${behind.program} with version ${behind.value?.own}, not ${program} with ${n}`
    )
  }

  /** Rooms may run versions that the restored keepers have never had. */
  restoring(): void {
    this.steps.firstVersion = this.#releases.size + 1
  }

  #releaseOf(kind: ReleaseKind, n: number): Release {
    const { random } = this.#stage
    if (kind === 'bad program') {
      const flaw = pick(random, flaws)
      const isLate = flaw === 'hangs' || flaw === 'dies'
      return { program: isLate ? `p${n}-${flaw}-${pick(random, [50, 300, 1_500, 4_000])}` : `p${n}-${flaw}` }
    }
    if (kind === 'good program') this.#goodProgram = `p${n}`
    const program = this.#goodProgram
    return kind === 'bad config' ? { program, refusedBy: [pick(random, ['all', 'room-1'])] } : { program }
  }

  /** One at a time, so that versions reach the keepers in order. */
  async #publish(kind: ReleaseKind): Promise<void> {
    if (this.#isPublishing) return
    this.#isPublishing = true
    const n = this.#releases.size + 1
    const release = this.#releaseOf(kind, n)
    this.#releases.set(n, release)
    const config = { password: `\${secret:db}`, refusedBy: release.refusedBy ?? [] }
    const header = { source: 'push', reason: String(n), release: NAMES }
    await unlessRefused(
      this.#stage.fleet.operator.apply(version(n, roleFile(release.program, this.#stage.restartAfter), config), header),
    )
    this.#isPublishing = false
    this.#publishedAt = this.#stage.fleet.keepers.time.now
  }
}
