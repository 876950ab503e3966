/** Makes Ajv's validators with little time and memory. Each checks only a few values, so its own compile counts most. */

import type { Ajv, KeywordDefinition, Options, ValidateFunction } from 'ajv'
import type { JsonObject } from '../text/json.js'

export const thriftyOptions: Options = {
  // The caller validates the schema itself, to report the place of an error.
  validateSchema: false,
  code: {
    optimize: false,
    // The code has constants, and then returns a function. V8 parses that twice, unless it stands in parentheses.
    process: (code) => `${code.replace('return ', 'return (')})`,
  },
}

const QUIET = 'keeper:quiet'
/** It is compared by identity, so no user's schema can contain it. */
const quietMark = {}

/** Leaves out the code that describes errors, which is half of all. */
export const quietKeyword: KeywordDefinition = {
  keyword: QUIET,
  before: '$ref',
  code({ it, schema }) {
    if (schema === quietMark) Object.assign(it, { createErrors: false })
  },
}

export interface Validators {
  /** Fills in the same defaults and gives the same result as `full`, but no usable errors. */
  readonly quiet: ValidateFunction
  /** It is compiled at the first call. */
  full(): ValidateFunction
}

/** `ajv` must have `quietKeyword`. Throws as Ajv's `compile` does. */
export function validatorsOf(ajv: Ajv, schema: JsonObject): Validators {
  let full: ValidateFunction | undefined
  return {
    quiet: compileAlone(ajv, { ...schema, [QUIET]: quietMark }),
    full() {
      full ??= compileAlone(ajv, schema)
      return full
    },
  }
}

/** Compiles a schema so that Ajv keeps nothing of it. Its own scope would hold the code of every schema. */
function compileAlone(ajv: Ajv, schema: JsonObject): ValidateFunction {
  const { scope } = ajv
  const Scope = scope.constructor as new (options: typeof scope.opts) => typeof scope
  try {
    return Object.assign(ajv, { scope: new Scope({ ...scope.opts, scope: {} }) }).compile(schema)
  } finally {
    Object.assign(ajv, { scope }).removeSchema(schema)
  }
}
