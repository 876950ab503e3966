import { createRequire } from 'node:module'

const require = createRequire(import.meta.url)

/**
 * The version of this program: that of its package, and a hash of its sources as SemVer's build metadata, such as
 * `0.12.0+5f3a9c1e`. `scripts/build-id.mjs` writes the hash.
 */
export const version: string = `${require('../../package.json').version}+${require('../../dist/build.json').id}`
