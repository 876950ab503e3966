/** The calls with which a directory is read. */

import { type BigIntStats, closeSync, fstatSync, lstatSync, openSync, readSync } from 'node:fs'
import { lstat, open } from 'node:fs/promises'

type Answer<Value> = Value | Promise<Value>

export interface OpenFile {
  stat(): Answer<BigIntStats>
  /** Fills `bytes` from `position` on, with what the file has there. Gives the number of bytes read. */
  read(bytes: Uint8Array, position: number): Answer<number>
  close(): Answer<void>
}

export interface FileAccess {
  lstat(path: string): Answer<BigIntStats>
  open(path: string, flags: number): Answer<OpenFile>
}

const exact = { bigint: true } as const

/** For a keeper, whose event loop must not wait for a disk. */
export const inBackground: FileAccess = {
  lstat: (path) => lstat(path, exact),
  async open(path, flags) {
    const handle = await open(path, flags)
    return {
      stat: () => handle.stat(exact),
      read: async (bytes, position) =>
        (await handle.read(bytes, position, bytes.length - position, position)).bytesRead,
      close: () => handle.close(),
    }
  },
}

/** For a command, which has nothing else to do. It takes a fraction of the time. */
export const blocking: FileAccess = {
  lstat: (path) => lstatSync(path, exact),
  open(path, flags) {
    const descriptor = openSync(path, flags)
    return {
      stat: () => fstatSync(descriptor, exact),
      read: (bytes, position) => readSync(descriptor, bytes, position, bytes.length - position, position),
      close: () => closeSync(descriptor),
    }
  },
}
