/**
 * Asks HAProxy which lines of a file it would read, and with which values of its variables. HAProxy checks a config that has only the file's conditions, with a
 * `.notice` in place of each other line.
 */

import { execFile } from 'node:child_process'
import { readFile } from 'node:fs/promises'
import { promisify } from 'node:util'
import { limits } from '../limits.js'
import { titleOf } from '../system/proc.js'

const MARK = 'keeper-line'
const decidesLines = /^\s*(?:\.(?:if|elif|else|endif)|setenv|presetenv|unsetenv|resetenv|localpeer)\b/
const decidesBinds =
  /^\s*(?:global|frontend|listen|backend|defaults|peers|log-forward|disabled|bind|stats|peer|server)\b/
/** One word with its quotes and escapes. The matches end at a comment. */
const word = /\s*((?:"(?:\\.|[^"\\])*"|'[^']*'|\\.|[^\s#"'\\])+)/gy
const echoedLine = new RegExp(`'${MARK} (.*)'\\.$`, 'gm')
/** A master keeps its own state in these variables, and a process that has them reads no config. */
const masterState = /^HAPROXY_(?:MWORKER_|PROCESSES$|STARTUPLOGS_FD$)/
/** HAProxy opens its file by name, which works for a pipe, and not for the socket that Node gives a child. */
const throughPipe = /* sh */ `cat | "$0" "$@" 2>&1; true`

/**
 * The lines of `text` that decide what the master `pid` binds, and last a `localpeer` line with its name among its peers.
 * Undefined if HAProxy cannot say, as before its version 2.4.
 */
export async function effectiveLines(pid: number, text: string): Promise<string | undefined> {
  const lines = text.split(/\r?\n/).flatMap((line) => {
    if (decidesLines.test(line)) return line
    return decidesBinds.test(line) ? noticeOf(line) : []
  })
  const question = ['global', ...lines, noticeOf('localpeer "$HAPROXY_LOCALPEER"'), ''].join('\n')
  const printed = await checkLike(pid, question).catch(() => '')
  const echoed = [...printed.matchAll(echoedLine)].map(([, line = '']) => line)
  return echoed.at(-1)?.startsWith('localpeer ') ? echoed.join('\n') : undefined
}

/** A notice takes one word. So the spaces of the line are escaped, and `[*]` must not split the value of a variable. */
const noticeOf = (line: string): string =>
  `.notice ${[MARK, ...[...line.replaceAll('[*]}', '}').matchAll(word)].map(([, one]) => one)].join('\\ ')}`

/** Checks a config with the program, user and environment of a master, and resolves with the messages. */
async function checkLike(pid: number, config: string): Promise<string> {
  const [program = '', ...given] = titleOf(pid).split('\0')
  const localPeer = given.includes('-L') ? given.slice(given.indexOf('-L')).slice(0, 2) : []
  const { uid, gid } = await userOf(pid)
  const args = ['-c', throughPipe, program, ...localPeer, '-c', '-f', '/dev/stdin']
  const check = promisify(execFile)('/bin/sh', args, {
    cwd: `/proc/${pid}/cwd`,
    env: await environmentOf(pid),
    uid,
    gid,
    timeout: limits.checkMs,
    maxBuffer: limits.checkCharsMax,
  })
  check.child.stdin?.on('error', () => {}).end(config)
  return (await check).stdout
}

async function environmentOf(pid: number): Promise<NodeJS.ProcessEnv> {
  const pairs = [...(await readFile(`/proc/${pid}/environ`, 'utf8')).matchAll(/([^=\0]+)=([^\0]*)/g)]
  const own = pairs.filter(([, name = '']) => !masterState.test(name)).map(([, name, value]) => [name, value])
  return { ...Object.fromEntries(own), HAPROXY_MWORKER: '1' }
}

/** Returns the user of a process. The check runs as that user, because the process controls which program is run. */
async function userOf(pid: number): Promise<{ uid: number; gid: number }> {
  const [, uid, gid] = /^Uid:\s+(\d+).*\nGid:\s+(\d+)/m.exec(await readFile(`/proc/${pid}/status`, 'utf8')) ?? []
  if (!uid || !gid) throw new Error(`the process ${pid} has ended`)
  return { uid: Number(uid), gid: Number(gid) }
}
