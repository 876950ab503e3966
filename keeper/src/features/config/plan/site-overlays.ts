import { briefList } from '../../../base/brief-list.js'
import type { CompileOutput, Diagnostic } from '../../../compiler/types.js'
import { inAudience, matches } from '../../../model/audience.js'
import { ACCESS_CONFIG } from '../../../model/records/access.js'
import type { ConfigRecord, Guard, SourceRecord } from '../../../model/records/config.js'
import { roleOfFile } from '../../../model/role.js'
import type { ConfigDraft } from '../../../model/rollout/staging.js'
import { liveSubjects } from '../../../model/touches/subjects.js'
import type { ChangeSetPlan, PublishView } from '../types.js'
import { hashAt } from './folder.js'

type WithOverlays = Pick<ConfigRecord, 'overlays'> | undefined

/** The files of the overlays that count for every process, the weakest first. */
export const inForce = (config: WithOverlays): string[] =>
  config?.overlays.flatMap(({ file, when, of }) => (!of && Object.keys(when).length === 0 ? file : [])) ?? []

/** True if all overlays of role files take effect once the folder is published without `staying`. */
export const readsAllOverlays = (staying: readonly ConfigDraft[]): boolean =>
  staying.every(({ record }) => roleOfFile(record.name) === undefined || inForce(record).length === 0)

/** Parks a role that changes because an unedited overlay starts or stops taking effect. */
export function overlayGuards(drafts: readonly ConfigDraft[], source: SourceRecord | undefined): Guard[] {
  return drafts.flatMap(({ record, before }): Guard[] => {
    const live = before?.record
    const role = roleOfFile(record.name)
    if (role === undefined || !live || live.removed || live.variants[0]?.hash === record.variants[0]?.hash) return []
    const had = inForce(live)
    const has = inForce(record)
    const wasIgnored = (file: string): boolean => hashAt(live, file) !== undefined || !source?.readsRoleOverlays
    const isIgnored = (file: string): boolean => hashAt(record, file) !== undefined
    return [
      ...has.filter((file) => !had.includes(file) && wasIgnored(file)).map((file) => `${file} begins to count`),
      ...had
        .filter((file) => !has.includes(file) && isIgnored(file))
        .map((file) => `${file} is ignored by this keeper`),
    ].map((why) => ({ kind: 'affects', message: `changes how ${role} runs, because ${why}` }))
  })
}

/** Warns of an overlay that cannot count here. */
export function overlayWarnings({ configs }: CompileOutput): Diagnostic[] {
  const ownFiles = configs.filter(({ name }) => name === ACCESS_CONFIG || roleOfFile(name) !== undefined)
  const why = "ignored: only the keepers' own labels count for this file, and they have no --label"
  return ownFiles
    .flatMap(({ overlays }) => overlays.filter(({ of }) => !of))
    .flatMap(({ file, when }) => Object.keys(when).map((label) => overlayWarning(file, `${why} ${label}=…`)))
}

export const overlayWarning = (file: string, message: string): Diagnostic => ({
  severity: 'warning',
  rule: 'overlay/keepers',
  file,
  message,
})

/** Names the overlays if they hide a changed base value from every running process that gets the config. */
export function overriddenChanges(view: PublishView, { drafts, touches }: ChangeSetPlan): Diagnostic[] {
  return drafts.flatMap(({ record, before }) => {
    const { name, overlays, variants, audience, files } = record
    const isBaseChanged = before !== undefined && before.record.variants[0]?.hash !== variants[0]?.hash
    if (!isBaseChanged || !overlays[0] || touches.byConfig.get(name)?.length) return []
    const readers = [...liveSubjects(view).values()].filter(({ labels }) => inAudience(audience, labels))
    const used = overlays.filter(({ when }) => readers.some(({ labels }) => matches(when, labels)))
    const message = `no running process gets this change, because ${briefList(used.map(({ file }) => file))} overrides it`
    return used[0] ? overlayWarning(files[0]?.path ?? '', message) : []
  })
}
