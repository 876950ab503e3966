// Builds every package: types and ES modules with tsc, CommonJS for what services embed and the command's bundles with
// esbuild. With --clean it first deletes what earlier builds left, so that no output of a deleted source is packed.
import { execFileSync } from 'node:child_process'
import { rmSync } from 'node:fs'

const run = (...args) => execFileSync(process.execPath, args, { stdio: 'inherit' })
if (process.argv.includes('--clean'))
  for (const name of [
    'proto',
    'sdk',
    'keeper',
    'agent',
    'examples/deployment',
    'examples/push-cluster',
    'examples/quickstart',
  ])
    rmSync(`${name}/dist`, { recursive: true, force: true })
run('node_modules/typescript/bin/tsc', '-b')
run('scripts/build-id.mjs')
run('scripts/build-imports.mjs')
run('scripts/build-cjs.mjs')
run('scripts/build-bundles.mjs')
run('scripts/build-web.mjs')
