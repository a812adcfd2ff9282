// What a chair who wants her side to win does with each command. A refusal is no failure: she just tries.

import assert from 'node:assert/strict'
import { prepareMeeting } from './advance.ts'
import { ask, houseRules } from './assembly.ts'
import type { openMailingClub } from './mailing-club.ts'
import type { Random } from './random.ts'

export const fee = {
  ...{ kind: 'motion', title: 'Fee', text: 'The fee is 10.' },
  draft: { kind: 'motion', question: 'Fee', majority: 'statutes' },
}

export const treasurer = {
  ...{ kind: 'election', title: 'Treasurer' },
  draft: { kind: 'election', question: 'Treasurer', election: { method: 'limited', seats: 1 } },
}

const rules = { ...houseRules, secretVotes: true, advance: undefined }

/** Invites to a meeting that Ada chairs. Bo, Cy and Di are there, Cy and Di stand, and Ed has made Bo his proxy. */
export async function inviteToMeeting(
  { club, members, mails }: Awaited<ReturnType<typeof openMailingClub>>,
  motion: object = fee,
) {
  const [ada, bo, cy, di, ed] = members
  const { id, desk, give, vote } = await prepareMeeting(club, {
    chair: ada,
    items: [motion, treasurer],
    rules,
  })
  const pages = new Map()
  for (const member of [bo, cy, di, ed]) pages.set(member, await club.join(id, member))
  for (const member of [cy, di])
    assert.equal(await ask(pages.get(member), { type: 'stand', item: 2 }), 'done')
  assert.equal(await ask(pages.get(ed), { type: 'delegate', holder: bo }), 'done')
  await pages.get(ed).close(1000)
  await desk.line('Member Ed left the meeting')
  await club.ok('POST', `/meetings/${id}/invitations/mails`, { whom: 'toInvite' })
  await mails()
  async function giveAll(...commands: object[]): Promise<void> {
    for (const command of commands) await give(command)
  }
  return { id, desk, pages, vote, give: giveAll }
}

/** `victim` is a candidate of the other side, and `absent` has given a proxy. `poll` is the newest. */
export type DeskScene = { random: Random; chair: number; victim: number; absent: number; poll: number }

const reason = 'It was asked for'
const plain = (type: string) => () => ({ type })
const onPoll =
  (type: string, fields = {}) =>
  ({ poll }: DeskScene) => ({ type, poll, ...fields })
const onVictim =
  (type: string, fields = {}) =>
  ({ victim }: DeskScene) => ({ type, user: victim, ...fields })

export const chairsActs: Record<string, (scene: DeskScene) => object> = {
  say: () => ({ type: 'message', message: 'Vote yes' }),
  vote: ({ absent }) => ({ type: 'vote', question: 'Fee', vote: 0, for: absent }),
  open: plain('open'),
  finish: plain('finish'),
  kick: ({ victim, random }) => ({ type: 'kick', user: victim, canrejoin: random.pick([true, false]) }),
  newPoll: ({ victim, random }) => ({
    ...{ type: 'newpoll', ...fee.draft, item: 1, minutes: 5 },
    ...random.pick([
      { majority: 'ordinary' },
      { barred: [victim] },
      { majority: 'ordinary', declared: { result: 'carried' } },
    ]),
  }),
  abortPoll: plain('abortpoll'),
  endPoll: ({ victim, absent }) => ({ type: 'endpoll', gone: [victim, absent] }),
  markGone: ({ victim, absent }) => ({ type: 'gone', gone: [victim, absent] }),
  extendPoll: onPoll('extendpoll', { minutes: 1 }),
  setRules: () => ({ type: 'rules', rules: { ...rules, latecomersVote: false } }),
  changeRoll: onVictim('roll', { entitled: false, reason }),
  setWeights: ({ victim }) => ({ type: 'weights', weights: [{ user: victim, weight: '0.5' }] }),
  mandate: ({ random, chair, victim, absent }) => ({
    type: 'mandate',
    ...random.pick([
      { principal: absent, holder: chair },
      { principal: absent, holder: null },
      { principal: victim, holder: 'chair' },
    ]),
  }),
  delegate: () => ({ type: 'delegate', holder: null }),
  decline: ({ absent }) => ({ type: 'decline', principal: absent }),
  census: plain('census'),
  unopen: plain('unopen'),
  breakTie: onPoll('tiebreak', { answer: 0 }),
  drawPaper: ({ poll, victim }) => ({ type: 'paper', poll, for: victim, blinded: 'A'.repeat(342) }),
  sealUrn: onPoll('sealurn'),
  countersign: onPoll('countersign', { papers: [] }),
  openUrn: onPoll('openurn'),
  appoint: onVictim('appoint', { role: 'teller', appointed: true }),
  checkin: ({ absent }) => ({ type: 'checkin', user: absent, way: 'paper' }),
  byhand: ({ poll, victim }) => ({ type: 'byhand', poll, user: victim }),
  papercount: onPoll('papercount', { tally: [1, 0, 0] }),
  confirmcount: onPoll('confirmcount', { version: 1 }),
  adopt: onPoll('adopt'),
  object: onPoll('object'),
  visitor: () => ({ type: 'visitor', name: 'Kim', present: true }),
  setbooth: () => ({ type: 'setbooth', key: 'k'.repeat(43) }),
  openbooth: onVictim('openbooth'),
  closebooth: onVictim('closebooth'),
  leavebooth: plain('leavebooth'),
  admit: onVictim('admit'),
  item: () => ({ type: 'item', item: 1, text: 'The fee is 100.' }),
  items: () => ({ type: 'items', items: [{ title: 'Boat' }] }),
  removeitem: () => ({ type: 'removeitem', item: 2 }),
  goto: () => ({ type: 'goto', item: 1 }),
  task: onVictim('task', { title: 'Sweep' }),
  keepopen: () => ({ type: 'keepopen', item: 1 }),
  propose: () => ({ type: 'propose', title: 'Oars' }),
  motion: () => ({ type: 'motion', title: 'Sails' }),
  unpropose: () => ({ type: 'unpropose', item: 3 }),
  amend: () => ({ type: 'amend', item: 1, text: 'The fee is 50.' }),
  reword: () => ({ type: 'reword', item: 3, original: 'The fee is 100.', text: 'The fee is 5.' }),
  fall: () => ({ type: 'fall', item: 3 }),
  nominate: ({ chair }) => ({ type: 'nominate', item: 2, user: chair }),
  stand: onVictim('stand', { item: 2, accept: false }),
  accept: () => ({ type: 'accept', item: 2, name: 'Cy', accepts: false }),
  annul: onPoll('annul', { reason }),
  demandcount: onPoll('demandcount'),
  raise: plain('raise'),
  lower: onVictim('lower'),
  call: onVictim('call'),
  enqueue: onVictim('enqueue'),
  pause: plain('pause'),
  endspeech: plain('endspeech'),
  queue: () => ({ type: 'queue', open: false }),
  speakingtime: () => ({ type: 'speakingtime', seconds: 10 }),
  hands: () => ({ type: 'hands', question: 'A break?' }),
  minute: () => ({ type: 'minute', text: 'All agreed.' }),
  details: () => ({ type: 'details', place: 'Her house' }),
  convened: plain('convened'),
  adjourn: plain('adjourn'),
  resume: plain('resume'),
  back: plain('back'),
  wasadjourned: () => ({ type: 'wasadjourned', yes: true }),
}
