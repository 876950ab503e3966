/** Waits until `keeper host drain` has emptied a host, and the moved processes are up on their new hosts. */

import type { PlacementView__Output } from '@keeper/proto'
import { asKeeperError, type KeeperError } from '../base/errors.js'
import { limits } from '../base/limits.js'
import { roleOf } from '../model/process.js'
import { placementsOf, untilFinished } from './placements.js'
import { listProcesses } from './processes.js'
import { type Deployed, deployedIn, faultOf, isBack, Recovery } from './restarting.js'
import type { ClientContext } from './types.js'

/** `coming`: it is not up yet, has only just come up, or may still recover. */
type Arrival = 'up' | 'coming' | 'broken' | 'stopped'

const pathOf = ({ role, name }: PlacementView__Output): string => `${role}/${name}`
export const isStopped = ({ health }: Deployed): boolean => health.state === 'stopped'
const isSick = (one: Deployed): boolean => faultOf(one) !== undefined || one.placed.state === 'backoff'

/** A process that ran on the host before the drain. It has the times that one look does not give. */
export class Departure {
  readonly wasSick: boolean
  #pid: number | undefined
  #upAt: number | undefined
  #recovery = new Recovery()

  constructor(before: Deployed) {
    this.wasSick = isSick(before)
  }

  /** Takes a look at it after it has left the host. `now` is by the monotonic clock. */
  see(seen: Deployed, now: number): Arrival {
    if (seen.placed.pid !== this.#pid) this.#upAt = undefined
    this.#pid = seen.placed.pid
    this.#upAt = isBack(seen) ? (this.#upAt ?? now) : undefined
    const arrival = this.#arrivalOf(seen, now)
    if (arrival === 'up') this.#recovery = new Recovery()
    return arrival
  }

  #arrivalOf(seen: Deployed, now: number): Arrival {
    if (isStopped(seen)) return 'stopped'
    // A program with the SDK is healthy as soon as it joins, but may still exit on its first config.
    if (now - (this.#upAt ?? now) >= limits.waitSteadyMs) return 'up'
    return this.#recovery.isOver(seen, now) ? 'broken' : 'coming'
  }
}

/** A process that has left the host. */
export interface Moved extends Deployed {
  readonly wasSick: boolean
  readonly arrival: Arrival
}

export interface DrainProgress {
  /** On the host: the processes that can move, and those whose data is there. */
  readonly staying: readonly PlacementView__Output[]
  readonly pinned: readonly PlacementView__Output[]
  readonly moved: readonly Moved[]
}

/** By path: the host's processes, without jobs and stopped ones. Call it before the drain, which hides their health. */
export async function departuresFrom(context: ClientContext, host: string): Promise<Map<string, Departure>> {
  const list = await listProcesses(context, { target: `host=${host}` })
  const jobs = new Set(list.roles.flatMap(({ role, job }) => (job ? role : [])))
  const running = deployedIn(list).filter(
    (one) => one.placed.host === host && !jobs.has(one.placed.role) && !isStopped(one),
  )
  return new Map(running.map((one) => [pathOf(one.placed), new Departure(one)]))
}

async function look(
  context: ClientContext,
  host: string,
  departures: ReadonlyMap<string, Departure>,
): Promise<DrainProgress> {
  const here = await placementsOf(context, `host=${host}`)
  const paths = new Set(here.map(pathOf))
  const gone = [...departures].filter(([path]) => !paths.has(path))
  const lists = await Promise.all(
    Array.from(new Set(gone.map(([path]) => roleOf(path))), (target) => listProcesses(context, { target })),
  )
  const found = new Map(lists.flatMap(deployedIn).map((one) => [pathOf(one.placed), one]))
  const moved = gone.flatMap(([path, departure]): Moved[] => {
    // An instance has no placement once its role's count is smaller.
    const seen = found.get(path)
    return seen ? [{ ...seen, wasSick: departure.wasSick, arrival: departure.see(seen, performance.now()) }] : []
  })
  return {
    staying: here.filter(({ dataHost }) => dataHost !== host),
    pinned: here.filter(({ dataHost }) => dataHost === host),
    moved,
  }
}

async function isResumed({ client, namespace }: ClientContext, host: string): Promise<boolean> {
  const { hosts } = await client.call('deploy', 'Hosts', { namespace })
  return hosts.some(({ name, drainedMs }) => name === host && Number(drainedMs) === 0)
}

/** The moved processes that the drain answers for. */
export const movedThatAre = ({ moved }: DrainProgress, arrival: Arrival): Moved[] =>
  moved.filter((one) => !one.wasSick && one.arrival === arrival)

export const runningWithData = ({ pinned }: DrainProgress): PlacementView__Output[] =>
  pinned.filter(({ state }) => state !== 'stopped')

function awaitedIn(progress: DrainProgress): PlacementView__Output[] {
  // The restart budget holds the other processes of a role back while a moved one is down.
  const blocked = new Set(movedThatAre(progress, 'broken').map(({ placed }) => placed.role))
  const leaving = progress.staying.filter(({ role }) => !blocked.has(role))
  const coming = movedThatAre(progress, 'coming').map(({ placed }) => placed)
  // Those with data are named beside those that can move, because they keep the host busy too.
  return [...leaving, ...(leaving.length > 0 ? runningWithData(progress) : []), ...coming]
}

/** `settled`: no process is left that a wait would move or bring up. */
export type Drained = DrainProgress &
  (
    | { readonly state: 'settled' | 'resumed' | 'interrupted' }
    | { readonly state: 'timed-out'; readonly error: KeeperError }
  )

export async function untilDrained(
  context: ClientContext,
  host: string,
  departures: ReadonlyMap<string, Departure>,
  timeoutMs: number | undefined,
): Promise<Drained> {
  let progress: DrainProgress = { staying: [], pinned: [], moved: [] }
  let isCancelled = false
  const unfinished = async (): Promise<PlacementView__Output[]> => {
    progress = await look(context, host, departures)
    isCancelled = progress.staying.length > 0 && (await isResumed(context, host))
    return isCancelled ? [] : awaitedIn(progress)
  }
  const end = await untilFinished(context, unfinished, timeoutMs).catch(asKeeperError)
  if (end === 'done') return { ...progress, state: isCancelled ? 'resumed' : 'settled' }
  if (end === 'interrupted') return { ...progress, state: end }
  if (end.code !== 'E_TIMEOUT') throw end
  return { ...progress, state: 'timed-out', error: end }
}
