export function withoutCrlf(bytes: Uint8Array): Uint8Array {
  const buffer = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length)
  // Git takes a file with a zero byte for binary, and leaves it alone.
  if (!buffer.includes('\r\n') || buffer.includes(0)) return bytes
  return Buffer.from(buffer.toString('latin1').replaceAll('\r\n', '\n'), 'latin1')
}
