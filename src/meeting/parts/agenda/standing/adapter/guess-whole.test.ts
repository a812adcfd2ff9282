import assert from 'node:assert/strict'
import { test } from 'node:test'
import { casesOf, isLong, isQuick } from '../../../../../../test/support/long-form.ts'
import { seed } from '../../../../../../test/support/random.ts'
import { SeededAssembly } from '../../../../../../test/support/seeded-assembly.ts'
import { adoptedText } from '../../../../documents/minutes/decisions.ts'
import { votesOf } from '../../../../documents/minutes/votes.ts'
import { approvedMinutes } from '../../../../minutes/approvals.ts'
import { findStandings } from '../../../../minutes/standings.ts'
import { votesOnWhole } from './guess-whole.ts'
import { textToShow } from '../../../../voting/words.ts'

const motion = { kind: 'motion', title: 'Travel', text: 'Clause 1: 200 euros. Clause 2: by train.' }

test('of votes that name no words, only those that put the motion get its text', () => {
  // A question begins with + if it was carried.
  for (const [questions, expected] of [
    [['+Adopt it?'], [0]],
    [
      ['-Adopt it?', '+Adopt it?'],
      [0, 1],
    ],
    [['-Travel: do you agree?', '+A better proposal'], [0]],
    [['+Travel – stimmen Sie zu?', '-A break?'], [0]],
    [['+Vote in secret?', '-Travel'], [1]],
    [['-Adopt it?', '+A better proposal'], [0]],
    [['+Adopt it?', '+Thank the board?'], [0]],
    [['+The money', '-The train'], []],
    [['+Clause 1', '+Clause 2'], []],
  ] as const) {
    const votes = questions.map((one, poll) => ({
      poll,
      question: one.slice(1),
      carried: one[0] === '+',
      repeats: null,
    }))
    assert.deepEqual(
      votesOnWhole(motion, votes).map(({ poll }) => poll),
      expected,
      questions.join(),
    )
  }
})

/** Minutes of one item, whose votes name no words. A question begins with + if it was carried, and with ! if it is annulled. */
function storedFacts(item: object, questions: readonly string[]): never {
  const polls = questions.map((one, id) => ({
    id,
    item: 1,
    question: one.slice(1),
    decision: {
      kind: 'motion',
      number: id + 1,
      repeats: null,
      census: { quorate: true },
      outcome: { carried: one[0] === '+' },
    },
    ...(one[0] === '!' && { annulled: { by: 'Ada', reason: 'Miscounted' } }),
  }))
  return { polls, items: [{ id: 1, ...item }] } as never
}

test('a side question does not inherit the motion when the vote on that is annulled', () => {
  for (const [questions, expected] of [
    [['!Travel: do you agree?', '+A break?'], []],
    [['!Adopt it?', '+A break?', '-Adopt it?'], []],
    [['!Adopt it?', '+A break?', '+Adopt it?'], [2]],
    [['!Travel', '+Travel'], [1]],
    [['!Adpot it?', '+Adopt it?'], [1]],
  ] as const) {
    const resolving = votesOf(storedFacts(motion, questions)).filter((vote) => adoptedText(vote) !== '')
    assert.deepEqual(
      resolving.map(({ poll }) => poll.id),
      expected,
      questions.join(),
    )
  }
})

test('minutes stay approved when a further question under their item fails', () => {
  const item = { kind: 'motion', title: 'The last minutes', text: '', approves: { meeting: 7 } }
  assert.deepEqual(approvedMinutes(storedFacts(item, ['+Approve them?', '-Publish them?'])), [
    { meeting: 7, question: 'Approve them?' },
  ])
})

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
    if (!this.#item) this.meeting.ask(1, { type: 'item', ...motion })
    this.#meant = null
    if (terms.kind !== 'motion' && terms.kind !== 'choice') return
    const wordings = ['By bus.', 'By boat.', '']
    const [way, given, words] =
      terms.kind === 'choice'
        ? ['rivals', { wordings }, wordings]
        : this.random.pick([
            ['whole', { text: motion.text }, [motion.text]],
            ['by title', { question: motion.title }, [motion.text]],
            ['part', { text: 'Clause 1: 200 euros.' }, ['Clause 1: 200 euros.']],
            ['side', this.#item.voted ? {} : { text: '' }, ['']],
          ])
    Object.assign(terms, { item: 1 }, given)
    this.#meant = { way, words }
  }

  override checkResult(result): void {
    if (!this.#meant) return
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
    const onWhole = held.filter(({ way }) => way !== 'part' && way !== 'side')
    const deciding = (onWhole.findLast(hasQuorum) ?? onWhole.at(-1))?.result
    for (const [n, { way, words, result }] of held.entries()) {
      const { carried, winner } = result.outcome
      // A part that was put before the whole falls with it.
      const hasFallen = onWhole.some((one) => one.result.id > result.id) && deciding.outcome.carried !== true
      const stands = way === 'side' || (way === 'part' ? !hasFallen : result === deciding)
      assert.equal(adoptedText(votes[n]), carried && stands ? words[way === 'rivals' ? winner : 0] : '', way)
      if (carried && stands) seen.add(way)
    }
    const { verdict } = this.#item.outcome
    assert.equal(verdict === 'carried', deciding?.kind === 'motion' && deciding.outcome.carried === true)
    assert.equal(verdict === 'voted', deciding === undefined)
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
  assert.deepEqual([...seen].sort(), ['by title', 'part', 'rivals', 'side', 'whole'])
})
