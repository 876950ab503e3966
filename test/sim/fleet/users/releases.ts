import { pick } from '../../swarm.js'
import { StepChecker } from '../checkers/steps.js'
import type { DeployedRoom } from '../deployed-room.js'
import { type RoomConfig, version } from '../room.js'
import { type Acts, type Stage, unlessRefused } from './users.js'

export const ROOMS = { count: 3, away: 1 } as const
/** Only the rooms may get it. */
export const SECRET = 'correct-horse-battery'

const ROLE_CONFIG = '_keeper/roles/push/room'
const NAMES = ['push/room', 'push/common', ROLE_CONFIG]

export const releaseKinds = ['good config', 'good program', 'bad config', 'bad program'] as const
export type ReleaseKind = (typeof releaseKinds)[number]

interface Release {
  readonly program: string
  readonly refusedBy?: readonly string[]
}

const isBad = (release: Release | undefined): boolean =>
  release?.refusedBy !== undefined || release?.program.endsWith('-crashes') === true

const roleFile = (program: string): string =>
  JSON.stringify({
    away: ROOMS.away,
    stop: '2s',
    rollout: { steps: [1], watch: 500 },
    deploy: { count: ROOMS.count, command: ['room', program], place: { hostLost: '2s' } },
  })

/** The versions of the rooms that an operator publishes, good and bad, and the checks of their rollouts. */
export class Releases {
  readonly acts: Acts
  readonly steps: StepChecker
  readonly #stage: Stage
  /** By version. */
  readonly #releases = new Map<number, Release>()
  #goodProgram = 'p1'
  #isPublishing = false

  constructor(stage: Stage) {
    this.#stage = stage
    this.steps = new StepChecker(stage.fleet)
    this.acts = Object.fromEntries(releaseKinds.map((kind) => [`a ${kind} is published`, () => this.#publish(kind)]))
  }

  async start(): Promise<void> {
    await this.#stage.fleet.operator.call('secrets', 'Put', { name: 'db', value: Buffer.from(SECRET) })
    await this.#publish('good config')
  }

  /** Publishes a version without harm. The result checks that a good one has stayed, and that a bad one went back. */
  async publishLast(kind: ReleaseKind): Promise<() => void> {
    const { fleet } = this.#stage
    await this.#publish(kind)
    const n = this.#releases.size
    return () => {
      const ended = fleet.rollouts.find(({ record }) => record.reason === String(n))?.record.ended
      if (ended?.as !== (isBad(this.#releases.get(n)) ? 'reverted' : 'done'))
        fleet.fail('rollout', `without harm, a ${kind} ended as ${ended?.as}: ${ended?.reason}`)
    }
  }

  /**
   * A bad version passes its rollout if the rooms that it hurts are silent. The operator then publishes a good config. A new
   * program would wait for the crashing rooms for ever, because they use up `away`, so the operator undoes its rollout first.
   */
  async repair(): Promise<void> {
    const { fleet } = this.#stage
    const records = fleet.rollouts.map(({ record }) => record)
    const open = records.find(({ ended }) => !ended)
    const done = this.#releases.get(Number(records.find(({ ended }) => ended?.as === 'done')?.reason))
    const live = this.#releases.get(fleet.config<RoomConfig>('push/room')?.n ?? 0)
    if (open?.roles[0]?.restarts && done?.refusedBy)
      await unlessRefused(fleet.operator.call('changes', 'Undo', { changeSet: open.id }), 'E_NOT_FOUND', 'E_MOVED')
    if (open || !isBad(live) || fleet.records('pending').length > 0) return
    if (live?.refusedBy) this.#goodProgram = live.program
    await this.#publish('good config')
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
    const n = fleet.config<RoomConfig>('push/room')?.n
    if (isBad(this.#releases.get(n ?? 0))) return `the bad version ${n} is live`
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
    if (kind === 'bad program') return { program: `p${n}-crashes` }
    if (kind === 'good program') this.#goodProgram = `p${n}`
    const program = this.#goodProgram
    return kind === 'bad config' ? { program, refusedBy: [pick(this.#stage.random, ['all', 'room-1'])] } : { program }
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
    await unlessRefused(this.#stage.fleet.operator.apply(version(n, roleFile(release.program), config), header))
    this.#isPublishing = false
  }
}
