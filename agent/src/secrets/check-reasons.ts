/** Turns the output of a failed check into a reason without secrets. Agents and `keeper exec` share it. */

import type { FedConfigs } from '@keeper/sdk'
import { folded, Mask, SecretStrings } from '@keeper/sdk/mask'
import type { Refusal } from '../files/check.js'
import type { Rendering } from '../files/file-set.js'
import { limits } from '../limits.js'

/** Knows the secrets that the commands of one program may print. */
export class CheckReasons {
  readonly #strings = new SecretStrings()
  readonly #fromKeepers: () => readonly string[]

  /** `fromKeepers` gives the values that an agent knows. They include former ones from before its own start. */
  constructor(fromKeepers: () => readonly string[] = () => []) {
    this.#fromKeepers = fromKeepers
  }

  /** Learns the strings of these configs. Earlier ones stay, because a check may quote what the program still runs. */
  learn(configs: FedConfigs): void {
    for (const [name, { value, isSecret, shortSecrets }] of Object.entries(configs))
      if (isSecret) this.#strings.learn(name, value, shortSecrets)
  }

  /** Learns the lines that the first write removes from a file, because they may hold the secrets of an earlier run. */
  learnReplaced({ file, text }: Rendering, before = ''): void {
    const kept = new Set(text.split('\n'))
    this.#strings.learn(
      file,
      before.split('\n').filter((line) => !kept.has(line)),
    )
  }

  of({ how, output }: Refusal): string {
    const mask = new Mask([...this.#strings.all(), ...this.#fromKeepers()])
    const quoted = quoteOutput(output, mask, { headChars: limits.checkKeptChars, tailChars: limits.checkKeptChars })
    return [how, quoted].filter(Boolean).join(': ')
  }
}

/** How much of the beginning and of the end of a long output is shown. */
export interface Excerpt {
  readonly headChars: number
  readonly tailChars: number
}

/**
 * Masks the output, then puts it on one line, then cuts it. `output` is the whole as one part, or its head and tail as
 * two parts if the middle was not read.
 */
export function quoteOutput(output: readonly string[], mask: Mask | undefined, excerpt: Excerpt): string {
  const { headChars, tailChars } = excerpt
  const [head = '', tail] = output.map((part) => folded((mask ?? new Mask([])).pieces(part)))
  if (tail === undefined && head.length <= headChars + tailChars) return head
  const start = head.slice(0, -limits.checkMarginChars).slice(0, headChars)
  const end = (tail?.slice(limits.checkMarginChars) ?? head).slice(-tailChars)
  return headChars === 0 ? `…${end}` : `${start} … ${end}`
}
