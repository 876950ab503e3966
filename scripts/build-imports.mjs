// Turns the imports of @keeper/* in the built modules into relative paths. One tarball holds all four packages, and pnpm
// does not link the packages inside a tarball to each other.
import { readdirSync, readFileSync, realpathSync, writeFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import { pathToFileURL } from 'node:url'

/** tsc writes an import on one line. Text in strings and comments, such as what `keeper types` prints, stays. */
const ownImport = /(^(?:import|export) [^'"`\n]*|\bimport\()'(@keeper\/[^']+)'/gm

/** @type {(file: string, specifier: string) => string} */
function pathFrom(file, specifier) {
  const target = new URL(import.meta.resolve(specifier))
  return posix.relative(posix.dirname(pathToFileURL(realpathSync(file)).pathname), target.pathname)
}

for (const dist of ['sdk/dist', 'agent/dist', 'keeper/dist'])
  for (const name of readdirSync(dist, { recursive: true })) {
    if (!name.endsWith('.js')) continue
    const file = join(dist, name)
    const text = readFileSync(file, 'utf8')
    const linked = text.replace(ownImport, (_, start, specifier) => `${start}'${pathFrom(file, specifier)}'`)
    if (linked !== text) writeFileSync(file, linked)
  }
