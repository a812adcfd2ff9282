// The sample's past: two votes whose answers are cast here. The server ends them, counts them and signs their minutes.
import type { ISql, Sql, TransactionSql } from 'postgres'
import * as v from 'valibot'
import { eraseMeeting } from '../src/association/erase.ts'
import { createMeeting } from '../src/association/meetings.ts'
import { readGroupNames, storeGroup } from '../src/association/members/groups.ts'
import { castAnswers } from '../src/meeting/long/cast.ts'
import { usualTerms } from '../src/meeting/long/data.ts'
import { PlanFields } from '../src/meeting/long/fields.ts'
import { releaseVote } from '../src/meeting/long/open.ts'
import { storePlan } from '../src/meeting/long/plan.ts'
import { lockVote, type Vote } from '../src/meeting/long/read.ts'
import type { Language } from '../src/texts/languages.ts'
import { inLanguage } from './language.ts'

/** Each motion has the number of those who are against it. */
const pastVotes = [
  {
    title: 'Postal ballot',
    motions: { 'Abolish the fees for guests': 8, 'Open the boathouse on Sundays': 2 },
  },
  {
    title: 'Equipment',
    body: 'Boat committee',
    motions: { 'Buy a second-hand four': 1, 'Sell the old trailer': 3 },
  },
] as const

async function hold(
  tx: TransactionSql,
  past: (typeof pastVotes)[number],
  members: number[],
  language: Language,
): Promise<number> {
  const voters = 'body' in past ? members.slice(0, 5) : members
  let group: number | null = null
  if ('body' in past) {
    const known = (await readGroupNames(tx)).find(({ name }) => inLanguage('en', name) === past.body)
    group = await storeGroup(
      tx,
      known?.id ?? null,
      { name: inLanguage(language, past.body), members: voters },
      null,
    )
  }
  const inDays = (days: number): string => new Date(Date.now() + days * 86_400_000).toISOString().slice(0, 16)
  const title = inLanguage(language, past.title)
  const chairs = members.slice(0, 1)
  const plan = {
    title,
    when: inDays(0),
    until: inDays(7),
    zone: 'UTC',
    place: '',
    call: '',
    chairs,
    members: null,
    group,
  }
  const id = await createMeeting(tx, plan, null)
  const vote = async (): Promise<Vote> => (await lockVote(tx, id)) as Vote
  const questions = Object.keys(past.motions).map((text) => ({
    item: null,
    text: '',
    draft: { kind: 'motion', question: inLanguage(language, text) },
  }))
  const terms = { ...usualTerms, isFinal: true, endsWhenDecided: true }
  await storePlan(
    tx,
    await vote(),
    v.parse(PlanFields, { text: '', terms, nominationsUntil: null, questions }),
    '',
  )
  await releaseVote(tx, await vote())
  for (const [place, member] of voters.entries()) {
    const answers = Object.values<number>(past.motions).map((against, n) => ({
      item: n + 1,
      choice: Number(place < against),
    }))
    await castAnswers(tx, await vote(), member, { answers }, 0)
  }
  return id
}

/** Nobody of the user's own list is drawn into a sample vote, and no mail is sent about one. */
export async function isOnlySample(sql: ISql, members: number[]): Promise<boolean> {
  const own = await sql`
    select from plenum.member where member_id <> all(${members}::int[]) union all select from plenum.mail_server limit 1`
  return own.length === 0
}

/** Leaves no stub among the decisions, since the visitor has erased nothing. */
export async function eraseSample(tx: ISql, meeting: number): Promise<void> {
  await eraseMeeting(tx, meeting)
  await tx`delete from plenum.erased_meeting where meeting = ${meeting}`
}

/** Signed minutes cannot be translated, so the votes are held again when the sample changes its language. */
export const ensurePast = (sql: Sql, members: number[], language: Language): Promise<void> =>
  sql.begin(async (tx) => {
    await tx`create table if not exists demo.past (meeting integer, language text)`
    const known = await tx<{ meeting: number; isOutdated: boolean | null }[]>`
      select meeting, language <> ${language} and phase = 'over' "isOutdated"
      from demo.past left join plenum.long_vote on meeting_id = meeting`
    if (!(await isOnlySample(tx, members)) || !known.every(({ isOutdated }) => isOutdated)) return
    for (const { meeting } of known) await eraseSample(tx, meeting)
    await tx`delete from demo.past`
    for (const past of pastVotes)
      await tx`insert into demo.past values (${await hold(tx, past, members, language)}, ${language})`
  })
