// Backups in the format of age (https://age-encryption.org/v1).

import { createReadStream } from 'node:fs'
import { stat } from 'node:fs/promises'
import { BadBackup } from '../../db/backup/file.ts'
import type { Upload } from './remote.ts'

export async function makeKey(): Promise<{ key: string; recipient: string }> {
  const { generateX25519Identity, identityToRecipient } = await import('age-encryption')
  const key = await generateX25519Identity()
  return { key, recipient: await identityToRecipient(key) }
}

/** Reads a part only when it is asked for. */
const webStream = (parts: AsyncIterator<Uint8Array>, first?: Uint8Array): ReadableStream<Uint8Array> =>
  new ReadableStream({
    start: (controller) => first && controller.enqueue(first),
    async pull(controller) {
      const next = await parts.next()
      if (next.done) controller.close()
      else controller.enqueue(next.value)
    },
    cancel: async () => {
      await parts.return?.()
    },
  })

/** Encrypts a file while `send` reads it. */
export async function withEncrypted<Sent>(
  path: string,
  recipient: string,
  send: (upload: Upload) => Promise<Sent>,
): Promise<Sent> {
  const encrypter = new (await import('age-encryption')).Encrypter()
  encrypter.addRecipient(recipient)
  const { size } = await stat(path)
  const file = createReadStream(path)
  try {
    const parts = await encrypter.encrypt(webStream(file[Symbol.asyncIterator]()))
    return await send({ size: parts.size(size), parts })
  } finally {
    file.destroy()
  }
}

/** Decrypts a backup if it is encrypted. Only then is `readKey` asked, for a text that has the key in it. */
export async function* decrypted(
  bytes: AsyncIterable<Uint8Array>,
  readKey: () => Promise<string>,
): AsyncGenerator<Uint8Array> {
  const parts = bytes[Symbol.asyncIterator]()
  const first = await parts.next()
  if (first.done) return
  const all = webStream(parts, first.value)
  if (Buffer.from(first.value.subarray(0, 4)).toString() !== 'age-') return yield* all
  const keys = (await readKey()).toUpperCase().match(/AGE-SECRET-KEY-1\w+/g)
  if (!keys) throw new BadBackup('is encrypted: give -key with a file that has its key, AGE-SECRET-KEY-…')
  const decrypter = new (await import('age-encryption')).Decrypter()
  // The library's own messages can quote the key.
  let fault = 'is encrypted, and the key is mistyped'
  try {
    for (const key of keys) decrypter.addIdentity(key)
    fault = 'was encrypted for another key, or its beginning is damaged'
    const plain = await decrypter.decrypt(all)
    fault = 'is damaged or incomplete: take another copy'
    yield* plain
  } catch (error) {
    throw error instanceof Error && 'syscall' in error ? error : new BadBackup(fault)
  }
}
