/** A real pipe for the output of a child. Node's own are sockets, which a program cannot open as `/dev/stdout`. */

import { execFile } from 'node:child_process'
import { chownSync, closeSync, constants, openSync } from 'node:fs'
import { mkdtemp, rm } from 'node:fs/promises'
import { Socket } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'

export interface Pipe {
  readonly reader: Socket
  /** The descriptor for the child. The caller closes it after the spawn. */
  readonly writer: number
}

/** Creates a pipe that only `owner` can reopen. Undefined if that fails, as on Windows or on a full disk. */
export async function openPipe(owner?: { readonly uid: number; readonly gid: number }): Promise<Pipe | undefined> {
  let folder: string | undefined
  let fd: number | undefined
  try {
    folder = await mkdtemp(join(tmpdir(), 'keeper-pipe-'))
    const path = join(folder, 'pipe')
    await promisify(execFile)('mkfifo', ['-m', '600', path])
    fd = openSync(path, constants.O_RDONLY | constants.O_NONBLOCK)
    if (owner) chownSync(path, owner.uid, owner.gid)
    const writer = openSync(path, constants.O_WRONLY)
    return { reader: new Socket({ fd, writable: false }), writer }
  } catch {
    if (fd !== undefined) closeSync(fd)
    return undefined
  } finally {
    if (folder) await rm(folder, { recursive: true, force: true })
  }
}
