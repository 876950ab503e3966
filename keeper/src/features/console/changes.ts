/** The change sets that the page marks in charts. The page also compares profiles from before and after them. */

import type { ChangeSetView__Output } from '@keeper/proto'
import { SECRET_ACTION } from '../../model/records/secret.js'
import { roleFileName } from '../../model/role.js'
import type { Facts } from './facts.js'
import type { Change } from './types.js'

/** `name` is the config by which the page names the change set. `others` counts its remaining configs. */
export function changeOf(set: ChangeSetView__Output, name: string = set.names[0] ?? set.removed[0] ?? ''): Change {
  const { action, author, reason, names, removed, secret } = set
  return {
    revision: Number(set.revision),
    wallMs: Number(set.wallMs),
    action,
    author,
    reason,
    name,
    others: names.length + removed.length - 1,
    ...(secret && { action: SECRET_ACTION, name: secret.name, others: 0 }),
  }
}

/** Recent change sets that touched the file of a role or a config of its processes, newest first. */
export function changesOfRole({ ledger, changeSets }: Facts, role: string, configs: readonly string[] = []): Change[] {
  const [cluster, roleName] = role.split('/')
  const names = new Set([roleFileName(role), role, ...configs])
  for (const row of ledger) if (row.role === roleName && row.cluster === cluster) names.add(row.name)
  return changeSets.flatMap((set) => {
    const name = [...set.names, ...set.removed].find((one) => names.has(one))
    return name === undefined ? [] : [changeOf(set, name)]
  })
}
