/** Integers beyond ±(2^53 − 1), which pass only where the schema says `format: int64`. */

import { limits } from '../../base/limits.js'
import { keeperFolder } from '../source/naming.js'
import { child, hasBigInt, isArray, type Json, type JsonObject } from '../text/json.js'
import type { SchemaFault } from './messages.js'
import { schemasAt, schemasBelow } from './walk.js'

export const INT64 = 'int64'

const allowsInt64 = (schemas: readonly JsonObject[]): boolean => schemas.some(({ format }) => format === INT64)

/** The large integers of a config's value for which its schema, if it has one, does not say `format: int64`. */
export function int64Faults(name: string, root: Json, value: Json): SchemaFault[] {
  const advice = name.startsWith(`${keeperFolder}/`)
    ? `the files in ${keeperFolder} take it only as a text, so quote it where it is written`
    : `quote it, or give it {"type": "integer", "format": "int64"} in ${name}.schema.json`
  const faults: SchemaFault[] = []
  const visit = (schemas: readonly JsonObject[], part: Json, pointer: string): void => {
    if (typeof part === 'bigint' && !allowsInt64(schemas)) {
      const message = `${part} is beyond ±(2^53 − 1): ${advice}`
      faults.push({ rule: 'value/number', pointer, message, schemaPointer: '', isContainer: false })
    }
    if (typeof part !== 'object' || part === null) return
    for (const [key, inner] of isArray(part) ? part.entries() : Object.entries(part))
      if (faults.length <= limits.diagnosticsMax && hasBigInt(inner))
        visit(schemasBelow(root, schemas, part, String(key)), inner, child(pointer, key))
  }
  if (hasBigInt(value)) visit(schemasAt(root, value, ''), value, '')
  return faults
}
