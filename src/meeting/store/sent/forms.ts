// A printed form of a long vote names its version, and counts only for the questions that are still as it has them.

import type { ISql } from 'postgres'
import { hashOf } from '../../../edge/tokens/secret.ts'
import { readWholePlan } from './snapshot.ts'

/** `versions` are those of its questions, by item. */
type LongForm = Readonly<{ code: string; versions: Record<number, string> }>

/** The opening draws the order of names, and writes the majority into each question. Neither makes a new version. */
async function readPresentForm(sql: ISql, meeting: number): Promise<LongForm> {
  const { text: introduction, papers, items } = await readWholePlan(sql, meeting)
  const versions = items.map(({ id, title, text, draft }) => {
    const { answers = [], roles, election } = draft ?? {}
    const asked = [
      introduction,
      papers,
      title,
      text,
      answers.map((answer, n) => `${answer} ${roles?.[n]}`).toSorted(),
      election?.method,
      election?.seats,
    ]
    return [id, hashOf(JSON.stringify(asked))] as const
  })
  return { code: hashOf(versions.join()).slice(0, 6).toUpperCase(), versions: Object.fromEntries(versions) }
}

/** Returns the version that a form has to name. Unless it `isSample`, this records that it is printed. */
export async function keepLongForm(sql: ISql, meeting: number, isSample: boolean): Promise<string> {
  const { code, versions } = await readPresentForm(sql, meeting)
  if (!isSample)
    await sql`
      insert into plenum.long_form (meeting_id, code, versions) values (${meeting}, ${code}, ${JSON.stringify(versions)}::text::jsonb)
      on conflict do nothing`
  return code
}

/** The present form and then the other printed ones, each with the items for which it counts. Empty if none was printed. */
export async function readLongForms(
  sql: ISql,
  meeting: number,
): Promise<{ code: string; items: number[] }[]> {
  const printed = await sql<
    LongForm[]
  >`select code, versions from plenum.long_form where meeting_id = ${meeting} order by code`
  if (printed.length === 0) return []
  const present = await readPresentForm(sql, meeting)
  const items = Object.keys(present.versions).map(Number)
  return [present, ...printed.filter(({ code }) => code !== present.code)].map(({ code, versions }) => ({
    code,
    items: items.filter((item) => versions[item] === present.versions[item]),
  }))
}

export async function hasOutdatedForms(sql: ISql, meeting: number): Promise<boolean> {
  const [present, ...others] = await readLongForms(sql, meeting)
  return others.some(({ items }) => items.length !== present?.items.length)
}
