/** The types into which a process decodes a config, and how a value fits them. Pure. */

import type { ConfigType__Output, TypeNode__Output } from '@keeper/proto'
import { steps } from '../../../compiler/text/json.js'

export interface Shape {
  readonly kind: TypeNode__Output['kind']
  /** True if the type decodes itself, and so may read keys that it has no field for. */
  readonly isInferred: boolean
  readonly fields: Field[]
  /** By key in lower case. */
  readonly byKey: Map<string, Field>
  element?: Shape
}

interface Field {
  /** The key that people would write. */
  readonly name: string
  readonly shape: Shape
  /** True for a field that is only another path to other fields, such as an embedded struct by its name. */
  readonly isSpare: boolean
}

const shapeOf = (kind: Shape['kind'], isInferred = false): Shape => ({ kind, isInferred, fields: [], byKey: new Map() })
const whole = shapeOf('TYPE_KIND_WHOLE')

/** Links the nodes of a type, and returns its root. A node that this keeper does not understand accepts every key. */
function linked({ nodes }: ConfigType__Output): Shape {
  const shapes = nodes.map(({ kind, inferred }) => shapeOf(kind, inferred))
  for (const [at, shape] of shapes.entries()) {
    const { fields, element } = nodes[at] as TypeNode__Output
    if (shape.kind === 'TYPE_KIND_MAP' || shape.kind === 'TYPE_KIND_LIST') shape.element = shapes[element] ?? whole
    for (const { keys, node, spare } of fields) {
      const field = { name: keys[0] ?? '', shape: shapes[node] ?? whole, isSpare: spare }
      shape.fields.push(field)
      for (const key of keys) shape.byKey.set(key.toLowerCase(), field)
    }
  }
  return shapes[0] ?? whole
}

/** True if one of the shapes accepts every key below it. */
export const takesAll = (shapes: readonly Shape[]): boolean =>
  shapes.some(({ kind, element }) => kind !== 'TYPE_KIND_STRUCT' && !element)

/** The shapes of one member or item; none if no shape takes it. */
export const shapesBelow = (shapes: readonly Shape[], key: string): Shape[] => [
  ...new Set(shapes.flatMap(({ byKey, element }) => byKey.get(key.toLowerCase())?.shape ?? element ?? [])),
]

export class ConfigTypes {
  /** Equal for equal types. */
  readonly id: string
  /** As the process sent them. */
  readonly types: readonly ConfigType__Output[]
  readonly roots: readonly Shape[]
  /** The number of its nodes and keys. */
  readonly size: number

  constructor(id: string, types: readonly ConfigType__Output[]) {
    this.id = id
    this.types = types
    this.roots = types.map(linked)
    this.size = sizeOf(types)
  }

  /** False if the process certainly does not read the value at a JSON Pointer. */
  mayTake(pointer: string): boolean {
    let shapes = this.roots
    for (const step of steps(pointer)) {
      if (takesAll(shapes) || shapes.some(({ isInferred }) => isInferred)) return true
      shapes = shapesBelow(shapes, step)
    }
    return shapes.length > 0
  }
}

/** The number of nodes and keys, which the limit `typeFieldsMax` counts. */
export function sizeOf(types: readonly ConfigType__Output[]): number {
  let size = 0
  for (const type of types)
    for (const { fields } of type.nodes) size += fields.reduce((sum, { keys }) => sum + Math.max(1, keys.length), 1)
  return size
}
