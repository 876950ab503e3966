import type { Logger } from './logger.js'

/** `host:port` or a URL. The host may be empty, or an IPv6 address without brackets. */
const hostAndPort = /^(?:[a-z][\w+.-]*:\/\/)?(?<host>[^/?#]*):(?<port>\d+)(?:$|[/?#])/i
/** The hosts that mean "every interface" to a listener. */
const anyHost = /^(?:|\*|0\.0\.0\.0|\[?(?:[0:]*:[0:]*|::ffff:0\.0\.0\.0)\]?)$/i

/** Says why nobody can dial an address, and what to do. Undefined if it looks right, or is no host and port. */
export function undialable(address: string): string | undefined {
  const { host, port } = hostAndPort.exec(address)?.groups ?? {}
  if (host === undefined || port === undefined) return undefined
  if (Number(port) === 0) return 'port 0 is no real port. Listen first, and join with the port that you got'
  if (!anyHost.test(host)) return undefined
  return `it names no host. Listen on it, but join with a name or IP address that others reach, such as 10.0.0.7:${port}`
}

export function warnOfUndialable(addresses: Readonly<Record<string, string>>, log: Logger): void {
  for (const [name, address] of Object.entries(addresses)) {
    const why = undialable(address)
    if (why) log.warn({ name, address }, `keeper: callers cannot dial the address ${name}=${address}: ${why}`)
  }
}
