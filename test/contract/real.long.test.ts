import { test } from 'vitest'
import { cases, runCase } from './all-cases.js'
import { openReal } from './real.js'

for (const one of cases.filter(({ isTimed }) => !isTimed)) test(one.name, () => runCase(openReal, one))
