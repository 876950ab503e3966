/** Joins the data of sessions, control, deploy and telemetry into one entry for each instance. */

interface Named {
  readonly role?: string
  readonly name?: string
}

interface Joined {
  readonly identity?: { readonly cluster?: string; readonly role?: string; readonly instance?: string } | null
  readonly fenced?: boolean
}

/** The shape of the wire's `ProcessEntry`. Generic, because both keeper and client build it. */
export interface ProcessParts<Session, Life, Placement, Usage> {
  readonly role: string
  readonly name: string
  session: Session | null
  /** The lifecycle state, such as standby or active. */
  life: Life | null
  placement: Placement | null
  usage: Usage | null
  /** The session of a process that was replaced while connected, and so may still run. */
  fenced: Session | null
  /** Always null here, because none of the joined lists has them. */
  readonly health: null
  readonly status: null
}

/** Joins the lists by instance. A usage sample alone creates no entry, because its process may have just ended. */
export function joinProcesses<
  Session extends Joined,
  Life extends Named,
  Placement extends Named,
  Usage extends Named,
>(lists: {
  readonly sessions: readonly Session[]
  readonly lifecycles: readonly Life[]
  readonly placements: readonly Placement[]
  readonly usage: readonly Usage[]
}): ProcessParts<Session, Life, Placement, Usage>[] {
  const all = new Map<string, ProcessParts<Session, Life, Placement, Usage>>()
  const entryOf = ({ role = '', name = '' }: Named): ProcessParts<Session, Life, Placement, Usage> => {
    const entry = all.get(`${role}/${name}`) ?? {
      role,
      name,
      session: null,
      life: null,
      placement: null,
      usage: null,
      fenced: null,
      health: null,
      status: null,
    }
    all.set(`${role}/${name}`, entry)
    return entry
  }
  for (const session of lists.sessions) {
    const { cluster, role, instance = '' } = session.identity ?? {}
    entryOf({ role: `${cluster}/${role}`, name: instance })[session.fenced ? 'fenced' : 'session'] = session
  }
  for (const life of lists.lifecycles) entryOf(life).life = life
  for (const placement of lists.placements) entryOf(placement).placement = placement
  for (const usage of lists.usage) if (all.has(`${usage.role}/${usage.name}`)) entryOf(usage).usage = usage
  return [...all.values()]
}
