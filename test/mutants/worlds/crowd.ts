import { runScenario, type ScenarioName, scenarioNames } from '../../sim/crowd/scenarios.js'
import { runSeeds } from '../child.js'

// The seeds take the scenarios in turn.
await runSeeds((seed) => runScenario(scenarioNames.at((seed - 1) % scenarioNames.length) as ScenarioName, { seed }))
