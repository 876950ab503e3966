// Writes dist/sdk: the built SDK as a package without dependencies. It contains the part of @keeper/proto that it uses.
// The entries share chunks, so that @keeper/sdk and @keeper/sdk/testing have the same classes.
import { copyFileSync, rmSync, writeFileSync } from 'node:fs'
import { posix } from 'node:path'
import { transformSync } from 'esbuild'
import { rollup } from 'rollup'
import { dts } from 'rollup-plugin-dts'

const out = 'dist/sdk'
const entries = [
  'index',
  'testing/index',
  'prometheus',
  'edge/host-lock',
  'edge/state-dir',
  'edge/last-good-seal',
  'secrets/mask',
]

/**
 * The generated types name gRPC's libraries. The SDK uses no service type, and never passes a `Long`.
 * @type {import('rollup').Plugin}
 */
const withoutGrpc = {
  name: 'without-grpc',
  resolveId: (id) => (id === '@grpc/proto-loader' ? 'proto-loader.d.ts' : null),
  load: (id) => (id === 'proto-loader.d.ts' ? 'export type Long = never; export type MethodDefinition = never' : null),
}

const builtinImport = /^import (.+) from '(node:[\w/]+)';$/gm

/**
 * Loads each of Node's modules at its first use, because a service needs few of them. An `import` would also run every
 * getter of the module, which loads further ones. The plugin drops the import, and points its names at a getter.
 * @type {import('rollup').Plugin}
 */
const lazyBuiltins = {
  name: 'lazy-builtins',
  resolveId: (id) => (id.startsWith('lazy:') ? id : null),
  load: (id) =>
    id.startsWith('lazy:')
      ? `let loaded; export default { get exports() { return (loaded ??= process.getBuiltinModule('${id.slice('lazy:'.length)}')) } }`
      : null,
  transform(text) {
    const define = {}
    let imports = ''
    const rest = text.replace(builtinImport, (_, clause, id) => {
      const lazy = id.replace(/\W/g, '_')
      imports += `import ${lazy} from 'lazy:${id}'\n`
      const [whole, named = ''] = clause.split(/[{}]/)
      for (const local of whole.match(/\w+(?=[, ]*$)/) ?? []) define[local] = `${lazy}.exports`
      for (const [, name, local = name] of named.matchAll(/(\w+)(?: as (\w+))?/g))
        define[local] = `${lazy}.exports.${name}`
      return ''
    })
    return imports ? imports + transformSync(rest, { define }).code : null
  },
}

/**
 * V8 keeps the text of a script, with one byte for each character if all are ASCII. Names stay, for stacks and profiles,
 * except in the generated codecs. Lines stay short, because Node prints the line of an uncaught error.
 * @type {import('rollup').Plugin}
 */
const compact = {
  name: 'compact',
  transform: (text, id) => (id.endsWith('codecs.js') ? transformSync(text, { minify: true }).code : null),
  renderChunk: (text) => transformSync(text, { minifyWhitespace: true, lineLimit: 200 }).code,
}

/** @type {(ending: string, plugins?: import('rollup').Plugin[]) => Promise<import('rollup').RollupBuild>} */
const read = (ending, plugins = []) =>
  rollup({
    input: Object.fromEntries(entries.map((entry) => [entry, `sdk/dist/${entry}${ending}`])),
    external: [/^node:/, '@grpc/grpc-js'],
    treeshake: { moduleSideEffects: 'no-external' },
    // The helpers that tsc writes for `using` read `this` at the top level.
    context: 'void 0',
    plugins,
    onwarn(warning) {
      if (warning.code !== 'CIRCULAR_DEPENDENCY') throw new Error(warning.message)
    },
  })

/** @type {(folder: string, ending: string) => import('rollup').OutputOptions} */
const into = (folder, ending) => ({
  dir: `${out}/${folder}`,
  entryFileNames: `[name]${ending}`,
  chunkFileNames: `shared${ending}`,
  minifyInternalExports: false,
})

rmSync(out, { recursive: true, force: true })
const code = await read('.js', [lazyBuiltins, compact])
// Each file costs time at the start, so the modules of a service are one chunk.
const manualChunks = (id) => (/[\\/](testing[\\/][\w-]+|prometheus)\.js$/.test(id) ? undefined : 'shared')
await code.write({ ...into('dist', '.js'), manualChunks })
// Jest runs CommonJS without `import()`.
await code.write({
  ...into('dist/cjs', '.cjs'),
  manualChunks,
  format: 'cjs',
  esModule: true,
  dynamicImportInCjs: false,
})
const types = await read('.d.ts', [withoutGrpc, dts({ respectExternal: true, tsconfig: 'tsconfig.base.json' })])
await types.write(into('dist/cjs', '.d.ts'))
// The package has its types once. An ES module can import those of CommonJS, but not the other way round.
for (const entry of entries) {
  const path = posix.relative(posix.dirname(entry), `cjs/${entry}.js`)
  writeFileSync(`${out}/dist/${entry}.d.ts`, `export * from './${path}'\n`)
}

for (const file of ['package.json', 'dist/cjs/package.json']) copyFileSync(`sdk/${file}`, `${out}/${file}`)
copyFileSync('LICENSE', `${out}/LICENSE`)
