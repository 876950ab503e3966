import { getOrInsert } from '../../base/maps.js'
import type { ConfigOverlay } from '../../model/records/config.js'
import { whenKey } from '../overlays/overlays.js'
import { child, copy, isArray, isObject, type Json, shown } from '../text/json.js'
import { placeholdersIn, placeOfPlaceholder, type Ref } from './placeholders.js'
import type { RefTarget } from './target.js'

export interface Resolved {
  readonly value: Json
  /** Pointer of each string that had references → its text as written. */
  readonly refTexts: ReadonlyMap<string, string>
  /** Pointers of the strings that could not be resolved, and are unchanged. */
  readonly unknown: ReadonlySet<string>
  readonly faults: readonly { readonly pointer: string; readonly rule: string; readonly message: string }[]
}

export class BoundRefs {
  /** Overlays of other configs that change a referenced value. They come after the config's own. */
  readonly overlays: ConfigOverlay[] = []
  readonly #targets = new Map<string, { readonly target: RefTarget; readonly indices: readonly number[] }>()
  readonly #byKey = new Map<string, number>()
  readonly #first: number

  /** `first`: how many overlays the config has itself. */
  constructor(first: number) {
    this.#first = first
  }

  bind(ref: Ref, target: RefTarget): void {
    this.#targets.set(keyOf(ref), { target, indices: target.overlays.map((overlay) => this.#indexOf(overlay)) })
  }

  /** Resolves the references in `value`, in place, for processes that match exactly the overlays of `set`. */
  resolve(value: Json, set: readonly number[]): Resolved {
    const walk = new RefWalk((ref) => this.#valueOf(ref, set))
    const resolved = walk.resolve(value, '')
    return { value: resolved, refTexts: walk.refTexts, unknown: walk.unknown, faults: walk.faults }
  }

  /** The units that the references of a resolved value bring along, by pointer. */
  unitsIn({ refTexts }: Resolved): Map<string, string> {
    return new Map(
      [...refTexts].flatMap(([pointer, text]) => {
        const [ref] = placeholdersIn(text)
        const units = ref?.kind === 'ref' && ref.text === text ? this.#targets.get(keyOf(ref))?.target.units : undefined
        return Array.from(units ?? [], ([inner, unit]) => [pointer + inner, unit] as const)
      }),
    )
  }

  #indexOf(overlay: ConfigOverlay): number {
    const key = `${overlay.of} ${overlay.file} ${overlay.at ?? ''} ${whenKey(overlay.when)}`
    return getOrInsert(this.#byKey, key, () => this.#first + this.overlays.push(overlay) - 1)
  }

  /** Looks up a reference's value. Returns null for an unbound reference, whose error is already reported. */
  #valueOf(ref: Ref, set: readonly number[]): { readonly value: Json | undefined } | null {
    const bound = this.#targets.get(keyOf(ref))
    if (!bound) return null
    const matched = bound.indices.flatMap((index, at) => (set.includes(index) ? [at] : []))
    return { value: bound.target.valueFor(matched) }
  }
}

const keyOf = ({ name, pointer }: Ref): string => `${name}#${pointer}`

class RefWalk {
  readonly refTexts = new Map<string, string>()
  readonly unknown = new Set<string>()
  readonly faults: { pointer: string; rule: string; message: string }[] = []
  readonly #lookUp: (ref: Ref) => { readonly value: Json | undefined } | null

  constructor(lookUp: (ref: Ref) => { readonly value: Json | undefined } | null) {
    this.#lookUp = lookUp
  }

  resolve(value: Json, pointer: string): Json {
    if (typeof value === 'string') return value.includes('${ref:') ? this.#string(value, pointer) : value
    if (isArray(value)) {
      const items = value as Json[]
      for (let at = 0; at < items.length; at++) items[at] = this.resolve(items[at] as Json, child(pointer, at))
    } else if (isObject(value)) {
      const object = value as Record<string, Json>
      for (const key of Object.keys(object)) object[key] = this.resolve(object[key] as Json, child(pointer, key))
    }
    return value
  }

  #string(text: string, pointer: string): Json {
    const refs = placeholdersIn(text).filter((one): one is Ref => one.kind === 'ref')
    if (refs.length === 0) return text
    this.refTexts.set(pointer, text)
    const [only] = refs
    // A reference that is the whole string keeps the type of its value. Inside a longer string it becomes text.
    // A string at the top is a file of the format `text`, which stays a text.
    if (only && only.text === text && pointer !== '') {
      const value = this.#found(only, pointer)
      return value === undefined ? text : copy(value)
    }
    let out = ''
    let from = 0
    for (const ref of refs) {
      out += text.slice(from, ref.at) + this.#embedded(ref, pointer)
      from = ref.at + ref.text.length
    }
    return out + text.slice(from)
  }

  #embedded(ref: Ref, pointer: string): string {
    const value = this.#found(ref, pointer)
    if (typeof value === 'object') {
      const message = `${ref.text} is ${value === null ? 'null' : shown(value)}: a text can embed only text, numbers and booleans`
      this.#fault(ref, pointer, 'ref/embedded', message)
    }
    return value === undefined || typeof value === 'object' ? ref.text : String(value)
  }

  #found(ref: Ref, pointer: string): Json | undefined {
    const found = this.#lookUp(ref)
    if (!found) this.unknown.add(pointer)
    else if (found.value === undefined)
      this.#fault(ref, pointer, 'ref/nothing', `${ref.name} has nothing at ${ref.pointer}`)
    return found?.value
  }

  #fault(ref: Ref, pointer: string, rule: string, message: string): void {
    this.unknown.add(pointer)
    this.faults.push({ ...placeOfPlaceholder(pointer, ref), rule, message })
  }
}
