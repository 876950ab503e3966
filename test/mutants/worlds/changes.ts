import { reaches } from '../../sim/changes/reach.js'
import { describe } from '../../sim/changes/scene.js'
import { ChangeWorld } from '../../sim/changes/world.js'
import { Violation } from '../../sim/trace.js'
import { runSeeds } from '../child.js'

// The checker is the row of the table in which a change was misjudged.
await runSeeds((seed) =>
  new ChangeWorld(seed).run().then(
    ({ row, miss, scene }) =>
      miss && reaches[row].goal ? { failure: new Violation(row, `${miss}: ${describe(scene)}`) } : {},
    (failure: Error) => ({ failure }),
  ),
)
