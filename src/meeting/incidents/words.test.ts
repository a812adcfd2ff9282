import assert from 'node:assert/strict'
import { test } from 'node:test'
import { catalogue } from '../../texts/catalogue.ts'
import english from '../../texts/en/incidents.json' with { type: 'json' }
import { languages } from '../../texts/languages.ts'
import { type Happening, incidentKinds, type IncidentType, typesWhere } from './kinds.ts'
import { incidentText } from './words.ts'

const typed = 'She is in hospital'

/** The text of an incident that has every field which its sentence asks for. */
function textOf(type: IncidentType, language: (typeof languages)[number], isForOutsiders: boolean): string {
  const fields = Array.from(english[type].matchAll(/\{(\w+)[,}]/g), ([, name]) => name)
  const incident = {
    ...Object.fromEntries(fields.filter((name) => name !== 'hasReason').map((name) => [name, 2])),
    type,
    titles: [],
    ...(type === 'notice' ? { text: typed } : { reason: typed }),
  }
  const t = catalogue('incidents', english)(language)
  return incidentText(incident as Happening, { t, time: String, end: String, day: String, isForOutsiders })
}

test('no incident gives outsiders a reason or a notice, in any language', () => {
  for (const language of languages) {
    for (const type of ['struck', 'withdrew', 'notice'] as const)
      assert.ok(textOf(type, language, false).includes(typed), type)
    for (const type of Object.keys(incidentKinds) as IncidentType[])
      assert.ok(!textOf(type, language, true).includes(typed), `${type} in ${language}`)
  }
})

test('the incidents that reach a webhook or an extract read whole without their reason', () => {
  const posted = typesWhere(({ mailed = [] }) => mailed.includes('all') || mailed.includes('voters'))
  const inExtracts = ['calledOff', 'abandoned', 'countedAnyway', 'leftOff', 'slipsChanged'] as const
  for (const language of languages)
    for (const type of [...posted, ...inExtracts])
      assert.doesNotMatch(textOf(type, language, true), /…/, type)
})
