// Builds every package: types and ES modules with tsc, CommonJS for what services embed and the command's bundles with
// esbuild. With --clean it first deletes what earlier builds left, so that no output of a deleted source is packed.
// It does nothing if the inputs and outputs are those of the last build.
import { execFileSync } from 'node:child_process'
import { hash } from 'node:crypto'
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'

const projects = JSON.parse(readFileSync('tsconfig.json', 'utf8')).references.map(({ path }) => path)
const stampFile = 'node_modules/.cache/keeper-build'
/** The command writes there when it runs. */
const codeCache = join('keeper/dist/bundles/cache')

/** @type {(folder: string, recursive: boolean) => string[]} */
const filesIn = (folder, recursive) =>
  (existsSync(folder) ? readdirSync(folder, { recursive, withFileTypes: true }) : [])
    .filter((entry) => !entry.isDirectory() && entry.parentPath !== codeCache)
    .map((entry) => join(entry.parentPath, entry.name))

/** Covers the bytes of each input, because a file can change and keep its size and time. */
function inputsHash() {
  const files = [
    ...['.', ...projects].flatMap((folder) => filesIn(folder, false).filter((file) => file.endsWith('.json'))),
    ...projects.flatMap((name) => filesIn(`${name}/src`, true)),
    ...filesIn('scripts', false),
    // npm lists the installed libraries there.
    ...filesIn('node_modules', false),
  ]
  return hash(
    'sha256',
    [process.version, ...files.filter(existsSync).map((file) => file + hash('sha1', readFileSync(file)))].join(),
  )
}

/** Every write sets a file's ctime, and no program can set it back. */
function outputsHash() {
  const files = projects.flatMap((name) => filesIn(`${name}/dist`, true))
  return hash('sha256', files.map((file) => file + statSync(file).ctimeMs).join())
}

const run = (...args) => execFileSync(process.execPath, args, { stdio: 'inherit' })
if (process.argv.includes('--clean'))
  for (const name of projects) rmSync(`${name}/dist`, { recursive: true, force: true })
const inputs = inputsHash()
if (!existsSync(stampFile) || readFileSync(stampFile, 'utf8') !== inputs + outputsHash()) {
  run('node_modules/typescript/bin/tsc', '-b')
  for (const step of ['id', 'imports', 'cjs', 'bundles', 'web']) run(`scripts/build-${step}.mjs`)
  mkdirSync(dirname(stampFile), { recursive: true })
  // After an edit during the build, nobody knows which text the outputs have.
  if (inputsHash() === inputs) writeFileSync(stampFile, inputs + outputsHash())
}
