// The association's privacy notice and imprint.
import type { ISql } from 'postgres'
import { catalogue } from '../texts/catalogue.ts'
import english from '../texts/en/help.json' with { type: 'json' }
import { type LegalKind, legalKinds } from './data.ts'

export const helpTextsIn = catalogue('help', english)

/** A text that has not been given is empty. */
export type LegalTexts = Readonly<Record<LegalKind, string>>

export async function readLegalTexts(sql: ISql): Promise<LegalTexts> {
  const [texts] = await sql<[LegalTexts]>`select privacy, imprint from plenum.association`
  return texts
}

/** The texts that there are to link to. */
export async function readLegalKinds(sql: ISql): Promise<LegalKind[]> {
  const texts = await readLegalTexts(sql)
  return legalKinds.filter((kind) => texts[kind] !== '')
}
