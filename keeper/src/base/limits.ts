import { accessLimits } from './limits/access.js'
import { clientLimits } from './limits/clients.js'
import { consoleLimits } from './limits/console.js'
import { deployLimits } from './limits/deploy.js'
import { diffLimits } from './limits/diffs.js'
import { fileLimits } from './limits/files.js'
import { healthLimits } from './limits/health.js'
import { installLimits } from './limits/install.js'
import { problemLimits } from './limits/problems.js'
import { rolloutLimits } from './limits/rollouts.js'
import { runtimeLimits } from './limits/runtime.js'
import { siteLimits } from './limits/sites.js'
import { storeLimits } from './limits/store.js'
import { telemetryLimits } from './limits/telemetry.js'
import { zookeeperLimits } from './limits/zookeeper.js'

/**
 * All limits on queues, sizes, rates and times. A name's suffix gives the unit: bytes, milliseconds, or else a
 * count. A limit with a trailing comment is printed in docs/reference/limits.md, so write that comment for users.
 */
export const limits = {
  // Without a prototype, V8 builds a hash table. Hundreds of hidden classes, one for each name, would slow the start of every command.
  __proto__: null as never,
  ...accessLimits,
  ...fileLimits,
  ...storeLimits,
  ...clientLimits,
  ...consoleLimits,
  ...deployLimits,
  ...diffLimits,
  ...healthLimits,
  ...installLimits,
  ...problemLimits,
  ...rolloutLimits,
  ...runtimeLimits,
  ...siteLimits,
  ...telemetryLimits,
  ...zookeeperLimits,
} as const
