/**
 * Formats how many processes have applied a config. For a program that reads config files, Keeper may know only that
 * the file was written, or that the program was signalled.
 */

interface Counts {
  /** Includes `written` and `signalled`. */
  readonly applied: number
  readonly processes: number
  readonly written: number
  readonly signalled: number
}

/** `3/3 applied`, `3/3 written`, `1/3 applied, 2 signalled`. */
export function deliverySummary({ applied, processes, written, signalled }: Counts): string {
  const counts = Object.entries({ applied: applied - written - signalled, signalled, written })
  // Only the first count above zero is printed with the total.
  const [[state, count] = ['applied', 0], ...rest] = counts.filter(([, each]) => each > 0)
  return [`${count}/${processes} ${state}`, ...rest.map((pair) => pair.reverse().join(' '))].join(', ')
}

export const deliveryAdvice = ({ written, signalled }: Pick<Counts, 'written' | 'signalled'>): string[] => [
  ...(written > 0
    ? [
        'written: the program may not read the file before its next start. Set deploy.onChange, or --on-change of keeper exec',
      ]
    : []),
  ...(signalled > 0
    ? ['signalled: the program may have refused the file. Set deploy.check, or --check of keeper exec']
    : []),
]
