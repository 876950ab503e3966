/** Masks a process's secrets in the free text that it sends, before any handler truncates, stores or logs the text. */

import type { Mask } from '@keeper/agent/mask'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'

/** The mask of a process; undefined if it has no secrets; an error if this keeper cannot decrypt one of them. */
export type Masking = Mask | KeeperError | undefined

/** The free-text fields of frames, calls and agents' reports. A new free-text field must use one of these names. */
const textFields: ReadonlySet<string> = new Set([
  ...['reason', 'why', 'error', 'description'],
  ...['fault', 'probeFault', 'commandFault', 'keysFault', 'restartFor'],
])

/** Fields that hold data, such as keys, values and names. They are never masked. */
const dataFields: ReadonlySet<string> = new Set([
  ...['heartbeat', 'requests', 'calls', 'telemetry', 'types'],
  ...['labels', 'near', 'except', 'addresses', 'metadata', 'follows'],
])

export const mayHaveFreeText = (field: string): boolean => !dataFields.has(field)

/** Whether the sender may have truncated the text. SDKs truncate by bytes, between characters; agents by characters. */
function isAtLimit(text: string): boolean {
  const spare = limits.reasonBytesMax - Buffer.byteLength(text)
  // A UTF-8 character has up to 4 bytes, so a cut between characters leaves up to 3 bytes unused.
  return (spare >= 0 && spare < 4) || text.length === limits.agentReasonChars
}

export function maskedText(text: string, masking: Masking): string {
  if (masking instanceof KeeperError) return `hidden, because it may hold a secret: ${masking.message}`
  // A truncated text may end with the first part of a secret, which must be masked too.
  return masking ? masking.text(text, isAtLimit(text)) : text
}

/** Matches a JSON string or number. */
const jsonToken = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g

/** Masks JSON token by token, so that the result is valid JSON and large numbers keep their digits. */
function maskedJson(json: string, masking: Masking): string {
  if (masking instanceof KeeperError) return JSON.stringify(maskedText(json, masking))
  if (!masking) return json
  try {
    JSON.parse(json)
  } catch {
    return masking.text(json)
  }
  return json.replace(jsonToken, (token) => {
    const text: string = token.startsWith('"') ? JSON.parse(token) : token
    const masked = masking.whole(text)
    return masked === text ? token : JSON.stringify(masked)
  })
}

/** Masks the free text of a decoded message in place. It calls `maskingOf` only if the message has free text. */
export function maskFreeText(message: unknown, maskingOf: () => Masking, depth = 0): void {
  if (typeof message !== 'object' || message === null || depth > limits.maskedDepthMax) return
  if (Array.isArray(message)) {
    for (const item of message) maskFreeText(item, maskingOf, depth + 1)
    return
  }
  const fields = message as Record<string, unknown>
  for (const key of Object.keys(fields)) {
    const value = fields[key]
    if (typeof value === 'string') {
      if (value !== '' && textFields.has(key)) fields[key] = maskedText(value, maskingOf())
    } else if (value instanceof Uint8Array) {
      // A result above the limit needs no masking, because it is dropped later.
      if (key === 'result' && value.length > 0 && value.length <= limits.commandBytesMax)
        fields[key] = Buffer.from(maskedJson(Buffer.from(value).toString(), maskingOf()))
    } else if (typeof value === 'object' && mayHaveFreeText(key)) maskFreeText(value, maskingOf, depth + 1)
  }
}
