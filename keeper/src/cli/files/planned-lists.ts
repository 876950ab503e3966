/** Fills the lists of instances in a directory's configs with the live instances, for `keeper plan`. */

import type { ProcessView__Output } from '@keeper/proto'
import { parseExact } from '@keeper/proto/wire'
import { decodeText } from '../../base/codec.js'
import { KeeperError } from '../../base/errors.js'
import { fillLists, type ListedInstance } from '../../compiler/lists/fill.js'
import { listTexts, rolesListedIn } from '../../compiler/lists/values.js'
import { keeperFolder } from '../../compiler/source/naming.js'
import type { CompiledConfig, SourceTree } from '../../compiler/types.js'
import { hasListMark } from '../../model/records/deploy.js'
import type { Context } from '../context.js'
import { withCompiler } from './compiled.js'
import { listingPart } from './listing-part.js'

/** One text with lists, as a program would get it. Secrets and values of the process stay placeholders. */
export interface PlannedText {
  readonly name: string
  readonly pointer: string
  /** The overlay files that give this text. */
  readonly overlays: readonly string[]
  /** The number of instances of each listed role; absent for a role that the client may not discover. */
  readonly roles: Readonly<Record<string, number | undefined>>
  /** Absent if it cannot be filled in. */
  readonly text?: string
  readonly warnings: readonly string[]
}

type Found = readonly ListedInstance[] | KeeperError

/** The texts with lists, of the configs that `isWanted` accepts. Overlays that give the same text share an entry. */
export async function plannedTexts(
  context: Context,
  { dir, tree }: { readonly dir: string; readonly tree: SourceTree },
  isWanted: (name: string) => boolean,
): Promise<PlannedText[]> {
  const part = listingPart(tree, isWanted)
  if (!part) return []
  const { configs, blobs } = await withCompiler({ dir }, context, async (compiler) => {
    const compiled = await compiler.compile(part)
    // A reference may be written so that its text does not show the target.
    return compiled.ok ? compiled : await compiler.compile(tree)
  })
  const found = new Map<string, Found>()
  const texts: PlannedText[] = []
  for (const config of configs.filter(({ name }) => !name.startsWith(keeperFolder) && isWanted(name)))
    for (const { template, ...place } of templatesOf(config, blobs)) {
      const roles = rolesListedIn(template)
      for (const role of roles) found.set(role, found.get(role) ?? (await discover(context, role)))
      if (roles.length > 0) texts.push({ ...place, ...filled(template, roles, found) })
    }
  return texts
}

function* templatesOf(
  { name, variants, overlays }: CompiledConfig,
  blobs: ReadonlyMap<string, Uint8Array>,
): Generator<Pick<PlannedText, 'name' | 'pointer' | 'overlays'> & { readonly template: string }> {
  const seen = new Set<string>()
  for (const variant of variants) {
    const bytes = blobs.get(variant.hash)
    if (!hasListMark(bytes)) continue
    for (const [template, pointer] of listTexts(parseExact(decodeText(bytes)))) {
      const key = JSON.stringify([pointer, template])
      if (!seen.has(key))
        yield { name, pointer, overlays: variant.overlays.flatMap((at) => overlays[at]?.file ?? []), template }
      seen.add(key)
    }
  }
}

async function discover({ client, namespace }: Context, role: string): Promise<Found> {
  try {
    return (await client.call('operations', 'Discover', { namespace, role })).processes.map(instanceOf)
  } catch (error) {
    if (error instanceof KeeperError) return error
    throw error
  }
}

const instanceOf = ({
  name,
  labels,
  addresses,
  metadata,
  weight,
  slot,
  epoch,
}: ProcessView__Output): ListedInstance => ({
  name,
  labels,
  addresses,
  metadata,
  ...(weight !== undefined && { weight }),
  ...(epoch !== '0' && { slot: { number: slot, epoch: Number(epoch) } }),
})

function filled(
  template: string,
  names: readonly string[],
  found: ReadonlyMap<string, Found>,
): Pick<PlannedText, 'roles' | 'text' | 'warnings'> {
  const warnings = new Set<string>()
  const instancesOf = (role: string): readonly ListedInstance[] => {
    const instances = found.get(role) ?? []
    if (instances instanceof KeeperError) throw instances
    if (instances.length === 0)
      warnings.add(`${role} has no active instance, so its list is empty: check its name with \`keeper ps\``)
    return instances
  }
  const counts = names.map((role) => [role, found.get(role)] as const)
  const roles = Object.fromEntries(counts.map(([role, one]) => [role, Array.isArray(one) ? one.length : undefined]))
  try {
    const text = fillLists(template, {
      instancesOf,
      leftOut(list) {
        for (const warning of list.warnings) warnings.add(warning)
      },
    })
    return { roles, text, warnings: [...warnings] }
  } catch (error) {
    if (!(error instanceof KeeperError)) throw error
    return { roles, warnings: [...warnings, error.message] }
  }
}
