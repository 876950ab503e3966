/** Adds the lists of instances to the description of a plan. */

import { briefList } from '../../base/brief-list.js'
import type { PlannedText } from '../files/planned-lists.js'
import { counted } from './counted.js'
import { fileOf, note } from './diff-view.js'
import type { ConfigSection, Notice, PlanDescription } from './plan-description.js'

/** With `showsTexts` it adds each whole text, and otherwise only what it lists. */
export function withLists(plan: PlanDescription, texts: readonly PlannedText[], showsTexts: boolean): PlanDescription {
  return {
    ...plan,
    configs: [...plan.configs, ...(showsTexts ? texts.flatMap(sectionOf) : [])],
    notices: [...texts.flatMap((one) => noticesOf(one, showsTexts)), ...plan.notices],
  }
}

const placeOf = ({ name, pointer, overlays }: PlannedText): string =>
  `${name}${pointer && `#${pointer}`}${overlays.length > 0 ? ` (${overlays.map(fileOf).join(' + ')})` : ''}`

function sectionOf(planned: PlannedText): ConfigSection[] {
  if (planned.text === undefined) return []
  const lines = planned.text.replace(/\r?\n$/, '').split(/\r?\n/)
  const rest = 'keeper plan DIR --rendered'
  return [{ title: `rendered ${placeOf(planned)}`, lines: lines.map((line) => note(2, line)), rest }]
}

function noticesOf(planned: PlannedText, showsTexts: boolean): Notice[] {
  const { roles, warnings } = planned
  const listed = Object.entries(roles).map(([role, count]) =>
    count === undefined ? role : `${role} (${counted(count, 'instance')})`,
  )
  const hint = showsTexts ? '' : ' · --rendered shows the text'
  return [
    { label: 'lists', colour: 'green', text: `${placeOf(planned)}: ${briefList(listed)}${hint}` },
    ...warnings.map((why): Notice => ({ label: 'warning', colour: 'yellow', text: `${placeOf(planned)}: ${why}` })),
  ]
}
