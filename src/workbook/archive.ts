import { Unzip, UnzipInflate } from 'fflate'
import { mib } from '../edge/files/text-file.ts'
import { unpackedMegabytes, WorkbookError } from './types.ts'

/** The XML files of a workbook by their paths, each in the pieces in which it was unpacked. */
export type Parts = Map<string, Uint8Array[]>

/** Deflate expands at most a thousandfold, so one step cannot go far beyond the limit. */
const stepBytes = 8192

/** Where `target` leads from the part `from`. Paths ignore case, and some programs write them with backslashes. */
export const pathOf = (target: string, from = '/'): string =>
  new URL(target.replaceAll('\\', '/'), `file://${from}`).pathname.toLowerCase()

/** Unpacks the XML of a workbook, and counts the bytes that really come out: an archive's own figures may lie. */
export function unpack(bytes: Uint8Array): Parts {
  const parts: Parts = new Map()
  let size = 0
  const archive = new Unzip((file) => {
    if (!/\.(?:xml|rels)$/i.test(file.name)) return
    const chunks: Uint8Array[] = []
    file.ondata = (error, chunk, isLast) => {
      if (error) throw error
      size += chunk.length
      if (size > unpackedMegabytes * mib) throw new WorkbookError('unpackedTooLarge')
      if (chunk.length > 0) chunks.push(chunk)
      if (isLast) parts.set(pathOf(file.name), chunks)
    }
    file.start()
  })
  archive.register(UnzipInflate)
  for (let at = 0; at < bytes.length; at += stepBytes)
    archive.push(bytes.subarray(at, at + stepBytes), at + stepBytes >= bytes.length)
  return parts
}
