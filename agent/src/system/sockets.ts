/** Reads listening TCP sockets from /proc. On other systems it finds none. */

import { readdirSync, readlinkSync } from 'node:fs'
import { open } from 'node:fs/promises'
import { SocketAddress } from 'node:net'
import { endianness } from 'node:os'
import { attempt } from '../errors.js'
import { limits } from '../limits.js'

const LISTEN = '0A'

export interface TcpListener {
  /** The IP address that it is bound to, such as `0.0.0.0` or `::1`. */
  readonly host: string
  readonly port: number
  readonly inode: string
}

/** The kernel prints an address as words of 32 bits in the machine's byte order. */
function hostOf(hex: string): string {
  const bytes = Buffer.from(hex, 'hex')
  if (endianness() === 'LE') bytes.swap32()
  if (bytes.length === 4) return bytes.join('.')
  const address = bytes.toString('hex').replace(/.{4}(?!$)/g, '$&:')
  return new SocketAddress({ address, family: 'ipv6' }).address.replace(/^::ffff:(?=.*\.)/, '')
}

export async function tcpListeners(): Promise<TcpListener[]> {
  const found = []
  for (const table of ['tcp', 'tcp6']) {
    const file = await open(`/proc/net/${table}`).catch(() => undefined)
    try {
      for await (const line of file?.readLines() ?? []) {
        const [, host = '', port, state, inode = ''] =
          /^ *\d+: (\w+):(\w+) \S+ (\w+)(?: +\S+){5} +(\d+)/.exec(line) ?? []
        if (port === undefined) continue
        // The kernel lists the listeners first, and a host may have a million connections.
        if (state !== LISTEN) break
        found.push({ host: hostOf(host), port: Number.parseInt(port, 16), inode })
      }
    } finally {
      await file?.close()
    }
  }
  return found
}

let recent: { readonly all: Promise<TcpListener[]>; readonly atMs: number } | undefined

/** As `tcpListeners`, but up to `ageMs` old. The kernel walks all connections, so the programs of a host share a read. */
export function recentListeners(ageMs: number): Promise<TcpListener[]> {
  const atMs = performance.now()
  if (!recent || atMs - recent.atMs >= ageMs) recent = { atMs, all: tcpListeners().catch(() => []) }
  return recent.all
}

/** What a descriptor refers to, such as `socket:[4711]`; '' if it is closed or hidden. */
const targetOf = (link: string): string => attempt(() => readlinkSync(link)) ?? ''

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
