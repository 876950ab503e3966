/** Detects a key or certificate that was passed in place of its file name, so that no error message prints it. */

import { existsSync } from 'node:fs'

/** Whether the text looks like a raw key: at least 16 random bytes in base64 or hex. */
const looksRandom = (part: string): boolean =>
  /^[0-9a-f]{32,}$/i.test(part) ||
  (/^[a-z0-9+]{20,}={0,2}$/i.test(part) && [/[a-z]/, /[A-Z]/, /\d/].every((kind) => kind.test(part)))

/** Describes `value` if it is a file's content, as CI systems often store keys. Undefined for a file name. */
export function contentInName(value: string): string | undefined {
  const [, label] = /-----BEGIN ([A-Z0-9 ]*)/.exec(value) ?? []
  if (label !== undefined) return label.includes('CERTIFICATE') ? 'a certificate' : 'a key'
  // "-----BEGIN" in base64
  if (value.startsWith('LS0tLS1CRUdJTi')) return contentInName(Buffer.from(value, 'base64').toString('latin1'))
  if (/[\r\n]/.test(value)) return 'the text of a file'
  // Base64 with padding. It may contain slashes, so it is tested before the value is split into path segments.
  if (/^[\w+/-]{22,}={1,2}\s*$/.test(value) && !existsSync(value)) return 'a key'
  const parts = value.split(/[/\\]/)
  // A path segment that looks random counts as a key, unless the path up to that segment exists.
  const isKey = (part: string, at: number): boolean =>
    part.split(/[_-]/).some(looksRandom) && !existsSync(parts.slice(0, at + 1).join('/'))
  return parts.some(isKey) ? 'a key' : undefined
}

/** The error message for a file option that holds the file's content. The message never contains the value. */
export function fileNameTrouble(option: string, value: string): string | undefined {
  const content = contentInName(value)
  return content && `${option} is a file name; it holds ${content} itself`
}
