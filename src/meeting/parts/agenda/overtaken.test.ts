import assert from 'node:assert/strict'
import { test } from 'node:test'
import { casesOf } from '../../../../test/support/long-form.ts'
import {
  edit,
  hold,
  item,
  motion,
  open,
  put,
  restart,
  rules,
  testMeetings,
  vote,
} from '../../../../test/support/meeting-rows.ts'
import { programme } from '../../../../test/support/programme.ts'
import { PureMeeting } from '../../../../test/support/pure-meeting.ts'
import { Random, seed } from '../../../../test/support/random.ts'
import { like } from '../../../../test/support/rows.ts'
import { againstPresent, isOvertaken, presentText, withMoversSentences } from './standing/clashes.ts'

const fee = (sum: number, month = 'May'): string => `The fee is ${sum}. It is due in ${month}.`
const amend = (text: string) => ({ type: 'amend', item: 1, text, original: fee(100) })
const on = (id: number, more?) => ({ item: id, purpose: 'amendment', ...more })
const carryFirst = [hold(on(2), 0), edit(1, { text: fee(110) })]

/** An earlier release put an amendment whatever had become of its words. */
function changeUnderVote({ view: { assembly } }): void {
  assembly.parts.agenda = assembly.parts.agenda.with(0, { ...assembly.parts.agenda[0], text: fee(110) })
}

testMeetings(
  'no amendment is put whose words have gone',
  [motion('Fee', { text: fee(100) }), [fee(110), fee(120), fee(100, 'June')].map(amend), open],
  [
    [hold(on(2), 0), put(on(3)), 'amendmentOvertaken'],
    [carryFirst, put(on(3)), 'amendmentOvertaken'],
    [carryFirst, put(on(3, { declared: { result: 'accepted' } })), 'amendmentOvertaken'],
    [hold(on(3), 1), carryFirst, put(on(3, { repeats: 1 })), 'amendmentOvertaken'],
    [carryFirst, put(on(3, { purpose: 'side' })), 'done'],
    [carryFirst, put(on(4)), 'done'],
    [hold(on(2), 1), put(on(3)), 'done'],
    [carryFirst, { type: 'reword', item: 3, original: fee(110), text: fee(120) }, put(on(3)), 'done'],
    [put(on(2, { declared: { result: 'carried' } })), put(on(2)), 'done'],
    [
      [put(on(3)), changeUnderVote, restart, vote(1, 0), vote(2, 0), vote(3, 1)],
      item(3, { outcome: like({ verdict: 'carried' }) }),
    ],
  ],
)

const fall = { type: 'fall', item: 3 }
const reword = (text: string, original = fee(110)) => ({ type: 'reword', item: 3, original, text })
const [slip, undo] = [fee(101), fee(100)].map((text) => edit(1, { text }))

testMeetings(
  'a chair’s edit that is undone gives an amendment back',
  [motion('Fee', { text: fee(100) }), [fee(110), fee(120)].map(amend), open],
  [
    [slip, fall, item(3, { state: 'withdrawn' })],
    [slip, fall, undo, item(3, { state: 'planned' })],
    [slip, reword(fee(121), fee(101)), undo, item(3, { text: fee(120) })],
    [slip, reword(fee(121), fee(101)), put(on(3)), undo, item(3, { text: fee(121) })],
    [carryFirst, fall, edit(1, { text: fee(110, 'June') }), item(3, { state: 'withdrawn' })],
  ],
)

testMeetings(
  'a rewording keeps to the sentences of its amendment',
  [motion('Fee', { text: fee(100) }), [fee(110), fee(120)].map(amend), open, carryFirst],
  [
    [reword('The fee is 120 a year. It is due in May.'), 'done'],
    [reword(fee(120, 'June')), 'beyondAmendment'],
    [reword(fee(110, 'June')), 'beyondAmendment'],
    [reword('The fee is 120.'), 'beyondAmendment'],
    [reword(`${fee(120)}\nThe clubhouse is sold.`), 'beyondAmendment'],
    [reword('The fee is 120. The clubhouse is sold. It is due in May.'), 'beyondAmendment'],
  ],
)

const asMoved = programme(4)
const figuresIn = (text: string): string[] => text.match(/\d{4}/g) ?? []

/** Each amendment gives one paragraph another figure, so those of one paragraph compete. The chair keeps the mover's figure. */
function play(random: Random, seen: Set<string>): void {
  const meeting = new PureMeeting([1, 2, 3].map((id) => [id, `Member ${id}`, false, '1']))
  function give(...steps): void {
    for (const step of steps.flat())
      if (typeof step === 'function') step(meeting)
      else
        assert.equal(meeting.ask(step.as ?? 1, { ...step, as: undefined }), 'done', JSON.stringify(step.type))
  }
  const itemOf = (id: number) => meeting.view.assembly.parts.agenda.find((one) => one.id === id)
  const present = () => presentText(meeting.view.assembly.parts.agenda, itemOf(1))
  const confirm = () => itemOf(1).amended && give({ type: 'item', item: 1, text: present() })
  give(() => meeting.come(1), rules({}), motion('Programme', { text: asMoved }), open)

  const amendments = Array.from({ length: 6 }, (_, n) => {
    const [paragraph, figure] = [random.below(4), `${2000 + n}`]
    const text = asMoved.replace(`${1001 + paragraph}`, figure)
    give({ type: 'amend', item: 1, text, original: asMoved })
    return { id: n + 2, paragraph, figure, text }
  })
  const carried: typeof amendments = []
  const isOpen = ({ id }): boolean => !itemOf(id).voted && itemOf(id).state !== 'withdrawn'

  for (let step = 0; step < 30 && amendments.some(isOpen); step++) {
    const last = carried.at(-1)
    const one = random.pick(amendments.filter(isOpen))
    const hasRival = carried.some(({ paragraph }) => paragraph === one.paragraph)
    if (last && random.chance(0.2)) {
      give({ type: 'annul', item: last.id, reason: 'Miscounted' })
      carried.pop()
      const isFree = carried.every(({ paragraph }) => paragraph !== last.paragraph)
      for (const other of amendments.filter(
        ({ id, paragraph }) => isFree && paragraph === last.paragraph && !itemOf(id).voted,
      )) {
        assert.deepEqual([itemOf(other.id).text, itemOf(other.id).state], [other.text, 'planned'])
        seen.add('restored')
      }
    } else if (!isOvertaken(present(), itemOf(one.id))) {
      const isCarried = random.chance(0.6)
      give(hold({ item: one.id, purpose: 'amendment' }, isCarried ? 0 : 1))
      if (isCarried) carried.push(one)
      if (isCarried && hasRival) seen.add('carried after its rival')
    } else if (random.chance(0.3)) {
      assert.ok(hasRival || itemOf(one.id).asMoved)
      give({ type: 'fall', item: one.id })
    } else
      give({
        type: 'reword',
        item: one.id,
        original: present(),
        text: withMoversSentences(present(), itemOf(one.id)),
      })
    confirm()
    if (random.chance(0.1)) meeting.reload()

    const expected = figuresIn(asMoved).map(
      (figure, n) => carried.findLast(({ paragraph }) => paragraph === n)?.figure ?? figure,
    )
    assert.deepEqual(figuresIn(itemOf(1).text), expected)
    // What any ballot would show changes its own figure, and nothing else. No changed sentence gets words by itself.
    for (const { id, paragraph, figure } of amendments.filter(isOpen))
      assert.deepEqual(
        figuresIn(againstPresent(present(), itemOf(id))),
        isOvertaken(present(), itemOf(id)) ? expected : expected.with(paragraph, figure),
      )
  }
}

test('whatever is carried, reworded, let fall or annulled, a motion has just the words that stand', () => {
  const seen = new Set<string>()
  for (let n = 0; n < casesOf(100); n++)
    assert.doesNotThrow(() => play(new Random(seed * 10_000 + n), seen), `assembly ${n}`)
  assert.deepEqual([...seen].sort(), ['carried after its rival', 'restored'])
})

const dues = (sum = 50, month = 'May') => `The fee is ${sum}. It is due in ${month}.`
const refund = (not = '', one = 'eine') => `Der Bund erstattet ${not}ab dem 1. Januar ${one} Schulung.`
const amending = (original) => (text) => ({ type: 'amend', item: 1, text, original })

testMeetings(
  'a sentence ends after a number that is no day',
  [motion('Fee', { text: dues() }), [dues(60), dues(50, 'June')].map(amending(dues())), open],
  [[hold(on(2), 0), edit(1, { text: dues(60) }), put(on(3)), 'done']],
)

const restoring = { type: 'reword', item: 3, original: refund('nicht '), text: refund('', 'keine') }
testMeetings(
  'the mover’s own sentence is a rewording, unless the amendment has fallen',
  [
    motion('Refund', { text: refund() }),
    [refund('nicht '), refund('', 'keine')].map(amending(refund())),
    [open, hold(on(2), 0), edit(1, { text: refund('nicht ') })],
  ],
  [
    [restoring, 'done'],
    [{ type: 'fall', item: 3 }, restoring, 'noItem'],
  ],
)

const rewordedTo = (text) => ({ type: 'reword', item: 3, original: dues(25), text })
testMeetings(
  'a sum that could be a day lets no rewording reach the next sentence',
  [
    motion('Fee', { text: dues(20) }),
    [dues(25), dues(30)].map(amending(dues(20))),
    [open, hold(on(2), 0), edit(1, { text: dues(25) })],
  ],
  [
    [rewordedTo(dues(30)), 'done'],
    [rewordedTo(dues(30, 'December')), 'beyondAmendment'],
    [rewordedTo('The fee is 30.'), 'beyondAmendment'],
    [rewordedTo('The fee is 30. The clubhouse is sold.'), 'beyondAmendment'],
    [rewordedTo(dues('30; the clubhouse is sold')), 'beyondAmendment'],
  ],
)

for (const end of ['.', '!', ';']) {
  const worded = (sum, rest = 'It is due in June.') => `The fee is ${sum}${end} ${rest}`.trim()
  const [original, present] = [worded(20, 'It is due in May.'), worded(25)]
  const text = worded(30, 'It is due in May.')
  const reword = (words) => ({ type: 'reword', item: 3, original: present, text: words })
  testMeetings(
    `no rewording replaces what was carried after “20${end}”`,
    [
      motion('Fee', { text: original }),
      [present, text].map(amending(original)),
      [open, hold(on(2), 0), edit(1, { text: present })],
    ],
    [
      [reword(worded(30)), 'done'],
      [reword(worded(30, 'The clubhouse is sold.')), 'beyondAmendment'],
      [reword(worded(30, '')), 'beyondAmendment'],
    ],
  )
}

test('a draft that is brought up to date neither mixes two dates nor undoes the carried one', () => {
  for (const carried of ['31. März', '1. März']) {
    const [original, present, text] = ['1. Januar', carried, '15. Januar'].map(
      (day) => `Er ist am ${day} fällig.`,
    )
    assert.equal(againstPresent(present, { original, text }), present)
  }
})

const paying = (sum: number): string => asMoved.replace('1002', `${sum}`)
testMeetings(
  'the transcript has the words of an accepted amendment that is counted after all',
  [
    motion('Programme', { text: asMoved }),
    amending(asMoved)(paying(15)),
    [open, put(on(2, { declared: { result: 'accepted' } })), edit(1, { text: paying(15) })],
  ],
  [[put(on(2)), ({ lines }) => assert.match(lines.join('\n'), /Question 2.*\[1002 → 15\]/), 'done']],
)
