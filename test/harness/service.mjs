// A service in a process of its own: joins as its first argument says, then runs the function of the second.
// `ServiceProcess` starts it and hears what it says.
import { runInThisContext } from 'node:vm'
import { Keeper } from '@keeper/sdk'

const [, , options, body, given] = process.argv
const say = (what, more = {}) => process.connected && process.send({ what, ...more })
const logger = { info() {}, warn() {} }
const keeper = await Keeper.join({ logger, stateDir: false, ...JSON.parse(options) })
keeper.onConnection(({ state, error }) => say(`connection ${state}`, { reason: error?.message }))
say('joined')
// Compilers that keep the names of functions call this.
globalThis.__name ??= (named) => named
const run = runInThisContext(`(${body})`)
await run({ keeper, Keeper, say, given: JSON.parse(given) })
// The test ended without this process.
process.on('disconnect', () => process.exit())
