// Plays amendments to a motion with repeated sentences, and with like and identical paragraphs.

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { casesOf } from '../../../../test/support/long-form.ts'
import { hold, motion, open, rules } from '../../../../test/support/meeting-rows.ts'
import { PureMeeting } from '../../../../test/support/pure-meeting.ts'
import { Random, seed } from '../../../../test/support/random.ts'
import { wordsBelow } from '../../../page/client/ballot/words.ts'
import { asWorded, isOvertaken, wordsAtClashes } from './standing/amended.ts'
import { numbersOf, paragraphsOf } from './standing/paragraphs.ts'
import { numbersChangedBy, type Passage, passagesOf } from './standing/passages.ts'
import { placedIn } from './standing/placing.ts'
import { besideCarried } from './standing/wording.ts'
import { presentText } from './standing/work-in.ts'

const repeated = 'The treasurer reports on this to the next general meeting.'
const spending = (figure: number): string => `The board may spend up to ${figure} euros a year. ${repeated}`

/** A motion has copies or moves: a paragraph that is moved past its copy keeps its words, but nobody can tell its number. */
function editedFrom(text: string, figure: number, hasCopies: boolean, random: Random): string {
  const lines = paragraphsOf(text)
  for (let left = random.pick([1, 1, 2]); left > 0; left--) {
    const at = random.below(lines.length)
    random.pick([
      () => (lines[at] = lines[at].replace(/\d+/, `${figure}`)),
      () => (lines[at] += ` It ends in ${figure}.`),
      () => (lines[at] = `Nothing${figure + left} remains${figure + left}.`),
      () => lines.splice(at, random.pick([1, 1, 2])),
      () => lines.splice(at + random.below(2), 0, spending(figure + left)),
      () => lines.splice(at + 1, 0, `Song ${figure + left} is sung.`),
      () => lines.splice(random.below(lines.length), 0, ...(hasCopies ? [lines[at]] : lines.splice(at, 1))),
    ])()
  }
  return lines.join(text.includes('\n\n') ? '\n\n' : '\n')
}

type Paragraph = { number?: string; words: string }

const paragraphsIn = (item): Paragraph[] =>
  paragraphsOf(item.text).map((words, n) => ({ number: numbersOf(item)[n], words }))

/** What a voter makes of the numbered text by the ballot alone. Only the paragraphs that stay have their numbers. */
function asVoterReads(present: Paragraph[], ballot: Passage[]): Paragraph[] {
  const read = [...present]
  const indexOf = (wanted: string): number => read.findIndex(({ number }) => number === wanted)
  let at = 0
  for (const { place, follows, pieces } of ballot) {
    const side = (name: string): string[] => paragraphsOf(pieces.map((one) => one.kept + one[name]).join(''))
    const struck = side('struck')
    if (struck.length > 0) at = indexOf(place.from)
    else if (follows) at = indexOf(follows.number) + 1
    const gone = read.splice(at, struck.length, ...side('added').map((words) => ({ words })))
    assert.deepEqual(
      gone.map(({ words }) => words),
      struck,
    )
    at += side('added').length
  }
  return read
}

const hasNoCopies = (text: string): boolean => new Set(paragraphsOf(text)).size === paragraphsOf(text).length

/** "After paragraph 4" is behind that paragraph, and only newer ones stand between. */
function assertAdditionsFollow(present: Paragraph[], amendment, ballot: Passage[]): void {
  const numbers = present.map(({ number }) => number)
  const known = numbersOf({ text: amendment.original, numbers: amendment.numbers })
  for (const { place, follows } of ballot) {
    if (!follows || !numbers.includes(place.to)) continue
    const upToIt = numbers.slice(0, numbers.indexOf(follows.number) + 1)
    assert.equal(
      upToIt.findLast((number) => known.includes(number)),
      place.to,
    )
  }
}

/** The chair can reach each paragraph of the amendment that has changed, and no outdated one comes back unseen. */
function assertFieldsReach(motionNow, amendment): void {
  const [present, placed] = [paragraphsIn(motionNow), placedIn(motionNow.text, amendment)]
  const reached = placed.flatMap(({ from, to }) => present.slice(from, to)).map(({ number }) => number)
  for (const number of numbersChangedBy(amendment))
    assert.equal(
      reached.includes(number),
      present.some((one) => one.number === number),
    )
  const outdated = paragraphsOf(amendment.original).filter((words) => !motionNow.text.includes(words))
  for (const words of paragraphsOf(asWorded(motionNow.text, amendment, [])))
    assert.ok(!outdated.includes(words), words)
}

function play(random: Random, seen: Set<string>): void {
  const meeting = new PureMeeting([1, 2, 3].map((id) => [id, `Member ${id}`, false, '1']))
  const ask = (step) => meeting.ask(step.as ?? 1, { ...step, as: undefined })
  function give(...steps): void {
    for (const step of steps.flat())
      if (typeof step === 'function') step(meeting)
      else assert.equal(ask(step), 'done', step.type)
  }
  const agenda = () => meeting.view.assembly.parts.agenda
  const itemOf = (id: number) => agenda().find((one) => one.id === id)
  function confirm(): void {
    if (itemOf(1).amended) give({ type: 'item', item: 1, text: presentText(agenda(), itemOf(1)) })
  }
  const hasCopies = random.chance(0.5)
  const asMoved = Array.from({ length: 10 }, (_, n) =>
    spending(hasCopies && random.chance(0.4) ? 100 : 101 + n),
  )
  give(
    () => meeting.come(1),
    rules({}),
    motion('Budget', { text: asMoved.join(random.pick(['\n', '\n\n'])) }),
    open,
  )

  const moved = new Map<number, string>()
  function move(): void {
    const text = editedFrom(itemOf(1).text, 1000 + 10 * moved.size, hasCopies, random)
    if (ask({ type: 'amend', item: 1, text }) === 'done') moved.set(moved.size + 2, text)
  }
  for (let n = 0; n < 6; n++) move()
  const carried: { id: number; before: string }[] = []

  for (let step = 0; step < 12; step++) {
    if (random.chance(0.15)) move()
    if (random.chance(0.1)) meeting.reload()
    const waiting = agenda().filter(({ parent, voted, state }) => parent && !voted && state !== 'withdrawn')
    if (waiting.length === 0) return
    const before = itemOf(1)
    const one = besideCarried(agenda(), before, random.pick(waiting))
    // Nobody can trace a copy.
    const isTraceable = !hasCopies && [before.text, one.original, one.text].every(hasNoCopies)
    if (carried.length > 0 && random.chance(0.15)) {
      const last = carried.pop()
      give({ type: 'annul', item: last.id, reason: 'Miscounted' })
      confirm()
      assert.equal(itemOf(1).text, last.before)
      for (const other of agenda().filter(({ parent, voted }) => parent && !voted))
        if (carried.length === 0 && (other.asMoved ?? other).original === last.before) {
          assert.deepEqual([other.text, other.state], [moved.get(other.id), 'planned'])
          seen.add('restored')
        }
    } else if (isOvertaken(before.text, one)) {
      assert.equal(ask(hold({ item: one.id, purpose: 'amendment' })[0]), 'amendmentOvertaken')
      const isOnAnnulled = !carried.some((earlier) => earlier.before === one.original)
      if (isTraceable && !isOnAnnulled) assertFieldsReach(before, one)
      const fields = wordsAtClashes(before.text, one).map((words) => words && `${words} Or ${step}.`)
      const reword = { type: 'reword', original: before.text, text: asWorded(before.text, one, fields) }
      give({ item: one.id, ...(random.chance(0.3) || !fields.some(Boolean) ? { type: 'fall' } : reword) })
    } else {
      const words = wordsBelow({ item: one.id, question: 'Q', answers: [], text: one.text }, agenda())
      const ballot = passagesOf(words, Infinity, words.present)
      if (isTraceable) assertAdditionsFollow(paragraphsIn(before), one, ballot)
      const expected = asVoterReads(paragraphsIn(before), ballot)
      const isCarried = random.chance(0.7)
      give(hold({ item: one.id, purpose: 'amendment' }, isCarried ? 0 : 1))
      confirm()
      if (!isCarried) {
        assert.equal(itemOf(1).text, before.text)
        continue
      }
      carried.push({ id: one.id, before: before.text })
      const resolved = paragraphsIn(itemOf(1))
      assert.deepEqual(
        resolved,
        expected.map((paragraph, n) => ({ number: resolved[n]?.number, ...paragraph })),
      )
      assert.equal(new Set(resolved.map(({ number }) => number)).size, resolved.length)
      assert.doesNotMatch(itemOf(1).text, before.text.includes('\n\n') ? /\n{3}|.\n./ : /\n\n/)
      seen.add(one.asMoved ? 'reworded' : one.original === before.text ? 'first' : 'beside another')
    }
  }
}

test('whatever is carried, reworded, let fall or annulled, the resolved text is what the ballots showed', () => {
  const seen = new Set<string>()
  for (let n = 0; n < casesOf(300); n++)
    assert.doesNotThrow(() => play(new Random(seed * 10_000 + n), seen), `assembly ${n}`)
  assert.deepEqual([...seen].sort(), ['beside another', 'first', 'restored', 'reworded'])
})
