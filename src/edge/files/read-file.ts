import { closeSync, fstatSync, openSync, readSync } from 'node:fs'
import { userInfo } from 'node:os'
import process from 'node:process'
import { checkSize, decodeLeniently, decodeSecret, FileError, mib } from './text-file.ts'

/** The limit for settings, keys and certificates. */
export const maxSettingBytes = 2 * mib

/**
 * Reads a file or an open descriptor, but never more than `maxBytes` of it, be it a pipe or a device.
 *
 * @throws FileError
 */
export function readBytes(file: string | number, maxBytes: number): Uint8Array {
  let descriptor: number | null = null
  try {
    descriptor = typeof file === 'number' ? file : openSync(file, 'r')
    checkSize(fstatSync(descriptor).size, maxBytes)
    // Only the pages that are written to take memory.
    const bytes = new Uint8Array(maxBytes + 1)
    let length = 0
    for (let got = -1; got !== 0 && length < bytes.length; length += got)
      got = readSync(descriptor, bytes, length, bytes.length - length, null)
    checkSize(length, maxBytes)
    return bytes.subarray(0, length)
  } catch (error) {
    throw error instanceof FileError
      ? error
      : new FileError('unreadable', `cannot be read: ${reasonOf(error)}`)
  } finally {
    if (descriptor !== null && descriptor !== file) closeSync(descriptor)
  }
}

/**
 * Reads settings, a key or a certificate; null if the system does not hand the file out (see `whyUnreadable`).
 * What is no text is passed on all the same, since its reader knows best what was expected.
 *
 * @throws FileError whose message begins with the path, if the file is too large
 */
export function readSetting(path: string, as?: 'secret'): string | null {
  let bytes: Uint8Array
  try {
    bytes = readBytes(path, maxSettingBytes)
  } catch (error) {
    if (error instanceof FileError && error.fault === 'large')
      throw new FileError('large', `${path} ${error.message}`)
    return null
  }
  return as === 'secret' ? decodeSecret(bytes) : decodeLeniently(bytes)
}

/** Explains why `readSetting` returned null. */
export function whyUnreadable(path: string): string {
  try {
    readBytes(path, maxSettingBytes)
    return 'it can be now'
  } catch (error) {
    return (error as FileError).message.replace('cannot be read: ', '')
  }
}

function reasonOf(error: unknown): string {
  const { code = '', message } = error as Error & { code?: string }
  switch (code) {
    case 'ENOENT':
      return 'it does not exist (ENOENT)'
    case 'ENOTDIR':
      return 'what stands for its folder is none (ENOTDIR)'
    case 'EACCES':
    case 'EPERM':
      return `${userName()} has no right to (${code}): give it that right to the file and its folders (ls -l, chown, chmod)`
    case 'EISDIR':
      return 'it is a folder (EISDIR)'
    default:
      return code || message
  }
}

/** In a container the account may have no name. */
function userName(): string {
  try {
    return userInfo().username
  } catch {
    return `user ${process.getuid?.() ?? ''}`
  }
}
