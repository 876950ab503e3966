/** The principals that only clients of the ZooKeeper port have: `digest:`, `sasl:`, `ip:` and `anonymous`. Pure. */

import { parseNetwork } from '../store/tree/acl.js'

/** Every client of the port, and no other, has a principal with this prefix. The bare prefix matches all of them. */
export const AT_PORT = 'ip:'

export const isPortPrincipal = (who: string): boolean => /^(?:anonymous$|digest:|sasl:|ip:)/.test(who)

/** Removes the password hash from a `digest:` principal, for logs and plans. The hash would allow guessing. */
export const withoutHash = (principal: string): string => principal.replace(/^(digest:[^:]*):.*/s, '$1')

/**
 * Returns an address or network as text: the IP version, then the prefix bits. An address is in a network if its text
 * begins with the network's text. Returns undefined for any other input.
 */
export function networkBits(text: string): string | undefined {
  const v4 = parseNetwork(text)
  if (v4) return `4${(v4.address >>> 0).toString(2).padStart(32, '0').slice(0, v4.bits)}`
  const [, address, bits = 128] = /^([\da-f:]+)(?:\/(\d{1,3}))?$/i.exec(text) ?? []
  if (!address || Number(bits) > 128 || !URL.canParse(`http://[${address}]`)) return undefined
  // Convert the groups on each side of `::` to bits. Zeros fill the gap between the two sides.
  const [head = '', tail = ''] = address
    .split('::')
    .map((part) => part.replace(/(\w+):?/g, (_all, group) => Number(`0x${group}`).toString(2).padStart(16, '0')))
  return `6${(head.padEnd(128 - tail.length, '0') + tail).slice(0, Number(bits))}`
}
