import { test, vi } from 'vitest'
import { cases, runCase } from './all-cases.js'
import { openReal } from './real.js'

// The cases wait for a TTL side by side.
vi.setConfig({ maxConcurrency: 7 })

for (const one of cases.filter(({ isTimed }) => isTimed)) test.concurrent(one.name, () => runCase(openReal, one))
