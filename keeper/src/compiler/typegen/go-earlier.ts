/** Reads the types of an existing Go file, so that a new draft keeps those that programs were compiled against. */

import type { EarlierType } from './infer.js'

const scalars: Readonly<Record<string, EarlierType['kind']>> = {
  any: 'any',
  string: 'string',
  int64: 'integer',
  float64: 'number',
  'time.Duration': 'duration',
}

/** The name of each config's type, from the comments of a generated file. */
export const typeNamesIn = (text: string): Map<string, string> =>
  new Map(
    [...text.matchAll(/^\/\/ (\S+) is config ("(?:[^"\\]|\\.)*")\.$/gm)].map(([, type = '', name = '""']) => [
      JSON.parse(name),
      type,
    ]),
  )

/** Returns a function that gives the type of a config in a generated file. */
export function earlierTypes(text: string): (config: string) => EarlierType | undefined {
  const names = typeNamesIn(text)
  const declared = new Map(
    [...text.matchAll(/^type (\S+) (?:= )?(struct \{$[\s\S]*?^\}|\S+)$/gm)].map(([, name, body]) => [name, body]),
  )
  const typeOf = (written: string | undefined): EarlierType | undefined => {
    const named = written?.replace(/^\*/, '')
    const type = declared.get(named) ?? named
    if (type === undefined) return undefined
    const [, container, element] = /^(\[\]|map\[string\])(.*)/.exec(type) ?? []
    if (container) return { kind: container === '[]' ? 'list' : 'map', below: () => typeOf(element) }
    if (!type.startsWith('struct')) return { kind: scalars[type] ?? 'other', below: () => undefined }
    const fields = new Map([...type.matchAll(/^\t\S+ +(\S+) +`json:"([^",]*)/gm)].map(([, field, key]) => [key, field]))
    return { kind: 'struct', below: (key) => typeOf(fields.get(key)) }
  }
  return (config) => typeOf(names.get(config))
}
