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

test('a usual word keeps its meaning after a number, before a translation, and in a stock phrase', () => {
  for (const answers of [
    ['Nein / No', 'Ja / Yes'],
    ['1. No', '2. Yes'],
    ['(a) No', '(b) Yes'],
    ['No. Keep it', 'Yes. Sell it'],
    ['No thanks', 'Yes please'],
    ['Against the motion', 'For the motion'],
    ['I disagree', 'I agree'],
    ['Rejected', 'Approved'],
    ['Nein-Stimme', 'Ja-Stimme'],
    ['Ich stimme nicht zu', 'Ich stimme zu'],
    ['Je vote contre', 'Je vote pour'],
    ['Nej tack', 'Ja tack'],
    ['Voto en contra', 'Voto a favor'],
  ])
    assert.deepEqual(usualRoles(answers), ['no', 'yes'], answers.join())
  assert.deepEqual(usualRoles(['Yes', 'I abstain', 'Keep it']), ['yes', 'abstain', 'no'])
})
