import { declareCases } from './one-keeper.js'

await declareCases({ isTimed: false })
