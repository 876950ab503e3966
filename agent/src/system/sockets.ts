/** Reads listening TCP sockets from /proc. On other systems it finds none. */

import { readdirSync, readlinkSync } from 'node:fs'
import { open } from 'node:fs/promises'
import { limits } from '../limits.js'

const LISTEN = '0A'

export async function tcpListeners(): Promise<{ readonly port: number; readonly inode: string }[]> {
  const found = []
  for (const table of ['tcp', 'tcp6']) {
    const file = await open(`/proc/net/${table}`).catch(() => undefined)
    try {
      for await (const line of file?.readLines() ?? []) {
        const [, port, state, inode = ''] = /^ *\d+: \w+:(\w+) \S+ (\w+)(?: +\S+){5} +(\d+)/.exec(line) ?? []
        if (port === undefined) continue
        // The kernel lists the listeners first, and a host may have a million connections.
        if (state !== LISTEN) break
        found.push({ port: Number.parseInt(port, 16), inode })
      }
    } finally {
      await file?.close()
    }
  }
  return found
}

/** What a descriptor refers to, such as `socket:[4711]`; '' if it is closed or hidden. */
function targetOf(link: string): string {
  try {
    return readlinkSync(link)
  } catch {
    return ''
  }
}

/** The first descriptors of a process that are sockets. A server opens its listeners before its connections. */
function socketsOf(pid: number): Map<string, string> {
  try {
    const first = readdirSync(`/proc/${pid}/fd`)
      .sort((a, b) => Number(a) - Number(b))
      .slice(0, limits.listenerDescriptorsMax)
    const all = first.map((number) => `/proc/${pid}/fd/${number}`).map((link) => [link, targetOf(link)] as const)
    return new Map(all.filter(([, target]) => target.startsWith('socket:')))
  } catch {
    return new Map()
  }
}

/** The ports on which these processes are seen to listen. */
export async function portsOf(pids: readonly number[]): Promise<Set<number>> {
  const sockets = new Set(pids.flatMap((pid) => [...socketsOf(pid).values()]))
  return new Set((await tcpListeners()).filter(({ inode }) => sockets.has(`socket:[${inode}]`)).map(({ port }) => port))
}

/** Remembers the listening sockets that some processes have at this moment. */
export class Listeners {
  /** pid → the link of each descriptor → its socket. */
  readonly #sockets: ReadonlyMap<number, ReadonlyMap<string, string>>
  #listening: ReadonlySet<string> = new Set()

  constructor(pids: readonly number[]) {
    this.#sockets = new Map(pids.map((pid) => [pid, socketsOf(pid)]))
    if (pids.length === 0) return
    tcpListeners().then(
      (all) => {
        this.#listening = new Set(all.map(({ inode }) => `socket:[${inode}]`))
      },
      () => {},
    )
  }

  /** True if the process was seen to listen, and has closed all those sockets. */
  hasClosed(pid: number): boolean {
    const had = [...(this.#sockets.get(pid) ?? [])].filter(([, socket]) => this.#listening.has(socket))
    return had.length > 0 && had.every(([link, socket]) => targetOf(link) !== socket)
  }
}
