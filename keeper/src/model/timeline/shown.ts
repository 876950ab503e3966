import { type ProcessCause__Output, toPlain } from '@keeper/proto'

interface Explained {
  readonly kind: string
  readonly about?: string | undefined
  readonly ending?: string | undefined
  readonly cause?: ProcessCause__Output | null | undefined
}

/** A line of the timeline as JSON shows it: with `ending` and `cause` only if it has them. */
export const asJson = <Line extends Explained>({
  about: _about,
  ending,
  cause,
  ...line
}: Line): Omit<Line, 'about' | 'ending' | 'cause'> => ({
  ...line,
  ...(ending && { ending }),
  ...(cause && { cause: toPlain('ProcessCause', cause) }),
})
