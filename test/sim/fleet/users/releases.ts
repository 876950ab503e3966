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

interface Release {
  readonly program: string
  readonly refusedBy?: readonly string[]
}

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
    const { fleet, random } = stage
    this.#stage = stage
    this.steps = new StepChecker(fleet)
    const refused = (by: string): Promise<unknown> => this.#publish({ program: this.#goodProgram, refusedBy: [by] })
    this.acts = {
      'a good config is published': () => this.#publish({ program: this.#goodProgram }),
      'a good program is published': () => this.#publish({ program: this.#newProgram() }),
      'a bad config is published': () => refused(pick(random, ['all', 'room-1'])),
      'a bad program is published': () => this.#publish({ program: `p${this.#releases.size + 1}-crashes` }),
    }
  }

  async start(): Promise<void> {
    await this.#stage.fleet.operator.call('secrets', 'Put', { name: 'db', value: Buffer.from(SECRET) })
    await this.#publish({ program: this.#goodProgram })
  }

  /** Publishes a good version, and gives a check that it has reached the rooms. */
  async publishGood(withProgram: boolean): Promise<() => void> {
    const { fleet } = this.#stage
    await this.#publish({ program: withProgram ? this.#newProgram() : this.#goodProgram })
    return () => {
      if (fleet.config<RoomConfig>('push/room')?.n === this.#releases.size) return
      fleet.fail('rollout', `without harm, a good version went back: ${fleet.rollouts[0]?.record.ended?.reason}`)
    }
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

  #newProgram(): string {
    this.#goodProgram = `p${this.#releases.size + 1}`
    return this.#goodProgram
  }

  /** One at a time, so that versions reach the keepers in order. */
  async #publish(release: Release): Promise<void> {
    if (this.#isPublishing) return
    this.#isPublishing = true
    const n = this.#releases.size + 1
    this.#releases.set(n, release)
    const config = { password: `\${secret:db}`, refusedBy: release.refusedBy ?? [] }
    const header = { source: 'push', reason: String(n), release: NAMES }
    await unlessRefused(this.#stage.fleet.operator.apply(version(n, roleFile(release.program), config), header))
    this.#isPublishing = false
  }
}
