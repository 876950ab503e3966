import { nobody } from '../../model/audience.js'
import type { Selector } from '../../model/records/config.js'
import type { Json } from '../text/json.js'

/** An audience in the settings. `pattern`: a config's name, or `folder/*` for all configs below a folder. */
export interface DeclaredAudience {
  readonly pattern: string
  readonly selector: Selector
}

/** Does a pattern of the settings fit a config's name? */
export const fits = (pattern: string, name: string): boolean =>
  pattern.endsWith('/*') ? name.startsWith(pattern.slice(0, -1)) : pattern === name

/** The audiences that the settings declare. An exact config name takes precedence over a folder pattern. */
export class DeclaredAudiences {
  readonly all: readonly DeclaredAudience[]
  readonly #byName: ReadonlyMap<string, DeclaredAudience>
  readonly #folders: readonly DeclaredAudience[]

  constructor(audiences: Readonly<Record<string, Json>>) {
    this.all = Object.entries(audiences).map(([pattern, audience]) => {
      return { pattern, selector: selectorOf(audience) }
    })
    this.#byName = new Map(this.all.map((one) => [one.pattern, one]))
    this.#folders = this.all.filter(({ pattern }) => pattern.endsWith('/*'))
  }

  of(name: string): DeclaredAudience | undefined {
    return this.#byName.get(name) ?? this.#folders.find(({ pattern }) => fits(pattern, name))
  }

  /** All audiences that fit a config. More than one is an error. */
  allOf(name: string): readonly DeclaredAudience[] {
    const exact = this.#byName.get(name)
    return exact ? [exact] : this.#folders.filter(({ pattern }) => fits(pattern, name))
  }
}

const selectorOf = (audience: Json): Selector =>
  audience === 'nobody'
    ? nobody
    : { labels: audience === 'everyone' ? {} : (audience as Record<string, string | readonly string[]>) }
