import { checkMinutes } from '../../minutes/verify.ts'
import { Fault } from './fault.ts'
import type { Play } from './play.ts'
import { until } from './wait.ts'

type StoredRecord = {
  polls: { question: string; tally: number[] | null }[]
  lines: { id: number; text: string }[]
}

const sum = (numbers: readonly number[]): number => numbers.reduce((all, one) => all + one, 0)

/** Finishes the meeting, and compares its record with what was sent and what each screen received. */
export async function checkRecord(play: Play): Promise<void> {
  const { chair, people, meeting, attendeeDeps, server, sql, talk, sent, done } = play
  await server.measure()
  await chair.ask({ type: 'finish' })
  const { status, body } = await attendeeDeps.front.ask(
    `/meeting/${meeting.id}/${chair.member.key}/record.json`,
  )
  if (status !== 200) throw new Fault(`the record cannot be read: ${status} ${body.trim().slice(0, 200)}`)
  const { polls, lines } = JSON.parse(body) as StoredRecord
  const last = lines.at(-1)?.id ?? 0
  await until(
    'the end is on every screen',
    () => people.every(({ heard }) => heard.has(last)),
    attendeeDeps.signal,
  )

  const [row] = await sql<{ stored: number }[]>`
    select ((select count(*) from plenum.vote) + (select count(*) from plenum.ballot))::integer stored`
  const { votes } = attendeeDeps.figures
  votes.sent = sum(Array.from(sent.values(), sum))
  votes.stored = row?.stored ?? 0
  votes.counted = sum(polls.map(({ tally }) => sum(tally ?? [])))
  for (const [question, tally] of sent) {
    const counted = polls.find((poll) => poll.question === question)?.tally
    if (tally.join() !== counted?.join())
      throw new Fault(
        `on "${question}" the votes ${tally.join(', ')} were sent, and ${counted?.join(', ')} counted`,
      )
  }
  if (votes.stored !== votes.sent)
    throw new Fault(`${votes.sent} votes were sent, and ${votes.stored} are stored`)

  const texts = new Map<string, number>()
  for (const { text } of lines) texts.set(text, (texts.get(text) ?? 0) + 1)
  const lost = talk.said.filter((text) => texts.get(text) !== 1)
  if (lost.length > 0) throw new Fault(`acknowledged and not once in the record: ${lost.join(', ')}`)
  const unlike = people.filter(({ heard }) => lines.some(({ id }) => heard.get(id) !== 1))
  if (unlike.length > 0)
    throw new Fault(
      `${unlike.length} members have not seen each line of the record once, ${unlike[0]?.member.name} among them`,
    )
  done(
    'record',
    `the record has ${lines.length} lines, each of which was once on every screen, and all ${votes.sent} votes`,
  )
}

/** Fetches the minutes of the finished meeting as a member does, and checks them as "plenum verify" does. */
export async function verifyMinutes({ chair, meeting, attendeeDeps, done }: Play): Promise<void> {
  const { status, body } = await attendeeDeps.front.ask(
    `/meeting/${meeting.id}/${chair.member.key}/minutes.json`,
  )
  const checks = status === 200 ? await checkMinutes(JSON.parse(body), null) : null
  if (!checks) throw new Fault(`the minutes cannot be read: ${status} ${body.trim().slice(0, 200)}`)
  const wrong = checks.find(({ ok }) => ok === false)
  if (wrong) throw new Fault(`the minutes are wrong: ${wrong.text}`)
  done('minutes', 'the minutes have the record as it was sealed, and the results of its votes')
}
