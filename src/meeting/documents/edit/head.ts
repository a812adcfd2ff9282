// The head of the minutes as a form: when and where, and who was there.

import { type Markup, markup } from '../../../edge/html/markup.ts'
import { deviceVoters } from '../../minutes/restated/attendance.ts'
import type { Statement } from '../../minutes/restated/statements.ts'
import { sortedByLastName } from '../../model/last-name.ts'
import { namingIn } from '../minutes/namesakes.ts'
import { valueText } from '../minutes/restated.ts'
import {
  allFields,
  control,
  type Editing,
  fieldsAt,
  folded,
  isTyped,
  labelled,
  labelledRow,
  optionalRow,
} from './controls.ts'

/** More people than this are folded away. */
const maxShown = 30

function peopleWith(editing: Editing, field: 'presence' | 'name'): (Statement & { name: string })[] {
  return sortedByLastName(
    allFields(editing, field).map((one) => ({ name: '', ...one })),
    editing.t.language,
  )
}

/** The page's script shows the chip of whoever is found. */
function searchMarkup({ t }: Editing, absent: readonly { name: string; chip: Markup }[]): Markup {
  const search = markup`<input id="search" type="search" list="absent" data-fault="${t('write.pickPerson')}" dir="auto">`
  return markup`<div class="row chips" aria-live="polite">${absent.map(({ name, chip }) => markup`<span data-name="${name}" hidden>${chip}</span>`)}</div>
${labelled(t('write.addPerson'), search, 'search')}
<datalist id="absent">${absent.map(({ name }) => markup`<option value="${name}">`)}</datalist>`
}

function presenceMarkup(editing: Editing): Markup {
  const { facts, t, short } = editing
  const voters = deviceVoters(facts)
  const named = namingIn(facts)
  const chip = (one: Statement): Markup => {
    const { id = 0, name = '' } = one
    const label = named(fieldsAt(editing, ['name'], { id })[0]?.value ?? name, id)
    if (voters.has(id) && one.value === 'present')
      return markup`<span class="fixed" dir="auto">✓ ${label}</span>\n`
    const away = (value: string): [string, string] => [
      value,
      t('labelled', { label, text: valueText('presence', value, t) }),
    ]
    return control(editing, one, [['present', `✓ ${label}`], away('apologies'), away('')])
  }
  const chips = (some: readonly Statement[]): Markup | null =>
    some.length > 0 ? markup`<div class="row chips">${some.map(chip)}</div>` : null
  const people = peopleWith(editing, 'presence')
  const isListed = (one: Statement): boolean => one.value !== '' || isTyped(editing, one)
  const listed = people.filter(isListed)
  const absent = people
    .filter((one) => !isListed(one))
    .map((one) => ({ name: named(one.name, one.id ?? 0), chip: chip(one) }))
  return markup`<h2 class="part">${short('present')}</h2>
${
  listed.length > maxShown
    ? folded(
        t('write.people'),
        listed.some((one) => isTyped(editing, one)),
        chips(listed),
      )
    : chips(listed)
}
${voters.size > 0 ? markup`<p class="terms">${t('write.hasVoted')}</p>` : null}
${absent.length > 0 ? searchMarkup(editing, absent) : null}
<datalist id="people">${people.map(({ name }) => markup`<option value="${name}">`)}</datalist>`
}

export function headFields(editing: Editing): Markup | null {
  const { facts, t } = editing
  if (facts.long) return null
  const names = peopleWith(editing, 'name')
  return markup`${labelledRow(editing, fieldsAt(editing, ['day', 'start', 'end', 'place']))}
${labelledRow(editing, fieldsAt(editing, ['chair', 'secretary']))}
${presenceMarkup(editing)}
${folded(
  t('write.spelling'),
  names.some((one) => isTyped(editing, one)),
  markup`<div class="row">${names.map((one) => labelled(one.name, control(editing, one)))}</div>`,
)}
${optionalRow(editing, t('write.addNumber'), fieldsAt(editing, ['about']))}
${optionalRow(editing, t('write.addGuests'), fieldsAt(editing, ['guests']))}`
}
