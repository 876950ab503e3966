import type { CompiledConfig } from '../../../compiler/types.js'
import type { ConfigRecord } from '../../../model/records/config.js'
import { decodeRole, roleOfFile } from '../../../model/role.js'
import type { ConfigDraft } from '../../../model/rollout/staging.js'
import { noTouches } from '../../../model/touches.js'
import { contentOf } from '../records/digest.js'
import type { ChangeSetPlan, PublishOptions, PublishView } from '../types.js'
import { carryRevisions } from './variants.js'

/** Returns the draft of a compiled config, or none if it equals the live config. */
export function draftOf(
  view: PublishView,
  config: CompiledConfig,
  digest: string,
  options: PublishOptions,
): ConfigDraft[] {
  const before = view.config(config.name)
  if (contentOf(before?.record) === digest) return []
  const { name, audience, overlays, files, schemaHash, refs, secrets, startOnly } = config
  const record: ConfigRecord = {
    v: 1,
    name,
    audience,
    overlays,
    variants: carryRevisions(config, before),
    files,
    ...(schemaHash !== undefined && { schemaHash }),
    ...(refs && { refs }),
    ...(secrets && { secrets }),
    ...(startOnly && { startOnly }),
    // An older keeper would send the same host another file.
    ...(!view.hasOlderKeepers && { keepsSource: true }),
    changeSet: options.changeSet,
  }
  return [{ record, before }]
}

/** Returns the draft that removes a config, or none if it is not live. */
export function removalOf(view: PublishView, name: string, options: PublishOptions): ConfigDraft[] {
  const before = view.config(name)
  if (!before || before.record.removed) return []
  return [{ record: removedRecord(view, before.record, options.changeSet), before }]
}

/** The record of a removed config. It keeps the audience, so that these processes learn of the removal. */
export function removedRecord({ blob }: PublishView, record: ConfigRecord, changeSet: string): ConfigRecord {
  const { name, audience } = record
  const slots = roleOfFile(name) && decodeRole(record, blob).slots
  return {
    v: 1,
    name,
    audience,
    overlays: [],
    variants: [],
    files: [],
    removed: true,
    ...(slots && { slots }),
    changeSet,
  }
}

export const noChange: ChangeSetPlan = {
  puts: [],
  deletes: [],
  compares: [],
  deltas: [],
  touches: noTouches,
  drafts: [],
  held: [],
  guards: [],
  blobsNeeded: [],
  problems: [],
}
