/**
 * Locks between the processes of one host. A lock is a listening socket, which the OS closes however its process ends.
 * The package exports this module for the agent only.
 */

import { once } from 'node:events'
import { mkdir, rm, rmdir } from 'node:fs/promises'
import { connect, createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { codeOf } from '../errors.js'
import { type Platform, platform } from './platform.js'

export interface HostLock {
  close(): void
}

/** The size of `sun_path` on Linux. */
const addressBytes = 108

/** Takes the lock `name`. Resolves with undefined if it is held, and rejects if the system forbids the socket. */
export function takeHostLock(name: string, on: Platform = platform): Promise<HostLock | undefined> {
  // Node 20 pads an abstract address with zeros and later versions do not, so only a padded one is shared with an older release.
  if (on.sockets === 'abstract') return listen(`\0${name}`.padEnd(addressBytes, '\0'))
  return on.sockets === 'pipe' ? listen(`\\\\.\\pipe\\${name}`) : takeFile(join(tmpdir(), name))
}

/**
 * Takes a lock by listening on a socket file, and replaces the file of a dead process. A temporary folder acts as a
 * mutex, so that two processes do not remove each other's socket.
 */
async function takeFile(path: string): Promise<HostLock | undefined> {
  const guard = `${path}.taking`
  try {
    await mkdir(guard)
  } catch (error) {
    if (codeOf(error) === 'EEXIST') return undefined
    throw error
  }
  try {
    if (await isDead(path)) await rm(path, { force: true })
    return await listen(path)
  } finally {
    await rmdir(guard)
  }
}

/** Listens on `path`. Resolves with undefined if the address is in use. */
async function listen(path: string): Promise<HostLock | undefined> {
  const server = createServer((socket) => socket.destroy()).unref()
  try {
    // Without `exclusive`, the workers of node:cluster would share the socket.
    await once(server.listen({ path, exclusive: true }), 'listening')
    // A failed accept must not end the process.
    return server.on('error', () => {})
  } catch (error) {
    if (codeOf(error) === 'EADDRINUSE') return undefined
    throw error
  }
}

/** Whether `path` is a socket file on which no process listens. */
async function isDead(path: string): Promise<boolean> {
  const socket = connect(path)
  try {
    await once(socket, 'connect')
    return false
  } catch (error) {
    return codeOf(error) === 'ECONNREFUSED'
  } finally {
    socket.destroy()
  }
}
