import { printValue } from '../../compiler/formats/print.js'
import type { Json } from '../../compiler/text/json.js'
import type { FileContent } from './content.js'
import type { Item } from './item.js'

export class ImportSettings {
  readonly #flat = new Set<string>()
  readonly #formats = new Map<string, Json>()
  readonly #audiences = new Map<string, Json>()

  get isEmpty(): boolean {
    return this.#flat.size + this.#formats.size + this.#audiences.size === 0
  }

  /** Adds the needs of a file of the config `name`. */
  add(name: string, { extension, isFlat, isText }: FileContent, audience: Item['audience']): void {
    const [cluster = ''] = name.split('/')
    if (isFlat) this.#flat.add(name)
    if (isText) this.#formats.set(`*.${extension}`, 'text')
    if (audience === 'cluster') this.#audiences.set(`${cluster}/*`, { cluster })
    if (audience === 'everyone') this.#audiences.set(name, audience)
  }

  print(): string {
    return printValue('yaml', {
      ...(this.#flat.size > 0 && { flatProperties: [...this.#flat] }),
      ...(this.#formats.size > 0 && { formats: Object.fromEntries(this.#formats) }),
      ...(this.#audiences.size > 0 && { audiences: Object.fromEntries(this.#audiences) }),
    })
  }
}
