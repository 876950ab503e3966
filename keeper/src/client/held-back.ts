/** Finds the processes that run an older value than the live one. Their next start may get the live value. */

import type { LedgerRow__Output } from '@keeper/proto'
import { groupBy } from '../base/lists.js'
import type { CommandClient } from './lazy-client.js'

/** Processes of one role that stay behind the live value of one config. */
export interface HeldBack {
  /** `cluster/role` */
  readonly role: string
  readonly instances: readonly string[]
  readonly config: string
  /** 0 if they run no value of it. */
  readonly runs: number
  readonly live: number
  /** As `LedgerRow.standing`. */
  readonly standing: string
  /** The reason of the first process. */
  readonly reason: string
}

/** 0.14.0 reports its fallbacks as one of these. Only the text of `reason` tells them from a refusal by the program. */
const standings: ReadonlySet<string> = new Set(['rejected', 'failed', 'needs restart'])

const keyOf = ({ cluster, role, name, revision, wantedRevision, standing }: LedgerRow__Output): string =>
  [cluster, role, name, revision, wantedRevision, standing].join(' ')

/** Reads the ledger, so it knows only the processes that have a session. Rejects as the client does. */
export async function findHeldBack(client: CommandClient, namespace: string): Promise<HeldBack[]> {
  const { rows } = await client.call('configs', 'Ledger', { namespace })
  const behind = rows
    .filter(({ standing }) => standings.has(standing))
    .sort((a, b) => a.name.localeCompare(b.name) || a.instance.localeCompare(b.instance, 'en', { numeric: true }))
  return Array.from(groupBy(behind, keyOf).values(), (group) => {
    const [{ cluster, role, name, revision, wantedRevision, standing, reason }] = group
    return {
      role: `${cluster}/${role}`,
      instances: group.map(({ instance }) => instance),
      config: name,
      runs: Number(revision),
      live: Number(wantedRevision),
      standing,
      reason,
    }
  })
}
