/** Files, ports and child processes of a simulated computer. `plugin.ts` says what each export stands in for. */

import { EventEmitter } from 'node:events'
import type { Rendering } from '../../../../agent/src/files/file-set.js'
import { limits } from '../../../../agent/src/limits.js'
import type { ProbeTarget } from '../../../../agent/src/proxy/probe.js'
import type { Spent } from '../../../../agent/src/system/tree.js'
import { tree } from '../../../../keeper/src/compiler/testing/tree.js'
import type { SourceTree } from '../../../../keeper/src/compiler/types.js'
import { present, type System, systemOf } from './present.js'

const system = (): System => systemOf(present.caller().computer)

export const isFree = async (port: number): Promise<boolean> => !system().listeners.get(port)?.service.isAlive

export async function takeHostLock(name: string): Promise<{ close(): void } | undefined> {
  const { locks } = system()
  if (locks.has(name)) return undefined
  locks.add(name)
  return { close: () => locks.delete(name) }
}

export async function probe({ name, port }: ProbeTarget): Promise<string | undefined> {
  const listener = system().listeners.get(port)
  const pausedMs = listener?.service.isAlive ? listener.service.owner.pausedUntil - performance.now() : 0
  await present.caller().sleep(Math.min(limits.probeMs, Math.max(1, pausedMs)))
  if (!listener?.service.isAlive) return `${name} does not answer: ECONNREFUSED`
  if (pausedMs > limits.probeMs) return `${name} does not answer within ${limits.probeMs / 1_000} s`
  return listener.status() < 300 ? undefined : `${name} answers ${listener.status()}`
}

export async function writeAll(files: readonly Rendering[]): Promise<void> {
  for (const { file, text } of files) system().files.set(file, text)
}

/** No role has a `check`, so drafts are made only to replace their files. */
export const withDrafts = (_host: unknown, _launch: unknown, files: readonly Rendering[]): Promise<void> =>
  writeAll(files)

export const readTarget = async (file: string): Promise<string | undefined> => system().files.get(file)

export async function readOnDisk(
  _host: unknown,
  _launch: unknown,
  file: string,
): Promise<{ text: string } | undefined> {
  const text = await readTarget(file)
  return text === undefined ? undefined : { text }
}

export async function readDirectory(dir: string): Promise<SourceTree> {
  const below = [...system().files].filter(([path]) => path.startsWith(`${dir}/`))
  return tree(Object.fromEntries(below.map(([path, text]) => [path.slice(dir.length + 1), text])))
}

export const readInput = async (path: string): Promise<Buffer> => Buffer.from(system().files.get(path) ?? '')
export const lockFile = async (): Promise<{ close(): void }> => ({ close() {} })
export const claimTargets = async (): Promise<never[]> => []
export const isPlanFile = async (): Promise<boolean> => false
export const workTreeOf = async (): Promise<undefined> => undefined
export const authorOf = async (): Promise<string> => 'ops'
export const placeOf = (dir: string): string => `desk:${dir}`
export const followShell = () => (): void => {}
export const newRequestId = (): string =>
  Buffer.from(present.caller().computer.fleet.keepers.random.bytes(16)).toString('hex')

/** Programs start no children. */
export const otherPids = (): number[] => []
export const statOf = (): undefined => undefined

export class Tree {
  readonly find = async (): Promise<number[]> => []
  readonly signal = this.find
  async end(): Promise<void> {}
  async spent(): Promise<Spent> {
    return { cpuSeconds: 0, rssBytes: 1e6, peakBytes: 1e6 }
  }
}

/** An agent or `keeper exec` dies only with its host, so no program needs a guard. */
export class SlotGuard {
  renew(): void {}
  async close(): Promise<void> {}
}
export const readSlotFile = (): undefined => undefined
export const SignalRelay = {
  open: async (): Promise<object> => ({ listen() {}, close() {}, killWithThisProcess() {} }),
}

/** `cross-spawn` */
export function spawn(command: string, args: readonly string[]): EventEmitter {
  const { clock } = present.caller()
  const child = new EventEmitter()
  const service = system().spawn([command, ...args])
  service.onExit = (code) => clock.setTimer(0, () => child.emit('close', code, code === null ? 'SIGKILL' : null))
  clock.setTimer(0, () => child.emit('spawn'))
  const kill = (signal: NodeJS.Signals): boolean => {
    if (signal === 'SIGKILL') service.exit()
    else if (signal === 'SIGHUP') service.clock.setTimer(0, () => service.onHangUp?.())
    else if (signal !== 'SIGCONT') service.clock.setTimer(0, () => service.exit(0))
    return true
  }
  return Object.assign(child, { pid: service.pid, kill })
}
