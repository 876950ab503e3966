import type { TreeCompiler } from '../../compiler/types.js'
import type { Unbridged } from '../../model/bridge.js'
import type { LeaderProgress } from '../../model/verdict/read.js'
import type { SessionHub } from '../../session/hub/hub.js'
import type { CheckChange, CollectChangeWarnings } from '../access/types.js'
import type { Platform } from '../feature.js'
import type { Rows } from '../processes/types.js'
import type { Publisher } from './publish/publisher.js'
import type { ConfigPush } from './push/config-push.js'
import type { KnownParts } from './service/known-parts.js'
import type { DirectoryState } from './watched-directory/types.js'

export interface ConfigContext extends Platform {
  readonly hub: Pick<SessionHub, 'clusterInstances' | 'nameOf'>
  readonly push: Pick<ConfigPush, 'cluster' | 'keys' | 'readers' | 'maskOf'>
  readonly rows: Pick<Rows, 'gather'>
  readonly publisher: Publisher
  readonly checkChange?: CheckChange | undefined
  /** Warnings about a change set that need an asynchronous check. */
  readonly collectChangeWarnings?: CollectChangeWarnings | undefined
  /** The nodes of the ZooKeeper bridge that lack the value of one of these configs. */
  readonly unbridged?: ((namespace: string, names: readonly string[]) => Unbridged[]) | undefined
  readonly progressAtLeader?: ((revisions: readonly number[]) => Promise<LeaderProgress>) | undefined
  readonly compiler: TreeCompiler
  readonly parts: KnownParts
  /** Directories that this member watches. */
  sources(): readonly DirectoryState[]
}
