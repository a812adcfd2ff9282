import assert from 'node:assert/strict'
import { test } from 'node:test'
import { houseRules } from '../../../test/support/assembly.ts'
import { casesOf } from '../../../test/support/long-form.ts'
import { PureMeeting } from '../../../test/support/pure-meeting.ts'
import { Random, seed } from '../../../test/support/random.ts'
import { attendeeOf } from '../../../test/support/view.ts'
import { termsPut } from './repeat.ts'

/** Member 1 is the chair. */
const delegates = [1, 2, 3, 4, 5, 6]
const sharesOf = (place: number): number => 7 - place
const substitutes = [7, 8, 9]
const everybody = [...delegates, ...substitutes]
const inAdvance = [2, 5]
const byShares = { base: 'decided', need: [1, 2], atLeast: false, tie: 'fails', by: 'shares' }
const advance = {
  days: null,
  quorum: true,
  replacedBy: 'voting',
  byHolder: true,
  amended: 'lapse',
  otherNames: 'lapse',
}
const asked = {
  title: 'Roof',
  text: 'Mend it',
  question: null,
  kind: 'motion',
  answers: ['Yes', 'No', 'Abstain'],
  roles: ['yes', 'no', 'abstain'],
}

/** Item 1 has the votes of `inAdvance`. */
function opened(mandates = {}): PureMeeting {
  const meeting = new PureMeeting([
    ...delegates.map((id) => [id, attendeeOf(id).name, false, String(sharesOf(id))]),
    ...substitutes.map((id) => [id, attendeeOf(id).name, true, '50', true]),
  ])
  meeting.advance = { voters: inAdvance, given: [{ item: 1, asked, votes: inAdvance.map((id) => [id, 0]) }] }
  meeting.come(1)
  const rules = {
    ...houseRules,
    quorum: null,
    majorities: { ordinary: byShares },
    mandates: { ...houseRules.mandates, ...mandates },
    advance,
  }
  for (const command of [
    { type: 'rules', rules },
    { type: 'item', title: 'Roof', text: 'Mend it' },
    { type: 'open' },
  ])
    assert.equal(meeting.ask(1, command), 'done')
  return meeting
}

const seat = (user: number, replaces: number, more = {}) => ({
  type: 'roll',
  user,
  entitled: true,
  replaces,
  ...more,
})
const question = { type: 'newpoll', kind: 'motion', question: 'Lunch?', minutes: 5, item: null }

test('a delegate and their substitute are told of each other, until the place is handed back', () => {
  const meeting = opened()
  for (const member of [3, 7, 8]) meeting.come(member)
  const told = () =>
    [3, 7, 8].map((member) => meeting.told(member, 'guest')).map((one) => one?.replacedBy ?? one?.replaces)
  const [delegate, first, second] = [3, 7, 8].map((member) => attendeeOf(member).name)
  for (const [user, replaces, names] of [
    [7, 3, [first, delegate, undefined]],
    [8, 7, [second, undefined, delegate]],
    [3, 8, [undefined, undefined, undefined]],
  ]) {
    assert.equal(meeting.ask(1, seat(user, replaces, { confirmed: true })), 'done')
    assert.deepEqual(told(), names)
  }
})

test('a substitution is refused with its cause', () => {
  const meeting = opened()
  for (const [command, answer] of [
    [seat(7, 99), 'noMember'],
    [seat(99, 3), 'noMember'],
    [seat(7, 8), 'delegateHasNoVote'],
    [seat(4, 3), 'substituteHasVote'],
    [seat(3, 3), 'substituteHasVote'],
    [seat(7, 3, { weight: '2' }), 'invalid'],
    [seat(7, 3, { entitled: false }), 'invalid'],
    [{ type: 'roll', user: 7, entitled: true }, 'noReason'],
    [seat(7, 3), 'done'],
    [{ type: 'roll', user: 3, entitled: true, reason: 'Back' }, 'placeTaken'],
    [question, 'done'],
    [seat(8, 4), 'rollDuringVote'],
  ])
    assert.equal(meeting.ask(1, command), answer, JSON.stringify(command))
})

test('the chair is first told what ends, and is not asked again at the vote', () => {
  const meeting = opened()
  meeting.come(2)
  meeting.ask(1, { type: 'mandate', principal: 3, holder: 2 })
  assert.equal(meeting.ask(1, seat(7, 2)), 'substitutionAffects')
  const [two, three] = [2, 3].map((id) => attendeeOf(id).name)
  assert.equal(
    meeting.log.at(-1),
    `Confirm what ends with this substitution. Still present: ${two}; proxies: ${three} → ${two}; votes in advance: Roof`,
  )
  assert.equal(meeting.ask(1, seat(7, 2, { confirmed: true })), 'done')
  assert.equal(meeting.view.assembly.mandates.size, 0)
  assert.equal(meeting.ask(1, { ...question, question: 'Roof', item: 1, purpose: 'motion' }), 'done')
  assert.deepEqual([...meeting.view.poll.ledger.held.keys()], [5])
})

test('a delegate keeps the proxies that a guest could hold, but not the one that they gave', () => {
  const meeting = opened({ guests: true })
  meeting.ask(1, { type: 'mandate', principal: 3, holder: 4 })
  assert.equal(meeting.ask(1, seat(7, 4)), 'done')
  assert.equal(meeting.view.assembly.valid.size, 1)
  assert.equal(meeting.ask(1, seat(8, 3)), 'substitutionAffects')
  assert.equal(meeting.ask(1, seat(8, 3, { confirmed: true })), 'done')
  assert.equal(meeting.view.assembly.mandates.size, 0)
})

test('a substitute who is picked by name is in that class, but not by a group of their own', () => {
  for (const [group, members] of [
    [undefined, [1, 7]],
    [1, [1]],
  ]) {
    const meeting = opened()
    meeting.ask(1, seat(7, 3))
    assert.equal(meeting.ask(1, { ...question, class: { name: 'North', members: [1, 7], group } }), 'done')
    assert.deepEqual(meeting.view.poll.census.class.members, members)
  }
})

test('a bar holds for the place of a delegate, and a substitute’s own bar stays with them', () => {
  const [seated, handedBack] = [[seat(7, 3)], [seat(7, 3), seat(3, 7)]]
  for (const [changes, named, barred] of [
    [seated, [3], [3, 7]],
    [seated, [7], [7]],
    [[...seated, seat(8, 7)], [3], [3, 8]],
    [handedBack, [3, 7], [3]],
    [handedBack, [7], []],
  ]) {
    const meeting = opened()
    for (const command of [...changes, { ...question, barred: named }])
      assert.equal(meeting.ask(1, command), 'done')
    assert.deepEqual(meeting.view.poll.barred, barred)
  }
})

test('a delegate who comes back is checked in without a vote', () => {
  const meeting = opened()
  const checkIn = (user: number) => meeting.ask(1, { type: 'checkin', user, way: 'paper' })
  meeting.ask(1, seat(7, 3))
  meeting.ask(1, { type: 'roll', user: 4, entitled: false, reason: 'In arrears' })
  assert.deepEqual([3, 4].map(checkIn), ['done', 'cannotCheckIn'])
  assert.equal(meeting.view.assembly.census.present, 1)
  assert.equal(meeting.ask(1, seat(3, 7)), 'done')
  assert.equal(meeting.view.assembly.census.present, 2)
})

/** The model knows only which place each member has or had last, and who has a vote. */
function play(random: Random, seen: Set<string>): void {
  const meeting = opened({ guests: random.chance(0.5) })
  const places = new Map(everybody.map((id) => [id, id]))
  const voting = new Set(delegates)
  const here = new Set([1])
  const others = everybody.slice(1)
  const north = [1, 2, 3]
  let lastClass = { name: 'North', members: [...north, 7], group: 1 }

  function give(command: object, expected: string): boolean {
    assert.equal(meeting.ask(1, command), expected, JSON.stringify(command))
    seen.add(expected)
    return expected === 'done'
  }

  const steps = {
    substitute(one: number, other: number) {
      const refusal = voting.has(other) ? voting.has(one) && 'substituteHasVote' : 'delegateHasNoVote'
      if (!give(seat(one, other, { confirmed: true }), refusal || 'done')) return
      if (places.get(other) === one) seen.add('handed back')
      places.set(one, places.get(other))
      voting.delete(other)
      voting.add(one)
    },
    correct(one: number) {
      if (!delegates.includes(places.get(one))) return
      const entitled = !voting.has(one)
      const isTaken = entitled && [...voting].some((other) => places.get(other) === places.get(one))
      if (!give({ type: 'roll', user: one, entitled, reason: 'A slip' }, isTaken ? 'placeTaken' : 'done'))
        return
      if (!voting.delete(one)) voting.add(one)
    },
    move(one: number) {
      if (here.delete(one)) return meeting.go(one, 'left')
      here.add(one)
      meeting.come(one)
    },
    proxy: (principal: number, holder: number) => meeting.ask(1, { type: 'mandate', principal, holder }),
    restart: () => meeting.reload(),
  }

  /** Everybody who is there tries to cast every vote. */
  function decide(terms: object): void {
    give({ ...question, ...terms }, 'done')
    const { id: poll, question: words } = meeting.told('admins', 'poll')
    const inClass = [...voting].filter((id) => !terms.class || north.includes(places.get(id)))
    const mayVote = inClass.filter((id) => !terms.barred?.some((one) => [id, places.get(id)].includes(one)))
    if (inClass.some((id) => !mayVote.includes(id) && !terms.barred.includes(id))) seen.add('barred place')
    const cast = new Set(terms.item ? inAdvance.filter((id) => voting.has(id)) : [])
    for (const by of here)
      for (const member of everybody)
        if (meeting.ask(by, { type: 'vote', poll, question: words, vote: 0, for: member }) === 'done')
          cast.add(member)
    if (meeting.view.poll) give({ type: 'endpoll' }, 'done')
    meeting.wait(10_000)
    const result = meeting.told('everyone', 'pollend')
    const used = Array.from(cast, (id) => places.get(id))
    assert.equal(new Set(used).size, used.length, 'no place votes twice')
    assert.deepEqual(
      [...cast].filter((id) => !mayVote.includes(id)),
      [],
      'these have no vote',
    )
    assert.deepEqual(
      mayVote.filter((id) => here.has(id) && !cast.has(id)),
      [],
      'these were refused',
    )
    assert.deepEqual(
      [result.census.entitled, result.tally[0], result.outcome.shares.tally[0]],
      [inClass.length, cast.size, String(used.reduce((sum, place) => sum + sharesOf(place), 0))],
    )
    // A repeat has the class of the last count, which would lack a place that was vacant then.
    if (terms.class && inClass.length === north.length) lastClass = termsPut(result, 5).class
    if (terms.class && [...cast].some((id) => substitutes.includes(id))) seen.add('substitute in class')
  }

  const onRoof = { question: 'Roof', item: 1, purpose: 'motion', advanceKnown: true }
  for (let round = 0; round < 4; round++) {
    for (let step = 0; step < 12; step++)
      steps[random.pick(['substitute', 'substitute', 'move', ...Object.keys(steps)])](
        random.pick(others),
        random.pick(others),
      )
    const barred = random.chance(0.5) ? [random.pick(others)] : []
    decide(round === 3 ? onRoof : { barred, ...(random.chance(0.7) && { class: lastClass }) })
  }
}

test('whoever comes and goes, a place has one vote, with the shares and the class of its delegate', () => {
  const seen = new Set<string>()
  for (let round = 0; round < Math.max(30, casesOf(200)); round++) play(new Random(seed + round), seen)
  assert.deepEqual([...seen].sort(), [
    'barred place',
    'delegateHasNoVote',
    'done',
    'handed back',
    'placeTaken',
    'substitute in class',
    'substituteHasVote',
  ])
})
