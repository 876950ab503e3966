import { AilingWorld } from '../../sim/ailing/world.js'
import { runSeeds } from '../child.js'

await runSeeds((seed) => new AilingWorld({ seed }).run())
