// Writes dist/sdk: the built SDK as a package without dependencies. It contains the part of @keeper/proto that it uses.
// The entries share chunks, so that @keeper/sdk and @keeper/sdk/testing have the same classes.
import { copyFileSync, rmSync, writeFileSync } from 'node:fs'
import { posix } from 'node:path'
import { transform } from 'esbuild'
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

/**
 * The package has its code twice, and its types have the documentation.
 * @type {import('rollup').Plugin}
 */
const withoutComments = {
  name: 'without-comments',
  renderChunk: async (text) => (await transform(text, { charset: 'utf8' })).code,
}

/** @type {(ending: string, plugins?: import('rollup').Plugin[]) => Promise<import('rollup').RollupBuild>} */
const read = (ending, plugins = []) =>
  rollup({
    input: Object.fromEntries(entries.map((entry) => [entry, `sdk/dist/${entry}${ending}`])),
    external: [/^node:/, '@grpc/grpc-js'],
    treeshake: { moduleSideEffects: 'no-external' },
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
const code = await read('.js', [withoutComments])
await code.write(into('dist', '.js'))
// Jest runs CommonJS without `import()`.
await code.write({ ...into('dist/cjs', '.cjs'), format: 'cjs', esModule: true, dynamicImportInCjs: false })
const types = await read('.d.ts', [withoutGrpc, dts({ respectExternal: true, tsconfig: 'tsconfig.base.json' })])
await types.write(into('dist/cjs', '.d.ts'))
// The package has its types once. An ES module can import those of CommonJS, but not the other way round.
for (const entry of entries) {
  const path = posix.relative(posix.dirname(entry), `cjs/${entry}.js`)
  writeFileSync(`${out}/dist/${entry}.d.ts`, `export * from './${path}'\n`)
}

for (const file of ['package.json', 'dist/cjs/package.json']) copyFileSync(`sdk/${file}`, `${out}/${file}`)
copyFileSync('LICENSE', `${out}/LICENSE`)
