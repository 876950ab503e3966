import { mkdirSync, renameSync } from 'node:fs'
import { join } from 'node:path'
import { build } from 'esbuild'
import { type Mutant, mutatedFiles, root, type WorldName } from './mutant.js'

/** Beside the packages, so that the bundle finds those that it does not hold, and `../../package.json` for its version. */
const folder = join(root, 'node_modules/.mutants')

/** Bundles a world with the mutant's bug in it, or as it is; gives the bundle's path. */
export async function bundle(world: WorldName, mutant?: Mutant): Promise<string> {
  mkdirSync(folder, { recursive: true })
  const files = mutant ? mutatedFiles(mutant) : new Map<string, string>()
  const outfile = join(folder, `${mutant?.name ?? `unmutated-${world}`}.mjs`)
  // The tests of the mutants may run the same bundle meanwhile, so it appears by a rename.
  const draft = `${outfile}.${process.pid}`
  await build({
    entryPoints: [join(root, `test/mutants/worlds/${world}.ts`)],
    outfile: draft,
    bundle: true,
    platform: 'node',
    format: 'esm',
    target: 'node20',
    packages: 'external',
    sourcemap: 'inline',
    logLevel: 'error',
    plugins: [
      {
        name: 'plant',
        setup({ onLoad }) {
          onLoad({ filter: /\.ts$/ }, ({ path }) => {
            const contents = files.get(path)
            return contents === undefined ? undefined : { contents, loader: 'ts' }
          })
        },
      },
    ],
  })
  renameSync(draft, outfile)
  return outfile
}
