import assert from 'node:assert/strict'
import { test } from 'node:test'
import { languages } from '../../../texts/languages.ts'
import { lineCodes, phrases, type Said } from '../../model/line-codes.ts'
import { systemLine } from '../../model/lines.ts'
import { templateOf } from '../../model/wording.ts'
import { lineWords } from './line-words.ts'
import { lineWordsIn } from './words.ts'

const samples = {
  n: 2,
  decimal: '12.5',
  percent: 12.5,
  votes: 2,
  label: '3.1',
  hex: '9f3a',
  text: 'Ada',
  list: ['Ada'],
}

test('every line has words in every language, with each of its phrases', () => {
  for (const [code, { english }] of Object.entries(lineCodes))
    for (let turn = 0; turn < 6; turn++) {
      const values = Object.fromEntries(
        templateOf(english).places.map(({ name, form }) => {
          const keys = Object.keys(phrases[name] ?? {})
          return [name, form === 'phrase' ? keys[turn % keys.length] : samples[form]]
        }),
      )
      for (const language of languages) {
        const t = lineWordsIn(language)
        assert.ok(t.has(code), code)
        assert.doesNotMatch(lineWords(t, { code, values } as Said).join(''), /[{}]|undefined|NaN/, code)
        for (const name of Object.keys(values).filter((one) => one in phrases))
          assert.ok(
            ['bound', 'role', 'state', 'manner'].includes(name) || t.has(`${name}.${String(values[name])}`),
            name,
          )
      }
    }
})

test('every second piece is a user’s text, which is never read as a message', () => {
  assert.deepEqual(lineWords(lineWordsIn('de'), systemLine('tally', { answer: '{Yes} #', votes: 1 })), [
    'Antwort „',
    '{Yes} #',
    '“: 1 Stimme',
  ])
  const people = [{ name: 'Ada', for: 'Bob' }, 'Eve']
  assert.deepEqual(lineWords(lineWordsIn('de'), systemLine('proxies', { people })), [
    'Vollmachten: ',
    'Ada',
    ' (für ',
    'Bob',
    '), ',
    'Eve',
    '',
  ])
})

test('numbers and majorities are written as the reader would', () => {
  const said = (language, line): string => lineWords(lineWordsIn(language), line).join('')
  const share = { yes: 7, of: 9, percent: 77.7, needed: 5, base: 'decided', abstain: 1 } as const
  assert.equal(
    said('de', systemLine('carried', share)),
    'Angenommen: 7 von 9 (77,7\u00a0%) dafür, 1 Enthaltung; 5 waren nötig',
  )
  const needs = (numerator: number, denominator: number): string =>
    said(
      'en',
      systemLine('byMajority', {
        number: 3,
        bound: 'atLeast',
        numerator,
        denominator,
        base: 'papers',
        electors: 1200,
      }),
    )
  assert.equal(needs(2, 3), 'Vote 3 needs two thirds of the ballots; may vote: 1,200')
  assert.equal(needs(3, 5), 'Vote 3 needs at least 3/5 of the ballots; may vote: 1,200')
})

test('the three usual answers are in the reader’s language, and nothing else that reads like one', () => {
  const said = (name: string, answer: string) =>
    lineWords(lineWordsIn('de'), systemLine('voted', { name, answer })).join('')
  assert.deepEqual(
    [said('No', 'Yes'), said('Ada', 'No'), said('Ada', 'Abstain'), said('Ada', 'Yes, later')],
    [
      'No hat abgestimmt: Ja',
      'Ada hat abgestimmt: Nein',
      'Ada hat abgestimmt: Enthaltung',
      'Ada hat abgestimmt: Yes, later',
    ],
  )
})

test('the time of an entry in the organisers’ log is shown in the zone that is asked for', () => {
  const line = systemLine('organised', {
    at: '2027-03-14 23:30:05 UTC',
    actor: 'organiser',
    by: 'Kim',
    deed: 'exported',
  })
  assert.match(lineWords(lineWordsIn('de'), line, 'Europe/Berlin').join(''), /, 15\. März 2027, 00:30\)$/)
  assert.match(line.text, /2027-03-14 23:30:05 UTC/)
})
