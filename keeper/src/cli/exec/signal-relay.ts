import { spawn } from 'node:child_process'
import { createInterface } from 'node:readline'
import { setImmediate, setTimeout } from 'node:timers/promises'
import { statOf } from '@keeper/agent/programs'
import { limits } from '../../base/limits.js'

/** The signals to forward. Job control signals are absent, because they already go to the whole process group. */
const relayed = [
  'SIGTERM',
  'SIGINT',
  'SIGHUP',
  'SIGQUIT',
  'SIGUSR1',
  'SIGUSR2',
  'SIGWINCH',
  'SIGALRM',
  'SIGABRT',
] as const

/**
 * A shell script that prints each signal that it receives, and an empty line for each input line. When its input
 * closes, it kills the process from the last `pid N` line, unless N is 0. On Linux it also kills the descendants.
 * It finds them by their parent, because some kernels lack /proc/PID/task/TID/children.
 * The `read` of BusyBox 1.38 spins after a trap, so there a new shell reads each line, and the traps wait for that line.
 */
const signalProbeScript = /* sh */ `${relayed.map((name) => `trap 'echo ${name}; got=1' ${name.slice(3)}`).join('; ')}
pid=0 busybox=
case $(/bin/sh --help 2>&1 </dev/null) in BusyBox*) busybox=1 ;; esac
take() {
  [ "$busybox" ] || { read -r _ given; return; }
  given=$(trap '' ${relayed.map((name) => name.slice(3)).join(' ')}; exec /bin/sh -c 'read -r _ given && echo "$given"')
}
while got=; take && pid=\${given:-$pid} && echo || [ "$got" ]; do :; done
end() {
  kill -STOP "$1"
  # shellcheck disable=SC2013 # These paths have no spaces.
  for file in $(grep -l "^PPid:[[:space:]]*$1\\$" /proc/[0-9]*/status); do file=\${file%/*}; end "\${file##*/}"; done
  kill -KILL "$1"
}
[ "$pid" = 0 ] || end "$pid"`

/** `toAll`: the signal went to the whole process group or control group, not to this process alone. */
export type OnSignal = (signal: NodeJS.Signals, toAll: boolean) => void

/**
 * Catches the signals of this process, and detects whether its children received them too. Node does not report whether
 * a signal went to the whole group, so an idle shell in the same group acts as a probe. Without a shell, every signal
 * counts as sent to this process alone.
 */
export class SignalRelay {
  readonly #signalProbe = spawn('/bin/sh', ['-c', signalProbeScript], { stdio: ['pipe', 'pipe', 'ignore'], env: {} })
  /** Signal → when the probe reported it. */
  readonly #probedAt = new Map<string, number>()
  /** Signals that were caught and are not passed on yet. A repeat of one of them is dropped. */
  readonly #pending = new Set<NodeJS.Signals>()
  /** SIGTERM and SIGINT → when it was last caught and passed on. */
  readonly #stopCaughtAt = new Map<NodeJS.Signals, number>()
  readonly #waiters: (() => void)[] = []
  #hasSignalProbe = true
  #onSignal: OnSignal = () => {}

  private constructor() {
    createInterface(this.#signalProbe.stdout).on('line', (line) => {
      if (line === '') this.#waiters.shift()?.()
      else this.#probedAt.set(line, performance.now())
    })
    const gone = (): void => {
      this.#hasSignalProbe = false
      for (const resolve of this.#waiters.splice(0)) resolve()
    }
    this.#signalProbe.on('error', gone).on('close', gone)
    this.#signalProbe.stdin.on('error', gone)
  }

  /** Resolves when the probe has installed its traps. */
  static async open(): Promise<SignalRelay> {
    const relay = new SignalRelay()
    await relay.#roundTrip()
    for (const signal of relayed) process.on(signal, relay.#caught)
    return relay
  }

  listen(onSignal: OnSignal): void {
    this.#onSignal = onSignal
  }

  /** Makes the probe kill `pid` if this process dies before `close`. */
  killWithThisProcess(pid: number): void {
    void this.#roundTrip(`pid ${pid}`)
  }

  close(): void {
    for (const signal of relayed) process.off(signal, this.#caught)
    this.#signalProbe.stdin.end('pid 0\n')
  }

  readonly #caught = async (signal: NodeJS.Signals): Promise<void> => {
    // The probe must report a dropped signal at once too, or that would count for a later one.
    if (this.#pending.has(signal) || this.#isRepeatedStop(signal)) return this.#roundTrip()
    this.#pending.add(signal)
    const earliest = performance.now() - limits.childSignalAgeMs
    // systemd signals the processes of a service one after the other.
    await setTimeout(limits.childSignalWaitMs)
    await this.#roundTrip()
    // Node handles signals after I/O, so let a duplicate of this signal arrive while it is still pending.
    await setImmediate()
    // The signal went to the group if the probe reported it recently too.
    const toAll = (this.#probedAt.get(signal) ?? earliest) > earliest
    this.#probedAt.delete(signal)
    this.#pending.delete(signal)
    this.#onSignal(signal, toAll)
  }

  /** A wrapper such as npm forwards a signal that its whole group got. Many programs skip their drain at a second one. */
  #isRepeatedStop(signal: NodeJS.Signals): boolean {
    if (signal !== 'SIGTERM' && signal !== 'SIGINT') return false
    const now = performance.now()
    if (now - (this.#stopCaughtAt.get(signal) ?? Number.NEGATIVE_INFINITY) < limits.signalRepeatMs) return true
    this.#stopCaughtAt.set(signal, now)
    return false
  }

  /** Resolves when the probe has reported all signals that it got so far. */
  async #roundTrip(line = ''): Promise<void> {
    if (!this.#hasSignalProbe) return
    this.#signalProbe.stdin.write(`${line}\n`)
    await new Promise<void>((resolve) => this.#waiters.push(resolve))
  }
}

/** True if `pid` is in this process's group, or if there is no /proc. `setsid` and `timeout` start their own group. */
export const sharesGroup = (pid: number): boolean => statOf(pid)?.group === statOf(process.pid)?.group
