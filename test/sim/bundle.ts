import { mkdirSync, renameSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { type BuildOptions, build, type Plugin } from 'esbuild'

/** Beside the packages, so that a bundle finds those that it does not hold. */
const folder = resolve(import.meta.dirname, '../../node_modules/.simulations')

/** The real version has a hash of all sources, so each edit would change the state of every seed. */
const fixedVersion: Plugin = {
  name: 'version',
  setup: (builder) =>
    builder.onLoad({ filter: /keeper[\\/]src[\\/]base[\\/]version\.ts$/ }, () => ({
      contents: "export const version = '0.0.0', versionNumber = version",
    })),
}

/**
 * Bundles a program with the sources that it imports, and gives the bundle's path. A simulation runs a third faster that
 * way than under tsx, which defines the name of each closure that the program makes.
 */
export async function bundleProgram(name: string, entry: string, more: BuildOptions = {}): Promise<string> {
  mkdirSync(folder, { recursive: true })
  const outfile = join(folder, `${name}.mjs`)
  // Another process may run the same bundle meanwhile, so it appears by a rename.
  const draft = `${outfile}.${process.pid}`
  await build({
    entryPoints: [entry],
    outfile: draft,
    bundle: true,
    platform: 'node',
    format: 'esm',
    target: 'node26',
    packages: 'external',
    logLevel: 'error',
    ...more,
    plugins: [fixedVersion, ...(more.plugins ?? [])],
  })
  renameSync(draft, outfile)
  return outfile
}
