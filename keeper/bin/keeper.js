#!/usr/bin/env node
// This folder is CommonJS, because Node starts it faster than an ES module.

const LINGER_MS = 500
/** An older Node lacks functions that the command calls, and would fail only when it reaches one. */
const OLDEST_NODE = 24

if (Number.parseInt(process.versions.node, 10) < OLDEST_NODE) {
  process.stderr.write(`keeper: this is Node ${process.versions.node}: install Node 26, or use the archive for hosts\n`)
  process.exit(1)
}
const { launch } = require('../dist/bundles/launch.cjs')

// A command that runs out of work before it returns has failed. `exit` saves the time in which Node frees its heap.
process.once('beforeExit', () => process.exit(process.exitCode ?? 1))
launch(process.argv.slice(2)).then((code) => {
  process.exitCode = code
  // gRPC cannot cancel a TLS handshake with a hung keeper, which would keep the process alive.
  setTimeout(() => process.stdout.write('', () => process.exit()), LINGER_MS).unref()
})
