/** The mask as agents and keepers use it: the SDK's, and the padding that it needs in a log file. */

import { MASK } from '@keeper/sdk/mask'

export { MASK, Mask, shortSecretsOf } from '@keeper/sdk/mask'

/**
 * A key in a program's `env` if that names a secret. An agent before 0.15.0 would pass the placeholder on unfilled. The key makes it refuse the program
 * ("deploy.env may not set …"), also when it reads the order from its state file.
 */
export const SECRETS_MARK = 'a secret, until this agent is upgraded'

/** DEL. In a log file it pads the mask to the secret's length, so that offsets do not change. */
export const FILLER = 0x7f

/** Matches the padding after a mask, or after the rest of a mask that began on the previous page. */
const fillers = new RegExp(`(^\\*{0,2}|\\*{3})${String.fromCharCode(FILLER)}+`, 'g')

/** Removes the padding from a page of a log. A page that begins inside a mask keeps one filler to mark that. */
export function withoutFillers(page: Buffer): Buffer {
  if (!page.includes(FILLER)) return page
  const shorter = (all: string, stars: string): string => (stars === MASK ? MASK : all.slice(0, stars.length + 1))
  return Buffer.from(page.toString('latin1').replace(fillers, shorter), 'latin1')
}
