import type { ISql } from 'postgres'
import { withoutDirections } from '../../hub/text.ts'
import type { Election, Role } from '../assembly/data.ts'

/** `bloc` has those whom a motion elects. */
type SecretBallot = Readonly<{
  association: string
  title: string
  number: number
  question: string
  answers: string[]
  roles: Role[] | null
  election: Election | null
  bloc: string[]
}>

/** What a secret vote of a meeting asks; null if the meeting has no such poll. */
export async function readSecretBallot(
  sql: ISql,
  meeting: number,
  poll: number,
): Promise<SecretBallot | null> {
  const [row] = await sql<SecretBallot[]>`
    select coalesce(d.association, '') association, m.name title, p.number, p.question, p.answers, p.roles, p.election,
      coalesce(p.bloc, '{}') bloc
    from plenum.poll p join membership_meeting m on m.id = p.meeting_id left join plenum.details d using (meeting_id)
    where p.id = ${poll} and p.meeting_id = ${meeting} and (p.mode = 'secret' or p.manner = 'paper')`
  if (!row) return null
  return {
    ...row,
    title: withoutDirections(row.title),
    question: withoutDirections(row.question),
    answers: row.answers.map(withoutDirections),
    bloc: row.bloc.map(withoutDirections),
  }
}
