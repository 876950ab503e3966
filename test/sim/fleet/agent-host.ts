import type { Plain } from '@keeper/proto'
import { Agent } from '../../../agent/src/agent.js'
import { environmentOf } from '../../../agent/src/launch/launch.js'
import type { Child, Ending } from '../../../agent/src/launch/parent.js'
import type { Machine, ProcessTree, Session } from '../../../agent/src/machine.js'
import type { AgentOptions } from '../../../agent/src/options.js'
import type { AllowList } from '../../../agent/src/permissions/allow-list.js'
import type { Artefact } from '../../../agent/src/protocol.js'
import type { Launch } from '../../../agent/src/state/saved-state.js'
import { storedCauseOf } from '../../../keeper/src/model/old-records.js'
import { Computer } from './computer.js'
import type { Fleet } from './fleet.js'
import { Service } from './service.js'

/** How a program was started. */
export interface Invocation {
  readonly command: readonly string[]
  readonly env: NodeJS.ProcessEnv
  /** Of the order that the agent follows. */
  readonly generation: number
  /** Resolves on SIGTERM. */
  readonly terminated: Promise<void>
}

export type Program = (service: Service, invocation: Invocation) => Promise<unknown>

const notSimulated = (): never => {
  throw new Error('the simulator has no programs without the SDK, and no logs')
}

/** Every program here asks for its slot itself, and this simulator has no sessions on a program's behalf. */
function withOwnSlot<Part>(part: Part): Part {
  const { order } = part as Plain.AgentMessage
  return order ? { ...part, order: { ...order, startsInSlot: undefined } } : part
}

/** A computer with the real agent. Its processes and its state files outlive the agent. */
export class AgentHost {
  readonly computer: Computer
  agent: Service | undefined
  /** The newest agent, for the commands of `keeper agent`. */
  local: Agent | undefined
  /** Changes each report on its way to the keepers. */
  rewrite = (report: Plain.AgentReport): Plain.AgentReport => report
  /** The memory that each program here uses. */
  rssBytes = 1e6
  /** Stands in for the download and the check of an artefact. */
  fetch: (artefact: Artefact) => Promise<unknown> = async () => {}
  /** The `--allow-user` of the next agent. The first is that of roles without a user. */
  users = ['app']
  /** Further options of the next agent. */
  options: Partial<AgentOptions> = {}
  /** The names that have a data folder here. */
  readonly data = new Set<string>()
  /** The names whose folder `deploy.init` has filled. */
  readonly initialised = new Set<string>()
  readonly #program: Program
  readonly #token: string | undefined
  /** Folder → the text of its state file. */
  readonly #states = new Map<string, string>()
  /** The living programs, by pid. */
  readonly #children = new Map<number, { readonly marker: string; terminate(): void }>()
  /** What the parents of programs have written down, by pid. */
  readonly #endings = new Map<number, Ending>()

  constructor(fleet: Fleet, name: string, program: Program, token?: string) {
    this.computer = new Computer(fleet, name)
    this.#program = program
    this.#token = token
  }

  /** Does nothing while an agent runs. An agent that the keepers refuse exits. */
  startAgent(): void {
    if (this.agent?.isAlive) return
    const { name, fleet } = this.computer
    const service = new Service(this.computer, 'agent')
    const options: AgentOptions = {
      name,
      labels: {},
      address: name,
      dataDir: '/data',
      allowUsers: [],
      allowDirs: [],
      connection: { endpoints: fleet.endpoints },
      render: notSimulated,
      profile: notSimulated,
      countGoroutines: notSimulated,
      causeOf: storedCauseOf,
      newToken: () => Buffer.from(fleet.keepers.random.bytes(16)).toString('hex'),
      tell: (line) => service.note(line),
      ...this.options,
    }
    const users = this.users.map((user) => ({ name: user, uid: 1_000, gid: 1_000, home: '/' }))
    const allowed: AllowList = { users, defaultUser: this.users[0] ?? '', folders: ['/srv'] }
    const survivors = new Set([...this.#children.values()].map(({ marker }) => marker))
    this.agent = service
    this.local = new Agent(options, this.#machine(service), allowed, survivors)
    this.local.run([...this.#states.values()].map((text) => JSON.parse(text))).catch((error: Error) => {
      service.note(error.message)
      service.exit(1)
    })
  }

  /** The agent and all programs end at once, and nobody is told. */
  losePower(): void {
    const { computer } = this
    const { isCutOff } = computer
    computer.isCutOff = true
    const pids = [...computer.processes.keys()]
    for (const service of computer.processes.values()) service.exit()
    for (const pid of pids) this.#endings.delete(pid)
    computer.isCutOff = isCutOff
  }

  #machine(agent: Service): Machine {
    const { clock } = agent
    const { ttlMs } = this.computer.fleet
    return {
      pid: agent.pid,
      proc: this.#proc(),
      treeOf: (_leader, marker) => this.#treeOf(marker),
      readEnding: ({ id }) => this.#endings.get(id.pid),
      watchEnding: () => () => {},
      isFull: async () => false,
      hostname: () => this.computer.name,
      memoryBytes: () => 2 ** 34,
      listeners: async () => [],
      whyNotRunnable: async () => undefined,
      monotonicMs: clock.monotonic,
      wallMs: clock.wall,
      setTimer: clock.setTimer,
      // The agent is typed against the built SDK, and the simulator runs its source.
      join: (options) =>
        (agent.join({ ...(options as object), token: this.#token, ttlMs }) as Promise<Session>).then((session) =>
          this.#rewriting(session),
        ),
      spawn: async (host, launch) => this.#spawn(agent, host, launch),
      openState: (folder, saved) => {
        let isRemoved = false
        return {
          save: () => agent.sleep(2).then(() => void (isRemoved || this.#states.set(folder, JSON.stringify(saved)))),
          remove: () => {
            isRemoved = true
            this.#states.delete(folder)
          },
        }
      },
      openLog: () => ({
        open: notSimulated,
        begin() {},
        tend: async () => false,
        end: async () => {},
        note() {},
        scrub: () => false,
        read: notSimulated,
        tail: () => '',
      }),
      openExits: () => ({ paths: () => [], read: () => [], add() {}, scrub() {}, flush: async () => {} }),
      openArtefacts: () => ({ fetch: (artefact) => this.fetch(artefact).then(() => '/srv'), prune: async () => {} }),
      openData: () => ({
        list: async () => [...this.data].sort(),
        open: async (path) => {
          if (!this.data.has(path)) this.initialised.delete(path)
          this.data.add(path)
          return `/data/${path}`
        },
        remove: async (path) => void this.data.delete(path),
        sweep: async () => {},
        markOf: (path) => ({
          isDue: async () => !this.initialised.has(path),
          begin: async () => {},
          succeed: async () => this.initialised.add(path).has(path),
          settle: async () => undefined,
        }),
      }),
      makePrivateFolder: async () => {},
      removeLeftovers: async () => {},
    }
  }

  #rewriting(session: Session): Session {
    const call = session.call.bind(session)
    session.call = (method, request, options) =>
      call(
        method,
        method === 'agent.report' ? (this.rewrite(request as Plain.AgentReport) as never) : request,
        method === 'agent.follow' ? { ...options, onPart: (part) => options?.onPart?.(withOwnSlot(part)) } : options,
      )
    return session
  }

  /** Pids are never used twice, and programs start no children. */
  #proc(): Machine['proc'] {
    const { processes } = this.computer
    const exists = (pid: number): boolean => processes.has(pid)
    return {
      bootId: '',
      exists,
      seemsAlive: exists,
      isAlive: ({ pid }) => exists(pid),
      signal: (pid, name) => {
        const service = processes.get(pid)
        if (name === 'SIGKILL') service?.exit()
        else if (name === 'SIGHUP' && service?.onHangUp) service.clock.setTimer(0, service.onHangUp)
        else if (name !== 'SIGCONT') this.#children.get(pid)?.terminate()
        return true
      },
    }
  }

  #treeOf(marker: string): ProcessTree {
    const pids = (): number[] => [...this.#children].flatMap(([pid, child]) => (child.marker === marker ? [pid] : []))
    return {
      find: async () => pids(),
      signal: async () => [],
      end: async () => {
        for (const pid of pids()) this.computer.processes.get(pid)?.exit()
      },
      spent: async () => ({ cpuSeconds: 0, rssBytes: this.rssBytes, peakBytes: this.rssBytes }),
      descriptors: async () => 0,
      isSuspended: () => false,
    }
  }

  #spawn(agent: Service, host: AgentOptions, launch: Launch): Child {
    const env = { ...environmentOf(host, launch), KEEPER_TTL_MS: String(this.computer.fleet.ttlMs) }
    const service = new Service(this.computer, launch.order.path.split('/')[2] ?? '')
    const terminated = new Promise<void>((resolve) => {
      this.#children.set(service.pid, { marker: launch.marker, terminate: () => service.clock.setTimer(0, resolve) })
    })
    const exited = new Promise<number | null>((resolve) => {
      service.onExit = (code) => {
        this.#children.delete(service.pid)
        this.#endings.set(service.pid, code === null ? { signal: 'SIGKILL' } : { code })
        agent.clock.setTimer(0, () => resolve(code))
      }
    })
    const { program, generation } = launch.order
    service.run(() => this.#program(service, { command: program.command, generation, env, terminated }))
    return { id: { bootId: '', pid: service.pid, startTicks: 0 }, exited }
  }
}
