/** The lines of `_keeper/zookeeper.yaml`. They configure the bridge, which mirrors configs and roles as znodes. */

import { decodeText } from '../base/codec.js'
import type { StoreReader } from '../store/types.js'
import { readRecord } from './read.js'
import type { ConfigRecord } from './records/config.js'
import { DEFAULT_NAMESPACE } from './records.js'

/** The config that the file becomes. */
export const BRIDGE_CONFIG = '_keeper/zookeeper'

export const valueFormats = ['json', 'yaml', 'toml', 'properties', 'env', 'text'] as const
export type ValueFormat = (typeof valueFormats)[number]

export const instanceFormats = ['address', 'curator', 'serverset'] as const
export type InstanceFormat = (typeof instanceFormats)[number]

/** Keeps the value of a config in a node. */
export interface ConfigLine {
  /** A name, or `NAME#/pointer` for a part. */
  readonly config: string
  /** The path of the ZooKeeper node that the bridge writes. */
  readonly to: string
  readonly format: ValueFormat
  /** The labels that select the config's overlays. */
  readonly labels?: Readonly<Record<string, string>>
  /** Each is `scheme:id`. Default: the readers of the parent. */
  readonly readers?: readonly string[]
}

interface InstanceLine {
  readonly role: string
  readonly format: InstanceFormat
  /** The key in an instance's `addresses` that a child node corresponds to. */
  readonly address?: string
}

/** Keeps a child node for each process of the role that discovery may pick. */
export interface RoleLine extends InstanceLine, Pick<ConfigLine, 'to' | 'readers'> {
  /** The payload of each instance, in the format `curator`. */
  readonly payload?: unknown
}

/** Shows the ephemeral children of a node as instances of a role. */
export interface FromLine extends InstanceLine {
  /** The path of the ZooKeeper node whose children the bridge reads. */
  readonly from: string
}

export type BridgeLine = ConfigLine | RoleLine | FromLine

export const isConfigLine = (line: BridgeLine): line is ConfigLine => 'config' in line
export const isFromLine = (line: BridgeLine): line is FromLine => 'from' in line
export const isRoleLine = (line: BridgeLine): line is RoleLine => !isConfigLine(line) && !isFromLine(line)

export const pathOfLine = (line: BridgeLine): string => (isFromLine(line) ? line.from : line.to)

export function configOfLine({ config }: ConfigLine): { name: string; pointer: string } {
  const [name = '', pointer = ''] = config.split(/#(\/.*)/s)
  return { name, pointer }
}

/** Decodes the lines of the file. Returns none if the file is absent or removed. */
export function decodeLines(
  file: { readonly variants: readonly Pick<ConfigRecord['variants'][number], 'hash'>[] } | undefined,
  blob: (hash: string) => Uint8Array | undefined,
): readonly BridgeLine[] {
  const bytes = file?.variants[0] && blob(file.variants[0].hash)
  return bytes ? JSON.parse(decodeText(bytes)) : []
}

export const readLines = (store: StoreReader): readonly BridgeLine[] =>
  decodeLines(readRecord(store, DEFAULT_NAMESPACE, 'config', BRIDGE_CONFIG)?.record, (hash) => store.blob(hash))

/** Why the bridge refuses a config; undefined if it has no secret. */
export const secretFault = ({ name, secrets }: Pick<ConfigRecord, 'name' | 'secrets'>): string | undefined =>
  secrets?.length ? `${name} has a secret, and the bridge writes none: move it to another config` : undefined

/** A failure of the bridge at the path of a line. `reason` includes the remedy. */
export interface BridgeFault {
  readonly path: string
  readonly reason: string
}

/** A node that lacks the value of its config. */
export interface Unbridged extends BridgeFault {
  readonly name: string
  /** False while the bridge is still expected to write it. */
  readonly failed: boolean
}

/** Formats a part of a compiled value as text; undefined if there is no such part. Throws E_INVALID_ARGUMENT. */
export type PrintPart = (format: ValueFormat, json: Uint8Array, pointer: string) => string | undefined
