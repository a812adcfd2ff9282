import { type Markup, markup } from '../../edge/markup.ts'
import type { Minutes } from '../minutes/facts.ts'
import { headingOf } from './agenda.ts'
import { nameLists } from './document.ts'
import { choicesOf, outside } from './extract.ts'
import type { MinutesTexts } from './wording.ts'

/** An extract is made only of minutes that are finished and valid. */
export const hasExtracts = ({ text, wrong }: Minutes): boolean => text !== null && wrong.length === 0

const tick = (name: string, value: string | number, label: Markup | string, isOn = false): Markup =>
  markup`<label class="tick"><input type="checkbox" name="${name}" value="${value}"${isOn ? markup` checked` : null}><span>${label}</span></label>\n`

/** The forms that lead to an extract, and to the whole minutes without their lists of names. */
export function chooseForms(minutes: Minutes, fault: string | null, t: MinutesTexts): Markup {
  const items = choicesOf(minutes.facts).map((item) => {
    if (item === outside) return tick('item', outside, t('otherVotes'))
    const { number, title } = headingOf(item, t)
    return tick('item', item.id, markup`<span class="number">${number}</span> <bdi lang="">${title}</bdi>`)
  })
  const extract = markup`<form class="sheet" action="minutes.extract"><fieldset><legend>${t('choose.items')}</legend>
${items}</fieldset><p class="buttons"><button class="main">${t('choose.extract')}</button></p></form>`
  return markup`${fault === null ? null : markup`<p class="provisional" role="alert">${fault}</p>\n`}<h2>${t('extract')}</h2>
${hasExtracts(minutes) ? extract : markup`<p>${t('choose.notYet')}</p>`}
<h2>${t('choose.whole')}</h2>
<form class="sheet" action="minutes"><fieldset><legend>${t('choose.without')}</legend>
${nameLists.map((list) => tick('without', list, t(list), true))}</fieldset><p class="buttons"><button>${t('choose.show')}</button></p></form>
`
}
