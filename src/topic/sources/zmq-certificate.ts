const digits = '0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ.-:+=^!/*?&<>()[]{}@%$#'
const keyBytes = 32

/**
 * Parses a ZeroMQ certificate (from Python's `zmq.auth.create_certificates` or C's `zcert`): `name = "value"`
 * lines, with the keys in Z85 (RFC 32).
 *
 * @throws Error whose message contains nothing from the file
 */
export function parseZmqCertificate(text: string): { publicKey: Uint8Array; secretKey: Uint8Array | null } {
  const keyOf = (name: string): Uint8Array | null => {
    const key = new RegExp(`^[ \\t]*${name}[ \\t]*=[ \\t]*"([^"]*)"`, 'm').exec(text)?.[1]
    return key === undefined ? null : decodeZ85(key)
  }
  const publicKey = keyOf('public-key')
  if (!publicKey)
    throw new Error('a certificate of ZeroMQ has a line with its public-key; this file has none')
  return { publicKey, secretKey: keyOf('secret-key') }
}

/** Decodes a key. Five base-85 digits make four bytes. */
function decodeZ85(text: string): Uint8Array {
  const bytes = new Uint8Array(keyBytes)
  const view = new DataView(bytes.buffer)
  if (text.length !== (keyBytes / 4) * 5 || Array.from(text).some((digit) => !digits.includes(digit)))
    throw new Error('a key of ZeroMQ is written with 40 characters of Z85')
  for (let at = 0; at < keyBytes; at += 4) {
    let value = 0
    for (const digit of text.slice((at / 4) * 5, (at / 4 + 1) * 5)) value = value * 85 + digits.indexOf(digit)
    view.setUint32(at, value)
  }
  return bytes
}
