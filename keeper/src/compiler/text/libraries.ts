/**
 * Third-party parsers and the schema validator. Each is loaded when a file first needs it, because together they take
 * 5 MB in each thread.
 */

import { createRequire } from 'node:module'
import type Mustache from 'mustache'

// The bundler follows the calls below, because they have this name and a literal argument.
const require = createRequire(import.meta.url)

const once = <Library>(load: () => Library): (() => Library) => {
  let loaded: Library | undefined
  return () => {
    loaded ??= load()
    return loaded
  }
}

export const yaml = once<typeof import('yaml')>(() => require('yaml'))
export const jsonc = once<typeof import('jsonc-parser')>(() => require('jsonc-parser'))
export const toml = once<typeof import('smol-toml')>(() => require('smol-toml'))
export const properties = once<typeof import('dot-properties')>(() => require('dot-properties'))
export const mustache = once<typeof Mustache>(() => require('mustache'))
export const ajvDraft07 = once<typeof import('ajv')>(() => require('ajv'))
export const ajvDraft2020 = once<typeof import('ajv/dist/2020.js')>(() => require('ajv/dist/2020.js'))
export const ajvFormats = once<typeof import('ajv-formats')>(() => require('ajv-formats'))
