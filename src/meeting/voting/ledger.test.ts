// runner: slow
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { isLong } from '../../../test/support/long-form.ts'
import { Random, seed } from '../../../test/support/random.ts'
import { SeededAssembly } from '../../../test/support/seeded-assembly.ts'
import { attendeeOf } from '../../../test/support/view.ts'
import type { AdvanceRules } from '../assembly/rules.ts'
import type { Write } from '../model/writes.ts'

// Anything happens at any time. The model knows only what it has done, and what members, tellers and ushers are told.

const seen = new Set<string>()
let played = seed
let handsPlayed = -seed
const boothKey = 'B'.repeat(54)

class AnyAssembly extends SeededAssembly {
  /** For the running question: who has cast each vote online or drawn its paper, and which answer. */
  #used = new Map<number, { by: number; vote: unknown }>()
  #entered: { voters: number; count } | null = null
  #confirmed = null
  #ballots: unknown[] = []
  /** Those whose check-in does not count for the running question. */
  #tooLate = new Set<number>()
  #hasChairVote = true
  #inClass: number[] | null = null
  #hands = new Random(++handsPlayed)
  #switches = new Random(handsPlayed * 7919)
  #advanceRules: AdvanceRules | undefined
  /** For the running question: the votes in advance, whether it was amended since, and where it begins in the log. */
  #before = { votes: new Map<number, unknown>(), isAmended: false, from: 0 }

  override moreRules(): object {
    this.#hasChairVote = this.random.chance(0.7)
    // A source of its own leaves the assemblies without votes in advance as they are.
    const random = new Random(++played)
    this.#advanceRules = random.chance(0.5)
      ? undefined
      : {
          ...{ days: null, quorum: random.chance(0.5), byHolder: random.chance(0.7), otherNames: 'lapse' },
          replacedBy: random.pick(['attending', 'voting']),
          amended: random.pick(['lapse', 'yesLapses', 'yesLapses', 'stand']),
        }
    if (this.#advanceRules)
      this.meeting.advance = { voters: this.members.filter(() => random.chance(0.5)), given: [] }
    return { castingVoteOnly: !this.#hasChairVote, advance: this.#advanceRules }
  }

  /** Puts the question on an item that was answered before the meeting. Its terms are drawn only now, and so are the answers. */
  #answerBefore(terms): void {
    const { meeting, random } = this
    this.#before = { votes: new Map(), isAmended: false, from: meeting.log.length }
    if (!meeting.advance || !terms.kind) return
    const { kind, election, answers = ['Ja', 'Nein', 'Enthaltung'] } = terms
    const isAmended = kind === 'motion' && random.chance(0.4)
    meeting.ask(1, { type: 'item', title: 'Q', text: isAmended ? 'as amended' : '' })
    const { agenda } = meeting.view.assembly.parts
    this.poll = { election }
    const votes = meeting.advance.voters.map((member) => [member, this.choice()] as [number, never])
    this.poll = null
    const roles = kind === 'motion' ? ['yes', 'no', 'abstain'] : null
    terms.question = `On item ${agenda.length}?`
    const asked = {
      title: 'Q',
      text: '',
      question: terms.question,
      kind,
      answers,
      roles,
      ...(election && {
        election: {
          method: election.method,
          seats: election.seats,
          ...(election.reopen && { reopen: true }),
        },
      }),
    }
    meeting.view.assembly.advance.given.push({ item: agenda.length, asked, votes })
    Object.assign(terms, { item: agenda.length, advanceKnown: true }, !election && { purpose: 'motion' })
    Object.assign(this.#before, { votes: new Map(votes), isAmended })
  }

  /** The votes in advance that have to count, given who has voted in the meeting. */
  #standing({ mode, manner, barred }, voted: number[]): { member: number; answer: never }[] {
    const { votes, isAmended, from } = this.#before
    const { replacedBy, amended } = this.#advanceRules ?? {}
    if (mode === 'secret' || (manner ?? 'hands') !== 'hands') return []
    const writes = this.meeting.log.slice(from) as Write[]
    const { attendees, assembly } = this.meeting.view
    const there = writes.flatMap(
      (one) => one?.openPoll?.assembly?.electors ?? one?.assembly?.electors?.people ?? [],
    )
    return Array.from(votes, ([member, answer]) => ({ member, answer: answer as never })).filter(
      ({ member, answer }) => {
        const wasThere = there.some((one) => one.member === member)
        const wasAtStart = writes.some(
          (one) =>
            one?.openPoll?.assembly?.electors.some((elector) => elector.member === member) &&
            !one.openPoll.assembly.held?.some(([held]) => held === member),
        )
        const holder =
          this.#advanceRules.byHolder && !attendees.has(member) && assembly.valid.get(member)?.holder
        const hasStayed = [member, holder].some(
          (one) =>
            one &&
            !barred.includes(one) &&
            ((assembly.parts.hall.has(one) && !this.#tooLate.has(one)) ||
              attendees.get(one)?.presence.type === 'here'),
        )
        const isAmongHands = !manner && this.#hall?.form === 'totals' && this.#onPaper.includes(member)
        if (isAmongHands && replacedBy === 'voting')
          assert.ok(isAmended && amended === 'lapse', 'no totals hide whether a vote in advance is replaced')
        const fate =
          barred.includes(member) || this.#isLeftOut(member)
            ? 'has no vote'
            : voted.includes(member)
              ? 'voted again'
              : wasThere &&
                  ((replacedBy === 'attending' && (wasAtStart || hasStayed)) || manner || isAmongHands)
                ? 'attended'
                : isAmended && (amended === 'lapse' || (amended === 'yesLapses' && answer === 0))
                  ? 'lapsed'
                  : `stands${manner ? ' beside hands' : wasThere ? ' though there' : ''}`
        seen.add(`in advance: ${fate}`)
        return fate.startsWith('stands')
      },
    )
  }

  /** Whether the terms of the running question leave a member without a vote of their own. */
  #isLeftOut(member: number): boolean {
    return (member === 1 && !this.#hasChairVote) || this.#inClass?.includes(member) === false
  }

  override addTerms(terms): void {
    const { random, has } = this
    this.#inClass = terms.kind && random.chance(0.2) ? this.members.filter(() => random.chance(0.7)) : null
    if (this.#inClass) terms.class = { name: 'Rowers', members: this.#inClass }
    if (terms.majority && random.chance(0.15)) terms.majority.leastCast = { persons: 6 }
    if (terms.election && random.chance(0.1)) terms.election.leastCast = { persons: 6 }
    if (terms.majority && random.chance(0.1)) terms.majority.sharesQuorum = [2, 3]
    if (terms.election && terms.election.method !== 'each' && random.chance(0.3)) terms.election.reopen = true
    if (terms.election && has.shares) {
      if (terms.mode && this.hasFewVotesEach) {
        Object.assign(terms, { mode: 'secret', majority: null, election: { method: 'single', seats: 1 } })
        for (const [one, way] of this.ways) if (way === 'paper') this.checkIn(one, 'booth')
      }
      if (terms.majority) terms.majority.by = 'shares'
      else if (terms.election.method !== 'each') terms.election.by = 'shares'
    }
    this.#tooLate.clear()
    if (terms.kind && this.#hands.chance(0.6)) terms.hallTotals = true
    this.#answerBefore(terms)
  }

  override isTooSmall(terms): boolean {
    if (terms.kind && this.random.chance(0.7)) terms.fewAgree = true
    return false
  }

  override stir(): void {
    const { random, meeting } = this
    const one = random.pick(this.members.slice(1))
    const [what, wasLate, before] = [random.below(20), this.#isLate, this.#onPaper]
    if (random.chance(0.25)) this.#visitBooth(this.#withoutPaper ?? one)
    else if (what < 4) this.changeProxy(one)
    else if (what < 9)
      this.checkIn(one, random.pick(['device', 'booth', 'paper', 'paper', 'paper', null]), random.chance(0.5))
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
    if (this.#isRunning && this.#switches.chance(0.3)) this.#switchToHand(this.#switches.pick(this.members))
  }

  /** The chair tries to switch somebody to a hand, and may take it back. */
  #switchToHand(user: number): void {
    const { meeting, poll } = this
    const before = this.#onPaper
    const command = { type: 'byhand', poll: poll.id, user }
    const isInTime = poll.mode !== 'secret' && !this.#isLate && this.#hall?.confirmedBy === undefined
    if (meeting.ask(1, command) !== 'done') return assert.deepEqual(this.#onPaper, before)
    const moved = this.#hall.voters.filter(({ member }) => !before.includes(member))
    assert.ok(isInTime && moved.length > 0 && !moved.some(({ member }) => this.#used.has(member)))
    const { proxies } = this.#hall.switched.find(({ member }) => member === user)
    assert.deepEqual(new Set(proxies), new Set(moved.flatMap(({ name, by }) => (by ? name : []))))
    seen.add(this.here.has(user) ? 'switched to a hand' : 'switched while away')
    if (this.#switches.chance(0.3)) meeting.reload()
    if (this.#switches.chance(0.5)) return void this.ways.set(user, 'paper')
    assert.equal(meeting.ask(1, { ...command, undo: true }), 'done')
    assert.ok(
      !this.#hall.voters.some(({ member, by }) => (by ? by === attendeeOf(user).name : member === user)),
    )
    if (this.ways.get(user) === 'booth' && this.here.has(user)) this.ways.set(user, 'device')
    seen.add('switched back')
  }

  /** Who is left without a way to vote by their check-in takes no vote from anybody, and is no elector. */
  override checkIn(one: number, way: string | null, fewAgree = false): void {
    const before = this.ways.get(one)
    if (!this.#isRunning || !this.#now.kind || this.poll.manner || way === null || way === before)
      return super.checkIn(one, way, fewAgree)
    const { ledger } = this.meeting.view.poll
    const isTooLate =
      !ledger.bound.has(one) &&
      (this.#isLate
        ? !before || this.#tooLate.has(one)
        : way === 'paper' && this.#hall?.confirmedBy !== undefined)
    const rights = () => [
      ledger.entries.size,
      this.members.map((member) => this.members.map((by) => this.#stateOf(by, member))),
    ]
    const had = rights()
    super.checkIn(one, way, fewAgree)
    if (this.ways.get(one) !== way) return
    if (!isTooLate) return void this.#tooLate.delete(one)
    this.#tooLate.add(one)
    if (before || !this.#isRunning) return
    seen.add('checked in too late')
    assert.deepEqual(rights(), had, `the check-in of ${one} changes nothing in this question`)
  }

  /** The booth draws the papers that it is told to. Then it is opened for somebody, who may forget to leave it. */
  #visitBooth(one: number): void {
    const { meeting, random } = this
    if (!meeting.told('admins', 'booth')) meeting.ask(1, { type: 'setbooth', key: boothKey })
    for (const paper of this.#visit?.toDraw ?? []) {
      assert.equal(this.ways.get(paper.as), 'booth')
      if (this.use(paper.as, paper.for, null, boothKey) === 'done') seen.add('paper drawn by the booth')
    }
    const before = this.#visit?.member
    if (before && random.chance(0.7)) meeting.ask(1, { type: 'closebooth', user: before.id })
    const [isWaiting, way] = [this.#waiting.includes(one) && !this.#visit?.member, this.ways.get(one)]
    const answer = meeting.ask(1, { type: 'openbooth', user: one, anyway: true })
    seen.add(`booth: ${answer}`)
    if (isWaiting && !this.#isLate) assert.equal(answer, 'done', `${one} is said to wait for the booth`)
    if (answer === 'done') {
      this.ways.set(one, 'booth')
      this.#tooLate.delete(one)
      if (way === 'paper') seen.add('from paper to the booth')
      assert.ok(this.#wasAtBooth(one))
      for (const vote of this.#visit?.votes ?? [])
        if (!this.isOver && this.use(one, vote.for, this.choice(), boothKey) === 'done' && vote.for !== one)
          seen.add('proxy at the booth')
      if (random.chance(0.7)) meeting.ask(one, { type: 'leavebooth' }, boothKey)
    }
    if (this.#isRunning && this.poll.mode !== 'secret' && this.#visit?.member?.id !== one)
      assert.equal(
        this.use(one, one, this.choice(), boothKey),
        'notPermitted',
        'the booth is not open for them',
      )
  }

  /** Somebody who is checked in on paper, has none in the running question, and is not connected. */
  get #withoutPaper(): number | undefined {
    const hasNone = (one: number): boolean =>
      !this.#onPaper.includes(one) && !this.here.has(one) && !this.#used.has(one)
    return this.#isRunning
      ? this.members.find((one) => this.ways.get(one) === 'paper' && hasNone(one))
      : undefined
  }

  get #visit() {
    return this.meeting.told('booth', 'visit')
  }

  get #waiting(): number[] {
    return this.meeting.told('admins', 'booth')?.waiting.map(({ id }) => id) ?? []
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

  #stateOf(by: number, member: number, booth?: string): string | undefined {
    if (booth && this.#visit?.toDraw.some((paper) => paper.as === by && paper.for === member)) return 'open'
    if (booth)
      return this.#visit?.member?.id === by
        ? this.#visit.votes.find((vote) => vote.for === member)?.state
        : undefined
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
      if (this.#isLeftOut(id)) {
        seen.add(this.#inClass ? 'outside the class' : 'a casting vote only')
        assert.ok(!isOnPaper && this.#stateOf(id, id) === undefined, `${id} has no vote of their own`)
        continue
      }
      if (this.here.has(id)) {
        const state = this.#stateOf(id, id)
        if (state === undefined) assert.ok(!latecomersVote && !isOnPaper, `${id} has a vote`)
        else assert.equal(state === 'hall', isOnPaper, `${id} has exactly one way to vote`)
        if (state === 'open' && way === 'paper') seen.add('online though checked in on paper')
      }
      if (way === 'booth' && latecomersVote && !isOnPaper && !this.#used.has(id))
        assert.ok(
          this.#waiting.includes(id) || this.#wasAtBooth(id),
          `the usher knows that ${id} has yet to vote`,
        )
      if (way === 'paper' && latecomersVote)
        assert.ok(isOnPaper || thisVote === 'device' || isFew, `the usher knows that ${id} has no paper`)
    }
  }

  #wasAtBooth(member: number): boolean {
    const opened = `Question ${this.poll.number}: the booth was opened for ${attendeeOf(member).name} by`
    return this.meeting.lines.some((line) => line.startsWith(opened))
  }

  override use(by: number, member: number, vote: unknown, booth?: string): string {
    if (!this.#isRunning) return super.use(by, member, vote, booth)
    const isOffered =
      this.#stateOf(by, member, booth) === 'open' && !this.#isLate && this.#now.phase !== 'urn'
    const [isOnPaper, before] = [this.#onPaper.includes(member), this.#used.get(member)]
    const answer = super.use(by, member, vote, booth)
    if (isOffered) assert.equal(answer, 'done', `${by} is offered the vote of ${member}`)
    if (answer !== 'done') return answer
    assert.ok(!isOnPaper && (before?.by ?? by) === by, `the vote of ${member} is used once`)
    assert.ok(!this.#isLeftOut(member), `nobody casts a vote for ${member}`)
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

  override checkResult({ outcome, mode, manner, election, majority, number, census, barred }): void {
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
    const before = this.#standing({ mode, manner, barred }, [
      ...used.keys(),
      ...votes.map(({ member }) => member),
    ])
    assert.equal(outcome.advance?.cast ?? 0, before.length, 'the votes in advance that stand are counted')
    const choices = [...online, ...[...votes, ...before].map(({ answer }) => answer), ...rankings]
    const weightOf = (member: number): number =>
      Number(this.meeting.view.assembly.roll.get(member).weight ?? 1e6) / 1e6
    const { perPaper } = census.shares ?? {}
    const papers = Array.from(used.keys(), (member) => (perPaper ? weightOf(member) / perPaper : 1))
    assert.ok(online.length <= papers.reduce((all, one) => all + one, 0))
    if (perPaper) seen.add(`several papers ${outcome.hall ? 'in the hall' : 'online'}`)
    if (this.poll.hallTotals !== undefined && outcome.hall) {
      seen.add(
        totals
          ? 'hands beside phones'
          : `names for ${this.poll.hallTotals ? 'a vote in advance' : 'shares or ranks'}`,
      )
      if (totals)
        assert.deepEqual([outcome.hall.voters, outcome.hall.cast], [this.#onPaper.length, totals.papers])
      if (totals && outcome.shares) {
        seen.add('hands with equal shares')
        assert.equal(new Set([...this.#onPaper, ...used.keys()].map(weightOf)).size, 1)
      }
    }
    if (election && outcome.shares && mode !== 'secret' && !manner) {
      seen.add('an open election by shares')
      const cast = [
        ...Array.from(used, ([member, { vote }]) => ({ member, answer: vote })),
        ...votes,
        ...before,
      ]
      for (const [n, shown] of outcome.shares.tally.entries()) {
        const its = cast.reduce(
          (all, { member, answer }) => all + (answer[n] === 1 ? weightOf(member) : 0),
          totals ? totals.tally[n] * weightOf(this.#onPaper[0]) : 0,
        )
        assert.ok(shown === null || Math.abs(shown - its) < 1e-9, 'each vote counts with its shares')
      }
    }
    assert.equal(outcome.electors - outcome.notVoted, choices.length + (totals?.papers ?? 0))
    for (const [n, shown] of outcome.tally.entries()) {
      const its = choices.filter((choice) => (election ? choice[n] === 1 : choice === n))
      if (shown !== null) assert.equal(shown, its.length + (totals?.tally[n] ?? 0))
    }
    if (election?.reopen) assert.ok(!outcome.election.elected.includes(2), 'only people are elected')
    if (
      (majority?.leastCast ?? election?.leastCast) &&
      !outcome.assent &&
      choices.length + (totals?.papers ?? 0) < 6
    ) {
      seen.add('too few votes cast')
      assert.ok(outcome.carried === false && !outcome.election?.elected.length, 'too few decide nothing')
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
      new AnyAssembly(seed * 10_000 + n, n % 4 === 0).play()
    } catch (cause) {
      throw new Error(`the assembly of seed ${seed * 10_000 + n} went wrong`, { cause })
    }
  }
  const expected = [
    ...['lost', 'link replaced', 'left out of an import', 'checked out by going', 'shares on paper'],
    ...['online though checked in on paper', 'confirmation: done', 'confirmation: moreOnPaper'],
    'checked in too late',
    ...['switched to a hand', 'switched while away', 'switched back'],
    ...['paper drawn by the booth', 'proxy at the booth', 'from paper to the booth'],
    ...['booth: boothTaken', 'booth: noBoothVote', 'booth: onOwnDevice'],
    ...[
      'hands beside phones',
      'hands with equal shares',
      'names for shares or ranks',
      'names for a vote in advance',
    ],
    ...['secret with few on paper', 'secret with many on paper'],
    ...[
      'an open election by shares',
      'several papers online',
      'outside the class',
      'a casting vote only',
      'too few votes cast',
    ],
    ...[
      'has no vote',
      'voted again',
      'attended',
      'lapsed',
      'stands',
      'stands though there',
      'stands beside hands',
    ].map((fate) => `in advance: ${fate}`),
  ]
  assert.deepEqual(
    expected.filter((one) => !seen.has(one)),
    [],
    'these never happened',
  )
})
