import type { Census, QuestionTerms } from '../../src/meeting/assembly/data.ts'
import { breakTie } from '../../src/meeting/voting/outcome.ts'
import { outcomeOf } from './outcome.ts'
import { hexOf } from '../../src/meeting/parts/ballot/check.ts'
import { addLine, beginChain, type ChainLine } from '../../src/meeting/minutes/chain.ts'
import type { Minutes, MinutesFacts, MinutesPoll, Note } from '../../src/meeting/minutes/facts.ts'
import { noteText } from '../../src/meeting/minutes/notes.ts'
import { canonical, sha256 } from '../../src/meeting/minutes/hashes.ts'
import { houseRules } from './assembly.ts'
import { signer } from './verifiers.ts'

const at = (time: string): string => `2026-03-14T${time}+01:00`
const names = ['Ada', 'Ben', 'Cleo', 'Dan']

const census: Census = { entitled: 5, present: 4, represented: 1, needed: 3, quorate: true, call: 1 }

type Asked = Partial<QuestionTerms> & Pick<MinutesPoll, 'id' | 'question' | 'answers'> & { cast: number[] }

/** Builds a decided question. `cast` holds the answer that each of `names` gave. */
function pollOf({ id, question, answers, cast, ...changes }: Asked): MinutesPoll {
  const terms = {
    ...{ number: id, kind: 'motion', mode: 'named', roles: ['yes', 'no', 'abstain'], repeats: null, census },
    majority: houseRules.majorities['ordinary'] ?? null,
    ...changes,
  } satisfies Partial<QuestionTerms>
  const tally = answers.map((_, answer) => cast.filter((one) => one === answer).length)
  const decided = outcomeOf({ ...terms, answers, barred: [], electors: { size: 5 } }, cast)
  return {
    ...{ id, question, answers, tally, voters: cast.length, present: 5, by: { id: 1, name: 'Ada' } },
    ...{ opened: at(`19:1${id}:00`), closes: at(`19:3${id}:00`), ended: at(`19:1${id}:40`), ending: 'ended' },
    decision: {
      ...terms,
      barred: [],
      outcome: decided.tied ? breakTie(decided, terms, { answer: 0, by: 'chair', name: 'Ada' }) : decided,
    },
    votes: cast.map((answer, n) => ({ name: names[n] ?? '', answer, by: n === 3 ? 'Ben' : null })),
    item: id === 1 ? 2 : null,
    ballots: null,
  }
}

const lines: ChainLine[] = ['This meeting is now open', 'Grüße', '=1+1', 'This meeting is now finished'].map(
  (text, n) => ({
    id: 70 + n,
    t: 1_773_511_331_000_000 + n * 1_000_001,
    sender: n % 3 === 0 ? null : n,
    text,
  }),
)

function sealsOf(meeting: number): MinutesFacts['seals'] {
  let hash = beginChain(meeting, 70)
  return lines.flatMap((line) => {
    hash = addLine(hash, line)
    return line.id === 71 ? [] : [{ line: line.id, hash: hexOf(hash), isChanged: false }]
  })
}

const planned = { kind: 'report', text: '', mover: '', state: 'done', notes: '' } as const

const facts: MinutesFacts = {
  ...{ format: 'plenum-minutes-1', version: 1, previous: null, key: signer.key },
  meeting: { id: 7, name: 'General assembly', scheduled: at('19:00:00'), timezone: 'Europe/Berlin' },
  ...{ opened: at('19:02:11'), finished: at('20:15:40'), chairs: ['Ada'], entitled: 5, opening: census },
  rules: {
    ...houseRules,
    association: 'Friends of the Library',
    participation: 'Online, at https://example.org/assembly',
    source: 'Statutes of 2019',
    signatures: ['chair', 'secretary', 'checker'],
  },
  rollChanges: [{ name: 'Dan', isEntitled: true, reason: 'has paid' }],
  attendance: names.map((name, n) => ({
    id: n + 1,
    name,
    isEntitled: true,
    stays: [
      { came: at('18:55:00'), went: n === 1 ? at('19:30:00') : null, via: n === 2 ? 'Eve' : null },
      ...(n === 1 ? [{ came: at('19:41:00'), went: null, via: null }] : []),
    ],
  })),
  officers: [{ name: 'Cleo', role: 'secretary' }],
  items: [
    { ...planned, id: 1, label: '1', title: 'Report of the board', notes: 'The board reports on the year.' },
    { ...planned, id: 2, label: '2', title: 'Accounts of 2025', kind: 'motion', mover: 'the auditors' },
    { ...planned, id: 3, label: '3', title: 'Statutes', state: 'postponed' },
  ],
  mandates: [
    { principal: 'Dan', holder: 'Ben', source: 'chair', note: 'letter', given: at('18:50:00'), ended: null },
  ],
  polls: [
    pollOf({
      id: 1,
      question: 'Accept the accounts?',
      answers: ['Yes', 'No', 'Abstain'],
      cast: [0, 0, 1, 2],
    }),
    pollOf({ id: 2, question: 'Now?', answers: ['Yes', 'No', 'Abstain'], cast: [0, 1], mode: 'hidden' }),
    pollOf({
      ...{ id: 3, question: 'Where?', answers: ['Paris', 'Oslo'], cast: [1, 1, 0, 1] },
      ...{ kind: 'choice', roles: null, majority: null },
    }),
  ],
  seals: sealsOf(7),
}

/** Returns signed sample minutes of the first format, to be printed. */
export function minutesOf(): Minutes & { text: string } {
  const text = canonical(facts)
  const notes: Note[] = []
  let before: string | null = null
  for (const [kind, said] of [
    ['correction', 'Ben came at 18:50'],
    ['approval', ''],
  ] as const) {
    const note = { kind, name: 'Ada', text: said, added: at('21:00:00') }
    before = noteText(sha256(text), before, note)
    notes.push({ ...note, ...signer.sign(before) })
  }
  return { facts, text, hash: sha256(text), signature: signer.sign(text), notes, wrong: [] }
}
