// The files of one download with a body's minutes and their papers. They are made a meeting at a time.

import type { Sql } from 'postgres'
import { coversMeeting, groupOfMeeting, type Scope } from '../../access/group-scope.ts'
import type { Brand } from '../../edge/branding/brand.ts'
import { byteOrderMark, row } from '../../edge/files/csv.ts'
import type { ZipEntry } from '../../edge/files/zip.ts'
import { baseName, decisionLines, listDecisions, readMinutesFiles, safeFileName } from '../../meeting/api.ts'
import { unlistedMeetings } from '../../secretariat/decisions.ts'
import type { Language } from '../../texts/languages.ts'
import type { Decision } from '../data.ts'
import { readDecisions } from '../decisions.ts'
import { isForAll } from '../outlines.ts'
import { listPapers, readPaper } from '../../secretariat/papers.ts'

const columns = ['day', 'body', 'title', 'subject', 'wording', 'outcome', 'result'] as const
export const decisionHeadings = row(...columns, 'link', 'decision', 'warnings', 'name')

/** `base` is the address with which links begin. */
export const decisionRows = (decisions: readonly Decision[], base: string, language: Language): string =>
  decisions
    .map((one) =>
      row(
        ...columns.map((name) => one[name]),
        one.verdict === 'erased' ? '' : `${base}/organise#meeting/${one.meeting}`,
        decisionLines({ ...one.decision, warnings: [] }, language).join('\n'),
        one.decision.warnings.map(({ lead, detail }) => `${lead} ${detail}`.trim()).join('\n'),
        one.name,
      ),
    )
    .join('')

type Wanted = Readonly<{
  body: 'general' | 'any' | number
  from: number
  to: number
  signed?: 'yes' | undefined
  language: Language
  scope: Scope
  base: string
  brand: Brand | null
}>

type Held = Readonly<{ meeting: number; name: string; day: string; isReopened: boolean }>

/** It goes by the list of decisions, which has no result that is unannounced. */
export async function listHeld(sql: Sql, { body, from, to, scope }: Wanted): Promise<Held[]> {
  for (const unlisted of await unlistedMeetings(sql))
    await sql.begin((tx) => listDecisions(tx, Number(unlisted['meeting_id'])))
  const isOfBody =
    body === 'any'
      ? sql`true`
      : body === 'general'
        ? isForAll(sql)
        : sql`${groupOfMeeting(sql, sql`m.id`)} = ${body}`
  return await sql<Held[]>`
    select m.id meeting, m.name, to_char(d.day, 'YYYY-MM-DD') "day", m.state < 2 "isReopened"
    from membership_meeting m join plenum.decision d on d.meeting_id = m.id and d.place = 0
    where ${isOfBody} and ${coversMeeting(sql, scope, sql`m.id`)}
      and extract(year from d.day) between ${from} and ${to}
    order by d.decided_at, m.id`
}

/** Two papers can have one name, so the later gets its id. */
async function* paperFiles(sql: Sql, meeting: number, folder: string): AsyncGenerator<ZipEntry> {
  const taken = new Set<string>()
  for (const paper of await listPapers(sql, meeting)) {
    const plain = safeFileName(paper.name.replace(/\.pdf$/i, ''))
    const name = plain === '' || taken.has(plain.toLowerCase()) ? `${plain} (${paper.id})`.trim() : plain
    taken.add(name.toLowerCase())
    yield { name: `${folder}/${name}.pdf`, pieces: readPaper(sql, paper) }
  }
}

export async function* archiveFiles(
  sql: Sql,
  wanted: Wanted,
  held: readonly Held[],
): AsyncGenerator<ZipEntry> {
  const { language, brand, base, signed } = wanted
  async function* decisionTable(): AsyncGenerator<string> {
    yield byteOrderMark + decisionHeadings
    for (const { meeting } of held)
      yield decisionRows(
        (await readDecisions(sql, { meeting, language, limit: null, hasReopened: true })).decisions,
        base,
        language,
      )
  }
  yield { name: 'decisions.csv', pieces: decisionTable() }
  const taken = new Set<string>()
  for (const one of held) {
    const plain =
      baseName({ ...one, opened: null, scheduled: one.day }) + (one.isReopened ? ' (reopened)' : '')
    const name = taken.has(plain.toLowerCase()) ? `${plain} (${one.meeting})` : plain
    taken.add(plain.toLowerCase())
    for (const { ending, pieces } of await readMinutesFiles(sql, one.meeting, {
      language,
      brand,
      isSigned: signed === 'yes',
    }))
      yield { name: `${name} ${ending}`, pieces }
    yield* paperFiles(sql, one.meeting, `${name} papers`)
  }
}
