// The part of a long vote's letter that says how to vote: by when, on what, and where to.
import { type Markup, markup } from '../../edge/html/markup.ts'
import type { Enclosures } from './enclosures.ts'
import type { Holder } from './list.ts'
import {
  factLines,
  isOnlyOnline,
  lastMomentText,
  letterTextsIn,
  type LongVote,
  type Notice,
  postTextsIn,
  returnAddress,
  textsIn,
} from './notice.ts'
import { factsMarkup, paragraphs } from './paper-parts.ts'
import { hasSay } from './passages.ts'

/** A sentence with the address in bold. */
function withAddress(key: 'form' | 'step.send' | 'nominate', notice: Notice): Markup {
  const [before = '', after = ''] = letterTextsIn(notice.language)(key, { address: '\0' }).split('\0')
  return markup`${before}<b><bdi>${returnAddress(notice)}</bdi></b>${after}`
}

/** Paper has to arrive by the end, so its sender must not take that for the last day to post it. */
function timesOf(notice: Notice, { until }: LongVote, isOnPaper: boolean): Markup {
  const [t, l] = [textsIn(notice.language), letterTextsIn(notice.language)]
  const when = lastMomentText(notice, t, until)
  const ends = postTextsIn(notice.language)('ends', { when })
  const lines = factLines(notice, t, notice.start > new Date())
  return factsMarkup(lines.map((line) => (isOnPaper && line === ends ? l('due', { when }) : line)))
}

/** It stands before the code. */
export function waysToVote(notice: Notice, vote: LongVote, holder: Holder, enclosed: Enclosures): Markup {
  const l = letterTextsIn(notice.language)
  const { form, ballot } = enclosed
  const times = timesOf(notice, vote, form !== null || ballot !== null)
  if (ballot) {
    const steps = [l('step.mark'), l('step.seal'), l('step.sign'), withAddress('step.send', notice)]
    const remarks = [l('countedByHand'), ...(ballot.hasWithdrawn ? [l('keepsWithdrawn')] : [])]
    return markup`${times}<ol>${steps.map((step) => markup`<li>${step}</li>`)}</ol>${paragraphs([remarks.join(' '), l('orOnline')])}`
  }
  const openness = vote.terms.names === 'shown' ? ` ${l('notSecret')}` : ''
  if (form) return markup`${times}<p>${withAddress('form', notice)}${openness} ${l('orOnline.form')}</p>`
  if (!hasSay(notice, holder)) return times
  const nominating = vote.nominationsUntil === null ? null : markup`<p>${withAddress('nominate', notice)}</p>`
  const remarks = [vote.awaitsBallot ? l('later') : '', isOnlyOnline(notice) ? l('onlyOnline') : '']
  return markup`${times}${nominating}${paragraphs(remarks)}`
}
