import { createHash } from 'node:crypto'
import { hostname } from 'node:os'
import { limits } from '../limits.js'
import { takeHostLock } from './host-lock.js'

export interface NamelessIdentity {
  readonly namespace: string
  readonly cluster: string
  readonly role: string
}

/** The names that this process has taken, by namespace, cluster and role. It keeps them until it exits. */
const names = new Map<string, Promise<string>>()

/**
 * The default instance name: the host name, with `-2`, `-3` and so on for further processes of the role on that host.
 * A host lock keeps it unique among live processes. A restarted process takes the first free name.
 */
export function ownName({ namespace, cluster, role }: NamelessIdentity): Promise<string> {
  const key = JSON.stringify([namespace, cluster, role])
  const known = names.get(key) ?? takeName(key)
  names.set(key, known)
  return known
}

async function takeName(key: string): Promise<string> {
  const host = hostname()
  for (let number = 1; number <= limits.ownNamesMax; number++) {
    const name = number === 1 ? host : `${host}-${number}`
    const hash = createHash('sha256').update(`${key} ${name}`).digest('hex').slice(0, 24)
    try {
      if (await takeHostLock(`keeper-${hash}`)) return name
      // The system forbids lock sockets, so the name falls back to the pid.
    } catch {
      break
    }
  }
  return `${host}-pid${process.pid}`
}
