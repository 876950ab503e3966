/** Turns the output of a failed check into a reason without secrets. Agents and `keeper exec` share it. */

import type { FedConfigs } from '@keeper/sdk'
import { Mask, SecretStrings } from '@keeper/sdk/mask'
import type { Refusal } from '../files/check.js'
import type { Rendering } from '../files/file-set.js'
import { limits } from '../limits.js'
import { quoteOutput } from './quote-output.js'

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

  /** Learns the lines that a file loses by its first write, because they may have the secrets of an earlier run. */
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
