import assert from 'node:assert/strict'
import { test } from 'node:test'
import { isDeepStrictEqual } from 'node:util'
import { freePort } from '../../../demo/port.ts'
import { houseRules } from '../../support/assembly.ts'
import { Association, openAssociation } from '../../support/association.ts'
import { isLong } from '../../support/long-form.ts'
import { answersOf, inHours, LongVote, makeLongVote } from '../../support/long-vote.ts'
import { Random, seed } from '../../support/random.ts'
import { until } from '../../support/until.ts'
import { verifyBoth } from '../../support/verifiers.ts'
import { holdersOf } from '../../../src/meeting/voting/seats.ts'
import { moveTime } from '../../support/move-time.ts'
import { assertTurnout } from '../../support/turnout.ts'

// The model knows nothing of the server's code. It follows who is on the list and which answers were confirmed, and
// counts them itself. Shares are in hundredths.

const votesEach = isLong ? 150 : 10
const urgentVotes = 4
const rounds = 4
const weights = [100, 100, 250, 250, 33, 700, 0, 100]
const forgottenWeight = 150

const half = { need: [1, 2], atLeast: false }
const majorities = [
  ...['chair', 'chair', 'lot', 'fails'].map((tie) => ({ base: 'decided', ...half, tie })),
  { base: 'cast', need: [2, 3], atLeast: true, tie: 'fails' },
  { base: 'entitled', need: [1, 1], atLeast: true, tie: 'fails' },
  { base: 'present', ...half, tie: 'fails' },
  { base: 'decided', ...half, tie: 'fails', quorum: [2, 3] },
  { base: 'decided', ...half, tie: 'lot', by: 'shares' },
  { base: 'entitled', ...half, tie: 'fails', by: 'shares', and: { base: 'cast', ...half } },
]
const turnouts = [null, null, { persons: 6 }, { need: [3, 4], by: 'heads' }, { need: [3, 5], by: 'shares' }]
const names = ['Ann', 'Bo', 'Cy', 'Di']
const rankedMethods = ['scottish', 'meek', 'schulze', 'borda']

const kinds = ['motion', 'marks', 'motion', 'choice', 'ranked']

function drawQuestion(random: Random, n: number, kind: string, members: number[]) {
  const who = random.pick([
    {},
    {},
    { barred: [members[2]] },
    { class: { name: 'A', members: members.slice(0, 5) } },
  ])
  const asked = { question: `Matter ${n}?`, ...who }
  if (kind === 'motion')
    return {
      ...asked,
      kind,
      majority:
        n === 3 ? random.pick(majorities.slice(0, 4)) : random.chance(0.7) ? random.pick(majorities) : null,
    }
  if (kind === 'choice') return { ...asked, kind, answers: ['Oslo', 'Rome', 'Bern'] }
  if (kind === 'close')
    return {
      ...asked,
      kind: 'election',
      answers: names,
      election: { method: 'approval', seats: 1 + random.below(2), by: 'heads' },
    }
  const method = random.pick(kind === 'ranked' ? rankedMethods : ['single', 'limited', 'approval', 'each'])
  const by = random.pick(['heads', 'shares'])
  const election = { method, seats: method === 'single' ? 1 : 1 + random.below(2) }
  const counted = ['single', 'each'].includes(method)
    ? { election, majority: { base: 'decided', ...half, tie: random.pick(['lot', 'fails']), by } }
    : { election: { ...election, by } }
  return { ...asked, kind: 'election', answers: names, ...counted }
}

function drawChoice(random: Random, { kind, election }) {
  if (kind !== 'election') return random.pick(kind === 'motion' ? [0, 0, 0, 1, 1, 1, 2] : [0, 1, 2])
  const { method, seats } = election
  if (method === 'each') return names.map(() => random.pick([1, 1, 0, -1]))
  const marks = names.map(() => 0)
  const left = [...names.keys()]
  const most = method === 'single' || method === 'limited' ? seats : names.length
  for (
    let n = 1, count = random.chance(0.1) ? 0 : method === 'borda' ? most : 1 + random.below(most);
    n <= count;
    n++
  )
    marks[left.splice(random.below(left.length), 1)[0]] = rankedMethods.includes(method) ? n : 1
  return marks
}

const total = (numbers: number[]) => numbers.reduce((sum, one) => sum + one, 0)
const reaches = (yes, of, { need: [part, whole], atLeast }) =>
  of > 0 && (atLeast ? yes * whole >= of * part : yes * whole > of * part)

class Model {
  readonly random: Random
  readonly seen: Set<string>
  /** Each member's weight. The first is the chair. */
  readonly roll: Map<number, number>
  /** The chair, if the rules give them only a casting vote. */
  readonly presiding: number | null
  readonly terms
  readonly questions
  /** For each question, by member. */
  readonly stored: Map<number, { choice; way }>[]
  readonly incidents: string[] = []
  vote!: LongVote
  days = 8
  isCalledOff = false
  /** Its officer presses "Count now" as soon as that is offered. */
  readonly isUrgent: boolean
  /** It is called off while it waits for its opening. */
  readonly neverOpens: boolean
  /** Each of its papers puts off an early end by a day. */
  readonly defersEnd: boolean
  /** For each member, the first request of theirs that was taken. */
  readonly firstSent = new Map<number, { item; choice }[]>()

  constructor(random: Random, place: number, members: number[], seen: Set<string>) {
    this.random = random
    this.seen = seen
    this.roll = new Map(members.map((member, n) => [member, weights[n]]))
    this.presiding = place % 5 < 2 ? members[0] : null
    const endsWhenDecided = place % 4 === 3 && place < votesEach
    this.neverOpens = place % 10 === 9
    this.defersEnd = endsWhenDecided && place % 8 === 3 && !this.neverOpens
    this.isUrgent = place >= votesEach
    const isFinal = this.isUrgent || endsWhenDecided || random.chance(0.4)
    this.terms = {
      ...{ isFinal, endsWhenDecided, turnout: random.pick(turnouts), majority: random.pick(majorities) },
      ...(this.isUrgent && { showsTotals: place % 3 !== 0 }),
      ...(endsWhenDecided && place % 8 === 7 && { endsWhenDecided: false, endsWhenAllVoted: true }),
      names: place % 3 === 0 ? 'totals' : 'shown',
      ...(place % 2 === 0 && { holdDays: 3 }),
      ...(place % 3 === 1 && { oneOffice: true }),
    }
    const usual = this.isUrgent ? ['motion'] : [...kinds, 'close']
    const asked = endsWhenDecided ? [random.pick(kinds)] : usual
    this.questions = asked.map((kind, n) => drawQuestion(random, n + 1, kind, members))
    if (place % 3 !== 1) for (const { election } of this.questions) if (election) election.openTie = true
    this.stored = this.questions.map(() => new Map())
  }

  electors(question): number[] {
    const { barred = [], class: only } = question
    return [...this.roll.keys()].filter(
      (one) => one !== this.presiding && !barred.includes(one) && only?.members.includes(one) !== false,
    )
  }

  mayAnswer(question, member: number): boolean {
    if (member !== this.presiding) return this.electors(question).includes(member)
    const { tie } = question.majority ?? this.terms.majority
    return this.terms.names === 'shown' && question.kind === 'motion' && tie === 'chair'
  }

  /** The answers to question `n`, without a casting vote. */
  counted(n: number): [number, number][] {
    return [...this.stored[n]].flatMap(([member, { choice }]) =>
      member === this.presiding ? [] : [[member, choice]],
    )
  }

  /** Returns whether it was taken. Only a vote that is called off, or ends when it is decided, may be over. */
  async send(node: Association, path: string, name: string, body: object, isDue = true): Promise<boolean> {
    const { status, json, text } = await node.request(
      'POST',
      `${path}/vote.${name}`,
      { 'content-type': 'application/json' },
      body,
    )
    if (this.isCalledOff) assert.equal(json?.code, 'voteOver', `${name}: ${status} ${text}`)
    else if (this.neverOpens && name !== 'calloff') {
      assert.equal(json?.code, 'notOpenYet', `${name}: ${status} ${text}`)
      return false
    }
    const mayHaveEnded =
      this.isCalledOff || ((this.terms.endsWhenDecided || this.terms.endsWhenAllVoted) && !this.defersEnd)
    if (json?.code === 'voteOver' && mayHaveEnded) return false
    assert.ok(isDue ? status === 200 : status >= 400 && status < 500, `${name}: ${status} ${text}`)
    if (!isDue) this.seen.add(json.code)
    return isDue
  }

  async answer(
    node: Association,
    member = this.random.pick([...this.roll.keys()]),
    way = this.random.chance(0.25) ? 'paper' : 'online',
  ): Promise<void> {
    const { random } = this
    const choices = this.questions.map((question, n) => {
      const isTried = this.mayAnswer(question, member) ? random.chance(0.85) : random.chance(0.1)
      const before = this.stored[n].get(member)?.choice
      // Whoever joins the side that is behind makes a tie likely.
      const others = this.counted(n).flatMap(([one, choice]) => (one === member ? [] : [choice]))
      const lead = total(others.map((choice) => [1, -1, 0][choice]))
      if (isTried && n === 2 && before === undefined)
        return lead > 0 ? 1 : lead < 0 || others.length === 0 ? 0 : 2
      // Three who stand as a team are tied for fewer seats.
      if (isTried && n === kinds.length) return before ?? [1, 1, 1, random.below(2)]
      return !isTried
        ? null
        : before !== undefined && random.chance(0.6)
          ? before
          : drawChoice(random, question)
    })
    const sent = answersOf(choices).map(({ item, choice }) => ({
      n: item - 1,
      choice,
      before: this.stored[item - 1].get(member),
    }))
    if (sent.length === 0) return
    const changed = sent.filter(({ choice, before }) => !this.isRepeat(before?.choice, choice))
    const isDue =
      sent.every(({ n }) => this.mayAnswer(this.questions[n], member)) &&
      (way === 'paper'
        ? sent.every(({ before }) => before?.way !== 'online')
        : !this.terms.isFinal || changed.every(({ before }) => !before))
    const answers = answersOf(choices)
    // A final vote is refused if it was marked on a ballot with other withdrawals.
    if (way === 'online' && this.terms.isFinal && changed.length > 0) {
      const stale = { answers, changedAt: '2020-01-01T00:00:00.000Z' }
      await this.send(node, await this.vote.pathOf(member), 'answers', stale, false)
    }
    const isTaken =
      way === 'paper'
        ? await this.send(
            node,
            this.vote.officers,
            'paper',
            { member, answers, receivedOn: inHours(-24).slice(0, 10), defersEnd: this.defersEnd },
            isDue,
          )
        : await this.send(node, await this.vote.pathOf(member), 'answers', { answers }, isDue)
    const offPaper = sent.filter(({ before }) => way === 'online' && before?.way === 'paper')
    if (!isTaken || changed.length + offPaper.length === 0) return
    if (offPaper.length > 0) this.incidents.push('paperReplaced')
    for (const { n, choice } of [...changed, ...offPaper]) this.stored[n].set(member, { choice, way })
    if (changed.some(({ before }) => before)) this.seen.add('changed')
    if (way === 'paper') this.incidents.push('paper')
    else if (!this.firstSent.has(member)) this.firstSent.set(member, answers)
  }

  /** With only the totals, the server must not show that it has been sent the same choice again. */
  isRepeat(stored: unknown, choice: unknown): boolean {
    return this.terms.names === 'shown' && isDeepStrictEqual(stored, choice)
  }

  /** Copies of old requests arrive, and change nothing. */
  async repeat(node: Association): Promise<void> {
    for (const [member, sent] of this.firstSent) {
      const isDue = sent.every(({ item, choice }) =>
        this.isRepeat(this.stored[item - 1].get(member)?.choice, choice),
      )
      const answers = sent.map((one) => ({ ...one, replaces: null }))
      await this.send(node, await this.vote.pathOf(member), 'answers', { answers }, isDue)
    }
  }

  async callOff(node: Association): Promise<void> {
    this.isCalledOff = await this.send(node, this.vote.officers, 'calloff', { reason: 'a mistake' })
    if (this.isCalledOff) this.incidents.push('calledOff')
    if (this.neverOpens) await this.vote.begin('over')
  }

  /** Enters a paper for each of these members who has not answered the only question. */
  async enterPapers(node: Association, members: number[]): Promise<void> {
    for (const member of members.filter((one) => this.mayAnswer(this.questions[0], one)))
      while (!this.stored[0].has(member)) await this.answer(node, member, 'paper')
  }

  /** All have voted, but the vote ends only when its last paper is a day old. */
  async endDeferred(node: Association): Promise<void> {
    const { vote } = this
    assert.equal(await vote.phase(), 'open')
    await moveTime(node.db.sql, vote.id)`
      update plenum.long_incident set happened_at = happened_at - interval '24 hours' where meeting_id = ${vote.id}`
    await this.finish(node)
    assert.equal((await vote.minutes()).json.facts.long.ending, 'decided')
    this.seen.add('deferred end')
  }

  /** Asks for the count before each missing answer. `checkDecided` finds an end that came too soon. */
  async countNow(node: Association): Promise<void> {
    const { vote, terms, questions } = this
    for (;;) {
      const missing = [...this.roll.keys()].filter(
        (one) => this.mayAnswer(questions[0], one) && !this.stored[0].has(one),
      )
      const { mayEnd = false } = await vote.desk()
      if (missing.length === 0 || !terms.showsTotals || terms.holdDays)
        assert.equal(mayEnd, missing.length === 0)
      await this.send(node, vote.officers, 'end', {}, mayEnd)
      if (mayEnd) break
      await this.answer(node, this.random.pick(missing))
    }
    await this.send(node, vote.officers, 'end', {}, false)
    this.incidents.push('endedEarly')
  }

  async checkTurnout(): Promise<void> {
    if (this.neverOpens) return
    const voted = new Set(this.stored.flatMap((_, n) => this.counted(n).map(([member]) => member)))
    await assertTurnout(this.vote, voted.size, this.roll.size - (this.presiding === null ? 0 : 1))
  }

  async checkUnopened(): Promise<void> {
    const { phase, results, incidents, turnout } = await this.vote.desk()
    assert.deepEqual(
      [phase, results, turnout.voted, incidents.map(({ type }) => type)],
      ['over', null, 0, ['calledOff']],
    )
    assert.equal((await this.vote.minutes()).status, 404)
    this.seen.add('called off unopened')
  }

  async add(node: Association, member: number): Promise<void> {
    if (this.roll.has(member)) return
    if (!(await this.send(node, this.vote.officers, 'elector', { member, reason: 'forgotten' }))) return
    this.roll.set(member, forgottenWeight)
    this.incidents.push('added')
  }

  async extend(node: Association): Promise<void> {
    const later = `${inHours(24 * ++this.days)}:00Z`
    if (await this.send(node, this.vote.officers, 'extension', { until: later }))
      this.incidents.push('extended')
  }

  /** Counts these choices of members. `carried` and `winner` are null where a tie is left. */
  count(question, cast: [number, number | number[]][]) {
    const { kind, election, class: only } = question
    const majority = question.majority ?? (kind === 'motion' ? this.terms.majority : null)
    const weigh = (by) => (member) => (by === 'shares' ? this.roll.get(member)! : 1)
    const sum = (by, isIn) =>
      total(cast.flatMap(([member, choice]) => (isIn(choice) ? [weigh(by)(member)] : [])))
    const all = (by) => total(this.electors(question).map(weigh(by)))
    const isFor =
      (n, mark = 1) =>
      (choice) =>
        election ? choice[n] === mark : choice === n
    const tallyBy = (by) => (question.answers ?? [0, 1, 2]).map((_, n) => sum(by, isFor(n)))
    const { persons = 0, need, by: measure } = this.terms.turnout ?? {}
    const hasPart = (part, by) => !part || sum(by, () => true) * part[1] >= all(by) * part[0]
    const hasTurnout =
      cast.length >= (only ? Math.min(persons, this.electors(question).length) : persons) &&
      hasPart(need, measure) &&
      hasPart(majority?.quorum, 'heads')
    const by = majority?.by ?? election?.by
    const votes = tallyBy(by)
    const counted = { hasTurnout, tally: tallyBy('heads'), shares: by === 'shares' ? votes : null, majority }
    if (kind === 'choice') {
      const leaders = [0, 1, 2].filter((n) => votes[n] > 0 && votes[n] === Math.max(...votes))
      return { ...counted, winner: hasTurnout && leaders.length === 1 ? leaders[0] : null }
    }
    if (kind === 'motion') {
      const meets = (threshold) => {
        const [yes, no, abstain] = tallyBy(threshold.by)
        const of = { decided: yes + no, cast: yes + no + abstain }[threshold.base] ?? all(threshold.by)
        return reaches(yes, of, threshold)
      }
      const isTie = majority.tie !== 'fails' && votes[0] > 0 && votes[0] === votes[1]
      return {
        ...counted,
        carried: hasTurnout && (isTie ? null : meets(majority) && meets(majority.and ?? majority)),
      }
    }
    const decided = (n) =>
      sum(by, (marks) => (election.method === 'each' ? marks[n] !== 0 : marks.some(Boolean)))
    const enough = [...names.keys()].filter(
      (n) => hasTurnout && (majority ? reaches(votes[n], decided(n), majority) : votes[n] > 0),
    )
    // Somebody is sure of a seat if those with as many votes or more fit into the seats.
    const sure = enough.filter(
      (n) => enough.filter((other) => votes[other] >= votes[n]).length <= election.seats,
    )
    const tied = enough.filter(
      (n) => !sure.includes(n) && enough.filter((other) => votes[other] > votes[n]).length < election.seats,
    )
    return { ...counted, sure, tied }
  }

  checkQuestion(poll, n: number): void {
    const { seen, terms } = this
    const question = this.questions[n]
    const cast = this.counted(n)
    const expected = this.count(question, cast)
    const { outcome, census } = poll.decision
    assert.equal(census.presiding?.member ?? null, this.presiding)
    assert.deepEqual(
      [poll.tally, poll.voters, outcome.electors],
      [expected.tally, cast.length, this.electors(question).length],
    )
    if (expected.shares)
      assert.deepEqual(
        outcome.shares.tally,
        expected.shares.map((one) => String(one / 100)),
      )
    const byMember = (pairs) => pairs.toSorted(([one], [other]) => one - other)
    if (terms.names === 'shown')
      assert.deepEqual(byMember(poll.votes.map(({ id, answer }) => [id, answer])), byMember(cast))
    else
      assert.doesNotMatch(
        JSON.stringify({
          ...poll,
          by: null,
          decision: { ...poll.decision, barred: null, census: { ...poll.decision.census, presiding: null } },
        }),
        /Member/,
      )
    assert.equal(outcome.leastCast?.met !== false && outcome.leastShares?.met !== false, expected.hasTurnout)
    if (outcome.leastShares) seen.add(`turnout in shares: ${outcome.leastShares.met}`)
    if (outcome.leastCast) seen.add(`turnout in heads: ${outcome.leastCast.met}`)
    seen.add(
      `${terms.names}: ${rankedMethods.includes(question.election?.method) ? 'ranked' : question.kind}`,
    )
    if (question.kind === 'choice') return assert.equal(outcome.winner, expected.winner)
    if (question.kind === 'motion') {
      const chairs =
        terms.names === 'shown' ? this.stored[n].get([...this.roll.keys()][0])?.choice : undefined
      if (expected.carried !== null) return assert.equal(outcome.carried, expected.carried)
      seen.add('tie')
      if (expected.majority.tie === 'lot') return assert.equal(outcome.carried, outcome.tiebreak.answer === 0)
      return assert.equal(outcome.carried, chairs === 0 ? true : chairs === 1 ? false : null)
    }
    const { elected, drawn, runOff } = outcome.election
    const { openTie, method } = question.election
    if (openTie) assert.deepEqual([drawn, poll.superseded], [[], []])
    if (openTie && !rankedMethods.includes(method) && expected.tied.length > 0) {
      assert.deepEqual([outcome.tied, runOff.toSorted()], [true, expected.tied])
      seen.add('open tie')
    }
    if (!rankedMethods.includes(question.election.method))
      return assert.deepEqual(elected.filter((one) => !drawn.includes(one)).toSorted(), expected.sure)
    // The second verifier counts the ranks by itself, from these papers.
    const papers = poll.totals?.rankings.flatMap(({ ranks, papers }) => Array(papers).fill(ranks))
    const sorted = (all: unknown[]): string[] => all.map(String).sort()
    if (papers) assert.deepEqual(sorted(papers), sorted(cast.map(([, ranks]) => ranks)))
    if (!openTie) assert.equal(outcome.tied, false)
    if (poll.superseded.length > 0) seen.add('lot in a ranked count')
  }

  /** However the missing members might have voted, the result is the same. */
  checkDecided(question, n: number): void {
    const cast = this.counted(n)
    const missing = this.electors(question).filter((one) => !this.stored[n].has(one))
    const verdict = (votes) => {
      const { carried, winner, sure } = this.count(question, votes)
      return [carried, winner, sure]
    }
    for (let round = 0; round < 200; round++) {
      const more = missing
        .filter(() => this.random.chance(0.8))
        .map((one) => [one, drawChoice(this.random, question)])
      assert.deepEqual(verdict([...cast, ...more]), verdict(cast))
    }
    this.seen.add('ended when decided')
  }

  /** With one office each, a winner who has not declined is seated exactly if they hold no earlier office. */
  async checkOffices(): Promise<void> {
    if (!this.terms.oneOffice) return
    const seated: string[] = []
    for (const { outcome, passings = [] } of (await this.vote.desk()).results!) {
      const holders = holdersOf(names, outcome, passings)
      assert.deepEqual(
        holders.filter((name) => seated.includes(name)),
        [],
      )
      if (passings.every(({ cause }) => cause === 'otherOffice'))
        for (const name of holdersOf(names, outcome)) {
          assert.equal(holders.includes(name), !seated.includes(name))
        }
      if (passings.some(({ cause }) => cause === 'otherOffice')) this.seen.add('one office')
      seated.push(...holders)
    }
  }

  /** Passes over winners, and takes some of that back. Nobody else may lose a seat. Both verifiers check the successors. */
  async changeSeats(node: Association): Promise<void> {
    const { random, vote } = this
    const { results, phase } = await vote.desk()
    await this.checkOffices()
    for (const { item, outcome } of results!.filter((one) => one.outcome.election)) {
      const before = holdersOf(names, outcome, (await vote.desk()).results![item - 1].passings)
      if (before.length === 0) continue
      const sent = { item, name: random.pick(before), cause: 'declined', reason: 'no time' }
      const change = async (route: string, type: string): Promise<string[]> => {
        await this.send(node, vote.officers, route, sent)
        if (phase === 'counted') this.incidents.push(type)
        await this.checkOffices()
        return holdersOf(names, outcome, (await vote.desk()).results![item - 1].passings)
      }
      const after = await change('passover', 'passedOver')
      // Until the announcement, a method that counts again finds all successors afresh.
      const isRecounted = ['schulze', 'scottish', 'meek'].includes(this.questions[item - 1].election.method)
      const safe = isRecounted && phase === 'counted' ? [sent.name, ...holdersOf(names, outcome)] : before
      assert.deepEqual(
        before.filter((name) => safe.includes(name) && !after.includes(name)),
        [sent.name],
      )
      assert.ok(after.length <= this.questions[item - 1].election.seats)
      if (random.chance(0.3)) assert.deepEqual(await change('reinstate', 'reinstated'), before)
    }
  }

  /** A tie that was left open goes to the same voters again, with only the tied names and the free seats. */
  async checkRunOff(node: Association): Promise<void> {
    const question = this.questions[kinds.length]
    if (!question?.election.openTie) return
    const { status, json } = await node.call('POST', `/meetings/${this.vote.id}/runoff`, {})
    if (this.isCalledOff) return assert.equal(json.error, 'noRunOff')
    const { tied } = this.count(question, this.counted(kinds.length))
    if (tied.length === 0) return
    assert.equal(status, 200)
    const next = new LongVote(node, json.id, (await node.ok('POST', `/meetings/${json.id}/pass`)).path)
    const { questions } = await next.desk('release', {})
    const { item, answers, election } = questions.at(-1)!
    assert.deepEqual([answers, election.seats], [tied.map((n) => names[n]), question.election.seats])
    const winners = [...tied.keys()].slice(-election.seats)
    const choice = tied.map((_, n) => Number(winners.includes(n)))
    const electors = this.electors(question)
    for (const member of electors)
      await this.send(node, await next.pathOf(member), 'answers', { answers: [{ item, choice }] })
    await next.timeUp()
    await next.reaches(this.terms.holdDays ? 'counted' : 'over')
    const { outcome } = (await next.desk()).results!.at(-1)!
    assert.deepEqual([outcome.electors, outcome.election.elected], [electors.length, winners])
    this.seen.add('run-off')
  }

  async finish(node: Association): Promise<void> {
    if (this.terms.holdDays && !this.isCalledOff) {
      await this.vote.reaches('counted')
      this.incidents.push('counted')
      await this.changeSeats(node)
      assert.equal((await this.vote.as([...this.roll.keys()][1], 'json')).json.results, null)
      await this.send(node, this.vote.officers, 'announce', {})
      this.incidents.push('announced')
    }
    await this.vote.reaches('over')
    if (!this.neverOpens) await this.changeSeats(node)
  }

  async check(): Promise<void> {
    if (this.neverOpens) return await this.checkUnopened()
    await this.checkTurnout()
    const { json: minutes } = await this.vote.minutes()
    const { status, texts } = await verifyBoth(minutes)
    assert.equal(status, 0, texts.join('\n'))
    const { polls, long, entitled, finished } = minutes.facts
    assert.ok(finished)
    assert.deepEqual([polls.length, entitled], [this.questions.length, this.roll.size])
    assert.deepEqual(
      long.incidents
        .filter(({ cause, isRedone }) => cause !== 'otherOffice' && !isRedone)
        .map(({ type }) => type),
      this.incidents,
    )
    assert.equal(
      long.voted.members,
      new Set(this.stored.flatMap((_, n) => this.counted(n).map(([member]) => member))).size,
    )
    for (const type of this.incidents) this.seen.add(type)
    if (this.isCalledOff) {
      for (const { tally, votes, decision } of polls)
        assert.deepEqual([tally, votes ?? [], decision.outcome], [null, [], null])
      return assert.deepEqual((await this.vote.desk()).results, [])
    }
    polls.forEach((poll, n) => this.checkQuestion(poll, n))
    if (long.ending === 'decided') this.questions.forEach((question, n) => this.checkDecided(question, n))
    const { results } = await this.vote.desk()
    assert.deepEqual(
      results?.map(({ outcome }) => outcome),
      polls.map(({ decision }) => decision.outcome),
    )
  }
}

async function play(t, nodeCount: number): Promise<void> {
  const flags = nodeCount > 1 ? ['-bus', 'postgres'] : []
  const club = await openAssociation(t, flags)
  const nodes = [club]
  while (nodes.length < nodeCount) {
    const node = new Association(club.db, `http://127.0.0.1:${await freePort()}`, club.link)
    await node.start(flags)
    t.after(() => node.plenum.kill())
    nodes.push(node)
  }
  const members = await club.addMembers(
    weights.map((weight, n) => ({ name: `Member ${n}`, weight: String(weight / 100) })),
  )
  const seen = new Set<string>()
  const models = Array.from(
    { length: votesEach + urgentVotes },
    (_, n) => new Model(new Random(seed * 1000 + nodeCount * 200 + n), n, members, seen),
  )
  for (const model of models) {
    const questions = model.questions.map((draft) => ({ item: null, text: '', draft }))
    model.vote = await makeLongVote(club, {
      chair: members[0],
      questions,
      terms: model.terms,
      rules: { ...houseRules, castingVoteOnly: model.presiding !== null },
      phase: model.neverOpens ? 'waiting' : 'open',
    })
    if (model.defersEnd) await model.enterPapers(club, [members[1]])
  }
  const [forgotten] = await club.addMembers([{ name: 'Member 8', weight: String(forgottenWeight / 100) }])
  const each = (work) =>
    Promise.all(
      models.map((model, n) =>
        work(model).catch((cause) => {
          throw new Error(`vote ${n} went wrong: ${JSON.stringify([model.terms, model.questions])}`, {
            cause,
          })
        }),
      ),
    )
  for (let round = 1; round <= rounds; round++) {
    await each(async (model: Model) => {
      const { random } = model
      for (let step = 0; step < (model.isUrgent ? 1 : 5); step++) await model.answer(random.pick(nodes))
      if (!model.terms.isFinal) await model.send(club, model.vote.officers, 'end', {}, false)
      if (random.chance(0.2)) await model.add(random.pick(nodes), forgotten)
      if (random.chance(0.15)) await model.extend(random.pick(nodes))
    })
    for (const model of models) await model.checkTurnout()
    if (round !== 2) continue
    for (const [n, model] of models.entries())
      if ((n % 9 === 8 && !model.isUrgent) || model.neverOpens) await model.callOff(nodes.at(-1)!)
    await club.plenum.kill()
    await club.start(flags)
  }
  await each((model: Model) => model.repeat(model.random.pick(nodes)))
  for (const model of models) if (model.isUrgent) await model.countNow(model.random.pick(nodes))
  const deferred = models.filter(({ defersEnd, isCalledOff }) => defersEnd && !isCalledOff)
  for (const model of deferred) await model.enterPapers(club, [...model.roll.keys()])
  const others = models.filter((model) => !deferred.includes(model))
  // The clock looks at new answers before their time is up.
  const news = () => club.db.sql`select from plenum.long_vote where has_news`
  await until('the clock has seen all answers', async () => (await news()).length <= deferred.length)
  await Promise.all(others.filter(({ isUrgent }) => !isUrgent).map(({ vote }) => vote.timeUp()))
  for (const model of others) await model.finish(model.random.pick(nodes))
  for (const model of deferred) await model.endDeferred(club)
  await each((model: Model) => model.check())
  await each((model: Model) => model.checkRunOff(club))
  t.diagnostic([...seen].sort().join('; '))
  const expected = [
    ...['deferred end', 'called off unopened', 'endedEarly', 'tooEarlyToCount'],
    ...['added', 'changed', 'extended', 'paper', 'voteFinal', 'votedOtherWay', 'barredFromQuestion', 'tie'],
    ...['questionChanged', 'calledOff', 'overtaken', 'announced', 'passedOver', 'open tie', 'run-off'],
    'one office',
    ...['shown', 'totals'].flatMap((names) =>
      ['motion', 'choice', 'election', 'ranked'].map((kind) => `${names}: ${kind}`),
    ),
  ]
  assert.deepEqual(
    expected.filter((one) => !seen.has(one)),
    [],
  )
}

test('whatever its terms and accidents, a long vote counts each confirmed answer once', (t) => play(t, 1))
test('so it does with its requests spread over two nodes', (t) => play(t, 2))
