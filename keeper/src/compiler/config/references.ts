import { ACCESS_CONFIG } from '../../model/records/access.js'
import { audienceText, covers } from '../overlays/audience.js'
import { placeOfPlaceholder, type Ref } from '../refs/placeholders.js'
import { BoundRefs } from '../refs/resolve.js'
import { type RefTarget, refTarget } from '../refs/target.js'
import { type Finding, type Issue, inFile } from '../text/finding.js'
import type { TreeContext } from './context.js'
import type { ConfigReader } from './read-config.js'
import type { ConfigResults } from './result.js'

/** Where a reference leads: `broken` when that config has errors, undefined when there is no such config. */
export type ResolvedReference = RefTarget | 'broken' | undefined

/** The inputs that a config takes from the configs that it references. */
export interface Referenced {
  /** The target of each reference, in the order of the reader's `refs`. */
  readonly targets: readonly ResolvedReference[]
  /** The reference cycle that contains the config, starting with the config itself. Empty if there is none. */
  readonly cycle: readonly string[]
  /** The results of all configs, used to find the file and line of a referenced value. */
  readonly results: ConfigResults
}

export function targetOf({ name, pointer }: Ref, results: ConfigResults): ResolvedReference {
  const known = results.get(name)
  if (!known) return undefined
  return known.result?.config ? refTarget(known.result.config, known.result.blobs, pointer) : 'broken'
}

export interface Bound {
  readonly refs: BoundRefs
  /** A referenced config has errors, which are reported there. */
  readonly isBlocked: boolean
}

/**
 * Binds the references of a config to their targets. A reference that is not allowed becomes a finding at its place.
 */
export function bindRefs(
  { group, overlays, refs: written }: ConfigReader,
  context: TreeContext,
  { targets, cycle }: Referenced,
  findings: Finding[],
): Bound {
  const refs = new BoundRefs(overlays.length)
  let isBlocked = false
  for (const [index, { ref, file, pointer }] of written.entries()) {
    const target = targets[index]
    const problem = cycle.includes(ref.name)
      ? cycleError(cycle)
      : target === undefined
        ? missing(ref)
        : audienceError(group.name, ref.name, context)
    if (problem) findings.push(...inFile(file, [{ ...problem, ...placeOfPlaceholder(pointer, ref) }]))
    else if (target === 'broken') isBlocked = true
    else if (target) refs.bind(ref, target)
  }
  return { refs, isBlocked }
}

/** The error for a missing target. It is also used for a config of another source, or one hidden from the client. */
const missing = (ref: Ref): Issue => ({
  rule: 'ref/missing',
  message: `there is no config ${ref.name} in this directory, and a reference reaches no other source`,
  missingRef: { name: ref.name, pointer: ref.pointer },
})

const cycleError = (cycle: readonly string[]) => ({
  rule: 'ref/cycle',
  message:
    cycle.length > 1
      ? `${[...cycle, cycle[0]].join(' → ')} refer to each other in a cycle`
      : `${cycle[0]} refers to itself: repeat the value, or move it to a config of its own`,
})

const isShared = (name: string): boolean => name.startsWith('_shared/')

/** Returns an error if some process may get the config `reader` but not the config `target` that it references. */
function audienceError(reader: string, target: string, { settings, labels }: TreeContext) {
  if (target === ACCESS_CONFIG) return { rule: 'ref/audience', message: 'no config may refer to the access file' }
  // Every config may reference a shared file. So a shared file may reference only configs that every process may get.
  if (isShared(target)) return undefined
  const seenBy = isShared(reader) ? { labels: {}, nobody: true } : settings.audienceOf(reader)
  const may = settings.audienceOf(target)
  if (covers(may, { ...seenBy, labels: { ...labels, ...seenBy.labels } })) return undefined
  const who = seenBy.nobody ? 'every config may refer to it' : `it is for ${audienceText(seenBy)}`
  const message = `${reader} may not refer to ${target}: ${who}, and ${target} is only for ${audienceText(may)}`
  return { rule: 'ref/audience', message }
}
