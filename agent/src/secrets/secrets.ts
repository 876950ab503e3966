import { Mask, withFormer } from '@keeper/sdk/mask'
import { openText, sealText } from '@keeper/sdk/seal'
import type { Saved } from '../state/saved-state.js'

export class Secrets {
  readonly #known = new Map<string, { readonly values: readonly string[]; readonly mask: Mask }>()

  /** Adds an instance's secret values. Earlier values stay, because the process may still have them. */
  add(path: string, given: readonly string[]): void {
    const before = this.#known.get(path)?.values ?? []
    if (given.every((value) => before.includes(value))) return
    const values = withFormer(before, given)
    this.#known.set(path, { values, mask: new Mask(values) })
  }

  /** Puts an instance's values into its state. Returns false if it has none. */
  store(saved: Saved): boolean {
    const values = this.valuesOf(saved.order.path)
    if (values.length > 0) saved.secrets = sealText(JSON.stringify(values), Buffer.from(saved.lastGoodKey, 'base64'))
    return values.length > 0
  }

  /** Adds the values that an earlier agent has stored. */
  restore({ order, secrets, lastGoodKey }: Saved): void {
    if (secrets === undefined) return
    try {
      this.add(order.path, JSON.parse(openText(secrets, Buffer.from(lastGoodKey, 'base64'))) as string[])
    } catch {
      // The keepers send them again.
    }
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
