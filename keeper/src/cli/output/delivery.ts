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
        'written: nothing shows that the program has read the file. Set deploy.onChange and deploy.verify, or --on-change and --verify of keeper exec',
      ]
    : []),
  ...(signalled > 0
    ? ['signalled: nothing shows that the program took the file. Set deploy.verify, or --verify of keeper exec']
    : []),
]
