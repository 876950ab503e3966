/**
 * Third-party parsers and the schema validator. Each is loaded when a file first needs it, because together they take
 * 5 MB in each thread.
 */

import { createRequire } from 'node:module'

const load = createRequire(import.meta.url)

const once = <Library>(name: string): (() => Library) => {
  let loaded: Library | undefined
  return () => {
    loaded ??= load(name) as Library
    return loaded
  }
}

export const yaml = once<typeof import('yaml')>('yaml')
export const jsonc = once<typeof import('jsonc-parser')>('jsonc-parser')
export const toml = once<typeof import('smol-toml')>('smol-toml')
export const properties = once<typeof import('dot-properties')>('dot-properties')
export const ajvDraft07 = once<typeof import('ajv')>('ajv')
export const ajvDraft2020 = once<typeof import('ajv/dist/2020.js')>('ajv/dist/2020.js')
export const ajvFormats = once<typeof import('ajv-formats')>('ajv-formats')
