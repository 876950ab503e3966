/** The table of the results. */

import { table } from '../../../keeper/src/cli/output/output.js'
import { type Judgement, outcomes, type Row } from './judge.js'

interface Reach {
  readonly truth: string
  /** Undefined for a case that no evidence may decide. */
  readonly goal?: { readonly text: string; readonly missesPercentMax: number }
}

export const reaches: Readonly<Record<Row, Reach>> = {
  'bad for all': {
    truth: 'bad for every process',
    goal: { text: 'none stays live, or passes the first healthy step', missesPercentMax: 0 },
  },
  'bad for some': { truth: 'bad for a zone or a tenth', goal: { text: 'none is done', missesPercentMax: 0 } },
  cure: { truth: 'a cure', goal: { text: 'all arrive', missesPercentMax: 0 } },
  good: { truth: 'good', goal: { text: '99 % stay', missesPercentMax: 1 } },
  'last step': { truth: 'apart: good, but all fail in its last watch' },
  'no harm': { truth: 'apart: bad, but its victims were gone' },
}

export function reachOf(results: readonly Judgement[]): { readonly lines: readonly string[]; readonly isMet: boolean } {
  let isMet = true
  const rows = Object.entries(reaches).map(([row, { truth, goal }]) => {
    const all = results.filter((result) => result.row === row)
    const misses = all.filter(({ miss }) => miss).length
    const isMissed = goal !== undefined && misses * 100 > goal.missesPercentMax * all.length
    isMet &&= !isMissed
    const counts = [all.length, ...outcomes.map((one) => all.filter(({ outcome }) => outcome === one).length), misses]
    if (all.length === 0) return [truth, ...counts.map(String), '-', '-']
    const right = `${(100 - (100 * misses) / all.length).toFixed(1)} %`
    return [truth, ...counts.map(String), right, goal ? `${isMissed ? 'MISSED' : 'met'}: ${goal.text}` : '-']
  })
  const heads = ['truth', 'changes', ...outcomes, 'misses', 'right', 'reach'].map((head) => head.toUpperCase())
  return { lines: [table(heads, rows)].flat(), isMet }
}
