import assert from 'node:assert/strict'
import { test } from 'node:test'
import { languages } from '../../../texts/languages.ts'
import { actKinds } from '../../minutes/acts/kinds.ts'
import { shortenedList } from '../../minutes/acts/list.ts'
import { actsOfIncident } from '../../minutes/acts/of-incidents.ts'
import { warningReader } from './reader.ts'

const polls = [1, 2].map((id) => ({ id, decision: { number: id, outcome: {} } }))
const items = [{ id: 1, title: 'Shed', text: '' }]
const votes = polls.map((poll) => ({ poll }))
const people = { by: 'Ada', member: 2, name: 'Bo', holder: 'Cy', witness: 'Di', reason: 'Unpaid', count: 1 }
const kindsOf = (...classes) => classes.flatMap((name) => Object.keys(actKinds[name]))
const readerOf = (acts, reader = 'member', language = 'en') =>
  warningReader({ acts, polls, items, rules: {} }, { t: { language }, reader })

test('each kind has its words in every language, and outsiders get no voter and no reason', () => {
  for (const language of languages)
    for (const [reader, withheld] of [
      ['member', /[{}]|undefined/],
      ['extract', /\b(Bo|Cy|Unpaid)\b/],
      ['public', /\b(Ada|Bo|Cy|Di|Unpaid)\b/],
    ] as const) {
      for (const kind of kindsOf('always', 'ordinary', 'byMargin')) {
        const { sentences } = readerOf([{ kind, ...people, motion: 1, toldAt: [1] }], reader, language).at(
          votes[0],
        )
        assert.match(sentences.join('\n'), /^\p{Lu}.* .*\.$/u, kind)
        assert.doesNotMatch(sentences[0], withheld)
      }
      for (const kind of kindsOf('byMargin', 'irregular')) {
        const [{ lead, detail }] = readerOf([{ kind, ...people, boxedAt: [1] }], reader, language).at(
          votes[0],
        ).warnings
        assert.match(lead, /^\p{Lu}.* .*\.$/u, kind)
        assert.doesNotMatch(lead, /\b(Ada|Bo|Cy|Unpaid)\b/)
        if (reader === 'extract') assert.doesNotMatch(detail, withheld)
      }
    }
})

test('an act at all decisions goes into the head, and two that read alike stay at their own', () => {
  const joined = { kind: 'joined', member: 2, name: 'Bo', toldAt: [1, 2] }
  const stops = [1, 2].map((poll) => ({ kind: 'stopped', boxedAt: [poll] }))
  assert.deepEqual(readerOf([joined, ...stops]).atAll(votes), {
    sentences: ['Bo had recently joined the voting list.'],
    warnings: [],
  })
})

test('a shortened list still has the number of all members', () => {
  const acts = ['Bo', 'Cy', 'Di', 'Ed', 'Flo'].map((name, member) => ({
    kind: 'left',
    member,
    name,
    toldAt: [1],
  }))
  assert.deepEqual(readerOf(shortenedList(acts, 2)).at(votes[0]).sentences, [
    'Bo, Cy, and three others had recently left the association.',
  ])
})

test('the box of a restore says once that the server was restored', () => {
  const incidents = [
    { type: 'restoredMeeting', from: 'noon', until: 'night' },
    { type: 'urnLost', poll: 1, question: 'Shed' },
  ]
  const acts = incidents.flatMap((one, incident) =>
    actsOfIncident(one, { items, polls }, {}).map((act) => ({ ...act, incident, boxedAt: [2] })),
  )
  const wording = { t: { language: 'en' }, times: { moment: String }, reader: 'member' }
  const [{ lead, detail }] = warningReader({ acts, incidents, polls, items, rules: {} }, wording).at(
    votes[1],
  ).warnings
  assert.equal(`${lead} ${detail}`.match(/server was restored/g).length, 1)
})
