/** The keys and indexes that lead to a value. The key of an object's next member is undefined until it is read. */
export type JsonPath = readonly (string | number | undefined)[]

/** Gets a part of a string or of a whole number: the bytes from `begin` to `end`, with escapes as they are written. */
export type PartReader = (path: JsonPath, bytes: Buffer, begin: number, end: number) => void

const [quote, backslash, comma, object, objectEnd, array, arrayEnd, zero = 0, nine = 0] = Buffer.from('"\\,{}[]09')

/** Returns a function that takes a JSON text piece by piece. It keeps no value, and does not check the syntax. */
export function jsonScanner(read: PartReader): (piece: Buffer) => void {
  const path: (string | number | undefined)[] = []
  let state: 'between' | 'string' | 'escape' = 'between'
  let key = ''
  const readString = (piece: Buffer, begin: number): number => {
    let end = state === 'escape' ? begin + 1 : begin
    while (end < piece.length && piece[end] !== quote) end += piece[end] === backslash ? 2 : 1
    state = end < piece.length ? 'between' : end > piece.length ? 'escape' : 'string'
    if (path.at(-1) !== undefined) read(path, piece, begin, Math.min(end, piece.length))
    else {
      key += piece.toString('latin1', begin, end)
      if (state === 'between') path[path.length - 1] = key
    }
    return end
  }
  return (piece) => {
    for (let at = state === 'between' ? 0 : readString(piece, 0) + 1; at < piece.length; at++) {
      const byte = piece[at] ?? 0
      const last = path.at(-1)
      if (byte === quote) {
        key = ''
        state = 'string'
        at = readString(piece, at + 1)
      } else if (byte === object || byte === array) path.push(byte === array ? 0 : undefined)
      else if (byte === objectEnd || byte === arrayEnd) path.pop()
      else if (byte === comma) path[path.length - 1] = typeof last === 'number' ? last + 1 : undefined
      else if (byte >= zero && byte <= nine) read(path, piece, at, at + 1)
    }
  }
}
