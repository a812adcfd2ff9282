import assert from 'node:assert/strict'
import { test } from 'node:test'
import { isLong } from '../../../test/support/long-form.ts'
import { seed } from '../../../test/support/random.ts'
import { SeededAssembly } from '../../../test/support/seeded-assembly.ts'

// Anything happens at any time. The model knows only what it has done, and what members, tellers and ushers are told.

const seen = new Set<string>()

class AnyAssembly extends SeededAssembly {
  /** For the running question: who has cast each vote online or drawn its paper, and which answer. */
  #used = new Map<number, { by: number; vote: unknown }>()
  #entered: { voters: number; count } | null = null
  #confirmed = null
  #ballots: unknown[] = []

  override isTooSmall(terms): boolean {
    if (terms.kind && this.random.chance(0.7)) terms.fewAgree = true
    return false
  }

  override stir(): void {
    const { random, meeting } = this
    const one = random.pick(this.members.slice(1))
    const [what, wasLate, before] = [random.below(20), this.#isLate, this.#onPaper]
    if (what < 4) this.changeProxy(one)
    else if (what < 9) this.checkIn(one, random.pick(['device', 'paper', 'paper', null]), random.chance(0.5))
    else if (what === 9) meeting.reload()
    else if (!this.here.has(one)) this.come(one)
    else if (what < 13) this.#cutOff(one, 'lost', () => this.go(one, 'lost'))
    else if (what < 15) this.#cutOff(one, 'link replaced', () => meeting.changeLinks({ replaced: [one] }))
    else if (what < 16)
      this.#cutOff(one, 'left out of an import', () => meeting.changeLinks({ removed: [one] }))
    else {
      if (what < 19) this.go(one, 'left')
      else this.ban(one)
      if (this.ways.delete(one)) seen.add('checked out by going')
    }
    if (wasLate) assert.deepEqual(this.#onPaper, before, 'nobody joins on paper after the deadline')
  }

  #cutOff(one: number, how: string, happen: () => void): void {
    const wasOpen = this.#isRunning && !this.#isLate && this.#stateOf(one, one) === 'open'
    happen()
    this.here.delete(one)
    if (!wasOpen || this.poll.mode === 'secret' || this.#isLate) return
    seen.add(how)
    assert.ok(!this.isOver && !this.#onPaper.includes(one), `the question waits for ${one}: ${how}`)
  }

  get #isRunning(): boolean {
    return this.poll?.number !== undefined && !this.isOver
  }

  get #now() {
    return this.meeting.told('admins', 'poll')
  }

  get #isLate(): boolean {
    return this.#isRunning && this.meeting.now >= this.#now.closesAt
  }

  get #hall() {
    const told = this.meeting.told('admins', 'papercount')
    return told?.poll === this.poll?.id ? told : undefined
  }

  get #onPaper(): number[] {
    return this.#hall?.voters.map(({ member }) => member) ?? []
  }

  #stateOf(by: number, member: number): string | undefined {
    const told = this.meeting.told(by, 'votes')
    return told?.poll === this.poll.id ? told.votes.find((vote) => vote.for === member)?.state : undefined
  }

  override check(): void {
    const { people } = this.meeting.look().door
    assert.deepEqual(new Map(people.flatMap(({ id, way }) => (way ? [[id, way]] : []))), this.ways)
    if (!this.#isRunning || this.#isLate || this.poll.manner || this.#now.phase === 'urn') return
    const { latecomersVote } = this.meeting.told('everyone', 'assembly').rules
    for (const { id, way, thisVote, isFew } of people) {
      if (!this.members.includes(id) || this.poll.barred.includes(id)) continue
      const isOnPaper = this.#onPaper.includes(id)
      if (this.here.has(id)) {
        const state = this.#stateOf(id, id)
        if (state === undefined) assert.ok(!latecomersVote && !isOnPaper, `${id} has a vote`)
        else assert.equal(state === 'hall', isOnPaper, `${id} has exactly one way to vote`)
        if (state === 'open' && way === 'paper') seen.add('online though checked in on paper')
      }
      if (way === 'paper' && latecomersVote)
        assert.ok(isOnPaper || thisVote === 'device' || isFew, `the usher knows that ${id} has no paper`)
    }
  }

  override use(by: number, member: number, vote: unknown): string {
    if (!this.#isRunning) return super.use(by, member, vote)
    const isOffered = this.#stateOf(by, member) === 'open' && !this.#isLate && this.#now.phase !== 'urn'
    const [isOnPaper, before] = [this.#onPaper.includes(member), this.#used.get(member)]
    const answer = super.use(by, member, vote)
    if (isOffered) assert.equal(answer, 'done', `${by} is offered the vote of ${member}`)
    if (answer !== 'done') return answer
    assert.ok(!isOnPaper && (before?.by ?? by) === by, `the vote of ${member} is used once`)
    this.#used.set(member, { by, vote })
    return answer
  }

  override enter(count: object): string {
    const answer = super.enter(count)
    if (answer === 'done') this.#entered = { voters: this.#hall.size, count }
    return answer
  }

  override confirm(version: number): string {
    const isCurrent = this.#entered?.voters === this.#hall.size
    const answer = super.confirm(version)
    seen.add(`confirmation: ${answer}`)
    if (answer !== 'done') return answer
    assert.ok(isCurrent, 'the count is that of all who vote in the hall')
    this.#confirmed = this.#entered.count
    return answer
  }

  override cast(ballot): string {
    const answer = super.cast(ballot)
    if (answer === 'cast') this.#ballots.push(ballot.choice)
    return answer
  }

  override checkResult({ outcome, mode, election, number }): void {
    const [used, ballots] = [this.#used, this.#ballots]
    const { votes = [], totals, rankings = [] } = this.#confirmed ?? {}
    ;[this.#used, this.#ballots, this.#entered, this.#confirmed] = [new Map(), [], null, null]
    if (!outcome) return
    assert.deepEqual(
      this.#onPaper.filter((member) => used.has(member)),
      [],
      'nobody votes both ways',
    )
    const online = mode === 'secret' ? ballots : Array.from(used.values(), ({ vote }) => vote)
    const choices = [...online, ...votes.map(({ answer }) => answer), ...rankings]
    assert.ok(online.length <= used.size)
    assert.equal(outcome.electors - outcome.notVoted, choices.length + (totals?.papers ?? 0))
    for (const [n, shown] of outcome.tally.entries()) {
      const its = choices.filter((choice) => (election ? choice[n] === 1 : choice === n))
      if (shown !== null) assert.equal(shown, its.length + (totals?.tally[n] ?? 0))
    }
    if (outcome.shares && outcome.hall) seen.add('shares on paper')
    if (mode === 'secret') this.#checkSecret(number, outcome, used)
  }

  /** The online ballots and the sum are public, so each of the two groups must be large enough to hide in. */
  #checkSecret(number: number, outcome, used): void {
    assert.ok(new Set(Array.from(used.values(), ({ by }) => by)).size >= 5)
    const { lines } = this.meeting
    const own = lines.slice(lines.findLastIndex((line) => line.includes(this.poll.question)))
    assert.deepEqual(
      own.filter((line) =>
        /^(Votes for|Votes against|Ranking|Blank papers)|^(Ada|Bob|Eve|Dan|Member \d+) voted /.test(line),
      ),
      [],
    )
    const people = new Set<string>(this.#hall?.voters.map(({ name, by = name }) => by))
    if (people.size === 0) return
    seen.add(people.size < 5 ? 'secret with few on paper' : 'secret with many on paper')
    if (people.size >= 5) return
    assert.deepEqual(new Set(outcome.hall.tally), new Set([null]))
    const agreed = own
      .filter((line) => line.startsWith(`Question ${number}`) && line.includes('agree'))
      .join()
    for (const name of people) assert.ok(agreed.includes(name), `${name} has agreed`)
  }
}

test('whatever happens, each vote counts at most once, who is there has one way to vote, and secrets keep', () => {
  for (let n = 0; n < (isLong ? 5000 : 200); n++) {
    try {
      new AnyAssembly(seed * 10_000 + n).play()
    } catch (cause) {
      throw new Error(`the assembly of seed ${seed * 10_000 + n} went wrong`, { cause })
    }
  }
  const expected = [
    ...['lost', 'link replaced', 'left out of an import', 'checked out by going', 'shares on paper'],
    ...['online though checked in on paper', 'confirmation: done', 'confirmation: moreOnPaper'],
    ...['secret with few on paper', 'secret with many on paper'],
  ]
  assert.deepEqual(
    expected.filter((one) => !seen.has(one)),
    [],
    'these never happened',
  )
})
