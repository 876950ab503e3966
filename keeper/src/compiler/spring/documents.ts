/** Reads a file with several documents as Spring does. A profile becomes overlays for the label `env`. */

import { limits } from '../../base/limits.js'
import { documentsRule, type Format } from '../formats/parse.js'
import { documentPointer, inDocument } from '../formats/yaml.js'
import type { ListedOverlay } from '../overlays/overlay-list.js'
import { checkBase, checkOverlay, mergePatch } from '../overlays/overlays.js'
import { listsIn } from '../schema/indexed-lists.js'
import { doubt, type Issue, isError } from '../text/finding.js'
import { below, isObject, type Json } from '../text/json.js'
import { Activation, isSameOrder, type SpringDocument } from './activation.js'
import { conditionOf, isCondition, orAsText, profileRule } from './conditions.js'
import { holds } from './expression.js'
import { propertiesOf } from './keys.js'
import { merged, withFirstPaths } from './merge.js'
import { anchorIn, changes, newTable, patchOf, put, type TableNode } from './value-tree.js'

/** A value of a file, which several documents may have written. */
export interface Anchored {
  readonly value: Json
  /** Gives the JSON pointer in the file for a pointer in the value. */
  readonly anchorOf: (pointer: string) => string
}

/** What one document changes for one profile. */
export interface ProfileOverlay extends ListedOverlay {
  /** `value` with its places in the file. */
  readonly tree: TableNode
  /** True if the document names this profile directly, and no group contains the profile. Its author then means an environment. */
  readonly isEnvironment: boolean
  /** The indices of all documents that count for the profile, the weakest first. */
  readonly documents: readonly number[]
}

/** The documents of a file as one value and its overlays. They are valid only if no issue is an error. */
export interface MergedFile extends Anchored {
  readonly profiles: readonly ProfileOverlay[]
  /** The indices of the documents that count for `value`, the weakest first. */
  readonly documents: readonly number[]
  readonly issues: readonly Issue[]
}

export interface MergeOptions {
  readonly format: Format
  readonly kind: 'base' | 'overlay'
  /** It says which keys such as `hosts[0]` make a list. */
  readonly schema?: Json | undefined
}

/** `#---` is also a valid comment, so a fault in the documents of a .properties file is only a doubt. */
export const refusalIn = (format: Format, issue: Issue): Issue => (format === 'yaml' ? issue : doubt('slip', issue))

/** `value` is for a process whose `env` the file does not name. */
export function mergeDocuments(values: readonly Json[], options: MergeOptions): MergedFile {
  const refusal = whyNotMerged(values)
  if (refusal) return refused(refusal)
  // Several profiles may share a document, and so its issues.
  const issues = new Map<string, Issue>()
  const report = (issue: Issue): void => {
    const key = `${issue.anchor ?? issue.pointer} ${issue.message}`
    issues.set(key, isError(issue) ? refusalIn(options.format, issue) : issue)
  }
  const documents = values.flatMap((value, index) => readDocument(value, documentPointer(index), options, report))
  const activation = new Activation(withFirstPaths(documents))
  const size = activation.names.size + activation.members.length
  if (size > limits.profilesPerFileMax)
    return refused(tooMany('limit/profiles', `${size} profiles and members of groups`, limits.profilesPerFileMax))
  const plain = activation.documentsFor([])
  const tree = merged(plain, report)
  const profiles: ProfileOverlay[] = []
  for (const profile of profilesOf(activation, tree, report))
    if (profiles.push(profile) > limits.overlayCombinationsMax)
      return refused(
        tooMany('limit/overlay-combinations', 'too many overlays for profiles', limits.overlayCombinationsMax),
      )
  const value = options.kind === 'base' ? mergePatch({}, patchOf(tree)) : patchOf(tree)
  return {
    value,
    anchorOf: (pointer) => anchorIn(tree, pointer),
    profiles,
    documents: indicesOf(plain),
    issues: [...issues.values()],
  }
}

const indicesOf = (documents: readonly SpringDocument[]): number[] => documents.map(({ at }) => inDocument(at).index)

const refused = (issue: Issue): MergedFile => ({
  value: {},
  anchorOf: (same) => same,
  profiles: [],
  documents: [],
  issues: [issue],
})

const tooMany = (rule: string, what: string, max: number): Issue => ({
  rule,
  message: `${what}; at most ${max} are allowed: split the file into several configs`,
})

const isManifest = (document: Json): boolean =>
  ['apiVersion', 'kind'].every((key) => below(document, key) !== undefined)

/** Refuses documents that are no parts of one config. */
function whyNotMerged(values: readonly Json[]): Issue | undefined {
  if (values.length > limits.documentsPerFileMax)
    return tooMany('limit/documents', `${values.length} documents`, limits.documentsPerFileMax)
  const refusal = (index: number, why: string): Issue => ({
    rule: documentsRule,
    anchor: documentPointer(index),
    message: `several documents in one file are merged, and ${why}: give each its own file, or name the format text in the settings`,
  })
  const unfit = values.findIndex((value) => value !== null && !isObject(value))
  if (unfit >= 0) return refusal(unfit, 'this one is no map')
  const manifest = values.findIndex(
    (value, index) => index > 0 && isManifest(value) && !propertiesOf(value, '').some(isCondition),
  )
  return manifest < 0 ? undefined : refusal(manifest, 'this one is an object of Kubernetes')
}

/** Gives nothing for a document whose condition Keeper cannot follow. */
function readDocument(
  written: Json,
  at: string,
  { format, kind, schema }: MergeOptions,
  report: (issue: Issue) => void,
): SpringDocument[] {
  const { value, issues } = listsIn(written ?? {}, format, schema, at)
  const all = propertiesOf(value, at)
  const conditions = all.filter(isCondition)
  const properties = all.filter((one) => !isCondition(one))
  const [first] = conditions
  const check = first || kind === 'overlay' ? checkOverlay : checkBase
  // An empty value is usual in Spring's files, and sets null.
  for (const issue of [...issues, ...check(value, at)]) if (issue.rule !== 'overlay/null') report(issue)
  if (!first) return [{ at, properties }]
  const message = 'only a base file may have documents with a condition: move this document there'
  const condition = kind === 'base' ? conditionOf(conditions) : { rule: profileRule, anchor: first.anchor, message }
  if ('alternatives' in condition) return [{ at, properties, condition }]
  report(orAsText(condition))
  return []
}

/** Yields for each profile the patches that turn `base` into the profile's value, one for each document that contributes. */
function* profilesOf(
  activation: Activation,
  base: TableNode,
  report: (issue: Issue) => void,
): Generator<ProfileOverlay> {
  const members = new Set(activation.members)
  const plain = activation.documentsFor([])
  const common = new Set(plain)
  for (const env of activation.names) {
    const documents = activation.documentsFor([env])
    if (isSameOrder(documents, plain)) continue
    const own = documents.filter((one) => !common.has(one))
    const patches = new Map(own.map(({ at }) => [at, newTable({ at, anchor: at })]))
    for (const [path, node] of changes(base, merged(documents, report))) {
      const patch = patches.get(node.at) ?? newTable({ at: node.at, anchor: node.at })
      patches.set(node.at, patch)
      put(patch, path, node)
    }
    const alone = new Set([env])
    const named = new Set(
      own.flatMap(({ at, condition }) => (condition?.alternatives.some((one) => holds(one, alone)) ? at : [])),
    )
    for (const [at, patch] of patches) {
      const isEnvironment = named.has(at) && !members.has(env)
      yield { when: { env }, at, value: patchOf(patch), tree: patch, isEnvironment, documents: indicesOf(documents) }
    }
  }
}
