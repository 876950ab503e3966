// Bundles the command `keeper` and the compiler's thread into keeper/dist/bundles, each as one CommonJS file with its
// libraries. Node then reads one file instead of hundreds, and V8 can cache its code: see keeper/src/cli/start/.
import { createHash } from 'node:crypto'
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join, relative, resolve, sep } from 'node:path'
import { build } from 'esbuild'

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
async function bundle(entry) {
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
    plugins: [places],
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

const [launch, program, compiler] = await Promise.all([
  bundle('keeper/dist/cli/start/launch.js'),
  bundle('keeper/dist/cli/program.js'),
  bundle('keeper/dist/compiler/worker/entry.js'),
])
const notices = noticesOf([launch, program, compiler].flatMap(({ inputs }) => inputs))
const files = new Map([
  ['launch.cjs', launch.text],
  ['program.cjs', asScript(program.text)],
  ['compiler.cjs', compiler.text],
  ['NOTICES.txt', notices.join(`\n${'-'.repeat(80)}\n\n`)],
])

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
