// Plays what can happen during a long vote, in a seeded order. Each confirmed answer has to be counted for its question,
// or else the minutes say why not and its member is mailed. The model knows nothing of the server's code.
import assert from 'node:assert/strict'
import { createHash } from 'node:crypto'
import { test } from 'node:test'
import { freePort } from '../../../demo/port.ts'
import { Association, openAssociation } from '../../support/association.ts'
import { Electorate, makeElection, tellersOf } from '../../support/election.ts'
import { isLong } from '../../support/long-form.ts'
import { answersOf, election, inHours, LongVote, makeLongVote, motion } from '../../support/long-vote.ts'
import { openMailServer, trustingMail } from '../../support/mail-server.ts'
import { enterPost, totals } from '../../support/postal.ts'
import { Random, seed } from '../../support/random.ts'
import { backUp, confirmReal, restore } from '../../support/restore.ts'
import { until } from '../../support/until.ts'
import { verifyBoth } from '../../support/verifiers.ts'
import { assertTurnout } from '../../support/turnout.ts'

const votesEach = isLong ? 36 : 6
const candidates = ['Ann', 'Bo', 'Cy']
const reason = 'It was a slip'
const acts = [
  'answer',
  'answer',
  'answer',
  'paper',
  'takeBack',
  'listing',
  'withdrawal',
  'notice',
  'file',
  'extend',
]

/** The incidents that explain an answer which is not counted, each with words of its mail. */
const excuses = {
  restored: /restored from a backup/,
  struck: /off the voting list.*not counted/s,
  paperTakenBack: /took back the paper/,
  withdrew: /withdrew from/,
  calledOff: /has been called off/,
}

class Model {
  /** All that a restore takes back. An answer has a `side` of the motion and a `name` of the election. */
  state = {
    answers: new Map(),
    struck: new Set(),
    withdrawn: new Set(),
    files: [],
    incidents: [],
    isHeld: false,
  }
  /** Members whose confirmed answer is not counted, each with the excuse. */
  readonly owed: (number | string)[][] = []
  readonly random: Random
  readonly title: string
  readonly names: string
  readonly nodes: Association[]
  readonly members: number[]
  vote!: LongVote
  serial = 0
  group = 0
  tellers?: Electorate
  /** What the tellers' laptops remember, and what their phones do. */
  readonly devices = [new Map(), new Map()]
  readonly hasTellers: boolean

  constructor(place: number, nodes: Association[], members: number[]) {
    this.random = new Random(seed * 1000 + nodes.length * 100 + place)
    this.title = `Vote ${place}`
    this.names = ['shown', 'totals', 'secret'][place % 3]
    this.hasTellers = place % 6 === 2
    this.nodes = nodes
    this.members = members
  }

  async open(): Promise<void> {
    this.group = (await this.nodes[0].ok('POST', '/groups', { name: this.title, members: this.members })).id
    const options = {
      chair: this.members[0],
      meeting: { title: this.title, group: this.group },
      terms: { names: this.names, byPost: this.hasTellers },
      questions: [motion('Buy a boat?'), election('Treasurer', candidates)],
    }
    const [club] = this.nodes
    if (this.hasTellers) await this.openWithTellers(options)
    else
      this.vote =
        this.names === 'secret' ? (await makeElection(club, options)).vote : await makeLongVote(club, options)
    await this.vote.pathOf(this.members[0])
  }

  /** Two tellers sign on their laptops. After a correction all sign on their phones. */
  async openWithTellers(options): Promise<void> {
    const ids = this.members.slice(1, 4)
    const tellers = await makeElection(this.nodes[0], { ...options, keys: tellersOf(ids), signs: true })
    this.tellers = tellers
    this.vote = tellers.vote
    tellers.kept = this.devices[0]
    await tellers.step(...ids, ...ids, ...ids, ids[0], ids[1])
    await this.act('plan', { ...(await this.vote.desk()).plan, text: 'Corrected' }, 'newSetup')
    tellers.kept = this.devices[1]
    await tellers.takeTurns(...ids)
    await this.vote.reaches('open')
    // The opening finds that the text is not the one that was released.
    this.state.incidents.push('changed')
  }

  /** Everybody has sent an envelope. Only those of members without an online ballot are opened. */
  async countPost(): Promise<void> {
    const { answers, struck, incidents } = this.state
    const listed = this.members.filter((one) => !struck.has(one))
    const papers = listed.flatMap((member) => (answers.has(member) ? [] : { member, ...this.draw(member) }))
    const countOf = (field) => totals([0, 1, 2].map((n) => papers.filter((one) => one[field] === n).length))
    const version = await enterPost(this.served, listed, countOf('side'), countOf('name'))
    incidents.push('awaitsPost', 'postEntered')
    await this.act('postconfirm', { version }, 'postCounted')
    for (const paper of papers) answers.set(paper.member, paper)
  }

  /** The count begins on a laptop. Each further step is taken on either device. */
  async countWith(tellers: Electorate): Promise<void> {
    await tellers.reaches('decrypting')
    const pair = [this.members[1], this.random.pick(this.members.slice(2, 4))]
    for (const [n, member] of [...pair, ...pair].entries()) {
      tellers.kept = n === 0 ? this.devices[0] : this.random.pick(this.devices)
      await tellers.step(member)
    }
  }

  /** The vote as one of the nodes serves it. */
  get served(): LongVote {
    const { id, officers, keys } = this.vote
    return Object.assign(new LongVote(this.random.pick(this.nodes), id, officers), { keys })
  }

  /** Sends an officer's request, expects this refusal or none, and returns whether it was taken. */
  async act(route: string, body: object, type: string, refusal?: string): Promise<boolean> {
    const { status, json, text } = await this.served.at(this.vote.officers, route, body)
    assert.deepEqual([status === 200, json?.code], [!refusal, refusal], `${route}: ${text}`)
    if (!refusal) this.state.incidents.push(type)
    return !refusal
  }

  /** An answer that differs from the member's stored one. */
  draw(member: number) {
    const side = ((this.state.answers.get(member)?.side ?? this.random.below(3)) + 1) % 3
    const name = this.random.below(3)
    return {
      side,
      name,
      serial: ++this.serial,
      choices: [side, candidates.map((_, n) => Number(n === name))],
    }
  }

  async answer(member = this.random.pick(this.members)): Promise<void> {
    const { answers, struck, incidents } = this.state
    const [drawn, vote] = [this.draw(member), this.served]
    if (struck.has(member)) return assert.equal((await vote.as(member, 'json')).json.you.hasVote, false)
    await (this.names === 'secret' ? new Electorate(vote) : vote).cast(member, ...drawn.choices)
    if (answers.get(member)?.isOnPaper) incidents.push('paperReplaced')
    answers.set(member, drawn)
  }

  refusalOfPaper(member: number): string | undefined {
    const { answers, struck } = this.state
    if (this.names === 'secret') return 'onlyEncrypted'
    if (struck.has(member)) return 'noVote'
    return answers.has(member) && !answers.get(member).isOnPaper ? 'votedOtherWay' : undefined
  }

  async paper(member = this.random.pick(this.members)): Promise<void> {
    const drawn = this.draw(member)
    const body = { member, receivedOn: inHours(-24).slice(0, 10), answers: answersOf(drawn.choices) }
    if (await this.act('paper', body, 'paper', this.refusalOfPaper(member)))
      this.state.answers.set(member, { ...drawn, isOnPaper: true })
  }

  async takeBack(): Promise<void> {
    const { answers } = this.state
    const member =
      [...answers.keys()].find((one) => answers.get(one).isOnPaper) ?? this.random.pick(this.members)
    if (!answers.has(member)) await this.paper(member)
    const body = { member, receivedOn: inHours(-24).slice(0, 10), answers: [], reason }
    if (!(await this.act('paper', body, 'paperTakenBack', this.refusalOfPaper(member)))) return
    answers.delete(member)
    this.owed.push([member, 'paperTakenBack'])
  }

  async listing(): Promise<void> {
    const member = this.random.pick(this.members.slice(1, 4))
    const entitled = this.state.struck.delete(member)
    if (!entitled) this.state.struck.add(member)
    await this.act('elector', { member, entitled, reason }, entitled ? 'putBack' : 'struck')
  }

  /** The vote has opened, so a change of its group must change nothing. */
  async regroup(): Promise<void> {
    const members = this.members.slice((seed + this.serial) % 6)
    await this.nodes[0].ok('PUT', `/groups/${this.group}`, { name: `${this.title}.${this.serial}`, members })
  }

  async withdrawal(): Promise<void> {
    const answer = this.random.below(2)
    const stands = this.state.withdrawn.delete(answer)
    if (!stands) this.state.withdrawn.add(answer)
    await this.act('withdrawal', { item: 2, answer, stands, reason }, stands ? 'standsAgain' : 'withdrew')
  }

  async notice(): Promise<void> {
    await this.act('notice', { text: `Typo ${++this.serial}` }, 'notice')
  }

  /** Adds a paper, and then tries to swap it. */
  async file(): Promise<void> {
    const [[club], path] = [this.nodes, `/meetings/${this.vote.id}/papers`]
    const [name, body] = [`offer-${++this.serial}.pdf`, Buffer.from(`%PDF-${this.serial}`)]
    const { id } = await club.ok('POST', `${path}?name=${name}`, body)
    this.state.files.push(createHash('sha256').update(body).digest('hex'))
    this.state.incidents.push('paperAdded')
    assert.equal((await club.call('DELETE', `${path}/${id}`)).status, 409)
    assert.equal((await club.call('POST', `${path}?name=${name}`, Buffer.from('%PDF-'))).status, 409)
  }

  async extend(): Promise<void> {
    await this.act('extension', { until: `${inHours(168 + ++this.serial)}:00Z` }, 'extended')
    this.state.isHeld = false
  }

  async round(): Promise<void> {
    await this.regroup()
    await this.answer()
    for (let step = 0; step < 4; step++) await this[this.random.pick(acts)]()
    await this.checkTurnout()
  }

  /** A secret ballot cannot be taken out, so its voter still counts when they are struck off. */
  stays(member: number): boolean {
    const { answers, struck } = this.state
    return !struck.has(member) || (this.names === 'secret' && answers.has(member))
  }

  async checkTurnout(): Promise<void> {
    const voters = this.members.filter((one) => this.stays(one))
    await assertTurnout(this.vote, voters.filter((one) => this.state.answers.has(one)).length, voters.length)
  }

  meet(type: string, holds: boolean): void {
    this.state.incidents.push(type)
    this.state.isHeld ||= holds
  }

  restoreTo({ state, owed }): void {
    const changed = this.members.filter(
      (one) => this.state.answers.get(one)?.serial !== state.answers.get(one)?.serial,
    )
    const since = this.owed.splice(owed.length).map(([member]) => member)
    this.owed.push(...[...changed, ...since].map((member) => [member, 'restored']))
    this.state = state
    this.meet('restored', true)
  }

  async end(isCalledOff: boolean): Promise<void> {
    if (isCalledOff) await this.act('calloff', { reason }, 'calledOff')
    else await this.vote.timeUp()
    if (!isCalledOff && this.state.isHeld) {
      await this.vote.reaches('interrupted')
      this.meet('held', true)
      await this.act('count', {}, 'countedAnyway', 'needsReason')
      await this.act('count', { reason }, 'countedAnyway')
    }
    if (this.tellers && !isCalledOff) {
      await this.countPost()
      await this.countWith(this.tellers)
    }
    await this.vote.reaches('over')
  }

  checkCount(polls): void {
    const { answers, withdrawn } = this.state
    const stays = (member) => this.stays(member)
    for (const [member, { name }] of answers)
      if (!stays(member)) this.owed.push([member, 'struck'])
      else if (withdrawn.has(name)) this.owed.push([member, 'withdrew'])
    const counted = [...answers].filter(([member]) => stays(member))
    const tallyOf = (field) => [0, 1, 2].map((n) => counted.filter(([, one]) => one[field] === n).length)
    assert.deepEqual(
      [polls[0].tally, polls[0].decision.outcome.electors],
      [tallyOf('side'), this.members.filter(stays).length],
    )
    if (this.names === 'shown')
      assert.deepEqual(
        new Map(polls[0].votes.map(({ id, answer }) => [id, answer])),
        new Map(counted.map(([member, { side }]) => [member, side])),
      )
    const ofStanding = (tally) => tally.map((votes, n) => (withdrawn.has(n) ? 0 : votes))
    const votes = ofStanding(tallyOf('name'))
    assert.deepEqual(ofStanding(polls[1].tally), votes)
    const best = [0, 1, 2].filter((n) => votes[n] > 0 && votes[n] === Math.max(...votes))
    const { elected } = polls[1].decision.outcome.election
    if (best.length === 1) assert.deepEqual(elected, best)
    else assert.ok(elected.every((one) => best.includes(one)))
  }

  async check(mails): Promise<void> {
    const { answers, incidents, files } = this.state
    const { json: minutes } = await this.vote.minutes()
    const { status, texts } = await verifyBoth(minutes)
    assert.equal(status, 0, texts.join('\n'))
    const { polls, long, papers = [] } = minutes.facts
    await this.checkTurnout()
    assert.equal(minutes.facts.body, this.title)
    assert.deepEqual(
      [long.incidents.map(({ type }) => type), papers.map(({ sha256 }) => sha256)],
      [incidents, files],
    )
    if (incidents.includes('calledOff')) {
      assert.deepEqual(
        polls.map(({ tally }) => tally),
        [null, null],
      )
      this.owed.push(...[...answers.keys()].map((member) => [member, 'calledOff']))
    } else this.checkCount(polls)
    for (const [member, excuse] of this.owed) {
      assert.ok(long.incidents.some((one) => one.type === excuse && (one.member ?? member) === member))
      const own = mails.filter(({ subject }) =>
        subject.endsWith(`${this.title} (Member ${this.members.indexOf(member)})`),
      )
      assert.ok(
        own.some(({ subject, text }) => excuses[excuse].test(`${subject} ${text}`)),
        `member ${member} was not told of ${excuse}`,
      )
    }
  }
}

const excused = new Set()

async function play(t, nodeCount: number): Promise<void> {
  const flags = nodeCount > 1 ? ['-bus', 'postgres'] : []
  const club = await openAssociation(t, flags, trustingMail)
  const smtp = await openMailServer(t)
  const nodes = [club]
  while (nodes.length < nodeCount) {
    const node = new Association(club.db, `http://127.0.0.1:${await freePort()}`, club.link)
    node.env = trustingMail
    await node.start(flags)
    t.after(() => node.plenum.kill())
    nodes.push(node)
  }
  await club.ok('PUT', '/association', { name: 'Rowing club', language: 'en', zone: 'UTC' })
  await club.ok('PUT', '/mail', smtp.settings)
  const members = await club.addMembers(
    [0, 1, 2, 3, 4].map((n) => ({ name: `Member ${n}`, email: `m${n}@example.org` })),
  )
  const models = Array.from({ length: votesEach }, (_, n) => new Model(n, nodes, members))
  const each = async (work) => {
    for (const [n, model] of models.entries())
      await Promise.resolve(work(model, n)).catch((cause) => {
        throw new Error(
          `${model.title} (${model.names}) after ${model.state.incidents.join(', ')}: ${cause.message}`,
          { cause },
        )
      })
  }
  const waiting = () => club.db.sql`
    select from plenum.post where due_at is not null and kind <> 'receipt'
    union all select from plenum.invitation where due_at is not null`
  const allMailed = () => until('no mail waits', async () => (await waiting()).length === 0, 180_000)

  /** No server runs for 40 hours. Every other vote opened only 20 minutes ago, which is too little to hold it. */
  async function outage(): Promise<void> {
    await Promise.all(nodes.map(({ plenum }) => plenum.kill()))
    const { sql } = club.db
    await sql`update plenum.long_clock set seen_at = now() - interval '40 hours'`
    await each(async (model, n) => {
      await sql`update plenum.long_vote set opened_at = now() - make_interval(mins => ${n % 2 ? 20 : 2500}) where meeting_id = ${model.vote.id}`
      model.meet('outage', n % 2 === 0)
    })
    await Promise.all(nodes.map((node) => node.start(flags)))
    const signs = () => sql`select from plenum.long_clock where seen_at > now() - interval '1 hour'`
    await until('the clock has seen the gap', async () => (await signs()).length > 0, 60_000)
    await sql`update plenum.long_vote set opened_at = now() - interval '10 days'`
  }

  async function lostDisk(): Promise<void> {
    const file = await backUp(club)
    const saved = models.map(({ state, owed }) => structuredClone({ state, owed }))
    await each((model) => model.round())
    await restore(club, file, { flags, others: nodes.slice(1) })
    await each((model) => model.act('notice', { text: 'A trial' }, 'notice', 'restoredCopy'))
    await confirmReal(club)
    await each((model, n) => model.restoreTo(saved[n]))
  }

  await each(async (model) => {
    await model.open()
    await club.ok('POST', `/meetings/${model.vote.id}/invitations/mails`, { whom: 'toInvite' })
  })
  await allMailed()
  for (const accident of (seed + nodeCount) % 2 ? [outage, lostDisk] : [lostDisk, outage]) {
    await each((model) => model.round())
    await accident()
  }
  await each((model) => model.round())
  await Promise.all(models.map((model, n) => model.end(n === 3 + nodeCount)))
  await allMailed()
  await each((model) => model.check(smtp.received))
  for (const [, excuse] of models.flatMap(({ owed }) => owed)) excused.add(excuse)
}

test('each confirmed answer is counted, or the minutes say why not and its member was told', (t) =>
  play(t, 1))
test('so it is on two nodes', (t) => play(t, 2))
test('each reason for leaving an answer out was met', () =>
  assert.deepEqual(excused, new Set(Object.keys(excuses))))
