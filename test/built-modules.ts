import { existsSync } from 'node:fs'
import { dirname, relative, resolve } from 'node:path'
import type { Plugin } from 'vitest/config'
import { withSlashes } from '../keeper/src/base/platform.js'

const root = resolve(import.meta.dirname, '..')

/** Node loads these files itself. */
export const builtFiles = /\/(?:proto|sdk|agent|keeper)\/dist\//

/**
 * Makes tests import the built modules instead of their sources. Vitest then neither transforms them nor routes each
 * use of an import through a getter, and the tests see what is shipped. The build must be current.
 */
export const builtModules: Plugin = {
  name: 'built-modules',
  enforce: 'pre',
  resolveId(specifier, importer) {
    if (importer === undefined || !specifier.startsWith('.')) return undefined
    const path = withSlashes(relative(root, resolve(dirname(importer), specifier)))
    const built = path.replace(/^(proto|sdk|agent|keeper)\/src\//, '$1/dist/')
    // The helpers of tests are not built.
    return built !== path && existsSync(resolve(root, built)) ? resolve(root, built) : undefined
  },
}
