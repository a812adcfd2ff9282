import { setTimeout as wait } from 'node:timers/promises'
import pLimit from 'p-limit'
import { blind, makeBallotKey, signBallot, unblind } from '../../parts/ballot/blind.ts'
import { type Checker, openChecker } from '../../parts/ballot/check.ts'
import { checkBallots } from '../../parts/ballot/published.ts'
import type { Ballot } from '../../parts/ballot/texts.ts'
import type { Attendee } from './attendee.ts'
import { Fault } from './fault.ts'
import { type Play, pollMinutes } from './play.ts'
import { until } from './wait.ts'

const question = 'A secret question of the rehearsal?'
const againMs = 500
/** Maximum number of ballots in flight. */
const atOnce = 20

/** Runs a secret vote and kills the server in the middle. Only `plenum.v1` members can vote. */
export async function secretQuestion(play: Play): Promise<void> {
  const { people, chair, attendeeDeps, server, pass, sent, done } = play
  const voters = people.filter(({ isV1 }) => isV1)
  const asked = { type: 'newpoll', kind: 'motion', mode: 'secret', question, minutes: pollMinutes(play) }
  await chair.ask(asked)
  await until(
    'all see the secret question',
    () => voters.every((one) => one.canVote(question)),
    attendeeDeps.signal,
  )
  const { id = 0, answers = [], key = '', stampKey = '' } = chair.poll ?? {}
  const vote = { meeting: play.meeting.id, poll: id, question, answers }
  const checker = await openChecker(vote, { key, stampKey })
  const ballots: Ballot[] = []
  for (const one of voters)
    for (const { for: member } of one.votes?.votes ?? [])
      ballots.push(await fill(checker, one, { member, choice: ballots.length % answers.length }))
  await chair.ask({ type: 'openurn' })
  const half = Math.ceil(ballots.length / 2)
  await cast(play, id, ballots.slice(0, half))
  await server.measure()
  await crash(play)
  await cast(play, id, ballots.slice(half))
  await pass(0.1)
  await until('the secret vote has ended', () => chair.result?.id === id, attendeeDeps.signal)
  const tally = answers.map((_, answer) => ballots.filter(({ choice }) => choice === answer).length)
  sent.set(question, tally)
  await checkList(play, id)
  done('secret', `${ballots.length} ballots in a secret vote; the published list is right`)
}

/** Draws a paper as a page does, and makes a choice on it. */
export async function fill(
  checker: Checker,
  one: Attendee,
  { member, choice }: { member: number; choice: Ballot['choice'] },
): Promise<Ballot> {
  const { pk, key } = await makeBallotKey()
  const blinded = await blind(checker, pk)
  const { poll } = checker.vote
  await one.ask({ type: 'paper', poll, for: member, blinded: blinded.blinded })
  const paper = await unblind(checker, blinded, { signed: one.papers.get(member) ?? '' })
  if (paper === null) throw new Fault('the server has given out a ballot paper with a wrong signature')
  return await signBallot(checker, { ...paper, choice }, key)
}

/** Retries each ballot until the urn has it, as a page does. The urn batches ballots over a few seconds. */
async function cast({ attendeeDeps }: Play, poll: number, ballots: readonly Ballot[]): Promise<void> {
  const limit = pLimit(atOnce)
  await Promise.all(ballots.map((ballot) => limit(() => castOne(attendeeDeps, poll, ballot))))
}

export async function castOne(
  { front, signal }: Play['attendeeDeps'],
  poll: number,
  ballot: Ballot,
): Promise<void> {
  let said = ''
  const isCast = async (): Promise<boolean> => {
    const answer = await front.ask(`/ballot/${poll}`, JSON.stringify(ballot)).catch(() => null)
    if (answer?.status === 200) return true
    said = answer ? `${answer.status} ${answer.body.trim()}` : 'no answer'
    await wait(againMs, undefined, { signal })
    return false
  }
  await until(() => `the urn takes a ballot (it said: ${said})`, isCast, signal)
}

/** Kills the server, starts it again, and waits until everybody is back. */
async function crash({ people, attendeeDeps, server, done }: Play): Promise<void> {
  attendeeDeps.figures.forgetAll()
  await server.kill()
  await until(
    'members notice that the server is gone',
    () => people.every(({ isIn }) => !isIn),
    attendeeDeps.signal,
  )
  await server.start()
  await until(
    'everybody is back after the restart',
    () => people.every(({ isIn }) => isIn),
    attendeeDeps.signal,
  )
  done('restart', 'the server was killed in the middle of the secret vote; everybody is back')
}

async function checkList({ chair, meeting, attendeeDeps }: Play, poll: number): Promise<void> {
  const answer = await attendeeDeps.front.ask(
    `/meeting/${meeting.id}/${chair.member.key}/ballots/${poll}.json`,
  )
  const checked = await checkBallots(answer.body)
  const wrong = checked?.checks.filter(({ ok }) => ok === false) ?? [{ text: `${answer.status}` }]
  if (wrong.length > 0)
    throw new Fault(`the list of ballots is wrong: ${wrong.map(({ text }) => text).join('; ')}`)
}
