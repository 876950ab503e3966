/** Shows a client the processes that a change touches. A process that it may not see is counted, but not named. */

import type { ProcessTouches } from '@keeper/proto'
import type { TouchGroup } from '../../../model/touches/kinds.js'
import type { Rights } from '../../../session/rights.js'

/** True if the client may learn the name of the process `cluster/role/instance`. */
export const maySee = (rights: Rights, path: string): boolean =>
  (['read', 'publish', 'deploy'] as const).some((permission) => rights.may(permission, path))

export const wireTouches = (groups: readonly TouchGroup[], rights: Rights): ProcessTouches => ({
  groups: groups.map(({ how, count, processes, startOnly }) => ({
    how,
    count,
    ...(startOnly && { startOnly: [...startOnly] }),
    processes: processes.filter((path) => maySee(rights, path)),
  })),
})
