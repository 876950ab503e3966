import { createRequire } from 'node:module'

const require = createRequire(import.meta.url)

/** The version of this keeper, from its package. */
export const version: string = require('../../package.json').version
