import { join } from 'node:path'
import type { Plugin } from 'esbuild'
import { bundleProgram } from '../sim/bundle.js'
import { standIns } from '../sim/changes/stand-ins/plugin.js'
import { type Mutant, mutatedFiles, root, type WorldName } from './mutant.js'

/** Bundles a world with the mutant's bug in it, or as it is; gives the bundle's path. */
export function bundle(world: WorldName, mutant?: Mutant): Promise<string> {
  const files = mutant ? mutatedFiles(mutant) : new Map<string, string>()
  const plant: Plugin = {
    name: 'plant',
    setup({ onLoad }) {
      onLoad({ filter: /\.ts$/ }, ({ path }) => {
        const contents = files.get(path)
        return contents === undefined ? undefined : { contents, loader: 'ts' }
      })
    },
  }
  const entry = join(root, `test/mutants/worlds/${world}.ts`)
  return bundleProgram(mutant?.name ?? `unmutated-${world}`, entry, {
    plugins: world === 'changes' ? [standIns(files), plant] : [plant],
  })
}
