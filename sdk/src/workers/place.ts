/** Gives a process its place in its instance: lead or worker. */

import cluster from 'node:cluster'
import { within } from '../control/task.js'
import { Client } from '../core/client.js'
import type { ClientDeps } from '../core/client-deps.js'
import { grpcTransport } from '../edge/grpc-transport.js'
import { limits } from '../limits.js'
import type { ResolvedOptions } from '../options.js'
import { Lead } from './lead.js'
import { Meeting } from './meeting.js'
import { type Reconnect, Worker } from './worker.js'

export interface Place {
  newClient(deps: ClientDeps): Client
  /** Call it after the client has left. */
  close(): Promise<void>
}

/** Rejects as `Meeting.findLead`. */
export async function takePlace(options: ResolvedOptions): Promise<Place> {
  const meeting = new Meeting(options, options.execPid ?? (cluster.isWorker ? process.ppid : process.pid))
  const socket = await meeting.findLead()
  await meeting.markWorker()
  const ends: (() => Promise<unknown>)[] = []
  return {
    newClient(deps) {
      /** For a further session of this process, which the program does not use. */
      const bare = (): ClientDeps => ({
        ...deps,
        transport: grpcTransport(options.tls, options.token, options.endpoints),
        memory: { clusterId: '', endpoint: undefined, good: new Map() },
        takeUsage: () => ({ cores: 0, rssBytes: 0, lagMs: 0 }),
        goodChanged() {},
      })
      const reconnect: Reconnect = async ({ pids, resumed }) => {
        const found = await meeting.findLead()
        if (found) return found
        deps.log.warn({}, `keeper: the lead of this instance has ended: pid ${process.pid} takes its session over`)
        const incarnation = resumed?.incarnation ?? `${deps.identity.incarnation}+`
        const lead = new Lead({ ...bare(), resumed, identity: { ...deps.identity, incarnation } }, pids)
        // The first hello should have the state of all workers.
        const cancelStart = deps.runtime.setTimer(limits.leadStartMs, () => lead.client.start())
        const welcomed = new Promise((resolve) =>
          lead.client.watch(({ state }) => state === 'joining' || resolve(state)),
        )
        ends.push(
          () => within(deps.runtime, limits.leaveTimeoutMs, welcomed).then(cancelStart),
          () => lead.client.leave(''),
        )
        await meeting.serve(lead)
        return await meeting.connect()
      }
      const place = socket ? new Worker(deps, socket, reconnect) : new Lead(deps)
      if (place instanceof Worker) ends.push(() => place.leave())
      else void meeting.serve(place)
      // The keepers show a fenced process as a problem for as long as it keeps this session.
      place.client.watch(({ state }) => {
        if (state !== 'fenced' || options.program) return
        const sign = new Client({ ...bare(), takeUsage: undefined, isCompanion: true, sdk: `${deps.sdk} +fenced` })
        sign.start()
        ends.push(() => sign.leave(''))
      })
      return place.client
    },
    async close() {
      for (const end of ends) await end()
      meeting.close()
    },
  }
}
