import { createHash } from 'node:crypto'
import { getOrInsert } from '../../../base/maps.js'
import type { CompiledConfig } from '../../../compiler/types.js'
import type { ConfigRecord } from '../../../model/records/config.js'

type Content = Pick<CompiledConfig, 'name' | 'audience' | 'overlays' | 'variants' | 'files'> & { schemaHash?: string }

const sorted = <V>(labels: Readonly<Record<string, V>>): [string, V][] =>
  Object.entries(labels).sort(([a], [b]) => (a < b ? -1 : 1))

const known = new WeakMap<Content, string>()

/**
 * SHA-256, hex, of a config's content: audience, overlays, values, files and schema, without revisions. Cached for
 * each object, because unchanged configs stay the same objects.
 */
export const digestOf = (config: Content): string => getOrInsert(known, config, () => computeDigest(config))

function computeDigest(config: Content): string {
  const content = [
    config.name,
    sorted(config.audience.labels),
    config.audience.nobody === true,
    config.overlays.map((overlay) => [overlay.file, sorted(overlay.when), ...(overlay.at ? [overlay.at] : [])]),
    config.variants.map((variant) => [variant.overlays, variant.hash]),
    config.files.map((file) => [file.path, file.hash]),
    config.schemaHash ?? '',
  ]
  return createHash('sha256').update(JSON.stringify(content)).digest('hex')
}

/** Identifies which processes get which values. Comments, layout and the schema do not count. '' for no config. */
export function valuesOf(config: (Content & { readonly removed?: true }) | undefined): string {
  if (!config || config.removed) return ''
  const { audience, overlays, variants } = config
  // An overlay by the keepers' own labels is in every variant, as if the base had its values.
  const whens = overlays.map(({ when }) => sorted(when))
  const conditionsOf = (indices: readonly number[]) => indices.map((at) => whens[at]).filter((when) => when?.[0])
  return JSON.stringify([
    sorted(audience.labels),
    audience.nobody === true,
    variants.map((variant) => [conditionsOf(variant.overlays), variant.hash]),
  ])
}

/** As `digestOf`, and '' for a config that is removed or was never published. */
export const contentOf = (record: ConfigRecord | undefined): string =>
  !record || record.removed ? '' : digestOf(record)

/** The hashes of all blobs of a config: values, source files, schema. */
export const blobsOf = (
  config: Pick<ConfigRecord, 'files' | 'schemaHash'> & { variants: readonly { hash: string }[] },
) => [
  ...config.variants.map((variant) => variant.hash),
  ...config.files.map((file) => file.hash),
  ...(config.schemaHash === undefined ? [] : [config.schemaHash]),
]
