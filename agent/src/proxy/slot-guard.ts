/**
 * The agent holds the slot of a program without the SDK. It saves the slot in a file, so that the next agent can resume
 * it. A watchdog script, the guard, stops the program if no agent renews the slot in time.
 */

import { constants, existsSync, readFileSync, rmSync, writeSync } from 'node:fs'
import { join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import type { ProgramLink, SlotHolding } from '@keeper/sdk'
import { attempt } from '../errors.js'
import type { Host } from '../host.js'
import { needsProxy } from '../launch/launch.js'
import { limits } from '../limits.js'
import { openFile } from '../platform.js'
import type { Saved, Started } from '../state/saved-state.js'
import type { Kill, Running } from '../supervise/running.js'
import { isAlive, type ProcessId, uptimeMs } from '../system/proc.js'
import { killScript, startScript } from '../system/shell.js'

/**
 * The watchdog. The file `slot` begins with two deadlines, for the stop signal and for SIGKILL, and the stop signal's
 * name. The deadlines are system uptimes in units of 10 ms. 0 means never. The watchdog creates the file `cut-off`
 * before it signals the program. Many builds of BusyBox lack `grep -z`, and then search one process at a time.
 */
const guardScript = /* sh */ `pid=$1 ticks=$2 marker=$3 sent=
group() {
  { [ ! -e "/proc/$pid" ] || grep -q " $ticks " "/proc/$pid/stat"; } && kill -0 "-$pid" || return
  true >cut-off
  kill "-$1" "-$pid"
}
marked() {
  if printf 'a\\0b' | grep -qzx b; then grep -lzxF "KEEPER_PROCESS=$marker" "$@"; return; fi
  for file; do tr '\\0' '\\n' <"$file" | grep -qxF "KEEPER_PROCESS=$marker" && echo "$file"; done
}
# One read of the file is split into words. The shell's own read takes a byte at a time, and could mix two versions.
# shellcheck disable=SC2046
while set -f; set -- $(cat slot); set +f; [ "$1" -gt 0 ]; do
  read -r now _ </proc/uptime
  now=\${now%.*}\${now#*.}
  if [ "$now" -ge "$2" ]; then
    group KILL
    for file in $(marked /proc/[0-9]*/environ); do
      file=\${file%/*}
      kill -KILL "\${file#/proc/}"
    done
    exit
  fi
  if [ "$now" -ge "$1" ] && [ ! "$sent" ]; then sent=1; group "$3"; fi
  left=$(((now < $1 ? $1 : $2) - now))
  sleep $((left / 100)).$((left / 10 % 10))$((left % 10)) || sleep 1
done`

/** The file has a fixed size and is written in place, so that it can be updated on a full disk. */
const FILE_BYTES = 2_048

interface SlotFile {
  readonly program: ProcessId
  readonly guard: ProcessId | undefined
  readonly holding: SlotHolding
  /** The system uptime at which `holding` was taken. */
  readonly uptimeMs: number
}

const readSlotFile = (folder: string): SlotFile | undefined =>
  attempt(() => JSON.parse(readFileSync(join(folder, 'slot'), 'utf8').split('\n')[1] ?? ''))

/** The slot file, if it was written for this very process. */
function slotFileOf({ id, launch }: Started): SlotFile | undefined {
  const slotFile = needsProxy(launch.order) ? readSlotFile(launch.marker) : undefined
  return isDeepStrictEqual(slotFile?.program, id) ? slotFile : undefined
}

export const wasCutOff = (started: Started): boolean =>
  slotFileOf(started) !== undefined && existsSync(join(started.launch.marker, 'cut-off'))

/** Why the agent or the guard kills a holder. Both do so at the same deadline. */
export const SLOT_LOSS: Kill = { what: 'the loss of its slot', cause: { kind: 'slot-lost' } }

/** The slot that the previous agent held for the running process. After a full disk only the order records it. */
export function slotOfEarlierAgent(
  { started, order: { holder }, session }: Saved,
  host: Host,
): SlotHolding | undefined {
  const slotFile = started && slotFileOf(started)
  // Add 10 ms, which is the resolution of the uptime clock.
  if (slotFile)
    return {
      ...slotFile.holding,
      confirmedAgoMs: slotFile.holding.confirmedAgoMs + uptimeMs() - slotFile.uptimeMs + 10,
    }
  // Without a slot file, the order's slot counts only if the previous agent held it, and that agent has exited.
  if (!started || !holder?.slot || holder.session !== session || host.machine.proc.exists(holder.pid)) return undefined
  const { incarnation, ...slot } = holder.slot
  const { startMs, stopMs } = started.launch.order
  const policy = { hasSlots: true, keepWhenCutOff: false, startMs, drainMs: stopMs, stopMs }
  return { incarnation, slot, policy, ttlMs: limits.claimMs, confirmedAgoMs: 0 }
}

export class SlotGuard {
  readonly #folder: string
  #guard: ProcessId | undefined
  /** Writes the newest deadlines. */
  #save = (): boolean => false
  #starting: Promise<void> | undefined
  #isClosed = false

  /** Takes over the guard of a running process, and kills any other guard. */
  constructor(folder: string, started: Started | undefined) {
    this.#folder = folder
    this.#guard = readSlotFile(folder)?.guard
    if (!started || !slotFileOf(started)) this.#remove()
  }

  /** Extends the deadlines. With `isStopping` the agent sends the stop signal itself. */
  renew(running: Running | undefined, held: ProgramLink['holding'], isStopping: boolean): void {
    if (!running || !held || this.#isClosed) return
    const program = running.started.id
    const { stopInMs, killInMs, ...holding } = held
    const nowMs = uptimeMs()
    // The guard's signal is slightly later, so that a live agent acts first.
    const signalInMs = isStopping ? killInMs : Math.min(stopInMs + limits.pollMs, (stopInMs + killInMs) / 2)
    const times = [signalInMs, killInMs].map((ms) => (holding.policy.keepWhenCutOff ? 0 : Math.ceil((nowMs + ms) / 10)))
    this.#save = () => {
      const slotFile: SlotFile = { program, guard: this.#guard, holding, uptimeMs: nowMs }
      return this.#write(`${times.join(' ')} ${running.stopSignal.slice(3)}\n${JSON.stringify(slotFile)}`)
    }
    // A guard with old deadlines would end a program whose slot is confirmed.
    if (!this.#save()) this.#remove()
    else if (times[0] !== 0 && !(this.#guard && isAlive(this.#guard))) this.#starting ??= this.#start(program)
  }

  async close(): Promise<void> {
    this.#isClosed = true
    await this.#starting
    this.#remove()
  }

  async #start({ pid, startTicks }: ProcessId): Promise<void> {
    const script = { name: 'keeper-guard', text: guardScript, args: [pid, startTicks, this.#folder], cwd: this.#folder }
    this.#guard = await startScript(script).catch(() => undefined)
    this.#starting = undefined
    this.#save()
  }

  #write(text: string): boolean {
    try {
      using file = openFile(join(this.#folder, 'slot'), constants.O_WRONLY | constants.O_CREAT, 0o600)
      return writeSync(file.fd, text.padEnd(FILE_BYTES), 0) >= FILE_BYTES
    } catch {
      return false
    }
  }

  #remove(): void {
    if (this.#guard) killScript(this.#guard)
    this.#guard = undefined
    for (const name of ['slot', 'cut-off']) rmSync(join(this.#folder, name), { force: true })
  }
}
