// Lets a form of the minutes keep its draft in the browser.

import { type Markup, markup } from '../../../edge/html/markup.ts'
import { catalogue } from '../../../texts/catalogue.ts'
import english from '../../../texts/en/drafts.json' with { type: 'json' }
import type { Minutes } from '../../minutes/facts.ts'
import type { MinutesTexts } from './wording.ts'

/** client/kit/drafts/document.ts, as compiled by build/draft-script.js. */
declare const PLENUM_DRAFT_SCRIPT: string | undefined

/** It is empty in unit tests, which run without a build. */
export const draftScript = typeof PLENUM_DRAFT_SCRIPT === 'undefined' ? '' : PLENUM_DRAFT_SCRIPT

export const draftStyle = `
[data-draft] > div { margin-block: var(--s3); padding: var(--s2) var(--s3); border-radius: .6rem; background: var(--call-soft); }
[data-draft] p { display: flex; flex-wrap: wrap; align-items: center; justify-content: space-between; gap: var(--s2); font-size: var(--small); }
`

const draftTexts = catalogue('drafts', english)

/** The script shows it if `person` has a draft. `form` is the id of the form, which need not be on the page. */
export function draftNotice(
  { facts }: Minutes,
  person: number,
  form: string,
  { language }: MinutesTexts,
): Markup {
  const t = draftTexts(language)
  return markup`<div data-draft="${form}" data-person="${person}" data-meeting="${facts.meeting.id}" data-question="${t('ask')}" hidden><div>
<p role="status">${t('restored')} <button type="button">${t('discard')}</button></p>
<div hidden><label>${t('gone')}<textarea rows="3" dir="auto" readonly></textarea></label></div></div></div>\n`
}

/** A draft with these words has been saved, although its page may not have heard so. */
export function lastCorrection({ notes }: Minutes): Markup {
  return markup`data-last="${notes.findLast(({ kind }) => kind === 'correction')?.text ?? ''}"`
}
