#!/usr/bin/env node
// This folder is CommonJS, because Node starts it faster than an ES module.
const { launch } = require('../dist/bundles/launch.cjs')

// A command that runs out of work before it returns has failed.
process.once('beforeExit', () => {
  process.exitCode ??= 1
})
launch(process.argv.slice(2)).then((code) => {
  process.exitCode = code
})
