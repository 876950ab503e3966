import type { ClusterRowsOptions, Gathered } from '../../runtime/cluster-rows.js'
import { ClusterRows } from '../../runtime/cluster-rows.js'
import type { InstanceEntry } from '../types.js'

/** A process as JSON. */
type WireInstance = Omit<InstanceEntry, 'sessionId' | 'silentMs'> & {
  readonly sessionId: string
  /** Time since the process's last frame; null if none has arrived since its keeper started. */
  readonly silentMs: number | null
}

/** Gathers all live processes, each from the member that has its stream. */
export class ClusterInstances {
  readonly #rows: ClusterRows<WireInstance>

  /** `own` returns the processes that this member knows of. */
  constructor(options: ClusterRowsOptions, own: () => readonly InstanceEntry[]) {
    this.#rows = new ClusterRows(options, {
      topic: 'push.instances',
      rows: () => own().map(wireOf),
      keyOf: ({ namespace, identity }) => [namespace, identity.cluster, identity.role, identity.instance].join('\0'),
    })
  }

  async gather(): Promise<Gathered<InstanceEntry>> {
    const { rows, unreachable } = await this.#rows.gather({})
    return { rows: rows.map(instanceOf), unreachable }
  }

  close(): void {
    this.#rows.close()
  }
}

const wireOf = (row: InstanceEntry): WireInstance => ({
  ...row,
  sessionId: String(row.sessionId),
  silentMs: Number.isFinite(row.silentMs) ? row.silentMs : null,
})

const instanceOf = (wire: WireInstance): InstanceEntry => ({
  ...wire,
  sessionId: BigInt(wire.sessionId),
  silentMs: wire.silentMs ?? Number.POSITIVE_INFINITY,
})
