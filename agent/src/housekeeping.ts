import { join } from 'node:path'
import { wantedBy } from './artefacts/wanted.js'
import type { Host } from './host.js'
import type { Preflights } from './launch/preflights.js'
import { limits } from './limits.js'
import { roleOfName } from './permissions/bindings.js'
import type { Inventory, Order, WantedArtefact } from './protocol.js'
import { folderOf } from './state/state-file.js'
import type { Supervisor } from './supervise/supervisor.js'
import type { Supervisors } from './supervise/supervisors.js'

/** Updates `host.diskFault`, and wakes the supervisors so that they report a change of it. */
export async function checkDisk(host: Host, supervisors: Supervisors): Promise<void> {
  const isFull = await host.machine.isFull(host.dataDir)
  const fault = isFull ? 'the disk of its agent is full: its log lines are lost' : ''
  if (fault === host.diskFault) return
  host.diskFault = fault
  supervisors.wake()
}

/** Removes old artefacts, and the folders of instances that left this host long ago. */
export async function cleanUp(
  { artefacts, data, dataDir, machine }: Host,
  supervisors: Supervisors,
  inventory: Inventory,
  preflights: Preflights,
): Promise<void> {
  const orders = supervisors.all.flatMap(({ saved }) => [saved.order, saved.started?.launch.order])
  // A process keeps its copy when its order gets another `version`.
  const running = supervisors.all.flatMap(({ saved }) => saved.started?.launch.cwd ?? [])
  await artefacts.prune([...inventory.fetch, ...orders.flatMap(artefactsOf), ...preflights.artefacts], running)
  await data.sweep()
  const isInUse = (folder: string): boolean => supervisors.paths.some((path) => folderOf(dataDir, path) === folder)
  await machine.removeLeftovers(join(dataDir, 'processes'), isInUse)
}

function artefactsOf(order: Order | undefined): WantedArtefact[] {
  const artefact = order && wantedBy(order.program, roleOfName(order.path))
  return artefact ? [artefact] : []
}

/** Masks the secrets of one instance in its log. */
export function maskLog(host: Host, { saved, log }: Supervisor): void {
  const mask = host.secrets.maskOf(saved.order.path)
  if (mask) log.scrub(mask)
}

/** Returns a function that masks logs for a bounded time, so that the agent stays responsive. Its next call continues. */
export function logMasking(host: Host, supervisors: Supervisors): () => void {
  const { monotonicMs } = host.machine
  /** The supervisors whose logs are still to be searched in this round. */
  let remaining: Supervisor[] = []
  return () => {
    const endMs = monotonicMs() + limits.scrubMs
    if (remaining.length === 0) remaining = supervisors.all
    while (remaining.length > 0 && monotonicMs() < endMs) maskLog(host, remaining.pop() as Supervisor)
  }
}
