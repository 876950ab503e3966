/** What happens during a change, and has nothing to do with it. */

import { Archivist, restore } from '../archivist.js'
import { MEMBERS } from '../fleet/keeper.js'
import { pick } from '../swarm.js'
import type { Program } from './program.js'
import { type Ailment, type Incident, ways } from './scene.js'
import type { Site } from './site.js'

/** After a restore, the operator waits so long for the processes to come back. */
const RECONNECT_MS = 30_000

function strikeOne(site: Site): Program | undefined {
  if (site.running.length === 0) return undefined
  const program = pick(site.fleet.keepers.random, site.running)
  site.struck.add(program.name)
  return program
}

/** The database fails for a while, and each program that something restarts ends and cannot start. */
export async function lateOutage(site: Site, pass: (ms: number) => Promise<void>): Promise<void> {
  site.note('a late outage begins')
  site.failsStarts = true
  site.outage = { ailment: { kind: 'crashes', afterMs: site.fleet.keepers.random.below(1_000) } }
  site.review()
  await pass(pick(site.fleet.keepers.random, [10_000, 30_000]))
  site.note('the database is back')
  site.failsStarts = false
  site.outage = undefined
  site.review()
}

/** Each resolves when it is over. It lets time pass by `pass`. */
export const incidents: Record<Incident['kind'], (site: Site, pass: (ms: number) => Promise<void>) => Promise<void>> = {
  crash: async (site) => strikeOne(site)?.service.exit(),

  async stall(site, pass) {
    const forMs = pick(site.fleet.keepers.random, [1_500, 5_000, 12_000, 25_000])
    strikeOne(site)?.service.pause(forMs)
    await pass(forMs)
  },

  async 'lost-host'(site) {
    const host = pick(site.fleet.keepers.random, site.hosts)
    for (const { name, service } of site.programs) if (service.computer === host.computer) site.struck.add(name)
    host.computer.isCutOff = true
    host.losePower()
  },

  async database(site, pass) {
    const { way, isRestarted } = site.scene
    const { random } = site.fleet.keepers
    const forMs = pick(random, [10_000, 30_000, 60_000])
    const ailment: Ailment = { kind: ways[way].hasSdk ? 'crashes' : 'answers-503', afterMs: random.below(1_000) }
    const waits = ailment.kind === 'crashes' && !isRestarted
    if (waits) for (const { service } of site.running) service.pause(forMs)
    site.outage = { ailment: waits ? undefined : ailment }
    site.review()
    await pass(forMs)
    site.note('the database is back')
    site.outage = undefined
    site.review()
  },

  election: async ({ fleet }) => fleet.leader?.crash('kill'),

  async restore(site, pass) {
    const { fleet } = site
    const { keepers } = fleet
    const { random } = keepers
    const acknowledged = () => ({ userRevision: 0, systemRevision: 0 })
    const archivist: Archivist = new Archivist({
      keepers,
      random,
      everyMs: 100,
      acknowledged,
      over: () => archivist.saved.length > 0,
    })
    await fleet.awaited(archivist.run())
    await pass(random.below(site.scene.watchMs))
    site.note('all keepers are lost')
    for (const process of keepers.processes) process.depart()
    await fleet.pass(fleet.ttlMs + random.below(fleet.ttlMs))
    await restore(keepers, pick(random, archivist.saved), MEMBERS)
    site.note('new keepers have the snapshot')
    site.unsettle(RECONNECT_MS)
    await pass(RECONNECT_MS)
  },
}
