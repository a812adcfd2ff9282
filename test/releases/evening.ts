import assert from 'node:assert/strict'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { Sql } from 'postgres'
import { ask, enroll, toldOf } from '../support/assembly.ts'
import { ChatClient, invite } from '../support/chat-client.ts'
import { DocumentClient, initMessage, setKeyMessage } from '../support/document-client.ts'
import { manage } from '../support/manage.ts'
import { createMeetingFixture, type MeetingFixture, settle, shown } from '../support/meeting-fixture.ts'
import { presenceFolder } from '../support/presence-client.ts'
import { checkerOf, draw, secretPollOf, stampOf } from '../support/secret-vote.ts'
import { type Plenum, runPlenum } from '../support/server.ts'
import { until } from '../support/until.ts'

// What programs written against a release do. Add to it, and change nothing: it has to work on every later version.

export const v1 = { protocols: ['plenum.v1'] }
export const application = { user: 'app', password: 'secret of the app' }
export const doorFlags = [
  ...['-rate', '0', '-grace', '600', '-timezone', 'Europe/Paris', '-chat', '-document'],
  ...['-document-user', application.user, '-document-password', application.password],
]

export async function signingFlags(): Promise<string[]> {
  const file = join(await presenceFolder(), 'signing.pem')
  await writeFile(file, (await runPlenum(['keygen'])).stdout)
  return ['-signkey', file]
}

const rules = {
  version: 1,
  preset: null,
  source: '',
  quorum: { at: 'vote', need: [1, 2], atLeast: true, represented: true },
  call: 1,
  firstCall: null,
  secondCall: null,
  mandates: { allowed: true, perHolder: 2, until: 'end', presence: 'suspends' },
  latecomersVote: true,
  majorities: { ordinary: { base: 'decided', need: [1, 2], atLeast: false, tie: 'chair' } },
  secretVotes: true,
}

const seats = (meeting: MeetingFixture) => ({
  id: meeting.id,
  keys: meeting.members.map((_, index) => meeting.key(index)),
})

async function does(member, command: object): Promise<void> {
  assert.equal(await ask(member, command), 'done', JSON.stringify(command))
}

export class Evening {
  /** The clients by their protocols, with the frames that each has received. */
  readonly clients: [wire: string, client: { frames: readonly object[] }][] = []
  /** The bodies of what is finished, by path. */
  readonly downloads: Record<string, string> = {}
  readonly #plenum: Plenum
  readonly #sql: Sql

  constructor(plenum: Plenum, sql: Sql) {
    this.#plenum = plenum
    this.#sql = sql
  }

  /** Holds one meeting to its end, and leaves another with a ban and a poll in which one of two has voted. */
  async meetings() {
    const finished = await this.#meeting(2)
    const question = { type: 'newpoll', question: 'Tea, or “café”?', answers: ['Tea', 'Café'], minutes: 5 }
    for (const member of [finished.chair, finished.stock]) member.say('Grüße, 你好\n=1+1')
    await does(finished.chair, question)
    await shown(finished.stock)
    for (const member of [finished.chair, finished.stock])
      member.send({ type: 'vote', question: question.question, vote: 1 })
    await finished.chair.next('pollend')
    finished.stock.send({ type: 'finish' })
    await finished.stock.next('error')
    await does(finished.chair, { type: 'finish' })
    await finished.stock.line('This meeting is now finished')
    await this.#download(finished.meeting, ['record.json', 'record.csv', 'record.polls.csv'])

    const { meeting, chair, stock } = await this.#meeting(3)
    const banned = await meeting.join(2)
    this.clients.push(['meeting', banned])
    await does(chair, { type: 'kick', user: meeting.user(2), canrejoin: false })
    await banned.next('disconnect')
    await does(chair, question)
    await does(chair, { type: 'vote', question: question.question, vote: 0 })
    for (const member of [chair, stock]) await shown(member, ({ tally }) => tally[0] === 1)
    assert.notEqual(await ask(chair, question), 'done')
    await settle(chair, stock)
    return { ...seats(meeting), question: question.question }
  }

  async chat() {
    const key = await invite(this.#sql, 'Åsa', 7)
    const [plain, numbered] = [
      new ChatClient(this.#plenum, key),
      new ChatClient(this.#plenum, key, { query: 'ids=1' }),
    ]
    this.clients.push(['chat', await plain.joined()], ['chat ids=1', await numbered.joined()])
    for (const text of ['Hej', 'Ça va ?']) {
      plain.say(text)
      await Promise.all([plain.hears(text), numbered.hears(text)])
    }
    return { key, lines: numbered.lines }
  }

  async document() {
    const stored = {
      id: 'plan',
      token: 'a-token-that-only-reads',
      contents: 'Zeichnung ✎',
      key: ['title', 'Plan'],
    }
    const token = {
      token: stored.token,
      userID: 'ann',
      permissions: 'r',
      expiration: 'Fri, 31 Dec 2999 00:00:00 GMT',
    }
    for (const fields of [
      { method: 'createDocument', contents: stored.contents },
      { method: 'addToken', ...token },
    ])
      assert.equal(
        (await manage(this.#plenum, { ...fields, documentID: stored.id }, application)).status,
        200,
      )
    const client = await new DocumentClient(this.#plenum).opened()
    client.send(initMessage(stored.id))
    await client.hears('append')
    const [name, value] = stored.key
    const before = client.heard.length
    client.send(setKeyMessage({ old: 0, version: 1, name, value }))
    await until('the key is stored', () => client.heard.length > before)
    this.clients.push(['document', { frames: client.heard }])
    return stored
  }

  /** Holds one assembly to its signed minutes, and leaves another with two of six ballots in the urn. */
  async assemblies() {
    const first = await this.#assembly()
    const { meeting, chair, members } = first
    await does(chair, { type: 'appoint', user: meeting.user(1), role: 'secretary' })
    await does(members[1], { type: 'raise', kind: 'speak', note: 'On the accounts' })
    await does(chair, { type: 'call' })
    // Frames that follow each other quickly are merged, so each state that has fields of its own is waited for.
    await toldOf(chair, 'floor', ({ speaker }) => Boolean(speaker))
    await does(chair, { type: 'endspeech' })
    await does(chair, { type: 'newpoll', kind: 'motion', question: 'Accept the accounts?', minutes: 5 })
    for (const [n, member] of members.entries())
      await does(member, { type: 'vote', question: 'Accept the accounts?', vote: n === 4 ? 1 : 0 })
    await chair.next('votes', ({ data }) => data.votes.some(({ answer }) => answer === 0))
    await does(chair, { type: 'endpoll' })
    await chair.next('pollend')
    const vote = await this.#secretVote(first)
    await Promise.all(vote.ballots.map((ballot) => stampOf(this.#plenum, vote.poll, ballot)))
    await chair.next('pollend')
    // The minutes mark an election that the agenda has not announced.
    await does(chair, {
      type: 'newpoll',
      kind: 'election',
      question: 'Who audits?',
      answers: ['Ann'],
      election: { method: 'single', seats: 1 },
      declared: { result: 'elected', winners: [0] },
    })
    await chair.next('pollend')
    await does(chair, { type: 'finish' })
    await toldOf(chair, 'seal')
    await members[1].line('This meeting is now finished')
    // The first request waits for the minutes to be written.
    await this.#download(meeting, ['minutes.json'])
    const approval = { method: 'POST', body: new URLSearchParams({ kind: 'approval' }), redirect: 'manual' }
    const minutes = this.#plenum.url(`/meeting/${meeting.id}/${meeting.key(0)}/minutes`)
    assert.equal((await fetch(minutes, approval)).status, 303)
    await this.#download(meeting, ['record.json', 'minutes.json', `ballots/${vote.poll}.json`])

    const stopped = await this.#assembly()
    const { poll, ballots } = await this.#secretVote(stopped)
    const stamps = await Promise.all(ballots.slice(0, 2).map((ballot) => stampOf(this.#plenum, poll, ballot)))
    await settle(stopped.chair, ...stopped.members)
    return { ...seats(stopped.meeting), poll, ballots, stamps }
  }

  /** One phone's page is hidden. Another loses its connection with a raised hand, and a vote waits for it. */
  async sleepingPhones(): Promise<void> {
    const { meeting, chair, members } = await this.#assembly()
    await does(members[2], { type: 'sleep', asleep: true })
    await does(members[3], { type: 'raise', kind: 'speak', note: 'On the accounts' })
    await does(members[4], { type: 'raise', kind: 'speak', note: 'On the fees' })
    await toldOf(members[4], 'floor', ({ yourPlace }) => yourPlace === 2)
    await members[3].reset()
    await chair.next('removeuser', ({ data }) => data.id === meeting.user(3))
    await toldOf(members[4], 'floor', ({ withSleepers }) => withSleepers?.yourPlace === 2)
    await does(chair, { type: 'asleep' })
    const question = 'Accept the accounts?'
    await does(chair, { type: 'newpoll', kind: 'motion', question, minutes: 5 })
    await shown(chair, ({ expected }) => expected === 1)
    await does(chair, { type: 'missing' })
    await does(chair, { type: 'endpoll' })
    await chair.next('pollend')
  }

  async #meeting(size: number) {
    const meeting = await createMeetingFixture(this.#sql, this.#plenum, size, { allowrejoin: true })
    const chair = await meeting.join(0, v1)
    const stock = await meeting.join(1)
    this.clients.push(['meeting plenum.v1', chair], ['meeting', stock])
    await does(chair, { type: 'open' })
    return { meeting, chair, stock }
  }

  /** Five members attend, and the second holds the vote of a sixth. */
  async #assembly() {
    const meeting = await createMeetingFixture(this.#sql, this.#plenum, 6, { allowrejoin: true })
    await enroll(this.#sql, meeting, [0, 1, 2, 3, 4, 5])
    const members = []
    for (const index of [0, 1, 2, 3, 4]) members.push(await meeting.join(index, v1))
    for (const member of members) this.clients.push(['meeting plenum.v1', member])
    const [chair] = members
    await does(chair, { type: 'rules', rules })
    await does(chair, { type: 'item', title: 'Accounts', text: 'Of last year' })
    await does(chair, { type: 'open' })
    await does(chair, {
      type: 'mandate',
      principal: meeting.user(5),
      holder: meeting.user(1),
      note: 'By letter',
    })
    return { meeting, chair, members }
  }

  /** Issues all six papers, opens the urn, and marks them: three yes, two no, one blank. */
  async #secretVote({ meeting, chair, members }) {
    const question = 'Discharge the board?'
    await does(chair, { type: 'newpoll', kind: 'motion', mode: 'secret', question, minutes: 5 })
    const poll = await secretPollOf(chair, question)
    const checker = await checkerOf(meeting.id, poll)
    const ballots = []
    for (const [index, choice] of [0, 1, 0, 1, 0, null].entries())
      ballots.push(await (await draw(members[index] ?? members[1], checker, meeting.user(index)))(choice))
    await does(chair, { type: 'openurn' })
    await secretPollOf(chair, question, ({ phase }) => phase !== 'papers')
    return { poll: poll.id, ballots }
  }

  async #download(meeting: MeetingFixture, names: readonly string[]): Promise<void> {
    for (const name of names) {
      const path = `/meeting/${meeting.id}/${meeting.key(1)}/${name}`
      const { status, body } = await this.#plenum.get(path)
      assert.equal(status, 200, path)
      this.downloads[path] = body
    }
  }
}
