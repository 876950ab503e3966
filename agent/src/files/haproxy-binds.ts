/**
 * Finds a new address that HAProxy could not bind. Its check binds nothing, and a reload closes all its listeners for
 * 2 s while it tries such an address. An address that is not plain is left to HAProxy.
 */

import { createServer, isIP } from 'node:net'
import { codeOf } from '../errors.js'
import { otherPids } from '../system/proc.js'
import { portsOf } from '../system/sockets.js'
import type { Rendering } from './file-set.js'
import { isHaproxy, runsHaproxy } from './reload.js'

export interface Bind {
  readonly host: string
  readonly port: number
}

const PORT_MAX = 65_535
const bindLine = /^[ \t]*bind[ \t]+([^\s#]+)([^#\n]*)/gm
/** With these, the kernel may allow a bind that it refuses here. */
const specialOption = /\b(?:transparent|interface|namespace|v6only)\b/
const condition = /^[ \t]*\.if\b/m
const sectionStart = /^(?=[ \t]*(?:frontend|listen|backend|defaults|peers)\b)/m
const disabled = /^[ \t]*disabled\b/m

const faults: Readonly<Record<string, string>> = {
  EADDRINUSE: 'another program listens there',
  EADDRNOTAVAIL: 'this host lacks the address of that line',
}

/** The TCP addresses that HAProxy is sure to bind for this text. */
export function bindsIn(text: string): Bind[] {
  const sections = condition.test(text) ? [] : text.split(sectionStart).filter((one) => !disabled.test(one))
  const lines = sections.flatMap((one) => [...one.matchAll(bindLine)])
  return lines.flatMap(([, list = '', options = '']) =>
    specialOption.test(options) ? [] : list.split(',').flatMap(bindOf),
  )
}

function bindOf(address: string): Bind[] {
  const [, given, digits] = /^\[?([\da-fA-F.:*]*?)\]?:(\d{1,5})$/.exec(address) ?? []
  const host = given === '' || given === '*' ? '0.0.0.0' : given
  const port = Number(digits)
  return host !== undefined && isIP(host) !== 0 && port <= PORT_MAX ? [{ host, port }] : []
}

/** Why the program of `pid` must not reload with `next`; undefined if it may, or is no HAProxy. */
export async function whyHaproxyCannotBind(
  pid: number,
  running: readonly Rendering[],
  next: readonly Rendering[],
): Promise<string | undefined> {
  const known = new Set(running.flatMap(({ text }) => bindsIn(text)).map(({ port }) => port))
  const added = next.flatMap(({ text }) => bindsIn(text)).filter(({ port }) => !known.has(port))
  if (added.length === 0 || !runsHaproxy(pid)) return undefined
  // Processes of HAProxy can share a port.
  const shared = await portsOf(otherPids().filter(isHaproxy))
  for (const bind of added.filter(({ port }) => !shared.has(port))) {
    const fault = faults[await errorOfBinding(bind)]
    if (fault) return `haproxy gets no reload, because it cannot bind the port ${bind.port}: ${fault}`
  }
  return undefined
}

/** Resolves with the error's code, or with '' once the address is free again. */
function errorOfBinding(bind: Bind): Promise<string> {
  return new Promise((resolve) => {
    const server = createServer((socket) => socket.destroy())
    server.on('error', (error) => resolve(String(codeOf(error)))).listen(bind, () => server.close(() => resolve('')))
  })
}
