import { invalidArgument } from '../../base/errors.js'
import { allowed, nobody } from '../../model/audience.js'
import type { Selector } from '../../model/records/config.js'

/**
 * The audience of a config that the settings do not mention. The first segment of its name is the cluster, the second
 * the role. `common` stands for every role. No process gets the configs of `_shared`.
 */
export function audienceOf(name: string): Selector {
  const [cluster = '', role = ''] = name.split('/')
  if (cluster === '_shared' || cluster === '_keeper') return nobody
  return role === 'common' ? { labels: { cluster } } : { labels: { cluster, role } }
}

/**
 * Whether all processes in the audience `reader` may see a config with the audience `target`. A config with the
 * audience `nobody` exists only to be referenced. As a target, every process may see it. As a reader, it may therefore
 * reference only configs that every process may see.
 */
export function covers(target: Selector, reader: Selector): boolean {
  if (target.nobody) return true
  return Object.keys(target.labels).every((label) => {
    const wanted = allowed(target, label) ?? []
    const has = reader.nobody ? undefined : allowed(reader, label)
    return has?.every((value) => wanted.includes(value)) ?? false
  })
}

/** An audience in words: `cluster=push role=room|gate`. */
export function audienceText({ labels, nobody: isNobody }: Selector): string {
  if (isNobody) return 'nobody'
  const parts = Object.entries(labels).map(([label, value]) => `${label}=${[value].flat().join('|')}`)
  return parts.join(' ') || 'everyone'
}

/**
 * Checks the labels of `--label`, which every process of a keeper has. Throws E_INVALID_ARGUMENT for labels that each
 * process sets itself.
 */
export function hereLabels(labels: Readonly<Record<string, string>>): Readonly<Record<string, string>> {
  const own = ['cluster', 'role', 'instance'].filter((label) => Object.hasOwn(labels, label))
  if (own.length === 0) return labels
  throw invalidArgument(`label: ${own.join(', ')} is each process' own, not all processes'`)
}
