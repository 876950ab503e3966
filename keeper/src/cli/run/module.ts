/**
 * The child process of `keeper serve --run`: `node module.js FILE`. It loads the user's module and passes it a
 * `Keeper`.
 */

import { pathToFileURL } from 'node:url'
import { Keeper } from '@keeper/sdk'

const [file = ''] = process.argv.slice(2)

// Answer the parent's pings, which detect a blocked event loop.
process.on('message', (message) => process.send?.(message))
let keeper: Keeper | undefined
// Exit when the parent keeper has gone.
process.once('disconnect', () => {
  void Promise.resolve(keeper?.leave('its keeper ended')).finally(() => process.exit(0))
})

// Errors are not caught, because Node prints a syntax error with its location.
const loaded = (await import(pathToFileURL(file).href)) as { default?: unknown }
// A CommonJS module compiled from TypeScript nests its default export one level deeper.
const inner = (loaded.default as { default?: unknown } | undefined)?.default
const begin = typeof loaded.default === 'function' ? loaded.default : inner
if (typeof begin !== 'function') {
  console.error(`${file}: its default export is not a function; write: export default (keeper) => { … }`)
  process.exit(1)
}
keeper = await Keeper.join({ handleSignals: true })
await begin(keeper)
