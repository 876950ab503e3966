/**
 * Runs before each long test file. A keeper asks each new role for a profile, and V8's profiler would stall the worker
 * that holds the test. So a session in that worker gives no profile, unless its test asks for one.
 */

import { Keeper } from '@keeper/sdk'

const join = Keeper.join.bind(Keeper)
Keeper.join = (options) => join({ profiling: false, ...options })
