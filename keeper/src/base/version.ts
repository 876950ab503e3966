import { createRequire } from 'node:module'

const require = createRequire(import.meta.url)

/** The number of this package. Scripts build file names from it, so `keeper --version` prints nothing more. */
export const versionNumber: string = require('../../package.json').version

/**
 * The version that keepers and agents report: the number, and a hash of the sources as SemVer's build metadata, such as
 * `0.15.0+5f3a9c1e`. `scripts/build-id.mjs` writes the hash.
 */
export const version: string = `${versionNumber}+${require('../../dist/build.json').id}`
