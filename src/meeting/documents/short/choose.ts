import { type Markup, markup } from '../../../edge/html/markup.ts'
import type { Minutes, Particulars } from '../../minutes/facts.ts'
import { printedFacts } from '../../minutes/printed.ts'
import { headingOf } from '../minutes/agenda.ts'
import { listTitle, nameLists } from '../minutes/document.ts'
import { type Elected, electedOf, particularsOf } from '../minutes/elected.ts'
import { choicesOf, outside } from './extract.ts'
import type { MinutesTexts } from '../minutes/wording.ts'

export const maxResidence = 200

/** An extract is made only of minutes that are finished and valid. */
export const hasExtracts = ({ hash, wrong }: Minutes): boolean => hash !== null && wrong.length === 0

/** Names the fields of somebody who was elected, also if more are elected before the form is sent. */
export const fieldOf = (what: 'born' | 'residence', { item, name }: Elected): string =>
  `${what} ${item} ${name}`

const tick = (name: string, value: string | number, label: Markup | string, isOn = false): Markup =>
  markup`<label class="tick"><input type="checkbox" name="${name}" value="${value}"${isOn ? markup` checked` : null}><span>${label}</span></label>\n`

/** `persons` is null unless the reader may see the particulars of those elected. */
export type Choosing = Readonly<{
  persons: readonly Particulars[] | null
  isSaved: boolean
  fault: string | null
}>

/** The forms that lead to an extract, and to the whole minutes without their lists of names. */
export function chooseForms(
  minutes: Minutes,
  { persons, isSaved, fault }: Choosing,
  t: MinutesTexts,
): Markup {
  const facts = printedFacts(minutes)
  const items = choicesOf(facts).map((item) => {
    if (item === outside) return tick('item', outside, t('otherVotes'))
    const { number, title } = headingOf(facts, item, t)
    const box = tick(
      'item',
      item.id,
      markup`<span class="number">${number}</span> <bdi lang="">${title}</bdi>`,
    )
    return item.parent ? markup`<div class="below">${box}</div>` : box
  })
  const elected = persons ? electedOf(minutes) : []
  const withPersons =
    elected.length > 0 ? markup`<div class="apart">${tick('persons', 'yes', t('elected.with'))}</div>` : null
  const extract = markup`<form class="sheet" action="minutes.extract"><fieldset><legend>${t('choose.items')}</legend>
${items}</fieldset>${withPersons}<p class="buttons"><button class="main">${t('choose.extract')}</button></p></form>`
  const lists = nameLists.filter((list) => list !== 'links' || facts.links)
  return markup`${fault === null ? null : markup`<p class="provisional" role="alert">${fault}</p>\n`}${persons && elected.length > 0 ? personsForm(elected, persons, isSaved, t) : null}<h2>${t('extract')}</h2>
${hasExtracts(minutes) ? extract : markup`<p>${t('choose.notYet')}</p>`}
<h2>${t('choose.whole')}</h2>
<form class="sheet" action="minutes"><fieldset><legend>${t('choose.without')}</legend>
${lists.map((list) => tick('without', list, listTitle(facts, list, t), true))}</fieldset>${withPersons}<p class="buttons"><button>${t('choose.show')}</button></p></form>
`
}

function personsForm(
  elected: readonly Elected[],
  known: readonly Particulars[],
  isSaved: boolean,
  t: MinutesTexts,
): Markup {
  const fields = elected.map((one) => {
    const { born, residence } = particularsOf(known, one)
    return markup`<fieldset class="person"><legend><bdi lang="">${t('labelled', { label: one.office, text: one.name })}</bdi></legend>
<label>${t('elected.born')}<input type="date" name="${fieldOf('born', one)}" value="${born}" min="1900-01-01" max="9999-12-31"></label>
<label>${t('elected.residence')}<input name="${fieldOf('residence', one)}" value="${residence}" autocomplete="off"></label></fieldset>\n`
  })
  return markup`<details class="add"><summary>${t('elected.edit')}</summary><p>${t('elected.about')}</p>
<form method="post" action="minutes.elected">${fields}<button>${t('elected.save')}</button></form></details>
${isSaved ? markup`<p role="status">✓ ${t('elected.saved')}</p>\n` : null}`
}
