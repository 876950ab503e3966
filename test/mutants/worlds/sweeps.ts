import { sweepingPlan } from '../../sim/fleet/plan.js'
import { FleetWorld } from '../../sim/fleet/world.js'
import { runSeeds } from '../child.js'

await runSeeds((seed) => new FleetWorld({ seed, plan: sweepingPlan }).run())
