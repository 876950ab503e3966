import { deployedPaths } from '../../../model/role.js'
import { plan } from '../plan.js'

export const MINUTE = 60_000
export const live = { identity: { labels: {} }, startedWallMs: 0 }

/** Its program runs, and has not answered its probe since `sinceWallMs`. */
export const hang = (name, sinceWallMs = 0) =>
  Object.assign(name, { live, life: { state: 'active', probeFault: 'http/ does not answer', sinceWallMs } })

/** One role on hosts h0, h1, … with these zones. All its processes run. */
export function world(zones, settings) {
  let release = { program: { command: ['one'] }, revision: 1 }
  const role = {
    name: 'push/room',
    away: 1,
    hasSlots: false,
    hosts: {},
    apart: ['zone', 'host'],
    hostLostMs: 10 * MINUTE,
    startMs: MINUTE,
    releaseFor: () => release,
    isChangedSince: () => false,
    isReachedByRollout: () => false,
    ...settings,
  }
  const names = deployedPaths(role.name, role.count).map((path) => ({ path }))
  const hosts = new Map(
    [...zones].map((zone, at) => [
      `h${at}`,
      { v: 1, labels: { zone }, machine: `m${at}`, state: 'up', sinceWallMs: 0 },
    ]),
  )
  const fleet = {
    nowMs: 60 * MINUTE,
    ledSinceMs: 0,
    hosts,
    agents: new Map(),
    roles: new Map([[role.name, role]]),
    instances: new Map([[role.name, names]]),
  }
  /** Writes the next steps, and gives the numbers of their names. */
  const step = () =>
    [...plan(fleet).steps].map(([path, placement]) => {
      const at = names.findIndex((name) => name.path === path)
      names[at].placement = placement
      return at
    })
  const obey = (name) => {
    const { generation, leaving, host } = name.placement
    if (host)
      name.run = { generation, state: leaving ? 'stopped' : 'running', sinceWallMs: 0, reason: '', exits: [], pid: 7 }
  }
  const settle = () => {
    do names.filter(({ placement }) => placement).forEach(obey)
    while (step().length > 0)
  }
  const update = () => {
    release = { program: { command: ['two'] }, revision: 2 }
  }
  const silence = (name, minutes) =>
    Object.assign(hosts.get(name), { state: 'silent', sinceWallMs: fleet.nowMs - minutes * MINUTE })
  settle()
  return {
    fleet,
    role,
    names,
    hosts,
    step,
    obey,
    settle,
    update,
    silence,
    places: () => names.map(({ placement }) => placement?.host),
  }
}
