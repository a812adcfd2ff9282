// oxlint-disable-next-line typescript/triple-slash-reference -- the pages' project would not find these types
/// <reference path="./saxen.d.ts" />
import { decode, Parser } from 'saxen'
import { encodingOf, kib, mib } from '../edge/files/text-file.ts'
import { WorkbookError } from './types.ts'
import type { Parts } from './archive.ts'

export type Attributes = Readonly<Record<string, string | undefined>>

/** Names come without their prefix. The values of attributes still have their entities. */
export type Listener = Readonly<{
  open: (name: string, attributes: () => Attributes) => void
  close?: (name: string) => void
  text?: (text: string) => void
}>

const stepBytes = 64 * kib

/** A cell holds at most 32,767 characters. The parser would search a longer text again with each step. */
const maxTextBytes = 4 * mib

/** No workbook nests deeper, and the parser keeps every open element. */
const maxDepth = 100

export const isOn = (value: string | undefined): boolean => value === '1' || value === 'true'

/** Replaces entities. The parser's own function knows only letters of 16 bits. */
export const decoded = (text: string): string =>
  text.includes('&')
    ? decode(
        text.replace(/&#(x[\da-f]{5}|\d{5,6});/gi, (_, code) => String.fromCodePoint(Number(`0${code}`))),
      )
    : text

const local = (name: string): string => name.slice(name.indexOf(':') + 1)

/** Reads a part piece by piece, and forgets it: a workbook that names one part many times costs no more for that. */
export function readXml(parts: Parts, path: string, { open, close, text }: Listener): void {
  const chunks = parts.get(path)
  if (!chunks?.[0]) throw new WorkbookError('brokenWorkbook')
  parts.delete(path)
  const decoder = new TextDecoder(encodingOf(chunks[0]))
  let [depth, bytesSinceTag] = [0, 0]
  const parser = new Parser()
    .on('openTag', (name, attributes) => {
      if (++depth > maxDepth) throw new WorkbookError('brokenWorkbook')
      bytesSinceTag = 0
      open(local(name), attributes)
    })
    .on('closeTag', (name) => {
      depth--
      close?.(local(name))
    })
  if (text) parser.on('text', (raw) => text(decoded(raw))).on('cdata', text)
  for (let chunk = chunks.shift(); chunk; chunk = chunks.shift())
    for (let at = 0; at < chunk.length; at += stepBytes) {
      const piece = chunk.subarray(at, at + stepBytes)
      if ((bytesSinceTag += piece.length) > maxTextBytes) throw new WorkbookError('sheetTooLarge')
      parser.write(decoder.decode(piece, { stream: true }))
    }
  parser.end()
}
