import { createHash } from 'node:crypto'
import { hostname } from 'node:os'
import { limits } from '../limits.js'
import { takeHostLock } from './host-lock.js'

export interface NamelessIdentity {
  readonly namespace: string
  readonly cluster: string
  readonly role: string
}

/** Names that this process took, by what it is. It keeps them until it ends. */
const names = new Map<string, Promise<string>>()

/**
 * The name of an instance that was given none: the machine's, and `-2`, `-3` and so on for further processes of the role
 * there. No other living process of the machine has it. A process that is started again gets it again.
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
    } catch {
      break
    }
  }
  return `${host}-pid${process.pid}`
}
