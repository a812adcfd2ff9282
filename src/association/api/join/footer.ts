// The links below each of the members' pages that the server renders.
import type { Context } from 'hono'
import type { ISql } from 'postgres'
import { type Markup, markup } from '../../../edge/html/markup.ts'
import type { Language } from '../../../texts/languages.ts'
import type { LegalKind } from '../../data.ts'
import { helpTextsIn, readLegalKinds } from '../../legal.ts'

const legalKindsOf = new WeakMap<Context, readonly LegalKind[]>()

export async function prepareFooter(c: Context, sql: ISql): Promise<void> {
  legalKindsOf.set(c, await readLegalKinds(sql))
}

/** `help` is a page of the manual, perhaps with a section, or null for a page that is not meant for members. */
export function footerOf(c: Context, language: Language, help: string | null): Markup {
  const t = helpTextsIn(language)
  const root = '../'.repeat(c.req.path.split('/').length - 2)
  const legal = (legalKindsOf.get(c) ?? []).map(
    (kind) => markup` <a href="${root}help/${kind}">${t(kind)}</a>`,
  )
  const helpLink =
    help === null ? null : markup`<a href="${root}help?page=${help}" hreflang="en">${t('help')}</a>`
  return markup`<footer class="hint">${helpLink}${legal}</footer>\n`
}
