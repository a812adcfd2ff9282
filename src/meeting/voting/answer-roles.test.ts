import assert from 'node:assert/strict'
import { test } from 'node:test'
import { languages } from '../../texts/languages.ts'
import { hasCrossedAnswer, usualRoles } from './answer-roles.ts'
import { formTextsIn } from './form-texts.ts'

const roleOfKey = { yes: 'yes', for: 'yes', no: 'no', against: 'no', abstain: 'abstain' } as const

test('each word that Plenum offers keeps its meaning in every place, language and case', () => {
  for (const t of languages.map((language) => formTextsIn(language)))
    for (const [key, role] of Object.entries(roleOfKey))
      for (const place of [0, 1, 2]) {
        const word = t(key as keyof typeof roleOfKey)
        for (const typed of [word, ` ${word.toUpperCase()}.`, `${word}, from May`]) {
          const roles = usualRoles(['Slate', 'Tiles'].toSpliced(place, 0, typed))
          assert.equal(roles[place], role, typed)
          assert.deepEqual(roles.toSorted(), ['abstain', 'no', 'yes'])
        }
      }
})

test('other answers go by their order, even if they begin like a usual word', () => {
  assert.deepEqual(usualRoles(['No dogs', 'For ever', 'No. 3']), ['yes', 'no', 'abstain'])
})

test('answers that do not make one yes and one no are crossed', () => {
  for (const answers of [
    ['Yes', 'For', 'No'],
    ['Yes', 'Abstain'],
    ['Nein', 'Non'],
  ])
    assert.ok(hasCrossedAnswer({ answers, roles: usualRoles(answers) }), answers.join())
})
