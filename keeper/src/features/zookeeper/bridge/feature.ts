import { limits } from '../../../base/limits.js'
import type { BridgeFault, PrintPart, Unbridged } from '../../../model/bridge.js'
import { BRIDGE_CONFIG, configOfLine, isConfigLine } from '../../../model/bridge.js'
import type { Registry } from '../../../model/presence.js'
import { DEFAULT_NAMESPACE } from '../../../model/records.js'
import { Leading } from '../../../runtime/controller.js'
import type { CheckChange } from '../../access/types.js'
import type { Feature, Platform } from '../../feature.js'
import { checkChange } from './changes.js'
import { ConfigNodes } from './config-nodes.js'
import { isClosedAt } from './nodes.js'
import { BridgeRegistry } from './registry.js'
import { BridgeWriter, type WriterOptions, writerWatches } from './writer.js'

export interface BridgeFeature extends Feature {
  readonly registry: Registry
  readonly checkChange: CheckChange
  /** Returns the bridge's faults. Write faults are known only on the leader. */
  faults(): BridgeFault[]
  /** Returns the nodes that lack the current value of a named config. Naming the bridge file checks all configs. */
  unbridged(namespace: string, names: readonly string[]): Unbridged[]
}

/** The bridge mirrors configs and roles to ZooKeeper nodes, and nodes to roles. It needs no ZooKeeper port. */
export function bridgeFeature(
  platform: Platform,
  print: PrintPart,
  requestBytesMax: number = limits.zkFrameBytesMax,
): BridgeFeature {
  const { store } = platform.member
  const registry = new BridgeRegistry(store)
  const parts = { platform, registry, configs: new ConfigNodes(store, print, requestBytesMax) }
  const writer = new Leading('zookeeper bridge', writerWatches, (scope) => new BridgeWriter(parts, scope))
  return {
    registry,
    controllers: [registry, writer],
    checkChange: (change) => checkChange(parts, change),
    faults: () => [...(writer.current?.faults() ?? []), ...registry.faults()],
    unbridged: (namespace, names) =>
      namespace === DEFAULT_NAMESPACE && registry.lines.length > 0 ? unbridged(parts, new Set(names)) : [],
  }
}

function unbridged({ platform, registry, configs }: WriterOptions, names: ReadonlySet<string>): Unbridged[] {
  return registry.lines.filter(isConfigLine).flatMap((line) => {
    const { name } = configOfLine(line)
    if (!names.has(name) && !names.has(BRIDGE_CONFIG)) return []
    const { put, fault } = configs.plan(line)
    if (!put && !fault) return []
    const waits = isClosedAt(platform.member.store.tree, line.to) ? 'it is closed for a move' : 'it is not written yet'
    return { name, path: line.to, reason: fault ?? waits, failed: fault !== undefined }
  })
}
