#!/usr/bin/env node
// This folder is CommonJS, because Node starts it faster than an ES module.
const { launch } = require('../dist/bundles/launch.cjs')

const LINGER_MS = 500

// A command that runs out of work before it returns has failed.
process.once('beforeExit', () => {
  process.exitCode ??= 1
})
launch(process.argv.slice(2)).then((code) => {
  process.exitCode = code
  // gRPC cannot cancel a TLS handshake with a hung keeper, which would keep the process alive.
  setTimeout(() => process.stdout.write('', () => process.exit()), LINGER_MS).unref()
})
