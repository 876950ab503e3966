/** Finds the part of a directory that its lists of instances need, by the text of the files. */

import { groupBy } from '../../base/lists.js'
import { formatsIn } from '../../compiler/source/named-formats.js'
import { nameOf, settingsPath } from '../../compiler/source/naming.js'
import { sourceText } from '../../compiler/text/text.js'
import type { SourceTree } from '../../compiler/types.js'
import { reach, withDependents } from '../../features/config/plan/dependents.js'

interface Skimmed {
  readonly name: string
  readonly refs: readonly string[]
  readonly mayList: boolean
}

/** The wanted configs that may have a list, also by a reference, with all that they reference. Undefined if none may. */
export function listingPart({ files }: SourceTree, isWanted: (name: string) => boolean): SourceTree | undefined {
  const settings = files.filter(({ path }) => path === settingsPath)
  const formats = formatsIn(settings[0]?.bytes)
  const filesByName = groupBy(files, ({ path }) => {
    const naming = nameOf(path, formats)
    return 'name' in naming ? naming.name : ''
  })
  const skimmed = new Map<string, Skimmed>()
  const refsOf = (name: string): readonly string[] => {
    const texts = (filesByName.get(name) ?? []).map(({ bytes }) => sourceText(bytes))
    const one = skimmed.get(name) ?? skim(name, texts.join('\n'))
    skimmed.set(name, one)
    return one.refs
  }
  reach([...filesByName.keys()].filter(isWanted), refsOf)
  const all = [...skimmed.values()]
  const withLists = all.flatMap(({ name, mayList }) => (mayList ? name : []))
  const needed = reach([...withDependents(withLists, all)].filter(isWanted), refsOf)
  if (needed.size === 0) return undefined
  const part = new Set([...settings, ...[...needed].flatMap((name) => filesByName.get(name) ?? [])])
  return { files: files.filter((file) => part.has(file)), problems: [] }
}

function skim(name: string, written: string): Skimmed {
  // JSON may escape a slash, and a `.properties` file a colon.
  const text = written.replaceAll('\\', '')
  const refs = Array.from(text.matchAll(/\$\{ref:([^#{}\s]+)/g), ([, target = '']) => target)
  return { name, refs, mayList: text.includes('{{') && text.includes('instances') }
}
