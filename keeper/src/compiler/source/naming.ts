import { posix } from 'node:path'
import { limits } from '../../base/limits.js'
import { BRIDGE_CONFIG } from '../../model/bridge.js'
import { ACCESS_CONFIG } from '../../model/records/access.js'
import { type Format, formatOf, formats } from '../formats/parse.js'
import type { Issue } from '../text/finding.js'
import type { NamedFormats } from './named-formats.js'

/** The role of a file, derived from its path. `name` is the config name: the path without extension and label. */
export type Naming =
  | { readonly kind: 'base'; readonly name: string; readonly format: Format }
  | {
      readonly kind: 'overlay'
      readonly name: string
      readonly format: Format
      readonly label: string
      readonly value: string
    }
  | { readonly kind: 'overlays'; readonly name: string; readonly format: Format }
  | { readonly kind: 'schema'; readonly name: string }
  | { readonly kind: 'settings' }
  /** A file in `_keeper/tests/`, which the compiler does not read. */
  | { readonly kind: 'other' }
  | { readonly kind: 'ignored'; readonly why: string }
  | { readonly kind: 'refused'; readonly issue: Issue }

/** Vim creates a file named `4913` to test whether a folder is writable. */
const editorTempFiles = /~$|\.sw[a-z]$|^#.*#$|\.(?:bak|orig|rej|tmp|old|dpkg-\w+|rpm\w+)$|^4913$/i

/**
 * Returns why a file or folder is ignored, or undefined if it may be a config. `segment` is one path segment. A leading
 * underscore is allowed only for `_shared` and `_keeper` at the top.
 */
export function whyIgnored(segment: string, isTop: boolean): string | undefined {
  if (segment.startsWith('.')) return 'its name begins with a dot'
  if (isTop && segment === SITES_FILE) return 'it lists the sites'
  if (segment.startsWith('_') && !(isTop && (segment === '_shared' || likeKeeperFolder.test(segment))))
    return 'its name begins with an underscore'
  return editorTempFiles.test(segment) ? 'an editor left it' : undefined
}

const documents = /\.(?:md|rst|adoc)$|^(?:README|LICENSE|CODEOWNERS|OWNERS)(?:\.txt)?$/i

/** True for an ignored file that is obviously no config. Such a file gets no note. */
export function isPlainlyNoConfig(path: string): boolean {
  const file = path.slice(path.lastIndexOf('/') + 1)
  return path === SITES_FILE || documents.test(file) || editorTempFiles.test(file)
}

/** Only the command line reads this file. It lies among the configs if the config directory is the repository's root. */
export const SITES_FILE = 'keeper-sites.yaml'
export const keeperFolder = '_keeper'
const likeKeeperFolder = /^_+keepers?$/i
export const settingsPath = `${keeperFolder}/settings.yaml`
export const bridgePath = `${BRIDGE_CONFIG}.yaml`

/** Would a file of this name be a config, so that a directory of this name is a mistake? */
export const looksLikeConfig = (segment: string): boolean => formatOf(segment) !== undefined

/** Classifies a path of the tree. `named` is the setting `formats`. */
export function nameOf(path: string, named: NamedFormats): Naming {
  const segments = path.split('/')
  for (const [index, segment] of segments.entries()) {
    const why = whyIgnored(segment, index === 0)
    if (why) return { kind: 'ignored', why }
  }
  const bad = badPath(path, segments)
  if (bad) return refused('name/path', bad)
  if (segments[0] === keeperFolder) return nameOfKeeper(path, segments[1] ?? '')
  if (likeKeeperFolder.test(segments[0] ?? ''))
    return refused('name/keeper', `rename ${segments[0]} to ${keeperFolder}`)
  const folder = segments.slice(0, -1).find(looksLikeConfig)
  if (folder !== undefined) return refused('name/directory', `${folder} is a directory, not a file: rename it`)
  const file = segments.at(-1) ?? ''
  const typed = typedPath(path, segments.length > 1 ? named : undefined)
  if (!typed) return { kind: 'ignored', why: unknownExtension(path, segments.length) }
  return nameOfConfig(typed.stem, file, typed.format, segments.length)
}

/**
 * The format of a file, and its path without the extension. A pattern of the settings applies to an overlay if it matches the path
 * without the label. For schemas and lists of overlays, only the extension counts.
 */
function typedPath(path: string, named: NamedFormats | undefined): { stem: string; format: Format } | undefined {
  const [extension, own] = [posix.extname(path), formatOf(path)]
  const stem = path.slice(0, path.length - extension.length)
  if (own && /\.(?:schema|overlays)$/i.test(stem)) return { stem, format: own }
  const base = stem.replace(/@[^/]*$/, '')
  const format = named?.of(base + extension) ?? (base === stem ? own : (named?.of(path) ?? own))
  if (format) return { stem, format }
  // In `sshd_config@host=a.example`, the dot belongs to the label.
  const bare = base === stem ? undefined : named?.of(base)
  return bare && { stem: path, format: bare }
}

function unknownExtension(path: string, depth: number): string {
  const why = `its extension is none of ${extensions}`
  if (depth < 2) return why
  const pattern = path.replace(/@[^/]*?(?=(?:\.[^./]*)?$)/, '').replaceAll("'", "''")
  return `${why}; to take it in, name its format (text, conf, ini, …) in ${settingsPath}: formats: { '${pattern}': text }`
}

const extensions = [...formats.keys()].map((extension) => `.${extension}`).join(', ')

/** A file that Keeper does not know here is an error, because its author expects it to protect or configure something. */
function nameOfKeeper(path: string, segment: string): Naming {
  if (path === settingsPath) return { kind: 'settings' }
  if (path === bridgePath) return { kind: 'base', name: BRIDGE_CONFIG, format: 'yaml' }
  if (segment === 'tests') return { kind: 'other' }
  const role = segment === 'roles' ? nameOfRole(path) : undefined
  if (role) return role
  if (forPeople.test(path)) return { kind: 'ignored', why: 'it is a document or an example' }
  if (/^access[.@]/i.test(segment)) return nameOfAccess(path)
  return refused(
    'name/keeper',
    `${keeperFolder} has only settings.yaml, access.yaml, zookeeper.yaml, roles/CLUSTER/ROLE.yaml and tests/: rename this file, or move it out`,
  )
}

const forPeople =
  /\.(?:md|rst|adoc|html|pdf|log|sh)$|\.(?:example|sample|template)(?:\.|$)|\/(?:README|CODEOWNERS|OWNERS)(?:\.txt)?$/i

/**
 * Classifies a file named like the access file. A misspelled name is an error, because keepers without an access file
 * are open to all.
 */
function nameOfAccess(path: string): Naming {
  const naming = baseOrOverlay(path)
  if (naming?.name === ACCESS_CONFIG) return naming
  return refused(
    'name/access',
    `the access file is named ${ACCESS_CONFIG}.yaml, an overlay ${ACCESS_CONFIG}@site=bj.yaml, and it has no schema file: rename this file`,
  )
}

const nameOfRole = (path: string): Naming | undefined =>
  path.split('/').length === 4 ? baseOrOverlay(path) : undefined

/** For a file with a built-in schema. */
function baseOrOverlay(path: string): Extract<Naming, { name: string }> | undefined {
  const format = formatOf(path)
  const naming = format && nameOfConfig(path.slice(0, path.lastIndexOf('.')), posix.basename(path), format, 2)
  return naming && 'name' in naming && naming.kind !== 'schema' ? naming : undefined
}

function nameOfConfig(stem: string, file: string, format: Format, depth: number): Naming {
  if (depth < 2)
    return refused('name/no-cluster', 'a config lives in a folder named after its cluster, e.g. push/room.yaml')
  if (/\.schema$/i.test(stem)) {
    if (format !== 'json') return refused('schema/format', 'a schema is written as JSON: NAME.schema.json')
    return { kind: 'schema', name: stem.slice(0, -'.schema'.length) }
  }
  if (/\.overlays$/i.test(stem)) {
    if (!['yaml', 'json', 'jsonc'].includes(format))
      return refused('overlay/format', 'a list of overlays is written as YAML or JSON: NAME.overlays.yaml')
    return { kind: 'overlays', name: stem.slice(0, -'.overlays'.length), format }
  }
  if (file.includes('@')) return overlayName(stem, format)
  return { kind: 'base', name: stem, format }
}

const overlayPattern = /^(?<name>[^@]*[^@/])@(?<label>[\w.-]+)=(?<value>[^@=,/]+)$/

function overlayName(stem: string, format: Format): Naming {
  const { name, label, value } = overlayPattern.exec(stem)?.groups ?? {}
  if (name === undefined || label === undefined || value === undefined)
    return refused('overlay/name', 'an overlay is named NAME@label=value, with one label, e.g. room@zone=bj.yaml')
  if (Buffer.byteLength(label) + Buffer.byteLength(value) > limits.labelBytesMax)
    return refused('overlay/name', `label longer than ${limits.labelBytesMax} bytes`)
  return { kind: 'overlay', name, format, label, value }
}

// biome-ignore lint/suspicious/noControlCharactersInRegex: control characters are what it looks for
const control = /[\u0000-\u001f\u007f-\u009f\u2028\u2029\ufffd]/

/** Why a path cannot name a config, or undefined when it can. */
export function badPath(path: string, segments: readonly string[] = path.split('/')): string | undefined {
  if (Buffer.byteLength(path) > limits.nameBytesMax) return `path longer than ${limits.nameBytesMax} bytes`
  if (segments.some((segment) => Buffer.byteLength(segment) > limits.segmentBytesMax))
    return `file or folder name longer than ${limits.segmentBytesMax} bytes`
  if (control.test(path)) return 'a name with control characters, or not UTF-8'
  return segments.some((segment) => segment === '' || segment === '..') ? 'a path with empty or ".." parts' : undefined
}

const refused = (rule: string, message: string): Naming => ({ kind: 'refused', issue: { rule, message } })
