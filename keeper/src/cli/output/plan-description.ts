import type { ViewLine } from './diff-view.js'
import type { Colour } from './output.js'

/** What a plan says. The text and the Markdown comment both print it. */
export interface PlanDescription {
  /** The words after "plan of DIR". They have no text from a user. */
  readonly headline: string
  readonly configs: readonly ConfigSection[]
  /** The touched processes, and the steps of the rollouts. */
  readonly effects: readonly string[]
  readonly notices: readonly Notice[]
}

export interface ConfigSection {
  readonly title: string
  readonly lines: readonly ViewLine[]
  /** The command that shows the whole diff. */
  readonly rest: string
}

/** Something to know before an apply, such as a hold. */
export interface Notice {
  /** One word of ours. */
  readonly label: string
  readonly colour: Colour
  readonly text: string
  readonly remedy?: string
}
