import type { OnPlace } from '../text/finding.js'
import { conflictAt } from './causes.js'
import type { Parsed } from './json.js'

/** The format `text`: the whole file is one string. Only a whole merge conflict is an error, not a line of `=`. */
export function parseWholeText(text: string, onPlace?: OnPlace): Parsed {
  onPlace?.('', 0, 0)
  const start = text.search(/^<{7} /m)
  const conflict = start >= 0 && /^>{7} /m.test(text.slice(start)) ? conflictAt(text, start) : undefined
  return conflict ? { issues: [conflict] } : { value: text, issues: [] }
}
