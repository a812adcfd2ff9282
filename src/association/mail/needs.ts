// Says in an invitation what each motion of a long vote needs to carry, and how many seats each election fills.
import type { ISql } from 'postgres'
import { type Majority, neededOf } from '../../counting/majority.ts'
import { chosenMajority, maxCounted, readRules } from '../../meeting/api.ts'
import { type Notice, type PostTexts, postTextsIn } from '../invitations/notice.ts'

type Part = Pick<Majority, 'need' | 'atLeast' | 'base' | 'by'>
type Amount = Part['need'] | { persons: number } | Pick<Part, 'need' | 'by'>

type Question = {
  id: number
  draft: { kind: string; barred?: number[]; class?: { members: number[] }; election?: { seats: number } }
  majority: (Majority & { leastCast?: Amount; quorum?: Amount; sharesQuorum?: Part['need'] }) | null
  turnout: Amount | null
}

/** Null if they are too many, or can still change because the vote opens later. */
async function readVoters(sql: ISql, { id, start, vote }: Notice): Promise<number[] | null> {
  if (start > new Date()) return null
  const rows = await sql<{ id: number }[]>`
    select member_id id from ${vote?.isDraft ? sql`plenum.invited(${id}::bigint) where not is_voteless` : sql`plenum.roll where meeting_id = ${id} and not struck`}
    limit ${maxCounted + 1}`
  return rows.length > maxCounted ? null : rows.map((row) => row.id).filter((one) => one !== vote?.chair)
}

/** `of` is the number of those who may vote, or 0 if it is not known. */
function partText(part: Part, of: number, p: PostTexts): string {
  const {
    need: [top, bottom],
    atLeast,
    base,
    by = 'heads',
  } = part
  if (by === 'heads' && of > 0 && (base === 'entitled' || base === 'present'))
    return p('needs.count', { n: neededOf(of, part), of })
  if (by === 'heads' && base === 'decided' && !atLeast && top * 2 === bottom) return p('needs.simple')
  const share = (top * 100) % bottom === 0 ? p.percent(top / bottom) : `${top}/${bottom}`
  return p('needs.part', { share, base, by, bound: top === bottom ? 'all' : atLeast ? 'atLeast' : 'above' })
}

function needsText({ draft, majority, turnout }: Question, of: number, p: PostTexts): string {
  if (draft.election) return p('seats', { n: draft.election.seats })
  if (draft.kind !== 'motion' || !majority) return ''
  const { and, minimum, leastCast, quorum, sharesQuorum } = majority
  const parts = [majority, and, minimum && { ...minimum, base: 'entitled' as const }].flatMap((one) =>
    one ? partText(one, of, p) : [],
  )
  const quorums = [
    turnout,
    leastCast,
    quorum,
    sharesQuorum && { need: sharesQuorum, by: 'shares' as const },
  ].flatMap((one) => {
    if (!one) return []
    if ('persons' in one)
      return p('needs.persons', { n: Math.min(one.persons, draft.class?.members.length ?? Infinity) })
    return partText({ ...('need' in one ? one : { need: one }), atLeast: true, base: 'entitled' }, of, p)
  })
  const needs = p('needs', { what: p.list(parts) })
  return quorums.length === 0 ? needs : `${needs} ${p('needs.quorum', { what: p.list(quorums) })}`
}

/** The sentences by item. */
export async function readNeeds(sql: ISql, notice: Notice): Promise<Map<number, string>> {
  const rows = await sql<(Omit<Question, 'majority'> & { chosen: string | Majority | null })[]>`
    select i.id, i.draft, v.terms -> 'turnout' turnout,
      coalesce(nullif(i.draft -> 'majority', 'null'), v.terms -> 'majority') chosen
    from plenum.item i join plenum.long_vote v using (meeting_id) where meeting_id = ${notice.id} and i.draft is not null`
  const named = (await readRules(sql, notice.id))?.majorities ?? {}
  const questions = rows.map(({ chosen, ...row }) => ({
    ...row,
    majority: (chosenMajority(named, { kind: 'motion', majority: chosen }) ?? null) as Question['majority'],
  }))
  const voters = (await readVoters(sql, notice)) ?? []
  const entitled = ({ draft }: Question): number =>
    voters.filter((id) => !draft.barred?.includes(id) && draft.class?.members.includes(id) !== false).length
  return new Map(
    questions.map((one) => [one.id, needsText(one, entitled(one), postTextsIn(notice.language))]),
  )
}
