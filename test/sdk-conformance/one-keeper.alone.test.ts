import { vi } from 'vitest'
import { declareCases } from './one-keeper.js'

// These cases wait most of their time. More at once would keep both cores busy with starting their drivers.
vi.setConfig({ maxConcurrency: 6 })

await declareCases({ isTimed: true })
