import assert from 'node:assert/strict'
import { test } from 'node:test'
import { casesOf, isLong, isQuick } from '../../../../test/support/long-form.ts'
import {
  edit,
  goTo,
  hold,
  item,
  motion,
  open,
  put,
  testMeetings,
} from '../../../../test/support/meeting-rows.ts'
import { seed } from '../../../../test/support/random.ts'
import { like } from '../../../../test/support/rows.ts'
import { SeededAssembly } from '../../../../test/support/seeded-assembly.ts'
import { adoptedText } from '../../documents/minutes/decisions.ts'
import { votesOf } from '../../documents/minutes/votes.ts'
import { findStandings } from '../../minutes/standings.ts'
import { textToShow } from '../../voting/words.ts'

// A motion with a clause, one with a rival, and a report.
const start = [
  motion('dig'),
  motion('pay', { parent: 1 }),
  motion('sell'),
  motion('mend', { parent: 3, relation: 'rival' }),
  motion('report', { kind: 'report' }),
  open,
]
const gets = (purpose, more?) => ({ poll: like({ purpose, ...more }) })
const choice = { kind: 'choice', answers: ['A', 'B'] }
const amend = { type: 'amend', item: 3, text: 'We wait.', title: 'wait' }
const prepare = (id, terms) => edit(id, { draft: { question: '', ...terms } })
const approval = (meeting) => Object.assign(meeting.view.assembly.parts.agenda[4], { approves: 7 })

testMeetings('without a purpose, a question puts a motion only by its own words or question', start, [
  [put({ item: 3, question: 'sell' }), gets('motion', { text: 'We sell.' })],
  [put({ item: 3, question: 'sell: do you agree?' }), gets('motion')],
  [put({ item: 3, question: 'We sell.' }), gets('motion')],
  [put({ item: 3, text: 'We sell.' }), gets('motion')],
  [prepare(3, { question: 'Q' }), put({ item: 3 }), gets('motion')],
  [put({ item: 1, question: 'dig' }), gets('motion', { text: 'We dig.\nWe pay.' })],
  [put({ item: 2, question: 'pay' }), gets('clause')],
  [amend, put({ item: 6, question: 'wait' }), gets('amendment')],
  [approval, goTo(5), put({ question: 'report' }), gets('motion', { item: 5 })],
  [hold({ item: 3, purpose: 'motion' }, 1), put({ item: 3, repeats: 1 }), gets('motion')],
  [put({ item: 1, items: [2] }), gets('clause')],
  [put({ item: 3, items: [3, 4], ...choice }), gets('choice')],
  [put({ item: 3, question: 'Postpone?' }), 'purposeNeeded'],
  [put({ item: 3, question: 'sell', text: 'We let.' }), 'purposeNeeded'],
  [put({ item: 1, question: 'dig', text: 'We dig.' }), 'purposeNeeded'],
  [put({ item: 3, question: 'sell', ...choice, wordings: ['a', 'b'] }), 'purposeNeeded'],
  [hold({ item: 3, purpose: 'motion' }, 1), put({ item: 3 }), 'purposeNeeded'],
  [hold({ item: 3, purpose: 'motion' }, 1), put({ item: 3, question: 'R', repeats: 1 }), 'purposeNeeded'],
  [amend, put({ item: 6 }), 'purposeNeeded'],
  [approval, put({ item: 5 }), 'purposeNeeded'],
])

testMeetings('without a purpose, any other question is a side question, unless it elects', start, [
  [put(), gets('side')],
  [goTo(3), put({ question: 'sell' }), gets('side', { item: undefined })],
  [put({ item: 5, question: 'report' }), gets('side', { item: 5 })],
  [hold({ item: 5 }, 0), item(5, { voted: false })],
  [put({ item: 3, bloc: ['Bob'] }), gets(undefined)],
  [put({ item: 9 }), 'noItem'],
])

const carried = { declared: { result: 'carried' } }
testMeetings('a count replaces a declared side question that is asked again without a purpose', start, [
  [put(carried), hold({}, 1), { standing: [2] }],
  [put({ ...carried, item: 5 }), goTo(3), hold({ item: 5 }, 1), { standing: [2] }],
  [put(carried), put(carried), 'decidedBefore'],
  [put({ ...carried, question: 'R' }), hold({}, 1), { standing: [1, 2] }],
  [put({ ...carried, text: 'Tea.' }), hold({ text: 'Coffee.' }, 1), { standing: [1, 2] }],
  [put(carried), goTo(3), hold({}, 1), { standing: [1, 2] }],
])

const statutes = like({ need: [2, 3] })
testMeetings('the terms of an item bind a question that puts it without a purpose', start, [
  [
    prepare(1, { majority: 'statutes' }),
    put({ item: 2, question: 'pay' }),
    gets('clause', { majority: statutes }),
  ],
  [prepare(1, { mode: 'secret' }), put({ item: 2, question: 'pay', ...carried }), 'secretPrepared'],
])

const travel = { kind: 'motion', title: 'Travel', text: 'We pay 200 euros.' }
const seen = new Set<string>()

/** All its motions and choices are put under one item. */
class WordedAssembly extends SeededAssembly {
  /** For each poll: what the chair meant to put, and its result. */
  #held = new Map<number, { way: string; words: string[]; result }>()
  #meant: { way: string; words: string[] } | null = null

  get #item() {
    return this.meeting.view.assembly.parts.agenda[0]
  }

  override addTerms(terms): void {
    this.checkResolved()
    if (!this.#item) this.meeting.ask(1, { type: 'item', ...travel })
    this.#meant = null
    if (terms.kind !== 'motion' && terms.kind !== 'choice') return
    const wordings = ['By bus.', 'By boat.', '']
    const [way, given, words] =
      terms.kind === 'choice'
        ? ['rivals', { wordings, purpose: 'choice' }, wordings]
        : this.random.pick([
            ['whole', { text: travel.text }, [travel.text]],
            ['by title', { question: travel.title }, [travel.text]],
            ['side', { purpose: 'side', text: '' }, ['']],
            ['unclear', {}, []],
          ])
    Object.assign(terms, { item: 1 }, given)
    this.#meant = { way, words }
  }

  override checkResult(result): void {
    if (!this.#meant) return
    assert.notEqual(this.#meant.way, 'unclear')
    const shown = textToShow(this.poll, this.#item).text
    if (result.kind === 'motion') assert.equal(shown, this.#meant.words[0])
    else assert.equal(shown, 'A: By bus.\nB: By boat.')
    this.#held.set(result.id, { ...this.#meant, result })
  }

  checkResolved(): void {
    // A tie may have been decided since.
    const last = this.meeting.told('everyone', 'pollend')
    if (this.#held.has(last?.id)) this.#held.get(last.id).result = last
    const held = [...this.#held.values()].filter(({ result }) => result.outcome)
    if (held.length === 0) return
    const polls = held.map(({ result }) => ({ ...result, decision: result }))
    const facts = { polls, items: [this.#item] }
    const votes = votesOf({ ...facts, standings: findStandings(facts as never) } as never)
    const hasQuorum = ({ result }) => result.census.quorate && result.outcome.leastCast?.met !== false
    const onWhole = held.filter(({ way }) => way !== 'side')
    const deciding = (onWhole.findLast(hasQuorum) ?? onWhole.at(-1))?.result
    for (const [n, { way, words, result }] of held.entries()) {
      const { carried, winner } = result.outcome
      const stands = way === 'side' || result === deciding
      assert.equal(adoptedText(votes[n]), carried && stands ? words[way === 'rivals' ? winner : 0] : '', way)
      if (carried && stands) seen.add(way)
    }
    const isCarried = deciding?.kind === 'motion' && deciding.outcome.carried === true
    assert.equal(this.#item.outcome?.verdict === 'carried', isCarried)
    assert.equal(this.#item.voted, deciding !== undefined)
  }
}

test('whatever happens, exactly those words are resolved that were shown, put and carried', () => {
  for (let n = 0; n < (isLong ? 5000 : casesOf(100)); n++) {
    try {
      new WordedAssembly(seed * 10_000 + n).play().checkResolved()
    } catch (cause) {
      throw new Error(`the assembly of seed ${seed * 10_000 + n} went wrong`, { cause })
    }
  }
  if (isQuick) return
  assert.deepEqual([...seen].sort(), ['by title', 'rivals', 'side', 'whole'])
})
