import { access } from './catalogue/access.js'
import { agent } from './catalogue/agent.js'
import { ailing } from './catalogue/ailing.js'
import { control } from './catalogue/control.js'
import { crowd } from './catalogue/crowd.js'
import { deploy } from './catalogue/deploy.js'
import { disk } from './catalogue/disk.js'
import { elections } from './catalogue/elections.js'
import { leases } from './catalogue/leases.js'
import { membership } from './catalogue/membership.js'
import { problems } from './catalogue/problems.js'
import { reads } from './catalogue/reads.js'
import { replication } from './catalogue/replication.js'
import { rollout } from './catalogue/rollout.js'
import { sdk } from './catalogue/sdk.js'
import { state } from './catalogue/state.js'
import { verdict } from './catalogue/verdict.js'
import { zookeeper } from './catalogue/zookeeper.js'
import type { Mutant } from './mutant.js'

/** Every bug that the simulation must find. */
export const mutants: readonly Mutant[] = [
  ...elections,
  ...replication,
  ...membership,
  ...reads,
  ...state,
  ...leases,
  ...disk,
  ...[...control, ...deploy, ...rollout, ...problems, ...access, ...sdk, ...agent, ...zookeeper].map(
    (mutant): Mutant => ({ world: 'fleet', ...mutant }),
  ),
  ...verdict.map((mutant): Mutant => ({ ...mutant, world: 'changes' })),
  ...crowd.map((mutant): Mutant => ({ ...mutant, world: 'crowd' })),
  ...ailing.map((mutant): Mutant => ({ ...mutant, world: 'ailing' })),
]
