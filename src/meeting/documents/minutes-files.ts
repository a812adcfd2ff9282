// A meeting's stored minutes as files: for Word, and signed (docs/clients/minutes-file.md).

import type { Sql } from 'postgres'
import type { Retry } from '../../db/contention.ts'
import { threaded, withoutRetry } from '../../db/threads/threaded.ts'
import type { Brand } from '../../edge/branding/brand.ts'
import { deflatePieces, inflatePieces, shareBytes } from '../../edge/threads/shared-bytes.ts'
import type { Language } from '../../texts/languages.ts'
import type { Minutes } from '../minutes/facts.ts'
import { fileFormat } from '../minutes/format.ts'
import { canonical } from '../minutes/hashes.ts'
import { readStoredMinutes } from '../store/minutes.ts'
import { readRecordChain } from '../store/seals.ts'
import { minutesTexts } from './minutes/document.ts'
import { printedMinutes } from './short/document.ts'

/** What the signed file has before its facts, and between those and the record's lines. */
export const signedFileTexts = ({ facts, signature, notes }: Minutes): [string, string] => [
  `{"format":${JSON.stringify(fileFormat(facts, notes))},"facts":`,
  `,"signature":${JSON.stringify(signature)},"notes":${JSON.stringify(notes)},"lines":`,
]

/** Streams the record up to a sealed line as a JSON array. */
export async function* lineList(
  sql: Sql,
  read: Retry,
  meeting: number,
  last: number | undefined,
): AsyncGenerator<string> {
  yield '['
  let begun = false
  for await (const lines of readRecordChain(sql, read, meeting, last)) {
    yield `${begun ? ',' : ''}\n${lines.map((line) => JSON.stringify(line)).join(',\n')}`
    begun = true
  }
  yield ']'
}

type Wanted = Readonly<{ language: Language; brand: Brand | null; isSigned: boolean }>

const makeMinutesFiles = threaded('makeMinutesFiles', async (sql: Sql, meeting: number, wanted: Wanted) => {
  const minutes = await readStoredMinutes(sql, meeting)
  if (!minutes) return null
  const { facts, deflated } = minutes
  const t = minutesTexts(wanted.language)
  const { docxOf } = await import('./word/docx.ts')
  const printed = printedMinutes(minutes, t, { isShort: !minutes.wasApprovedInFull })
  return {
    word: shareBytes(await docxOf(printed, t, wanted.brand)),
    signed: wanted.isSigned && {
      texts: signedFileTexts(minutes),
      facts: deflated ?? deflatePieces(Buffer.from(canonical(facts))),
      lastLine: facts.seals.at(-1)?.line,
    },
  }
})

type MinutesFile = Readonly<{
  ending: string
  pieces: Iterable<Uint8Array> | AsyncIterable<string | Uint8Array>
}>

/** There are none for a meeting without stored minutes. */
export async function readMinutesFiles(sql: Sql, meeting: number, wanted: Wanted): Promise<MinutesFile[]> {
  const made = await makeMinutesFiles(sql, meeting, wanted)
  if (!made) return []
  const { word, signed } = made
  async function* signedPieces({
    texts,
    facts,
    lastLine,
  }: Exclude<typeof signed, false>): AsyncGenerator<string | Uint8Array> {
    yield texts[0]
    yield* inflatePieces(facts)
    yield texts[1]
    yield* lineList(sql, withoutRetry, meeting, lastLine)
    yield '}\n'
  }
  return [
    { ending: 'minutes.docx', pieces: [word.slice()] },
    ...(signed ? [{ ending: 'minutes.json', pieces: signedPieces(signed) }] : []),
  ]
}
