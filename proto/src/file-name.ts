import { existsSync } from 'node:fs'

/** Text of a key without its PEM: base64 or hex of 16 random bytes at least. */
const looksRandom = (part: string): boolean =>
  /^[0-9a-f]{32,}$/i.test(part) ||
  (/^[a-z0-9+]{20,}={0,2}$/i.test(part) && [/[a-z]/, /[A-Z]/, /\d/].every((kind) => kind.test(part)))

/** What `value` holds if it is the content of a file and not its name, as CI systems store keys. Undefined for a name. */
export function contentInName(value: string): string | undefined {
  const [, label] = /-----BEGIN ([A-Z0-9 ]*)/.exec(value) ?? []
  if (label !== undefined) return label.includes('CERTIFICATE') ? 'a certificate' : 'a key'
  // the same as base64
  if (value.startsWith('LS0tLS1CRUdJTi')) return contentInName(Buffer.from(value, 'base64').toString('latin1'))
  if (/[\r\n]/.test(value)) return 'the text of a file'
  if (/^[\w+/-]{22,}={1,2}\s*$/.test(value) && !existsSync(value)) return 'a key'
  const parts = value.split(/[/\\]/)
  const isKey = (part: string, at: number): boolean =>
    part.split(/[_-]/).some(looksRandom) && !existsSync(parts.slice(0, at + 1).join('/'))
  return parts.some(isKey) ? 'a key' : undefined
}

/** What is wrong with the value of an option that names a file, if it holds the file's content. Does not show the value. */
export function fileNameTrouble(option: string, value: string): string | undefined {
  const content = contentInName(value)
  return content && `${option} is a file name; it holds ${content} itself`
}
