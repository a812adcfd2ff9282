import { houseRules } from './assembly.ts'
import { PureMeeting } from './pure-meeting.ts'
import { Random } from './random.ts'
import { attendeeOf } from './view.ts'

const chair = 1
const guest = 20
const shares = ['1', '1', '2', '3', '0.5', '12.25', '0', '0.000001']
const elections = ['single', 'limited', 'approval', 'each', 'scottish', 'schulze', 'meek', 'borda']
const bases = ['decided', 'decided', 'cast', 'present', 'entitled']

/**
 * An assembly that follows from a seed: rules, shares, proxies, check-ins and five questions of any kind, with people
 * coming and going. It acts only on what it has done and been told.
 */
export class SeededAssembly {
  readonly meeting: PureMeeting
  readonly members: number[]
  readonly here = new Set<number>()
  readonly ways = new Map<number, string>()
  readonly banned = new Set<number>()
  readonly random: Random
  /** Whether some vote on paper, somebody who is no member may hold proxies, and the rules count shares. */
  readonly has: { paper: boolean; guest: boolean; shares: boolean }
  /** Whether each member has one share or two, so that secret elections give out several papers. */
  readonly hasFewVotesEach: boolean
  /** The running question, as the chair sees it. */
  poll
  /** The secret papers that were drawn, and are not in the urn yet. */
  #drawn: number[] = []

  constructor(seed: number, hasFewVotesEach = false) {
    this.hasFewVotesEach = hasFewVotesEach
    const random = (this.random = new Random(seed))
    this.has = {
      paper: random.chance(0.5),
      guest: random.chance(0.2),
      shares: random.chance(0.5) || hasFewVotesEach,
    }
    this.members = Array.from({ length: random.pick([4, 7, 9, 14]) }, (_, n) => n + 1)
    const same = random.chance(0.4) ? random.pick(['1', '2.5']) : null
    this.meeting = new PureMeeting(
      this.members.map((one) => {
        const weight = hasFewVotesEach
          ? random.pick(['1', '1', '2'])
          : this.has.shares
            ? (same ?? random.pick(shares))
            : '1'
        return [one, attendeeOf(one).name, false, weight]
      }),
    )
  }

  play(): this {
    const { meeting, random, has, members } = this
    for (const one of [...members, ...(has.guest ? [guest] : [])])
      if (one === chair || one === guest || random.chance(0.8)) this.come(one)
    const mandates = {
      ...{ ...houseRules.mandates, perHolder: random.pick([1, 2, null]), guests: has.guest },
      presence: random.pick(['suspends', 'suspends', 'revokes']),
    }
    const rules = {
      ...{ ...houseRules, mandates, secretVotes: true, latecomersVote: random.chance(0.8) },
      majorities: { ...houseRules.majorities, other: this.#majority(has.shares) },
      elections: { method: 'single', order: 'name', showAll: random.chance(0.8) },
      ...this.moreRules(),
    }
    meeting.ask(chair, { type: 'rules', rules })
    meeting.ask(chair, { type: 'open' })
    if (has.paper && members.length > 10) for (const one of members.slice(-6)) this.checkIn(one, 'paper')
    for (let number = 1; number <= 5; number++) {
      this.poll = null
      for (let n = 0; n < 4; n++) this.stir()
      this.#hold(number)
    }
    return this
  }

  come(one: number): void {
    if (this.banned.has(one)) return
    this.meeting.come(one)
    this.here.add(one)
  }

  go(one: number, how: 'left' | 'lost'): void {
    this.here.delete(one)
    this.meeting.go(one, how)
  }

  ban(one: number): void {
    this.meeting.ask(chair, { type: 'kick', user: one, canrejoin: false })
    this.here.delete(one)
    this.banned.add(one)
  }

  checkIn(user: number, way: string | null, fewAgree = false): void {
    if (this.meeting.ask(chair, { type: 'checkin', user, way, ...(fewAgree && { fewAgree }) }) !== 'done')
      return
    if (way) this.ways.set(user, way)
    else this.ways.delete(user)
  }

  changeProxy(principal: number): void {
    const { random, has, members } = this
    const holder = has.guest && random.chance(0.4) ? guest : random.pick([...members, null])
    this.meeting.ask(chair, { type: 'mandate', principal, holder })
  }

  /**
   * Something happens to somebody. This leaves out what release 0.2.0 decided wrongly: who is checked in neither leaves
   * nor is banned, no connection is lost in a vote beside paper, and nothing happens beside secret or counted papers.
   */
  stir(isCounted = false): void {
    const { random, has, poll } = this
    if (isCounted ? has.paper || poll.manner : has.paper && poll?.mode === 'secret') return
    const one = random.pick(this.members.slice(1))
    const what = random.below(20)
    if (what < 7) this.changeProxy(one)
    else if (what < 11) this.checkIn(one, random.pick(['device', null, has.paper ? 'paper' : null]))
    else if (what === 11) this.meeting.reload()
    else if (!this.here.has(one)) this.come(one)
    else if (what < 16 && !(has.paper && poll)) this.go(one, 'lost')
    else if (this.ways.has(one)) return
    else if (what < 19) this.go(one, 'left')
    else this.ban(one)
  }

  /** Whether so few vote on paper or online that nothing secret is asked. */
  isTooSmall(terms): boolean {
    const onPaper = Array.from(this.ways.values()).filter((way) => way === 'paper').length
    if (terms.manner === 'paper') return this.here.size < 8
    return terms.mode === 'secret' && onPaper > 0 && onPaper < 6
  }

  /** Rules that the release did not have. */
  moreRules(): object {
    return {}
  }

  /** Adds terms that the release did not have. */
  addTerms(_terms): void {}

  /** Called after each step of a question. */
  check(): void {
    this.meeting.look()
  }

  /** Called when a question is over. */
  checkResult(_result): void {}

  /** A member casts a vote or draws its paper, on their own page or at the `booth` with this key. */
  use(by: number, member: number, vote: unknown, booth?: string): string {
    const { id: poll, question, mode } = this.poll
    if (mode !== 'secret')
      return this.meeting.ask(by, { type: 'vote', poll, question, for: member, vote }, booth)
    const offered = booth
      ? this.meeting.told('booth', 'visit')?.toDraw
      : this.meeting.told(by, 'votes')?.votes
    const { papers = 1 } = offered?.find((one) => one.for === member) ?? {}
    const [blinded, ...more] = Array(papers).fill('Q'.repeat(342))
    const answer = this.meeting.ask(
      by,
      {
        type: 'paper',
        poll,
        for: member,
        blinded,
        ...(papers > 1 && { more }),
      },
      booth,
    )
    if (answer === 'done' && !this.#drawn.includes(member)) this.#drawn.push(...Array(papers).fill(member))
    return answer
  }

  /** The chair enters the hall's count. */
  enter(count: object): string {
    return this.meeting.ask(chair, { type: 'papercount', poll: this.poll.id, ...count })
  }

  confirm(version: number): string {
    return this.meeting.ask(chair, { type: 'confirmcount', poll: this.poll.id, version })
  }

  get isOver(): boolean {
    return this.meeting.told('everyone', 'pollend')?.id === this.poll.id
  }

  #majority(byShares: boolean) {
    const { random } = this
    const threshold = () => ({
      ...{ base: random.pick(bases), atLeast: random.chance(0.3) },
      need: random.pick([
        [1, 2],
        [1, 2],
        [1, 2],
        [2, 3],
        [1, 3],
      ]),
    })
    return {
      ...{ ...threshold(), tie: random.pick(['chair', 'lot', 'fails']) },
      ...(byShares && random.chance(0.7) && { by: 'shares' }),
      ...(random.chance(0.3) && {
        and: { ...threshold(), ...(byShares && random.chance(0.6) && { by: 'shares' }) },
      }),
      ...(random.chance(0.15) && { minimum: { need: [1, 4], atLeast: true } }),
    }
  }

  #terms() {
    const { random, has } = this
    const kind = random.pick(['plain', 'motion', 'motion', 'motion', 'choice', 'election', 'election'])
    if (kind === 'plain') return { answers: ['A', 'B', 'C'] }
    const manner = random.chance(0.15)
      ? random.pick(['hands', 'paper', kind === 'motion' ? 'assent' : 'hands'])
      : null
    const mode = random.pick(['named', 'secret', has.guest ? 'named' : 'hidden'])
    const terms = {
      ...{ kind, anyway: true, ...(manner ? { manner } : { mode }) },
      barred: random.chance(0.25) ? [random.pick(this.members)] : [],
      ...(kind !== 'motion' && { answers: ['A', 'B', 'C'] }),
    }
    if (kind !== 'election')
      return { ...terms, majority: random.chance(0.8) ? this.#majority(has.shares) : null }
    const method = random.pick(elections)
    const { and: _, ...majority } = this.#majority(false)
    return {
      ...terms,
      election: { method, seats: method === 'single' ? 1 : 1 + random.below(2) },
      majority: elections.indexOf(method) < 4 && random.chance(0.5) ? majority : null,
    }
  }

  choice() {
    const { random, poll } = this
    const { method, seats } = poll.election ?? {}
    if (!method) return random.pick([0, 0, 1, 1, 2])
    if (method === 'each') return [0, 1, 2].map(() => random.pick([1, 1, -1, 0]))
    const first = random.below(3)
    const most = { single: 1, limited: seats }[method] ?? 3
    const marked = random.chance(0.1) ? 0 : method === 'borda' ? most : 1 + random.below(most)
    const ranks = [0, 1, 2].map((name) => ((name + first) % 3) + 1).map((rank) => (rank <= marked ? rank : 0))
    return elections.indexOf(method) < 4 ? ranks.map((rank) => Math.sign(rank)) : ranks
  }

  #hold(number: number): void {
    const { meeting, random } = this
    const terms = this.#terms()
    this.addTerms(terms)
    if (this.isTooSmall(terms)) return
    if (meeting.ask(chair, { type: 'newpoll', question: `Q${number}`, minutes: 30, ...terms }) !== 'done')
      return
    this.poll = meeting.told('admins', 'poll')
    this.#drawn = []
    const { id: poll, mode, manner } = this.poll
    const rounds = (count: number, isCounted: boolean): void => {
      for (let n = 0; n < count && !this.isOver; n++) {
        if (random.chance(0.3)) this.stir(isCounted)
        else this.#act(random.pick([...this.here]))
        this.check()
      }
    }
    rounds(10, false)
    if (manner === 'assent')
      meeting.ask(random.chance(0.8) ? chair : random.pick([...this.here]), {
        type: random.pick(['adopt', 'adopt', 'object']),
        poll,
      })
    else if (this.#enterCount()) {
      rounds(3, true)
      if (random.chance(0.2)) meeting.wait(31 * 60_000)
      rounds(1, true)
      for (
        let n = 0;
        n < 2 && this.confirm(meeting.told('admins', 'papercount').entered?.version ?? 1) !== 'done';
        n++
      )
        this.#enterCount()
    }
    rounds(4, true)
    for (const one of this.here) if (!this.isOver && random.chance(0.9)) this.#act(one)
    if (mode === 'secret' && !this.isOver) this.#castBallots()
    if (!this.isOver && random.chance(0.8)) meeting.ask(chair, { type: 'endpoll', poll })
    if (!this.isOver) meeting.wait(31 * 60_000)
    if (!this.isOver) meeting.ask(chair, { type: 'abortpoll', poll })
    this.checkResult(meeting.told('everyone', 'pollend'))
    for (let n = 0; n < 3; n++) {
      const { outcome, majority } = meeting.told('everyone', 'pollend')
      if (!outcome?.tied || outcome.tiebreak) return
      const answer = outcome.election?.runOff[0] ?? random.below(2)
      meeting.ask(chair, { type: 'tiebreak', poll, answer, by: outcome.election ? 'lot' : majority.tie })
    }
  }

  /** A member uses the votes that they are offered, and sometimes tries another. */
  #act(one: number): void {
    const { meeting, random, poll } = this
    const told = meeting.told(one, 'votes')
    const offered = told?.poll === poll.id ? told.votes : [{ for: one, state: 'open' }]
    for (const vote of offered)
      if (!this.isOver && (vote.state === 'open' || random.chance(0.3)))
        this.use(one, vote.for, this.choice())
    if (!this.isOver && random.chance(0.2)) this.use(one, random.pick(this.members), this.choice())
  }

  #enterCount(): boolean {
    const told = this.meeting.told('admins', 'papercount')
    if (told?.poll !== this.poll.id || this.isOver) return false
    const papers = Array.from({ length: told.size }, () => this.choice())
    const votes = told.voters
      .map(({ member }, n) => ({ member, answer: papers[n] }))
      .slice(this.random.below(2))
    const marking = (mark: number): number[] =>
      [0, 1, 2].map(
        (n) =>
          papers.filter((paper) => (Array.isArray(paper) ? paper[n] === mark : paper === n && mark === 1))
            .length,
      )
    const blank = papers.filter((paper) => String(paper) === '0,0,0').length
    const against = this.poll.election?.method === 'each' && { against: marking(-1) }
    const totals = { papers: papers.length, tally: marking(1), ...against, blank }
    this.enter({ [told.form]: { votes, totals, rankings: papers }[told.form] })
    return true
  }

  #castBallots(): void {
    const { meeting, random, poll } = this
    meeting.ask(chair, { type: 'openurn', poll: poll.id })
    for (const n of this.#drawn.keys()) {
      if (random.chance(0.1)) this.stir(true)
      if (random.chance(0.05)) continue
      const choice = !poll.election && random.chance(0.1) ? null : this.choice()
      this.cast({ hash: `hash ${n}`, digest: `digest ${n}`, body: '', choice })
    }
  }

  cast(ballot): string {
    const [answer] = this.meeting.run({ type: 'cast', poll: this.poll.id, ballots: [ballot] })
    return answer.results[0]
  }
}
