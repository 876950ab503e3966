/** Finds what changed before something happened. */

import type { ChangeSetView__Output } from '@keeper/proto'
import { limits } from '../../base/limits.js'
import { roleFileName } from '../../model/role.js'
import type { Facts } from './facts.js'
import type { Change } from './types.js'

export function changeOf(set: ChangeSetView__Output, name: string = set.names[0] ?? set.removed[0] ?? ''): Change {
  const { action, author, reason, names, removed } = set
  return {
    revision: Number(set.revision),
    wallMs: Number(set.wallMs),
    action,
    author,
    reason,
    name,
    others: names.length + removed.length - 1,
  }
}

/** Recent change sets that touched the file of a role or a config of its processes, newest first. */
export function changesOfRole({ ledger, changeSets }: Facts, role: string): Change[] {
  const [cluster, roleName] = role.split('/')
  const names = new Set([roleFileName(role), role])
  for (const row of ledger) if (row.role === roleName && row.cluster === cluster) names.add(row.name)
  return changeSets.flatMap((set) => {
    const name = [...set.names, ...set.removed].find((one) => names.has(one))
    return name === undefined ? [] : [changeOf(set, name)]
  })
}

/** The last change of a role shortly before a time; else the last change of any secret, whose users are not known here. */
export function changeBefore(facts: Facts, role: string, sinceMs: number): Change | undefined {
  const end = sinceMs || facts.nowMs
  const isJustBefore = ({ wallMs }: { readonly wallMs: number }): boolean =>
    wallMs <= end && end - wallMs <= limits.consoleBeforeMs
  const change = changesOfRole(facts, role).find(isJustBefore)
  const secret = facts.events.find((event) => event.kind === 'secret' && isJustBefore(event))
  if (change || !secret) return change
  const { revision, wallMs, author, reason, names } = secret
  return { revision, wallMs, author, reason, action: 'secret', name: names[0] ?? '', others: 0 }
}
