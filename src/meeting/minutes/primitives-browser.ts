// primitives.ts for pages. WebCrypto would not do: it hashes only asynchronously, and many browsers lack its Ed25519.

import { sha256 } from '@noble/hashes/sha2.js'
import nacl from 'tweetnacl'
import type * as onServer from './primitives.ts'

const encoder = new TextEncoder()
const bytesOf = (data: string | Uint8Array): Uint8Array =>
  typeof data === 'string' ? encoder.encode(data) : data

export const hash: typeof onServer.hash = (...parts) => {
  const state = sha256.create()
  for (const part of parts) state.update(bytesOf(part))
  return state.digest()
}

export const byteLength: typeof onServer.byteLength = (text) => encoder.encode(text).length

/** What stands before an Ed25519 key in SPKI (RFC 8410). */
const spkiPrefix = [0x30, 0x2a, 0x30, 0x05, 0x06, 0x03, 0x2b, 0x65, 0x70, 0x03, 0x21, 0x00]

export const isEd25519Signed: typeof onServer.isEd25519Signed = (text, spki, signature) =>
  spkiPrefix.every((byte, n) => spki[n] === byte) &&
  nacl.sign.detached.verify(bytesOf(text), signature, spki.subarray(spkiPrefix.length))
