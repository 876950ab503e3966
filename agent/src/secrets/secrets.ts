/** The secrets of the instances on this host, which the agent masks in its own files. They stay in memory. */

import { Mask, withFormer } from '@keeper/sdk/mask'

export class Secrets {
  readonly #known = new Map<string, { readonly values: readonly string[]; readonly mask: Mask }>()

  /** Adds an instance's secret values. Earlier values stay, because the process may still have them. */
  add(path: string, given: readonly string[]): void {
    const before = this.#known.get(path)?.values ?? []
    if (given.every((value) => before.includes(value))) return
    const values = withFormer(before, given)
    this.#known.set(path, { values, mask: new Mask(values) })
  }

  forget(path: string): void {
    this.#known.delete(path)
  }

  /** An instance's secret values, with the former ones. */
  valuesOf(path: string): readonly string[] {
    return this.#known.get(path)?.values ?? []
  }

  /** Returns an instance's mask; undefined if it has no secrets. */
  maskOf(path: string): Mask | undefined {
    return this.#known.get(path)?.mask
  }

  /** Masks a text. Call it before the text is truncated. */
  hide(path: string, text: string): string {
    return (text && this.maskOf(path)?.text(text)) || text
  }
}
