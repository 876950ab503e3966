import { vi } from 'vitest'
import { declareCases } from './one-keeper.js'

// These cases wait most of their time.
vi.setConfig({ maxConcurrency: 14 })

await declareCases({ isTimed: true })
