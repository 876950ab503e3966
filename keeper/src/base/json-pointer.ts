/** A value inside a JSON document by JSON pointer (RFC 6901); undefined when it is not there. */
export function atPointer(value: unknown, pointer: string): unknown {
  if (pointer === '' || pointer === '/') return value
  let here: unknown = value
  for (const raw of pointer.replace(/^\//, '').split('/')) {
    const part = raw.replaceAll('~1', '/').replaceAll('~0', '~')
    if (typeof here !== 'object' || here === null || !Object.hasOwn(here, part)) return undefined
    here = (here as Record<string, unknown>)[part]
  }
  return here
}
