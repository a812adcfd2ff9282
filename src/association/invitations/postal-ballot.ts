// The ballot paper of a secret vote by post, and the slip that comes back with it.
import type { ISql } from 'postgres'
import { ballotPaper, formTextsIn, keepLongForm, readVote } from '../../meeting/api.ts'
import { type Markup, markup } from '../../edge/html/markup.ts'
import type { Holder } from './list.ts'
import { type InvitationTexts, itemLine, letterTextsIn, type Notice } from './notice.ts'
import { blank, nameAndNumber } from './paper-parts.ts'

export type PostalBallot = Readonly<{ paper: Markup; version: string; hasWithdrawn: boolean }>

/**
 * Null unless the vote takes postal ballots, and its names are fixed. The paper has nothing that can change while the
 * vote runs, such as its end or who has withdrawn: one that is printed later would show whose it is.
 */
export async function readPostalBallot(
  sql: ISql,
  { id, association, title, language, vote }: Notice,
  isSample: boolean,
): Promise<PostalBallot | null> {
  if (!vote?.terms.byPost || vote.isClosed || vote.awaitsBallot) return null
  const asked = (await readVote(sql, id))?.questions ?? []
  if (asked.length === 0) return null
  const questions = asked.map(({ label, terms: { question, answers, roles, election } }) => ({
    heading: asked.length === 1 ? question : itemLine({ label, title: question }),
    answers,
    roles,
    election: election && { ...election, withdrawn: [] },
  }))
  const f = formTextsIn(language)
  const version = f('ballot.version', { version: await keepLongForm(sql, id, isSample) })
  return {
    paper: ballotPaper({ association, questions, footer: `${title} · ${version}` }, f),
    version,
    hasWithdrawn: asked.some(({ terms }) => terms.election?.withdrawn !== undefined),
  }
}

/** It holds no code, because the tellers get it. They see by its version whether the sealed paper is the present one. */
export function slipOf(
  { title, language }: Notice,
  { version }: PostalBallot,
  voter: Holder,
  t: InvitationTexts,
): Markup {
  return markup`<div class="slip"><small>✂ ${letterTextsIn(language)('slip')}</small>
<p dir="auto"><b>${nameAndNumber(voter, t)}</b> · ${title} · ${version}</p>${blank(t('proxy.signature'))}</div>`
}
