import { fileURLToPath } from 'node:url'

/**
 * The path of a worker script next to the module `here` (its import.meta.url). Under tests, which run the sources,
 * it is the built file, because Node does not resolve the sources' `.js` imports to `.ts` files.
 */
export function threadFile(here: string, name: string): string {
  const file = fileURLToPath(new URL(`./${name}.js`, here))
  // Replaces the last `src` folder of the path with `dist`.
  return here.endsWith('.ts') ? file.replace(/([\\/])src([\\/](?!.*[\\/]src[\\/]))/, '$1dist$2') : file
}
