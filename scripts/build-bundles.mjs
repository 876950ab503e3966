// Bundles the command `keeper` and the compiler's thread into keeper/dist/bundles, as CommonJS files with their
// libraries. Node then reads one file instead of hundreds, and V8 can cache its code: see keeper/src/cli/start/.
import { createHash } from 'node:crypto'
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { basename, dirname, join, relative, resolve, sep } from 'node:path'
import { build } from 'esbuild'
import { largeCommands } from '../keeper/dist/cli/start/command-name.js'
import { descriptor } from '../proto/dist/gen/descriptor.js'

const outdir = resolve('keeper/dist/bundles')

/** @type {(from: string, to: string) => string} */
const quotedPath = (from, to) => JSON.stringify(relative(from, to).replaceAll(sep, '/'))

/** The name and folder of the third-party package that holds a file; undefined for a file of ours. */
function packageOf(file) {
  // The checkout itself may lie below a node_modules.
  const found = /^.*node_modules[\\/]((?:@[^\\/]+[\\/])?[^\\/]+)/.exec(relative('.', file))
  return found ? { name: found[1].replace(sep, '/'), folder: found[0] } : undefined
}

/** A module of ours finds its neighbours from its place in dist/, also in a bundle. Its `require` is the bundler's. */
function withOwnPlace(text, file) {
  const path = (to) => `require('node:path').join(__dirname, ${quotedPath(outdir, to)})`
  return text
    .replace('const require = createRequire(import.meta.url);', '')
    .replaceAll('import.meta.url', `require('node:url').pathToFileURL(${path(file)}).href`)
    .replaceAll('import.meta.dirname', path(dirname(file)))
}

/** A library finds its data files, such as .proto files, in its installed package. */
function withInstalledPlace(text, file, { name, folder }) {
  const manifest = `require('node:module').createRequire(__filename).resolve('${name}/package.json')`
  const place = `require('node:path').join(${manifest}, '..', ${quotedPath(folder, dirname(file))})`
  return text.replace(/\b__dirname\b/g, place)
}

const places = {
  name: 'places',
  setup(builder) {
    builder.onLoad({ filter: /\.js$/ }, ({ path }) => {
      const text = readFileSync(path, 'utf8')
      const library = packageOf(path)
      return { contents: library ? withInstalledPlace(text, path, library) : withOwnPlace(text, path) }
    })
  },
}

/** Saves work that a library or a generated module would do while it loads. */
const lighter = {
  name: 'lighter',
  setup(builder) {
    // Commander starts a process only for a subcommand in a file of its own.
    builder.onResolve({ filter: /^node:child_process$/ }, ({ path, importer }) =>
      packageOf(importer)?.name === 'commander' ? { path, namespace: 'unused' } : undefined,
    )
    builder.onLoad({ filter: /./, namespace: 'unused' }, () => ({ contents: 'export default {}' }))
    // The descriptor has hundreds of messages, and a command reads a few.
    builder.onLoad({ filter: /proto.dist.gen.descriptor\.js$/ }, () => ({
      contents: `export const descriptor = ${withLazyParts(descriptor)}`,
    }))
  },
}

/** The code of a package of the descriptor. It parses a message or service from JSON at each access. */
function withLazyParts({ nested, ...rest }) {
  const parts = Object.entries(nested).map(([name, part]) =>
    /^[a-z]/.test(name)
      ? `${name}: ${withLazyParts(part)}`
      : `get ${name}() { return JSON.parse(${JSON.stringify(JSON.stringify(part))}) }`,
  )
  return `{ ...${JSON.stringify(rest)}, nested: { __proto__: null, ${parts.join(', ')} } }`
}

const withoutLargeCommands = {
  name: 'without-large-commands',
  setup(builder) {
    builder.onResolve({ filter: /^\.\/commands\// }, ({ path, kind }) =>
      kind === 'dynamic-import' && largeCommands.has(basename(path, '.js'))
        ? { path: 'program.cjs', external: true }
        : undefined,
    )
  },
}

/** The licence of each bundled library, which must travel with its code. */
function noticesOf(files) {
  const folders = new Set(files.flatMap((file) => packageOf(file)?.folder ?? []))
  return [...folders].sort().map((folder) => {
    const { name, version, license } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'))
    const texts = readdirSync(folder).filter((file) => /^(?:licen[cs]e|notice|copyright)/i.test(file))
    return [`${name} ${version} (${license})`, ...texts.map((file) => readFileSync(join(folder, file), 'utf8'))].join(
      '\n\n',
    )
  })
}

/** The text of one bundle in ASCII, which V8 holds with one byte for each character, and the files that it contains. */
async function bundle(entry, plugins) {
  const { outputFiles, metafile } = await build({
    entryPoints: [entry],
    bundle: true,
    platform: 'node',
    target: 'node26',
    format: 'cjs',
    // It has native code.
    external: ['level'],
    // Its main file hides `require` from bundlers.
    alias: { 'jsonc-parser': 'jsonc-parser/lib/esm/main.js' },
    // A script that V8 takes from its cache cannot call `import()`.
    supported: { 'dynamic-import': false },
    legalComments: 'none',
    // Names stay, for stacks and profiles. Node prints the line of an uncaught error, so lines stay short.
    minifyWhitespace: true,
    lineLimit: 200,
    plugins: [lighter, places, ...plugins],
    metafile: true,
    write: false,
    logLevel: 'warning',
  })
  const [{ text }] = outputFiles
  const unresolved = /^.*\brequire\d*\("\..*/m.exec(text)
  if (unresolved) throw new Error(`${entry}: the bundler missed ${unresolved[0].trim()} Give its library an alias.`)
  // esbuild escapes strings, but not regular expressions and comments.
  const escaped = (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`
  return { text: text.replace(/[\u0080-\uffff]/g, escaped), inputs: Object.keys(metafile.inputs) }
}

/** The form that keeper/src/cli/start/bundle.ts loads: a line with a hash, then a function. */
function asScript(text) {
  const hash = createHash('sha256').update(text).digest('hex').slice(0, 16)
  return `// ${hash}\n(function (module, require, __filename, __dirname) {\n${text}})\n`
}

const entries = [
  ['launch.cjs', 'cli/start/launch.js'],
  ['relaunch.cjs', 'cli/start/relaunch.js'],
  ['compiler.cjs', 'compiler/worker/entry.js'],
  ['program.cjs', 'cli/program.js', asScript],
  ['client.cjs', 'cli/program.js', asScript, withoutLargeCommands],
]
const bundles = await Promise.all(
  entries.map(async ([name, entry, wrap = String, ...plugins]) => {
    const { text, inputs } = await bundle(`keeper/dist/${entry}`, plugins)
    return { name, text: wrap(text), inputs }
  }),
)
const files = new Map(bundles.map(({ name, text }) => [name, text]))
files.set('NOTICES.txt', noticesOf(bundles.flatMap(({ inputs }) => inputs)).join(`\n${'-'.repeat(80)}\n\n`))

// A build without a change keeps the cached code.
const isCurrent = ([name, text]) => existsSync(join(outdir, name)) && readFileSync(join(outdir, name), 'utf8') === text
if (![...files].every(isCurrent)) {
  rmSync(join(outdir, 'cache'), { recursive: true, force: true })
  mkdirSync(outdir, { recursive: true })
  for (const [name, text] of files) {
    writeFileSync(join(outdir, `${name}.new`), text)
    renameSync(join(outdir, `${name}.new`), join(outdir, name))
  }
}
