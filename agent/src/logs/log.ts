/** Writes the output of one instance to the file `log`, which rotates to `log.1`, `log.2` and so on. */

import { execFile } from 'node:child_process'
import * as fs from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { promisify } from 'node:util'
import type { Plain } from '@keeper/proto/wire'
import { reasonOf } from '../errors.js'
import { limits } from '../limits.js'
import { openFile } from '../platform.js'
import type { Program } from '../protocol.js'
import type { Mask } from '../secrets/mask.js'
import type { Started } from '../state/saved-state.js'
import { isAlive, type ProcessId } from '../system/proc.js'
import { killScript, startScript, toolOf } from '../system/shell.js'
import { type PageQuestion, readLog, readTail } from './log-reader.js'
import { LogScrubber } from './log-scrubber.js'

/**
 * The relay: it copies the pipe to the log until the last writer closes the pipe. Each `dd` stops after `count` reads
 * and leaves the rest in the pipe, so a rotation between two of them loses nothing. `dd` prints its reads as `3+5
 * records in`; fewer than `count` means EOF. Output that cannot be written is dropped, so the program never blocks.
 * After short reads GNU `dd` may print a warning before the count, so the script takes only the last number.
 *
 * `cat` writes the file, because the `dd` of uutils cuts a file when it ends, and holds lines back with `conv=notrunc`.
 * A `cat` that fails ends its `dd` by SIGALRM. The shell ignores that, because after a trap BusyBox's `read` can spin.
 * An old `dd` of uutils reads 8 KiB ahead, so its blocks are no smaller.
 */
const relayScript = /* sh */ `umask 077
trap '' ALRM
take() { trap - ALRM; exec dd "bs=$block" "count=$count"; }
put() { cat >>log || { kill -ALRM 0; return 1; }; }
size=$1 keep=$2 lost='' least=64
[ "$(echo ab | { dd bs=1 count=1 | cat >/dev/null; cat; })" = b ] || least=8192
while :; do
  read -r a b <rotation && size=$a keep=$b
  have=$(stat -c %s log) || have=0
  if [ "$have" -ge "$size" ]; then
    n=$keep
    while [ -e "log.$n" ]; do rm -f "log.$n"; n=$((n + 1)); done
    n=$keep
    while n=$((n - 1)); [ $n -gt 0 ]; do [ -e log.$n ] && mv log.$n log.$((n + 1)); done
    mv log log.1
    have=0
  fi
  block=$((size > 1048576 ? 16384 : size / 64 + least))
  count=$(((size - have) / block))
  count=$((count > 256 ? 256 : count < 8 ? 8 : count))
  [ "$lost" ] && printf '\\nkeeper: lines are lost above: the log could not be written\\n' >>log && lost=
  [ "$lost" ] && count=1
  said=$({ take 2>&3 | put; } 3>&1) || said=
  reads=\${said% records in*}
  if [ "$reads" != "$said" ]; then
    [ $((\${reads##*[!0-9+]})) -lt $count ] && exit
  else
    lost=1
    timeout -s KILL 1 cat >/dev/null && exit
  fi
done`

const rotationOf = ({ size = limits.logBytes, keep = limits.logsKept }: Program['logs'] = {}): [number, number] => [
  size,
  keep,
]

/** A program writes to a named pipe, and the relay copies it to the files. Both keep running without an agent. */
export class Log {
  readonly #folder: string
  readonly #file: string
  readonly #pipe: string
  readonly #scrubber: LogScrubber
  /** The agent's own lines are buffered here while a program writes, because they could split one of its lines. */
  #bufferedNotes: string[] | undefined
  #rotation = ''
  #isBusy = false

  constructor(folder: string) {
    this.#folder = folder
    this.#file = join(folder, 'log')
    this.#pipe = join(folder, 'output')
    this.#scrubber = new LogScrubber(this.#file)
  }

  /** Opens a program's output descriptor, which the caller closes. On a full disk the program runs without a log. */
  async open(uid: number, logs: Program['logs']): Promise<{ output: number; relay?: ProcessId }> {
    let output: number | undefined
    try {
      fs.mkdirSync(this.#folder, { recursive: true, mode: 0o711 })
      if (!fs.existsSync(this.#pipe)) await promisify(execFile)(toolOf('mkfifo'), ['-m', '600', this.#pipe])
      // Opened for reading too, so that the program gets no SIGPIPE while its relay restarts.
      output = fs.openSync(this.#pipe, 'r+')
      // A program can open /dev/stderr only if its user owns the pipe.
      fs.fchownSync(output, uid, -1)
      return { output, relay: await this.#startRelay(logs) }
    } catch (error) {
      if (output !== undefined) fs.closeSync(output)
      this.note(`the output is lost: ${reasonOf(error)}`)
      return { output: fs.openSync('/dev/null', 'w') }
    }
  }

  /** Starts buffering the agent's own lines, until `end`. */
  begin(line?: string): void {
    if (line) this.note(line)
    this.#bufferedNotes ??= []
  }

  /**
   * Writes the buffered lines if the program is quiet, updates the rotation settings, and restarts a dead relay while
   * its program lives. Resolves with true if `started` has changed. Never rejects.
   */
  async tend({ started }: { readonly started: Started }, logs: Program['logs']): Promise<boolean> {
    if (this.#isBusy) return false
    this.#isBusy = true
    try {
      if (this.#bufferedNotes && this.#append(this.#bufferedNotes.join(''), true)) this.#bufferedNotes = []
      if (!started.relay) return false
      this.#writeRotation(logs)
      if (isAlive(started.relay) || !isAlive(started.id)) return false
      killScript(started.relay)
      started.relay = await this.#startRelay(logs)
      return true
    } catch (error) {
      this.note(`lines are lost above: ${reasonOf(error)}`)
      return false
    } finally {
      this.#isBusy = false
    }
  }

  /** Resolves when the last output of a program is written. A child that escaped may keep the pipe open. */
  async end(started: Started): Promise<void> {
    while (this.#isBusy) await sleep(5)
    const { relay } = started
    const deadline = performance.now() + limits.scriptEndMs
    while (relay && isAlive(relay) && performance.now() < deadline) await sleep(5)
    if (relay && isAlive(relay)) {
      killScript(relay)
      fs.rmSync(this.#pipe, { force: true })
    }
    const buffered = this.#bufferedNotes ?? []
    this.#bufferedNotes = undefined
    this.#append(buffered.join(''), false)
  }

  /** Adds a line of the agent's own. */
  note(line: string): void {
    const text = `${new Date().toISOString()} keeper: ${line}\n`
    const buffered = this.#bufferedNotes
    if (!buffered) {
      this.#append(text, false)
      return
    }
    // The line must not overtake lines that are already buffered.
    const isWritten = buffered.length === 0 && this.#append(text, true)
    if (!isWritten && buffered.length < limits.notesHeldMax) buffered.push(text)
  }

  /** Overwrites the secrets in a bounded part of the files. True if more is left. */
  scrub(mask: Mask): boolean {
    return this.#scrubber.step(mask)
  }

  async read(question: PageQuestion): Promise<Plain.AgentLogPage> {
    return readLog(this.#file, question)
  }

  /** The last lines of the process `pid`, which has ended. Never throws. */
  tail(pid: number, mask: Mask | undefined): string {
    try {
      return readTail(this.#file, ` keeper: started pid ${pid}\n`, mask)
    } catch (error) {
      return `keeper: the log cannot be read: ${reasonOf(error)}`
    }
  }

  /** Appends text. With `isShared` it does so only between two lines of a quiet program. Returns whether it wrote. */
  #append(text: string, isShared: boolean): boolean {
    if (text === '') return true
    try {
      using log = openFile(this.#file, 'a+', 0o600)
      const { size, mtimeMs } = fs.fstatSync(log.fd)
      const last = Buffer.from('\n')
      fs.readSync(log.fd, last, 0, 1, Math.max(0, size - 1))
      const isInLine = last.toString() !== '\n'
      if (isShared && (isInLine || size === 0 || Math.abs(Date.now() - mtimeMs) < limits.quietLogMs)) return false
      fs.writeSync(log.fd, isInLine ? `\n${text}` : text)
      return true
    } catch {
      // The disk is full.
      return false
    }
  }

  async #startRelay(logs: Program['logs']): Promise<ProcessId> {
    this.#writeRotation(logs)
    // Opening a pipe for reading blocks until it has a writer.
    const writer = fs.openSync(this.#pipe, 'r+')
    const input = fs.openSync(this.#pipe, 'r')
    const script = { name: 'keeper-log', text: relayScript, args: rotationOf(logs), cwd: this.#folder, input }
    return startScript(script).finally(() => {
      for (const descriptor of [writer, input]) fs.closeSync(descriptor)
    })
  }

  /** Writes the size limit and the number of kept files to `rotation`, which the relay rereads before each `dd`. */
  #writeRotation(logs: Program['logs']): void {
    const text = `${rotationOf(logs).join(' ')}\n`
    if (text === this.#rotation) return
    try {
      fs.writeFileSync(join(this.#folder, 'rotation'), text, { mode: 0o600 })
      this.#rotation = text
    } catch {
      // The disk is full. The relay keeps its current settings.
    }
  }
}

/** The part of `Log` that the simulator replaces. */
export type ProgramLog = Pick<Log, 'open' | 'begin' | 'tend' | 'end' | 'note' | 'read' | 'scrub' | 'tail'>
