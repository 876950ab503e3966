import { getOrInsert } from '../../base/maps.js'
import type { Format } from '../formats/parse.js'
import { compareText } from '../overlays/overlays.js'
import type { Finding } from '../text/finding.js'
import { inFile } from '../text/finding.js'
import type { SourceFile } from '../types.js'
import { isPlainlyNoConfig, type Naming } from './naming.js'

export interface GroupFile {
  readonly file: SourceFile
  readonly format: Format
}

export interface OverlayFile extends GroupFile {
  readonly when: Readonly<Record<string, string>>
}

/** All files of one config. `groupProblems` reports a group without exactly one base. */
export interface ConfigGroup {
  readonly name: string
  readonly bases: GroupFile[]
  readonly overlays: OverlayFile[]
  /** `NAME.overlays.yaml`. */
  readonly overlayLists: GroupFile[]
  readonly schemas: GroupFile[]
}

/** All files of a config: the base first, schemas last. */
export const filesOf = ({ bases, overlays, overlayLists, schemas }: ConfigGroup): readonly GroupFile[] => [
  ...bases,
  ...overlays,
  ...overlayLists,
  ...schemas,
]

/**
 * Groups the files of a tree into configs. Files that belong to no config are reported in `findings`. `isFlat` is true
 * for configs whose .properties keys are not split at dots. `namingOf` classifies a path.
 */
export function groupFiles(
  files: readonly SourceFile[],
  isFlat: (name: string) => boolean,
  namingOf: (path: string) => Naming,
): { groups: ConfigGroup[]; findings: Finding[] } {
  const groups = new Map<string, ConfigGroup>()
  const findings: Finding[] = []
  for (const file of files) {
    const naming = namingOf(file.path)
    if (naming.kind === 'settings' || naming.kind === 'other') continue
    if (naming.kind === 'refused') findings.push(...inFile(shownPath(file.path), [naming.issue]))
    else if (naming.kind === 'ignored') findings.push(...ignoredNotes(shownPath(file.path), naming.why))
    else {
      const group = getOrInsert(groups, naming.name, () => emptyGroup(naming.name))
      if (naming.kind === 'schema') group.schemas.push({ file, format: 'json' })
      else add(group, file, naming, naming.format === 'properties' && isFlat(naming.name))
    }
  }
  const sorted = [...groups.values()].sort((a, b) => compareText(a.name, b.name))
  return { groups: sorted, findings: [...findings, ...caseProblems(sorted)] }
}

const emptyGroup = (name: string): ConfigGroup => ({ name, bases: [], overlays: [], overlayLists: [], schemas: [] })

function add(
  group: ConfigGroup,
  file: SourceFile,
  naming: Extract<Naming, { kind: 'base' | 'overlay' | 'overlays' }>,
  flat: boolean,
): void {
  const format = flat ? 'properties-flat' : naming.format
  if (naming.kind === 'base') group.bases.push({ file, format })
  else if (naming.kind === 'overlays') group.overlayLists.push({ file, format })
  else group.overlays.push({ file, format, when: { [naming.label]: naming.value } })
}

export const ignoredRule = 'name/ignored'

export const ignoredNotes = (file: string, why: string): Finding[] =>
  isPlainlyNoConfig(file) ? [] : [{ severity: 'note', rule: ignoredRule, file, message: `no config: ${why}` }]

const pathShownMax = 200

/** Formats a path for a message: escapes control characters and truncates it. */
export const shownPath = (path: string): string => {
  const printable = path.replace(
    /[\p{Cc}\u2028\u2029]/gu,
    (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`,
  )
  return printable.length <= pathShownMax ? printable : `${printable.slice(0, pathShownMax)}…`
}

/** Files and folders whose names only differ by case, or by the Unicode form of a letter. */
function caseProblems(groups: readonly ConfigGroup[]): Finding[] {
  const first = new Map<string, string>()
  const findings: Finding[] = []
  const seen = new Set<string>()
  for (const group of groups) {
    const { name } = group
    for (const prefix of newPrefixes(name, seen)) {
      const folded = foldedName(prefix)
      const known = first.get(folded)
      if (known === undefined) first.set(folded, prefix)
      else {
        const file = filesOf(group)[0]?.file.path ?? name
        findings.push(...inFile(file, [{ rule: caseRule, message: `${prefix} and ${known} differ only by case` }]))
      }
    }
  }
  return findings
}

export const caseRule = 'name/case'

/** Equal for names that differ only by case, or by the Unicode form of a letter. */
export const foldedName = (name: string): string => name.normalize('NFC').toLowerCase()

/** The name and the folders that it is in, the outermost first. */
export const prefixesOf = (name: string): string[] => newPrefixes(name, new Set())

/** Returns the prefixes of `name` that are not in `seen`, and adds them to it. */
function newPrefixes(name: string, seen: Set<string>): string[] {
  const fresh: string[] = []
  for (let end = name.length; end > 0; end = name.lastIndexOf('/', end - 1)) {
    const prefix = name.slice(0, end)
    // The loop goes from the longest prefix to the shortest, so all remaining prefixes are in `seen` too.
    if (seen.has(prefix)) break
    seen.add(prefix)
    fresh.push(prefix)
  }
  return fresh.reverse()
}

/** Reports a missing base and duplicate files, before any file is parsed. */
export function groupProblems(group: ConfigGroup): Finding[] {
  const findings: Finding[] = []
  if (group.bases.length === 0) {
    const orphanError = (rule: string, what: string) => (one: GroupFile) =>
      inFile(one.file.path, [{ rule, message: `${what} without its config: ${group.name}.yaml is missing` }])
    findings.push(...group.overlays.flatMap(orphanError('overlay/no-base', 'overlay')))
    findings.push(...group.overlayLists.flatMap(orphanError('overlay/no-base', 'list of overlays')))
    findings.push(...group.schemas.flatMap(orphanError('schema/no-base', 'schema')))
  }
  findings.push(...twice(group.bases, `config ${group.name}`))
  findings.push(...twice(group.overlayLists, `overlays of ${group.name}`))
  const sameLabels = Map.groupBy(group.overlays, ({ when }) => Object.entries(when).flat().join('='))
  for (const [key, overlays] of sameLabels) findings.push(...twice(overlays, `overlay ${group.name}@${key}`))
  return findings
}

function twice(files: readonly GroupFile[], what: string): Finding[] {
  if (files.length < 2) return []
  const paths = files.map(({ file }) => file.path)
  return paths.flatMap((path) => {
    const others = paths.filter((other) => other !== path).join(', ')
    return inFile(path, [{ rule: 'name/two-files', message: `two files for the ${what}: also ${others}` }])
  })
}
