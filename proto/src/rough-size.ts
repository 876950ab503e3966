/** An upper bound on the bytes of a field's tag with its length or number. */
const FIELD_BYTES = 12

/** An upper bound on the encoded size of `message`. It lets senders fill frames without encoding twice. */
export function roughSize(message: unknown): number {
  // A UTF-16 code unit takes at most 3 bytes in UTF-8.
  if (typeof message === 'string') return FIELD_BYTES + 3 * message.length
  if (typeof message !== 'object' || message === null) return FIELD_BYTES
  if (ArrayBuffer.isView(message)) return FIELD_BYTES + message.byteLength
  let bytes = FIELD_BYTES
  if (Array.isArray(message)) for (const item of message) bytes += roughSize(item)
  else for (const key in message) bytes += roughSize((message as Record<string, unknown>)[key])
  return bytes
}
