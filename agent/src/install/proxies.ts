/** Reads `https_proxy` and `no_proxy` as curl and Go do. Node's libraries support neither bare domains nor CIDR. */

import { BlockList, isIP } from 'node:net'

/** Returns the proxy for a URL, if any. Throws if the proxy's own URL is not HTTP or HTTPS. */
export function proxyFor(url: URL, env: NodeJS.ProcessEnv): URL | undefined {
  const variable = (name: string): string => (env[name] || env[name.toUpperCase()] || '').trim()
  const name = `${url.protocol.slice(0, -1)}_proxy`
  const [given, exceptions] = [variable(name), variable('no_proxy').toLowerCase()]
  if (given === '' || exceptions.split(/[,\s]+/).some((one) => covers(one, url))) return undefined
  const proxy = given.includes('://') ? given : `http://${given}`
  if (/^https?:/i.test(proxy) && URL.canParse(proxy)) return new URL(proxy)
  throw new Error(`the agent's ${name} is not an http or https URL`)
}

/** Matches a `no_proxy` entry: `*`, a domain with its subdomains, an address or a network, with an optional port. */
function covers(exception: string, url: URL): boolean {
  const bare = (host: string): string => host.replace(/^\[|\]$|\.$/g, '')
  // A bare IPv6 address ends in `:digits` too, so only other entries are split into host and port.
  const [, pattern = '', port] = (!isIP(exception) && /^(.*):(\d+)$/.exec(exception)) || ['', exception]
  if (port !== undefined && port !== (url.port || (url.protocol === 'https:' ? '443' : '80'))) return false
  const [host, [address = '', bits]] = [bare(url.hostname), bare(pattern).split('/')]
  if (pattern === '*') return true
  // Both sides get a leading dot, so `example.com` matches itself and its subdomains, but not `myexample.com`.
  if (!isIP(host)) return pattern !== '' && `.${host}`.endsWith(bare(pattern).replace(/^\*?\.?/, '.'))
  const [family, bitsMax] = isIP(host) === 4 ? (['ipv4', 32] as const) : (['ipv6', 128] as const)
  if (isIP(address) !== isIP(host) || !/^\d+$/.test(bits ?? '0') || Number(bits) > bitsMax) return false
  const network = new BlockList()
  network.addSubnet(address, Number(bits ?? bitsMax), family)
  return network.check(host, family)
}
