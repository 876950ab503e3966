import { join } from 'node:path'

/** The output of `scripts/build-bundles.mjs`. The path is the same whether this module runs from src/ or from dist/. */
export const bundleFolder: string = join(import.meta.dirname, '../../dist/bundles')
