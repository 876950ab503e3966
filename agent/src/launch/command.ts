/** Diagnoses why a command cannot start. The kernel gives ENOENT both for a missing file and a missing interpreter. */

import { constants } from 'node:fs'
import { type FileHandle, open, stat } from 'node:fs/promises'
import { basename, join, resolve } from 'node:path'
import type { User } from '../permissions/allow-list.js'
import { mayExecute } from '../permissions/as-user.js'

export interface ExecContext {
  readonly cwd: string
  /** The PATH of the program. */
  readonly path: string | undefined
  readonly user: User
}

/** Linux's limits: the bytes of a `#!` line that it reads, and the depth of interpreters that are scripts. */
const [HEAD_BYTES, INTERPRETERS_MAX] = [256, 4]
const PATH_BYTES_MAX = 4096
const PT_INTERP = 3

/** Returns why the file cannot be executed, to follow `cannot start FILE: `; undefined if it can. Never rejects. */
export async function whyNotRunnable(file: string, where: ExecContext): Promise<string | undefined> {
  try {
    const found = await find(file, where)
    if (found === 'missing') return `there is no such command in ${file.includes('/') ? where.cwd : 'PATH'}`
    if (found === 'forbidden') return `user ${where.user.name} may not execute it in ${where.cwd}`
    return await whyNoInterpreter(found.file, where, INTERPRETERS_MAX)
  } catch {
    // The diagnosis failed. The start itself will report any problem.
    return undefined
  }
}

/** Searches as `execvp` does: the first file that the user may execute. */
async function find(
  name: string,
  { cwd, path = '/usr/bin:/bin', user }: ExecContext,
): Promise<{ readonly file: string } | 'missing' | 'forbidden'> {
  let outcome: 'missing' | 'forbidden' = 'missing'
  for (const file of name.includes('/') ? [name] : path.split(':').map((folder) => join(folder, name))) {
    const stats = await stat(resolve(cwd, file)).catch(() => undefined)
    if (stats?.isFile() && (await mayExecute(user, cwd, file))) return { file }
    if (stats) outcome = 'forbidden'
  }
  return outcome
}

async function whyNoInterpreter(file: string, where: ExecContext, depth: number): Promise<string | undefined> {
  const handle = await open(resolve(where.cwd, file), constants.O_RDONLY | constants.O_NONBLOCK)
  const needed = await interpretersOf(handle).finally(() => handle.close())
  for (const { name, isLoader } of needed) {
    const found = await find(name, where)
    const what = isLoader ? `its loader ${name}` : `its interpreter ${name}`
    if (found === 'forbidden') return `user ${where.user.name} may not execute ${what}`
    if (found !== 'missing') {
      const reason = !isLoader && depth > 0 && (await whyNoInterpreter(found.file, where, depth - 1))
      if (reason) return `${what} cannot start: ${reason}`
    } else if (name.endsWith('\r')) return 'its #! line ends with CR LF: save the script with Unix line ends'
    else if (isLoader) return `${what} is missing: the program was built for another C library or processor`
    else if (name.includes('/')) return `${what} is missing: install it, or change the #! line`
    else return `${what} is not in PATH: install it, or set PATH in deploy.env`
  }
  return undefined
}

interface Interpreter {
  /** A path, or a command that `env` looks up in PATH. */
  readonly name: string
  /** True for the dynamic loader of an ELF file, as opposed to the interpreter of a `#!` line. */
  readonly isLoader?: boolean
}

async function interpretersOf(file: FileHandle): Promise<Interpreter[]> {
  const head = await bytesAt(file, 0, HEAD_BYTES)
  if (head.toString('latin1', 0, 4) === '\x7fELF') return loaderOf(file, head)
  const [, first, argument = ''] = /^#![ \t]*([^ \t\n]+)[ \t]*([^\n]*?)[ \t]*(?:\n|$)/.exec(head.toString()) ?? []
  if (first === undefined) return []
  // For `env`, check only a plain command or `-S command`: other options may change where it searches.
  const [, split, whole] = /^-S\s*([\w./+-]+)(?:\s|$)|^([^-=][^=]*)$/.exec(argument) ?? []
  const command = basename(first) === 'env' ? (split ?? whole) : undefined
  // The kernel does not search PATH for a `#!` interpreter, so a bare name is relative to the working folder.
  const names = [first.includes('/') ? first : `./${first}`, ...(command && !command.startsWith('-') ? [command] : [])]
  return names.map((name) => ({ name }))
}

/** The dynamic loader that a little-endian ELF file names in its program headers. */
async function loaderOf(file: FileHandle, head: Buffer): Promise<Interpreter[]> {
  // ELF header: byte 5 is 1 for little-endian, and byte 4 is 2 for 64 bits.
  if (head[5] !== 1) return []
  const is64 = head[4] === 2
  const address = (bytes: Buffer, at32: number, at64: number): number =>
    is64 ? Number(bytes.readBigUInt64LE(at64)) : bytes.readUInt32LE(at32)
  // The numbers are ELF's: the size of a program header, and the offsets of e_phnum, e_phoff and p_offset.
  const [size, count] = [is64 ? 56 : 32, head.readUInt16LE(is64 ? 56 : 44)]
  const headers = await bytesAt(file, address(head, 28, 32), size * count)
  for (let at = 0; at < headers.length; at += size) {
    if (headers.readUInt32LE(at) !== PT_INTERP) continue
    const text = await bytesAt(file, address(headers, at + 4, at + 8), PATH_BYTES_MAX)
    return [{ name: text.toString('utf8', 0, text.indexOf(0)), isLoader: true }]
  }
  return []
}

async function bytesAt(file: FileHandle, position: number, length: number): Promise<Buffer> {
  const { buffer, bytesRead } = await file.read(Buffer.alloc(length), 0, length, position)
  return buffer.subarray(0, bytesRead)
}
