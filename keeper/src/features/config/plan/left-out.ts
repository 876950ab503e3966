/**
 * Finds the configs that waves leave out because of a hold. The site with the hold cannot try them in the form that the
 * other sites would get, so no site gets them.
 */

import { allowed } from '../../../model/audience.js'
import type { Selector } from '../../../model/records/config.js'
import { roleOfFile } from '../../../model/role.js'
import { labelsOfPath } from '../../../model/selector.js'
import { plainName, SETTINGS_CONFIG } from '../../../model/sources.js'
import type { PublishView } from '../types.js'
import { withDependents } from './dependents.js'
import type { Folder } from './folder.js'

interface Source {
  readonly folder: Folder
  /** Its configs, live or not. */
  readonly names: readonly string[]
  /** True if the live config is not what the files say. */
  readonly differs: (name: string) => boolean
}

const ROLE_LABELS = ['cluster', 'role'] as const

/** Other labels do not count, because a role's processes are judged together. */
const sharesRole = (a: Selector, b: Selector): boolean =>
  ROLE_LABELS.every((label) => {
    const others = allowed(b, label)
    return !others || (allowed(a, label)?.some((value) => others.includes(value)) ?? true)
  })

/**
 * Returns the `held` configs, all else that their roles get, and the configs that other sites have named in `elsewhere`.
 * If one of these has changed, the configs that refer to it and the role files of its readers are left out too.
 */
export function leftOutOf(
  view: PublishView,
  { folder, names, differs }: Source,
  held: readonly string[],
  elsewhere: readonly string[],
): ReadonlySet<string> {
  if (held.length + elsewhere.length === 0) return new Set()
  const readersOf = (name: string): Selector[] => {
    const role = roleOfFile(name)
    if (role !== undefined) return [{ labels: labelsOfPath(role) }]
    return [folder.configs.get(name), view.config(name)?.record].flatMap((one) =>
      one && !one.audience.nobody ? one.audience : [],
    )
  }
  const besides = (some: readonly string[], candidates: readonly string[]): string[] => {
    const readers = [...new Map(some.flatMap(readersOf).map((one) => [JSON.stringify(one), one])).values()]
    return candidates.filter((name) => readersOf(name).some((own) => readers.some((one) => sharesRole(own, one))))
  }
  const named = new Set(elsewhere)
  const given = names.filter((name) => named.has(plainName(name)))
  // A running rollout delays the other changes of its role, just as a hold does.
  const rolling = new Set(view.rollouts().flatMap(({ record }) => (record.ended ? [] : record.names)))
  const direct = [...held, ...given, ...besides([...held, ...given.filter((name) => rolling.has(name))], names)]
  // Held settings need no expansion, because the configs that they changed are held themselves.
  const changing = direct.filter((name) => differs(name) && plainName(name) !== SETTINGS_CONFIG)
  const referring = [...withDependents(changing, [...folder.configs.values()])]
  const roleFiles = names.filter((name) => roleOfFile(name) !== undefined)
  return new Set([...direct, ...referring, ...besides(referring.filter(differs), roleFiles)])
}
