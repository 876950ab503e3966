import { beforeAll } from 'vitest'
import { goTool, hasGo } from '../harness/go.js'
import { buildMs } from './declare.js'
import { declareCases } from './one-keeper.js'

// Go compiles pprof at its first use. Otherwise the case of each SDK would do that, side by side.
if (hasGo) beforeAll(() => goTool('pprof'), buildMs)

await declareCases({ isTimed: false })
