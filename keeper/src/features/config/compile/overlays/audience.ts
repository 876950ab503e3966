import { KeeperError } from '../../../../base/errors.js'
import type { Selector } from '../../../../model/records/config.js'

type Labels = Readonly<Record<string, string>>

/**
 * The audience of a config that the settings do not mention. The first segment of its name is the cluster, the second the
 * role. `common` stands for every role. No process gets the configs of `_shared`.
 */
export function audienceOf(name: string): Selector {
  const [cluster = '', role = ''] = name.split('/')
  if (cluster === '_shared' || cluster === '_keeper') return nobody
  return role === 'common' ? { labels: { cluster } } : { labels: { cluster, role } }
}

export const nobody: Selector = { labels: {}, nobody: true }

/** The values that a selector allows for a label; undefined when it allows any. */
export function allowed({ labels }: Pick<Selector, 'labels'>, label: string): readonly string[] | undefined {
  if (!Object.hasOwn(labels, label)) return undefined
  const values = labels[label] as string | readonly string[]
  return typeof values === 'string' ? [values] : values
}

/**
 * May all processes in the audience `reader` see a config for the audience `target`? A config for nobody exists to be
 * referenced, so every process may see it, and it may itself reference only what every process may see.
 */
export function covers(target: Selector, reader: Selector): boolean {
  if (target.nobody) return true
  return Object.keys(target.labels).every((label) => {
    const wanted = allowed(target, label) ?? []
    const has = reader.nobody ? undefined : allowed(reader, label)
    return has?.every((value) => wanted.includes(value)) ?? false
  })
}

/** The same audience among processes that all have the labels `fixed`, which it need not ask for. */
export function within(audience: Selector, fixed: Labels): Selector {
  const labels = Object.entries(audience.labels)
  const contradicts = labels.some(([label]) => {
    const value = fixed[label]
    return Object.hasOwn(fixed, label) && value !== undefined && !allowed(audience, label)?.includes(value)
  })
  if (contradicts) return nobody
  const rest = labels.filter(([label]) => !Object.hasOwn(fixed, label))
  return { ...audience, labels: Object.fromEntries(rest) }
}

/** An audience in words: `cluster=push role=room|gate`. */
export function audienceText({ labels, nobody: isNobody }: Selector): string {
  if (isNobody) return 'nobody'
  const parts = Object.entries(labels).map(([label, value]) => `${label}=${[value].flat().join('|')}`)
  return parts.join(' ') || 'everyone'
}

/** Checks the labels of `--label`, which every process of a keeper has. Throws E_INVALID_ARGUMENT for labels that each process sets itself. */
export function hereLabels(labels: Readonly<Record<string, string>>): Readonly<Record<string, string>> {
  const own = ['cluster', 'role', 'instance'].filter((label) => Object.hasOwn(labels, label))
  if (own.length === 0) return labels
  throw new KeeperError('E_INVALID_ARGUMENT', `label: ${own.join(', ')} is each process' own, not all processes'`)
}
