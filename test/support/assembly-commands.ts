import { generateKeyPairSync } from 'node:crypto'
import type { Knowledge } from './hostile.ts'
import type { Random } from './random.ts'
import { secretRules } from './secret-vote.ts'

type Values = Readonly<Record<string, unknown>>

const item = (random: Random): number => 1 + random.below(5)
const person = (random: Random, { users }: Knowledge): Values =>
  random.chance(0.5) ? { user: random.pick(users) } : { name: `Guest ${random.below(50)}` }
/** These are real teller keys, because invalid ones would be rejected too early. */
const spki = { type: 'spki', format: 'der' } as const
const ownKey = generateKeyPairSync('ec', { namedCurve: 'P-256' }).publicKey.export(spki)
const signs = generateKeyPairSync('rsa', { modulusLength: 2048 }).publicKey.export(spki)
/** The number one is its own RSA signature under any key. */
const signable = `${'A'.repeat(341)}Q`
const kinds = ['speak', 'order', 'reply', 'question']

/** Generators of valid `plenum.v1` assembly commands, by command name. */
export const assemblyCommands: Readonly<Record<string, (random: Random, known: Knowledge) => Values>> = {
  item: (random) => ({
    ...(random.chance(0.7) && { item: item(random) }),
    title: `Item ${random.below(1e6)}`,
    kind: random.pick(['report', 'motion', 'amendment', 'election', 'other']),
    parent: random.chance(0.3) ? item(random) : null,
    ...{ text: 'A text', mover: 'Somebody', notes: 'A note', before: null },
    state: random.pick(['planned', 'withdrawn', 'postponed']),
    draft: { question: 'Shall we?', majority: { minimum: { need: [1, 2] } } },
  }),
  goto: (random) => ({ item: random.chance(0.8) ? item(random) : null }),
  propose: (random) => ({ title: `Proposal ${random.below(1e6)}`, text: 'A text' }),
  amend: (random) => ({ item: item(random), text: `Text ${random.below(1e6)}`, mover: 'Somebody' }),
  task: (random, { users }) => ({
    parent: item(random),
    title: 'A task',
    user: random.pick(users),
    due: '2099-01-31',
  }),
  keepopen: (random) => ({
    item: item(random),
    status: random.pick(['open', 'reading', 'done', null]),
    owner: 'Somebody',
  }),
  minute: (random) => random.pick<Values>([{ text: 'A recess' }, { note: 1, text: '' }, { hands: true }]),
  removeitem: (random) => ({ item: item(random) }),
  unpropose: (random) => ({ item: item(random) }),
  weights: (random, { users }) => ({
    weights: [{ user: random.pick(users), weight: `${random.below(100)},5` }],
  }),
  details: (random) => ({
    place: `Room ${random.below(100)}`,
    timezone: 'Europe/Berlin',
    call: 'https://example.org/',
  }),
  appoint: (random, { users }) => ({
    user: random.pick(users),
    role: random.pick(['secretary', 'teller', 'checker', 'usher']),
    appointed: random.chance(0.5),
  }),
  raise: (random) => ({ kind: random.pick(kinds), note: 'A note' }),
  lower: (random, { users }) => ({ kind: random.pick(kinds), user: random.pick(users) }),
  call: (random, { users }) => (random.chance(0.5) ? {} : { user: random.pick(users) }),
  enqueue: (random, { users }) => ({ user: random.pick(users), kind: random.pick(kinds) }),
  pause: (random) => ({ paused: random.chance(0.5) }),
  endspeech: () => ({}),
  queue: (random) => ({ open: random.chance(0.8) }),
  hands: (random) => (random.chance(0.5) ? { question: 'A break?' } : { yes: random.chance(0.5) }),
  nominate: (random, known) => ({ item: item(random), ...person(random, known) }),
  stand: (random, known) => ({
    ...{ item: item(random), accept: random.chance(0.7) },
    ...(random.chance(0.5) && person(random, known)),
  }),
  newpoll: (random, { users }) => ({
    ...(random.chance(0.5)
      ? {
          ...{ kind: 'election', answers: ['Ada', 'Ben', 'Cy'], mode: random.pick(['named', 'hidden']) },
          election: { method: random.pick(['limited', 'approval', 'each']), seats: 2 },
          barred: [random.pick(users)],
        }
      : { kind: 'motion', mode: 'secret', seal: 'tellers', signers: random.chance(0.5) }),
    ...{ question: `Who ${random.below(1e6)}?`, minutes: 5, anyway: true, item: null },
  }),
  vote: (random, { users, question }) => ({
    ...{ question, vote: [1, 0, random.pick([0, 1, -1])] },
    for: random.chance(0.5) ? random.pick(users) : null,
  }),
  endpoll: (random, { poll }) => (random.chance(0.5) ? {} : { poll, to: random.pick(['count', 'giveup']) }),
  admit: (random, { users }) => ({ user: random.pick(users) }),
  extendpoll: (random) => ({ minutes: 1 + random.below(30) }),
  tiebreak: (random) => ({ poll: random.below(100), answer: random.below(3), by: 'lot' }),
  delegate: (random, { users }) => ({ holder: random.chance(0.5) ? random.pick(users) : null }),
  mandate: (random, { users }) => ({
    principal: random.pick(users),
    holder: random.pick(users),
    note: 'Seen',
  }),
  roll: (random, { users }) => ({ user: random.pick(users), entitled: random.chance(0.8), reason: 'Paid' }),
  census: () => ({}),
  checkin: (random, { users }) => ({ user: random.pick(users), way: random.pick(['device', 'paper', null]) }),
  byhand: (random, { users, poll }) => ({ poll, user: random.pick(users), undo: random.chance(0.3) }),
  papercount: (random, { users, poll }) => ({
    poll,
    ...random.pick<Values>([
      { votes: [{ member: random.pick(users), answer: [1, 0, 0] }] },
      { totals: { papers: 1, tally: [1, 0, 0], blank: 0 } },
      { rankings: [[1, 2, 0]] },
    ]),
  }),
  confirmcount: (random, { poll }) => ({ poll, version: 1 + random.below(2) }),
  adopt: (_, { poll }) => ({ poll }),
  object: (_, { poll }) => ({ poll }),
  rules: () => ({ rules: secretRules }),
  paper: (random, { users, poll }) => ({
    ...{ poll, for: random.pick(users), blinded: signable },
    countersign: Array.from({ length: random.below(2) }, () => signable),
  }),
  sealurn: (random, { poll }) => ({
    ...{ poll, key: ownKey.toString('base64url', 26) },
    ...(random.chance(0.5) && { signs: signs.toString('base64url') }),
  }),
  countersign: (random, { users, poll }) => ({
    poll,
    papers: [{ for: random.pick(users), signed: signable }],
  }),
  openurn: () => ({}),
}
