import { type ChildProcess, fork } from 'node:child_process'
import { join } from 'node:path'
import { sum } from '../subjects/cluster.js'
import { type Build, thisBuild } from '../subjects/release.js'
import type { FromLoad, LoadKind, ToLoad } from './load.js'

export interface Heard {
  /** When each session heard of each update. */
  readonly times: ReadonlyMap<number, readonly number[]>
  /** How often a session lost its server. */
  readonly lost: number
  /** Sessions without a server now. */
  readonly away: number
}

interface FleetOptions {
  readonly firstIndex?: number
  readonly ca?: string | undefined
  /** Whose SDK the sessions use. */
  readonly build?: Build | undefined
}

/** Sessions in processes of their own. */
export class Fleet {
  readonly #processes: ChildProcess[]

  private constructor(processes: ChildProcess[]) {
    this.#processes = processes
  }

  /** Joins `sessions` sessions from `processes` processes; resolves when all are in. */
  static async join(
    kind: LoadKind,
    endpoint: string,
    sessions: number,
    processes: number,
    { firstIndex = 0, ca = '', build = thisBuild }: FleetOptions = {},
  ): Promise<Fleet> {
    const share = Math.ceil(sessions / processes)
    const children = Array.from({ length: processes }, (_, at) => {
      const first = at * share
      const count = Math.max(0, Math.min(share, sessions - first))
      const argv = [kind, endpoint, String(firstIndex + first), String(count), ca, build.tree]
      return fork(join(import.meta.dirname, 'load.ts'), argv, {
        execPath: build.node,
        execArgv: ['--import', 'tsx', ...(process.env.LOAD_FLAGS?.split(' ') ?? [])],
      })
    })
    await Promise.all(children.map((child) => answer(child, 'joined')))
    return new Fleet(children)
  }

  get pids(): number[] {
    return this.#processes.map((child) => child.pid as number)
  }

  /** How many sessions have heard of an update, and acked it. It costs far less than `heard`. */
  async doneWith(seq: number): Promise<number> {
    const answers = await this.#ask({ do: 'count', seq }, 'counted')
    return sum(answers.map((one) => (one.kind === 'counted' ? one.done : 0)))
  }

  /** All processes together. */
  async heard(): Promise<Heard> {
    const answers = await this.#ask({ do: 'report' }, 'heard')
    const all = new Map<number, number[]>()
    let [lost, away] = [0, 0]
    for (const one of answers) {
      if (one.kind !== 'heard') continue
      lost += one.lost
      away += one.away
      for (const [seq, times] of Object.entries(one.times))
        all.set(Number(seq), [...(all.get(Number(seq)) ?? []), ...times])
    }
    return { times: all, lost, away }
  }

  #ask(order: ToLoad, kind: FromLoad['kind']): Promise<FromLoad[]> {
    return Promise.all(
      this.#processes.map((child) => {
        child.send(order)
        return answer(child, kind)
      }),
    )
  }

  end(): void {
    for (const child of this.#processes) if (child.connected) child.send({ do: 'end' } satisfies ToLoad)
  }
}

function answer(child: ChildProcess, kind: FromLoad['kind']): Promise<FromLoad> {
  return new Promise((resolve, reject) => {
    const done = () => {
      child.off('message', onMessage)
      child.off('exit', onExit)
    }
    const onMessage = (message: unknown) => {
      if ((message as FromLoad).kind !== kind) return
      done()
      resolve(message as FromLoad)
    }
    const onExit = (code: number | null) => {
      done()
      reject(new Error(`a load process ended with ${code}`))
    }
    child.on('message', onMessage)
    child.on('exit', onExit)
  })
}
