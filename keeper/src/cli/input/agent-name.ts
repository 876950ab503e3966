/** The name of an agent, which must match its certificate or token. */

import { hostOf } from '../../model/grants.js'

/** Parses `--name`. A SPIFFE ID is reduced to its last segment. */
export const agentName = (text: string): string => hostOf(`cert:${text}`)

/** Adds the remedy to the message with which a keeper refused the agent `name`. */
export function withNameAdvice(refusal: string, name: string): string {
  const principal = /\b(?:cert|token):\S+/.exec(refusal)?.[0]
  if (principal === undefined) return refusal
  const [own, line] = [hostOf(principal), `{ who: '${principal}', may: [agent] }`]
  if (own === name)
    return `${refusal}; publish an access file with its line: \`keeper init\` has written one to admin/access, or add ${line}, with \`on\` for a host of one team`
  return `${refusal}; an agent has the name in its certificate or token: start it with --name ${own}, under a line such as ${line}`
}
