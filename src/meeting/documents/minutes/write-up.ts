import { type Markup, markup } from '../../../edge/html/markup.ts'
import type { MinutesFacts, MinutesItem } from '../../minutes/facts.ts'
import { headingOf } from './agenda.ts'
import { printedItems } from './entries.ts'
import type { MinutesTexts } from './wording.ts'

/** As for the notes that are taken in the meeting. */
export const maxReport = 20_000

/** `typed` is what could not be saved, and `fault` why. `seen` is the code of the version that `facts` are of. */
export type WriteUp = Readonly<{
  facts: MinutesFacts
  seen: string
  typed: ReadonlyMap<number, string>
  fault: string | null
}>

/** The form in which the reports are written up, with a field for each item. */
export function writeUpForm({ facts, seen, typed, fault }: WriteUp, t: MinutesTexts): Markup {
  const field = (item: MinutesItem): Markup => {
    const { number, title } = headingOf(facts, item, t)
    const own = typed.get(item.id)
    const name = `item-${item.id}`
    const text = own ?? item.notes
    const rows = Math.min(20, Math.max(item.kind === 'report' ? 6 : 2, Math.ceil(text.length / 70) + 1))
    const stored =
      own === undefined || item.notes === ''
        ? null
        : markup`<p class="written terms"><b>${t('labelled', { label: t('write.stored'), text: '' })}</b><bdi lang="">${item.notes}</bdi></p>`
    return markup`<label for="${name}"><span class="number">${number}</span> <bdi lang="">${title}</bdi></label>
<textarea id="${name}" name="${name}" rows="${rows}" lang="" dir="auto">${text}</textarea>${stored}\n`
  }
  return markup`${fault === null ? markup`<p>${t('write.about')}</p>` : markup`<p class="provisional" role="alert">${fault}</p>`}
<form class="sheet reports" method="post" action="minutes.write" enctype="multipart/form-data">
<input type="hidden" name="seen" value="${seen}">
${printedItems(facts).map(field)}<p class="buttons"><button class="main">${t('write.save')}</button></p>
</form>
`
}
