import { briefList } from '../../base/brief-list.js'
import { limits } from '../../base/limits.js'
import { groupBy } from '../../base/lists.js'
import { pathOf, roleOf } from '../../model/process.js'
import type { AccessLine } from '../../model/records/access.js'
import { AGENT_ROLE } from '../../model/records/deploy.js'
import { readShutOut } from '../../model/shut-out.js'
import type { StoreReader } from '../../store/types.js'

/** For each role: the processes or agents that `lines` would shut out, and the line that they need. */
export function shutOutWarnings(store: StoreReader, lines: readonly AccessLine[]): string[] {
  const byRole = groupBy(readShutOut(store, lines), ({ identity }) => roleOf(pathOf(identity)))
  const warnings = Array.from(byRole, ([role, sessions]) => {
    const names = briefList(sessions.map(({ identity }) => identity.instance).sort())
    const who = briefList([...new Set(sessions.map(({ principal }) => principal))].sort())
    const [whom, line] =
      role === AGENT_ROLE
        ? [`the agent of ${names}`, 'may: [agent]']
        : [`${names} of ${role}`, `may: [join], as: ${role}`]
    return `this shuts out ${whom}, connected as ${who}: to stay, each needs a token or certificate with \`${line}\``
  }).sort()
  const more = warnings.splice(limits.touchedNamesMax).length
  return more > 0 ? [...warnings, `this shuts out processes of further roles: ${more}`] : warnings
}
