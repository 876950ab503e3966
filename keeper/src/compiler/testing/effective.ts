import { parseExact } from '@keeper/proto/wire'
import { decodeText } from '../../base/codec.js'
import { inAudience, variantFor } from '../../model/audience.js'
import { type CompileOptions, compileTree } from '../config/compiler.js'
import type { Json } from '../text/json.js'
import type { CompileOutput } from '../types.js'
import { formatDiagnostic, tree } from './tree.js'

type Files = Readonly<Record<string, string | Uint8Array>>

/** Compiles files, and throws if they have errors. */
export function compiled(files: Files, options: CompileOptions = {}): CompileOutput {
  const output = compileTree(tree(files), options)
  const errors = output.diagnostics.filter(({ severity }) => severity === 'error')
  if (errors.length > 0) throw new Error(errors.map(formatDiagnostic).join('\n'))
  return output
}

/** What a process with these labels gets (`zone=bj track=canary`); undefined outside the audience. */
export function effective(output: CompileOutput, name: string, as: string): Json | undefined {
  const config = output.configs.find((one) => one.name === name)
  if (!config) throw new Error(`no config ${name}`)
  const labels = Object.fromEntries(as.split(' ').map((label) => label.split('=') as [string, string]))
  if (!inAudience(config.audience, labels)) return undefined
  const record = {
    v: 1,
    ...config,
    changeSet: '',
    variants: config.variants.map((one) => ({ ...one, revision: 1 })),
  } as const
  const variant = variantFor(record, labels)
  return variant && parseExact(decodeText(output.blobs.get(variant.hash) ?? new Uint8Array()))
}

/** Returns the formatted diagnostics. Throws if a failed compile has output. */
export function diagnosticsOf(files: Files, options: CompileOptions = {}): string[] {
  const output = compileTree(tree(files), options)
  if (!output.ok && output.configs.length + output.blobs.size > 0) throw new Error('half a change set')
  return output.diagnostics.map(formatDiagnostic)
}

/** The base value of the first config. Throws if the files have errors. */
export const valueOfFiles = (files: Files): Json => baseValueOf(compiled(files))

/** Compiles files as an edit or a rollback does, which lets their doubts pass. */
export const compiledAsStored = (files: Files): CompileOutput =>
  compileTree({ ...tree(files), stored: Object.keys(files) })

export const baseValueOf = ({ configs, blobs }: CompileOutput): Json =>
  parseExact(decodeText(blobs.get(configs[0]?.variants[0]?.hash ?? '') ?? new Uint8Array()))
