// The association's rules, as one dated PDF file.

import type { ISql } from 'postgres'
import type { Retry } from '../db/contention.ts'
import { applySave } from '../hub/base-stamps.ts'
import { readPaper, storePieces } from './papers.ts'

/** `day` is the date that the rules bear, as YYYY-MM-DD. */
export type ClubRules = Readonly<{ id: number; name: string; day: string; bytes: number }>

export async function readClubRules(sql: ISql): Promise<ClubRules | null> {
  const [rules] = await sql<
    ClubRules[]
  >`select id, name, to_char(dated_on, 'YYYY-MM-DD') "day", bytes from plenum.club_rules`
  return rules ?? null
}

/** `base` is the stamp of the rules that the sender has seen. `next` takes their place. */
export async function removeClubRules(tx: ISql, base?: number, next: object | null = null): Promise<void> {
  await tx`lock table plenum.club_rules in exclusive mode`
  if (base !== undefined)
    applySave({ rules: await readClubRules(tx) }, { rules: next, base: { rules: base } })
  await tx`delete from plenum.club_rules`
}

/** The file gets a new id, so that a download of the old one breaks off and never mixes the two. */
export async function storeClubRules(
  tx: ISql,
  { name, day, base }: Pick<ClubRules, 'name' | 'day'> & { base?: number | undefined },
  body: Buffer,
): Promise<void> {
  await removeClubRules(tx, base, { name, day })
  const [{ id }] = await tx<[{ id: number }]>`
    insert into plenum.club_rules (name, dated_on, bytes) values (${name}, ${day}::text::date, ${body.length}) returning id`
  await storePieces(tx, 'plenum.club_rules_piece', id, body)
}

export const clubRulesFile = (sql: ISql, rules: ClubRules, read?: Retry): AsyncGenerator<Buffer> =>
  readPaper(sql, rules, read, 'plenum.club_rules_piece')
