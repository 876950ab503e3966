/**
 * Keeps only those segments of a source map's `mappings` that cover the given places.
 * Node's SourceMap takes over 100 bytes for each segment, which for a whole bundle could get the
 * process killed. It also runs from its text in a thread, so it may use only its parameters and globals.
 */
export function mappingsAt(
  mappings: string,
  places: readonly { readonly lineNumber: number; readonly columnNumber: number }[],
): string {
  const digits = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/'
  const [more, bits] = [32, 5]
  const encoded = (number: number): string => {
    let [text, rest] = ['', number < 0 ? (-number << 1) | 1 : number << 1]
    for (; rest >= more; rest >>>= bits) text += digits[(rest % more) + more]
    return text + digits[rest]
  }
  const sorted = places.toSorted((a, b) => a.lineNumber - b.lineNumber || a.columnNumber - b.columnNumber)
  // A segment has a column, a source, its line and column, and a name. Each is relative to that of the segment before.
  const [fields, written] = [new Int32Array(5), new Int32Array(5)]
  let [out, outLine, line, next, count, value, shift] = ['', 0, 0, 0, 0, 0, 0]
  // The segment before the current one. It covers the places between the two.
  const last = { fields: new Int32Array(5), line: 0, count: 0 }
  const write = (atLine: number, segment: Int32Array, length: number): void => {
    if (atLine > outLine) written[0] = 0
    out += atLine > outLine ? ';'.repeat(atLine - outLine) : out && ','
    outLine = atLine
    for (let at = 0; at < length; at++) {
      out += encoded((segment[at] ?? 0) - (written[at] ?? 0))
      written[at] = segment[at] ?? 0
    }
  }
  const endSegment = (): void => {
    const first = next
    for (let place = sorted[next]; place && (place.lineNumber - line || place.columnNumber - (fields[0] ?? 0)) < 0;)
      place = sorted[++next]
    if (next > first && last.count > 0) write(last.line, last.fields, last.count)
    last.fields.set(fields)
    last.line = line
    last.count = count
  }
  for (let at = 0; at <= mappings.length; at++) {
    const char = mappings[at] ?? ';'
    if (char === ',' || char === ';') {
      if (count > 0) endSegment()
      count = 0
      if (char === ';') [line, fields[0]] = [line + 1, 0]
      continue
    }
    const digit = digits.indexOf(char)
    value |= (digit % more) << shift
    shift += bits
    if (digit >= more) continue
    fields[count] = (fields[count] ?? 0) + (value & 1 ? -(value >>> 1) : value >>> 1)
    count++
    value = shift = 0
  }
  if (last.count > 0) write(last.line, last.fields, last.count)
  return out
}
