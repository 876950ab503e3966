import { World } from '../../sim/world.js'
import { runSeeds } from '../child.js'

await runSeeds((seed) => new World({ seed }).run())
