import { limits } from '../../base/limits.js'
import type { Diagnostic, Doubt } from '../types.js'

/** A diagnostic whose line and column are not looked up yet. Its place is an offset, a pointer, or the file alone. */
export interface Finding extends Pick<Diagnostic, 'missingRef' | 'doubt'> {
  readonly severity: Diagnostic['severity']
  readonly rule: string
  readonly file: string
  readonly message: string
  readonly pointer?: string
  /** Characters from the start of the decoded text (without BOM). */
  readonly offset?: number
  /** Where `pointer` is to be looked up: at the key, or at the value (default). */
  readonly side?: 'key' | 'value'
  /** The place to show, when it differs from `pointer`: the object that lacks a property, for example. */
  readonly anchor?: string
  readonly line?: number
  readonly column?: number
}

/** A finding without a file name. Parsers and checks return issues, because they do not know the file. */
export type Issue = Omit<Finding, 'file' | 'severity'> & { readonly severity?: Diagnostic['severity'] }

export const isError = ({ severity = 'error' }: Issue): boolean => severity === 'error'

/** An issue in a text that is read by its format's rules, but was probably meant otherwise. */
export const warning = (rule: string, offset: number, message: string): Issue => ({
  severity: 'warning',
  rule,
  offset,
  message,
})

/**
 * Marks an issue that is an error in a new file, but a warning in a stored file. The parser must still return the value that earlier
 * releases gave the file.
 */
export const doubt = (kind: Doubt, issue: Issue): Issue => ({ ...issue, severity: 'warning', doubt: kind })

export const tooDeep: Issue = { rule: 'limit/nesting', message: `nested deeper than ${limits.nestingDepthMax} levels` }

export const tooManyValues = (offset: number): Issue => ({
  rule: 'limit/values',
  offset,
  message: `more than ${limits.valuesPerFileMax} values in a file: split it into several configs`,
})

/** Turns issues into findings of `file`. It keeps limits.diagnosticsMax + 1, because a bad file can have millions. */
export const inFile = (file: string, issues: readonly Issue[]): Finding[] =>
  issues.slice(0, limits.diagnosticsMax + 1).map((issue) => ({ severity: 'error', ...issue, file }))

/** Offsets of the values (and keys) at the pointers that were asked for. */
export interface Place {
  readonly key: number
  readonly value: number
}
export type Places = Map<string, Place>

/**
 * A parser calls it for every value, for containers before their members. For a statement of .properties, .env, INI or
 * conf, `end` is the offset after the value as written, before any comment. A key that stands twice gets two calls.
 */
export type OnPlace = (pointer: string, key: number, value: number, end?: number) => void
