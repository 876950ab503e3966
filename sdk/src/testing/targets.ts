import { invalidArgument } from '../arguments.js'
import type { Labels } from '../control/types.js'
import type { Process } from './processes.js'

/** A predicate for the processes that a command's target selects. Throws E_INVALID_ARGUMENT. */
export function matcherOf(target: string | Labels): (process: Process) => boolean {
  const pairs = typeof target === 'string' ? pairsOf(target) : Object.entries(target)
  if (pairs.length === 0 || pairs.some(([, value]) => typeof value !== 'string'))
    throw invalidArgument(
      `target ${JSON.stringify(target)}: expected a role (push/room), an instance (room-7) or labels (role=room,zone=bj)`,
    )
  return ({ role: fullRole, identity: { labels, cluster, role, instance } }) => {
    const own: Labels = { ...labels, cluster, role, instance }
    return pairs.every(([label, value]) => own[label] === value || (label === 'role' && value === fullRole))
  }
}

/** Parses a target into label pairs; none if it is malformed. */
function pairsOf(text: string): (readonly [string, string])[] {
  const parts = text.split('/')
  if (parts.length > 3 || parts.includes('')) return []
  if (text.includes('=')) {
    const pairs = text.split(',').map((pair) => /^([^=]+)=(.*)$/s.exec(pair))
    if (pairs.includes(null)) return []
    return pairs.map((pair) => [pair?.[1]?.trim() ?? '', pair?.[2]?.trim() ?? ''])
  }
  const labels = parts.length === 1 ? ['instance'] : ['cluster', 'role', 'instance']
  return parts.map((part, at) => [labels[at] ?? '', part])
}
