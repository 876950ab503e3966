import { type ChildProcess, spawn } from 'node:child_process'
import { cpuSeconds } from '../../harness/keeper-process.js'
import { sum } from '../subjects/cluster.js'
import { adopt } from '../subjects/scratch.js'

/** Profiles take a while to write; a process that takes longer is stuck. */
const endTimeoutMs = 15_000

/** How to start one load process. */
export interface Launch {
  readonly argv: readonly string[]
  readonly env?: Readonly<Record<string, string>>
}

/** The command line of a load process that is written in TypeScript. */
export const nodeProgram = (file: string, nodeFlags: readonly string[] = []): string[] => [
  process.execPath,
  ...['--import', 'tsx', ...nodeFlags, file],
]

/** The first index and the count for each of `processes` that share `total` things. */
export function shares(total: number, processes: number): { first: number; count: number }[] {
  const share = Math.ceil(total / processes)
  return Array.from({ length: processes }, (_, at) => ({
    first: at * share,
    count: Math.max(0, Math.min(share, total - at * share)),
  }))
}

/** Adds counts by their names. */
export function added(parts: readonly Readonly<Record<string, number>>[]): Record<string, number> {
  const all: Record<string, number> = {}
  for (const part of parts) for (const [name, count] of Object.entries(part)) all[name] = (all[name] ?? 0) + count
  return all
}

interface Said {
  readonly kind: string
  /** Why a process is `broken`. */
  readonly reason?: string
}

/**
 * Load processes that take orders and answer on Node's IPC channel, which carries lines of JSON.
 * Each must exit when its channel closes.
 */
export class LoadProcesses<Order extends object, Answer extends Said> {
  readonly #children: readonly ChildProcess[]
  readonly #answerTimeoutMs: number

  constructor(launches: readonly Launch[], answerTimeoutMs = 90_000) {
    this.#answerTimeoutMs = answerTimeoutMs
    this.#children = launches.map(({ argv: [command = '', ...args], env }) =>
      adopt(spawn(command, args, { stdio: ['ignore', 'inherit', 'inherit', 'ipc'], env: { ...process.env, ...env } })),
    )
  }

  get pids(): number[] {
    return this.#children.map((child) => child.pid as number)
  }

  /** Resolves when all have said `kind`. Ends all when one fails to. */
  async started(kind: Answer['kind']): Promise<void> {
    try {
      await Promise.all(this.#children.map((child) => this.#answer(child, kind)))
    } catch (error) {
      await this.end()
      throw error
    }
  }

  /** Gives all the order, and waits for an answer of `kind` from each. */
  ask<Kind extends Answer['kind']>(order: Order, kind: Kind): Promise<(Answer & { kind: Kind })[]> {
    return Promise.all(
      this.#children.map((child) => {
        const answered = this.#answer(child, kind)
        if (child.connected) child.send(order)
        return answered as Promise<Answer & { kind: Kind }>
      }),
    )
  }

  async cpuSeconds(): Promise<number> {
    return sum(await Promise.all(this.pids.map(cpuSeconds)))
  }

  /** Resolves when all are gone. */
  async end(): Promise<void> {
    await Promise.all(
      this.#children.map(async (child) => {
        if (hasEnded(child)) return
        const late = setTimeout(() => child.kill('SIGKILL'), endTimeoutMs)
        const exited = new Promise((resolve) => child.once('exit', resolve))
        if (child.connected) child.disconnect()
        await exited
        clearTimeout(late)
      }),
    )
  }

  #answer(child: ChildProcess, kind: string): Promise<Answer> {
    return new Promise((resolve, reject) => {
      const fail = (what: string) => done(() => reject(new Error(`a load process ${what}`)))
      const late = setTimeout(
        () => fail(`is not ${kind} after ${this.#answerTimeoutMs / 1_000} s`),
        this.#answerTimeoutMs,
      )
      const done = (then: () => void) => {
        clearTimeout(late)
        child.off('message', onMessage)
        child.off('exit', onExit)
        then()
      }
      const onMessage = (message: unknown) => {
        const said = message as Answer
        if (said.kind === 'broken') fail(`could not begin: ${said.reason}`)
        else if (said.kind === kind) done(() => resolve(said))
      }
      const onExit = () => fail(`ended with ${child.exitCode ?? child.signalCode}`)
      child.on('message', onMessage)
      child.on('exit', onExit)
      if (hasEnded(child)) onExit()
    })
  }
}

const hasEnded = (child: ChildProcess): boolean => child.exitCode !== null || child.signalCode !== null
