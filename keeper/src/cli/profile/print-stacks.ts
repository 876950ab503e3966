import type { KeptExit__Output, Plain, ProcessStack__Output } from '@keeper/proto'
import { ExitCode } from '../../base/errors.js'
import { shellWord, visible } from '../../base/safe-text.js'
import type { Context } from '../context.js'
import { ago, type Output } from '../output/output.js'
import { warnIfStale } from '../output/stale.js'
import { logText } from './log-text.js'

/** The timeout for taking stacks. The keeper may wait for a quorum, then the process, then its agent. */
const STACK_TIMEOUT_MS = 25_000

/** A stack from a keeper, or from the agent of this host. */
type Stack = ProcessStack__Output | Plain.ProcessStack
type Exit = KeptExit__Output | Plain.KeptExit

const stackJson = ({ instance, wallMs, kind, blockedMs, threads, omittedThreads, error }: Stack): object => ({
  instance,
  unixMs: Number(wallMs),
  ...(error ? { error } : { kind, threads, omittedThreads }),
  ...(Number(blockedMs) > 0 && { blockedMs: Number(blockedMs) }),
})

function stackLines({ instance, kind, blockedMs, threads, omittedThreads, error }: Stack): string[] {
  if (error) return [`no stack: ${visible(error)}`]
  if (kind === 'responsive')
    return [`not blocked: its event loop answers · keeper profile ${shellWord(instance)} shows its work`]
  const isGo = kind === 'goroutines'
  return [
    isGo ? 'goroutines, those in its own code first' : `blocked for ${(Number(blockedMs) / 1_000).toFixed(1)} s`,
    ...threads.flatMap(({ count, frames, omittedFrames }) => [
      ...(isGo ? [`  ${count} goroutine${count === 1 ? '' : 's'}`] : []),
      ...frames.map(({ name, file, line }) => visible(`    at ${name}${file && ` (${file}:${line})`}`)),
      ...(omittedFrames > 0 ? [`    … at least ${omittedFrames} outer frames`] : []),
    ]),
    ...(omittedThreads > 0 ? [`  … ${omittedThreads} more stacks: --goroutine -o FILE has all`] : []),
  ]
}

/** Takes and prints the stacks of a target. It fails if a process gave an error, and none gave a stack. */
export async function printStacks({ client, namespace, output }: Context, target: string): Promise<number> {
  output.progress(`taking the stack of ${target}`)
  const { stacks, processes } = await client.call('stacks', 'Take', { namespace, target }, STACK_TIMEOUT_MS)
  if (processes === 0) {
    output.error(`no process matches ${target}: \`keeper ps\` lists processes`)
    return ExitCode.failed
  }
  for (const stack of stacks)
    if (output.json) output.value(stackJson(stack))
    else
      for (const [at, line] of stackLines(stack).entries())
        output[stack.error ? 'error' : 'line'](at === 0 ? `${visible(stack.instance)}  ${line}` : line)
  if (processes > stacks.length) output.error(`${processes - stacks.length} more were not asked: name one of them`)
  const isFailed = stacks.some(({ error }) => error) && stacks.every(({ threads }) => threads.length === 0)
  return isFailed ? ExitCode.failed : ExitCode.done
}

export async function printExits(
  { client, namespace, output }: Context,
  target: string,
  lines: number,
): Promise<number> {
  const { instance, exits, missing, oldSinceMs } = await client.call('stacks', 'Exits', {
    namespace,
    target,
    orOld: true,
  })
  warnIfStale(output, oldSinceMs)
  // `missing` lists the data that is unavailable. If it has entries, do not claim that no exit is kept.
  if (exits.length > 0 || missing.length === 0) printExitList(output, instance, exits.reverse(), lines)
  for (const part of missing) output.error(visible(part))
  return ExitCode.done
}

/** Prints each exit with its last `lines`. */
export function printExitList(output: Output, instance: string, exits: readonly Exit[], lines: number): void {
  for (const { wallMs, ageMs, reason, host, pid, version, planned, omittedBefore, stack, ...exit } of exits) {
    const unixMs = Number(wallMs)
    const log = lines === 0 || exit.log === '' ? [] : exit.log.split('\n').slice(-lines)
    if (output.json) {
      output.value({
        instance,
        unixMs,
        ageMs: Number(ageMs),
        reason,
        host,
        pid,
        version,
        planned,
        omittedBefore,
        log,
        ...(stack && { stack: stackJson(stack) }),
      })
      continue
    }
    if (omittedBefore > 0) output.line(`… exits that are not kept: ${omittedBefore}`)
    const where = [host, pid > 0 && `pid ${pid}`, version, planned && 'planned'].filter(Boolean).join(', ')
    output.line(visible(`${new Date(unixMs).toISOString()} (${ago(unixMs, Date.now())})  ${reason} · ${where}`))
    for (const line of log) output.line(`  | ${logText(line)}`)
    for (const line of stack ? stackLines(stack) : []) output.line(`  ${line}`)
    output.line('')
  }
  if (exits.length === 0 && !output.json) output.line(`no exit of ${visible(instance)} is kept`)
}
