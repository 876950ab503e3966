import { pick } from '../../swarm.js'
import { AgentHost, type Invocation } from '../agent-host.js'
import { AwayChecker } from '../checkers/away.js'
import type { CommandChecker } from '../checkers/commands.js'
import { DoneChecker } from '../checkers/done.js'
import type { Ailment } from '../checkers/problems.js'
import { RestoreChecker } from '../checkers/restore.js'
import { DeployedRoom, flawOf } from '../deployed-room.js'
import type { Service } from '../service.js'
import { Releases, ROOMS } from './releases.js'
import { type Acts, type Ailments, byChance, type Stage, tokenOf, type Users, unlessRefused } from './users.js'

export const HOSTS = ['h1', 'h2', 'h3'] as const
/** It joins once, and never comes back. */
export const PASSING_HOST = 'visitor-host'
const COMMAND_MS = 1_000

/** Hosts with agents, and the rooms that these run. Rooms get new versions and commands. */
export class Rooms implements Users {
  readonly acts: Acts
  readonly ailments: Ailments
  readonly releases: Releases
  readonly #stage: Stage
  readonly #commands: CommandChecker
  readonly #away: AwayChecker
  readonly #done: DoneChecker
  readonly #restore: RestoreChecker
  readonly #hosts: readonly AgentHost[]
  #rooms: DeployedRoom[] = []
  #calls = 0
  #passing: AgentHost | undefined

  constructor(stage: Stage, commands: CommandChecker) {
    const { fleet, random } = stage
    const { operator, ttlMs } = fleet
    this.#stage = stage
    this.#commands = commands
    this.releases = new Releases(stage)
    this.#away = new AwayChecker(fleet, ROOMS.away, () => this.#living)
    this.#done = new DoneChecker(fleet, (version) => this.releases.programOf(version))
    this.#restore = new RestoreChecker(fleet)
    this.#hosts = HOSTS.map((name) => this.#host(name))
    const anyHost = (): AgentHost => pick(random, this.#hosts)
    const anyRoom = (): DeployedRoom | undefined => (this.#living.length > 0 ? pick(random, this.#living) : undefined)
    const anyName = (): string => `push/room/room-${random.below(ROOMS.count)}`
    this.acts = {
      ...this.releases.acts,
      'a room is killed': () => anyRoom()?.service.exit(),
      'a room pauses': () => anyRoom()?.service.pause(random.below(2 * ttlMs)),
      'a room hangs': () => anyRoom()?.service.hang(),
      'an agent is killed': () => anyHost().agent?.exit(),
      'an agent pauses': () => anyHost().agent?.pause(random.below(2 * ttlMs)),
      'a host loses power': () => anyHost().losePower(),
      'a host is cut off': () => anyHost().computer.cutOff(random.below(3 * ttlMs)),
      'a host comes and goes': () => this.#passHost(),
      'keeper host drain': () => operator.call('deploy', 'ChangeHost', { name: pick(random, HOSTS), action: 'drain' }),
      'keeper restart': () => operator.call('deploy', 'Restart', { target: pick(random, ['push/room', anyName()]) }),
      'keeper stop for a room': () => operator.call('operations', 'SetStopped', { target: anyName(), stopped: true }),
      // Few ids, so that each comes again.
      'keeper cmd': () => this.#command(`operator-${random.below(2)}`),
    }
    const isOfRooms =
      (kind: string): Ailment['isIt'] =>
      (one) =>
        one.kind === kind && one.subject === 'push/room'
    this.ailments = {
      // `restartAfter` cures one at most. The janitor restarts the others when it is back.
      'all rooms hang': () => {
        for (const { service } of this.#living) service.hang()
        return { isIt: isOfRooms('blocked'), cure() {} }
      },
      'a room is killed again and again': () => {
        const name = anyRoom()?.name
        let isCured = false
        const kill = (): void => {
          if (isCured) return
          this.#living.find((room) => room.name === name)?.service.exit()
          fleet.keepers.time.after(3_000, kill)
        }
        kill()
        return {
          isIt: isOfRooms('crashing'),
          cure() {
            isCured = true
          },
        }
      },
      'a host stays cut off': () => {
        const { computer } = anyHost()
        computer.isCutOff = true
        return {
          isIt: ({ kind, subject }) => kind === 'host-silent' && subject === computer.name,
          cure() {
            computer.isCutOff = false
          },
        }
      },
    }
  }

  async start(): Promise<void> {
    const { fleet, random } = this.#stage
    const supervise = (): void => {
      for (const host of this.#hosts) host.startAgent()
      fleet.keepers.time.after(200 + random.below(this.#stage.isHarmed ? 5_000 : 500), supervise)
    }
    supervise()
    await this.releases.start()
  }

  unfinished(): string | undefined {
    const { fleet } = this.#stage
    const command = fleet.records('command').find(({ record }) => record.endedWallMs === undefined)
    if (command) return `the command ${command.path} runs`
    const agentless = this.#hosts.find(({ agent }) => !agent?.isAlive || agent.keeper?.status.state !== 'live')
    if (agentless) return `the agent of ${agentless.computer.name} has no session`
    for (const { path, record } of fleet.records('placement')) {
      const run = fleet.record('run', path)
      if (record.restart || record.leaving || run?.generation !== record.generation || run.state !== 'running')
        return `${path} is ${run?.state}, and ${record.restart ?? record.why}`
      const rooms = this.#living.filter(({ name }) => path.endsWith(`/${name}`))
      if (rooms.map(({ service, isServing }) => isServing && service.computer.name).join() !== record.host)
        return `${path} belongs on ${record.host}, and has the processes [${rooms.map(({ service }) => service)}]`
      // The session of a room that has not reconnected yet may still run out.
      if (rooms[0]?.service.keeper?.status.state !== 'live') return `${path} is not connected`
      if (fleet.record('life', path)?.state !== 'active') return `the keepers do not take ${path} for active`
    }
    if (this.#living.length !== ROOMS.count) return `${this.#living.length} rooms run`
    return this.releases.unfinished(this.#living)
  }

  restoring(): void {
    this.#away.restoring()
    this.#restore.restoring(this.#living)
    this.releases.restoring()
  }

  /** The new keepers serve. `hasResumed`: somebody has called `keeper control resume` since. */
  restored(hasResumed: () => boolean): void {
    const { releases } = this
    const known = new Set(Array.from({ length: releases.live }, (_, at) => releases.programOf(at + 1)))
    this.#restore.restored((program) => !known.has(program), hasResumed)
  }

  /** The rooms that hang by chance, and that `restartAfter` does not restart: it leaves a role alone if most of it ails. */
  get toRestart(): DeployedRoom[] {
    const hung = this.#living.filter(({ service, program }) => service.hangs && !flawOf(program).flaw)
    const serving = this.#living.filter(({ isServing }) => isServing)
    return this.#stage.restartAfter && serving.length >= ROOMS.count - 1 ? [] : hung
  }

  /** Without harm, every room must do a command. The earlier commands of the operator come once more before it. */
  async expectCommandDone(): Promise<void> {
    for (const { path } of this.#stage.fleet.records('command'))
      if (path.startsWith('operator-')) await this.#command(path)
    const states = await this.#command('last')
    if (states.filter((state) => state === 'done').length !== ROOMS.count)
      this.#stage.fleet.fail('command answer', `without harm, the rooms answered [${states}]`)
  }

  /** Rooms stay where the harm has moved them. */
  get areCrowded(): boolean {
    const counts = this.#hosts.map(
      ({ computer }) => this.#living.filter(({ service }) => service.computer === computer).length,
    )
    return Math.max(...counts) - Math.min(...counts) > 1
  }

  get #living(): DeployedRoom[] {
    this.#rooms = this.#rooms.filter(({ service }) => service.isAlive)
    return this.#rooms
  }

  #host(name: string): AgentHost {
    return new AgentHost(this.#stage.fleet, name, (...started) => this.#live(...started), tokenOf(name))
  }

  async #passHost(): Promise<void> {
    if (this.#passing) return
    this.#passing = this.#host(PASSING_HOST)
    this.#passing.startAgent()
    await this.#stage.fleet.keepers.time.sleep(1_000)
    this.#passing.losePower()
  }

  async #command(id: string): Promise<string[]> {
    // Without a new `attempt` the keepers would take it for the same call, and ask no room again.
    const attempt = `call-${++this.#calls}`
    const request = {
      id,
      attempt,
      target: 'push/room',
      name: 'note',
      argsJson: JSON.stringify(id),
      timeoutMs: COMMAND_MS,
    }
    const updates = await unlessRefused(this.#stage.fleet.operator.call('operations', 'Run', request))
    const answers = updates?.flatMap((update) => update.answers) ?? []
    this.#commands.answered(id, answers)
    return answers.map(({ state }) => state)
  }

  #live(service: Service, invocation: Invocation): Promise<void> {
    const { fleet, random } = this.#stage
    const room = new DeployedRoom(service, invocation)
    const twin = this.#living.find((one) => one.name === room.name && one.service.computer === service.computer)
    if (twin) fleet.fail('one process', `${service} starts beside ${twin.service}`)
    this.#rooms.push(room)
    this.releases.started(room)
    this.#done.watch(room)
    room.onActive.add(() => this.#away.isUp(room))
    void invocation.terminated.then(() => this.#restore.terminated(room))
    room.onValue = (own, common) => this.releases.took(room, own, common)
    return room.run((about) =>
      this.#commands.run(service, about, async () => {
        await service.sleep(random.below(byChance(this.#stage, 0.2) ? 3 * COMMAND_MS : 100))
        if (byChance(this.#stage, 0.1)) throw new Error('this command fails')
      }),
    )
  }
}
