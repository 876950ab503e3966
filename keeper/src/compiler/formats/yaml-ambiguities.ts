/** Warns of unquoted values that YAML 1.2 reads differently from YAML 1.1 (Spring, PyYAML) or the author's intent. */

/** The rule id of warnings about an ambiguous string. They are dropped where the schema expects a string. */
export const ambiguousTextRule = 'yaml/text-like'

/** Returns a warning if the number `value`, written as `source` at `pointer`, was probably meant otherwise. */
export function ambiguousNumberWarning(source: string, value: number | bigint, pointer: string): string | undefined {
  if (/^0[0-7]+$/.test(source))
    return `${source} is ${value} here: write 0o${source.slice(1)} for an octal number, or quote it`
  // A code looks like an id with leading zeros, a phone number, or a hash such as `12e345`.
  const isCode = /^(?:[-+]?0\d+|\+\d{7,}|\d{2,}e\d+|\de\d{2,})$/i.test(source)
  const isVersion = /\.\d*0$/.test(source) && /version[^/]*(?:\/\d+)?$/i.test(pointer)
  return isCode || isVersion ? `${source} is the number ${value} here: quote it if text is meant` : undefined
}

/** Like `ambiguousNumberWarning`, for a string. */
export function ambiguousTextWarning(text: string): string | undefined {
  if (text.length > 40) return undefined
  if (/^(?:yes|no|on|off)$/i.test(text))
    return `${text} is a text here, but a boolean in YAML 1.1: write ${/^(?:yes|on)$/i.test(text)}, or quote it`
  if (/^[-+]?(?:\d+_[\d_]+(?:\.[\d_]*)?|0b[01_]+|0x[\da-fA-F_]+|[1-9]\d*(?::[0-5]?\d)+(?:\.\d*)?)$/.test(text))
    return `${text} is a text here, but a number in YAML 1.1: write the number in plain digits, or quote it`
  return undefined
}

/** True for a string like `port:80`, which was probably meant as a key and a value. */
export const lacksSpace = (text: string): boolean => /^[A-Za-z_][\w-]*[:：](?!\/\/)[^ ]/.test(text)
