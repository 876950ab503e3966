import type { Finding } from '../text/finding.js'
import { upwards } from '../text/json.js'
import { LineIndex } from '../text/text.js'
import type { Diagnostic } from '../types.js'
import { type Format, placesOf } from './parse.js'

/** A text that findings may be about. */
export interface LocatableText {
  readonly text: string
  readonly format: Format
}

/** Gives findings their line and column. Parses again only the files that have findings. */
export function locate(
  findings: readonly Finding[],
  textOf: (file: string) => LocatableText | undefined,
): Diagnostic[] {
  const byFile = Map.groupBy(findings, ({ file }) => file)
  return [...byFile].flatMap(([file, found]) => locateIn(found, textOf(file)))
}

function locateIn(findings: readonly Finding[], source: LocatableText | undefined): Diagnostic[] {
  if (!source) return findings.map((finding) => diagnostic(finding))
  const wanted = new Set<string>([''])
  for (const finding of findings)
    if (isUnplaced(finding)) for (const pointer of upwards(shownPointerOf(finding))) wanted.add(pointer)
  const places = wanted.size > 1 || findings.some(isUnplaced) ? placesOf(source.format, source.text, wanted) : new Map()
  const lines = new LineIndex(source.text)
  return findings.map((finding) => {
    if (finding.line !== undefined) return diagnostic(finding)
    if (finding.offset !== undefined) return diagnostic(finding, lines.position(finding.offset))
    if (!isUnplaced(finding)) return diagnostic(finding)
    const exact = shownPointerOf(finding)
    const found = upwards(exact).find((pointer) => places.has(pointer))
    const place = found === undefined ? undefined : places.get(found)
    return diagnostic(
      finding,
      // If the pointer is not in the file, the finding goes to the value of the nearest container that is.
      place && lines.position(finding.side === 'key' && found === exact ? place.key : place.value),
    )
  })
}

/** True if a finding has only a pointer, so its line must be found by parsing the file. */
const isUnplaced = ({ line, offset, pointer, anchor }: Finding): boolean =>
  line === undefined && offset === undefined && (pointer ?? anchor) !== undefined

const shownPointerOf = ({ anchor, pointer }: Finding): string => anchor ?? pointer ?? ''

function diagnostic(finding: Finding, position?: { line: number; column: number }): Diagnostic {
  const { severity, rule, file, message, pointer, missingRef, doubt } = finding
  const line = finding.line ?? position?.line
  const column = finding.column ?? position?.column
  return {
    severity,
    rule,
    file,
    ...(line !== undefined && { line }),
    ...(column !== undefined && { column }),
    ...(pointer !== undefined && { pointer: short(pointer) }),
    message: short(message),
    ...(missingRef && { missingRef }),
    ...(doubt && { doubt }),
  }
}

const textMax = 500

/** Truncates a text, because keys and numbers in a message may be megabytes long. */
const short = (text: string): string => (text.length <= textMax ? text : `${text.slice(0, textMax)}…`)
