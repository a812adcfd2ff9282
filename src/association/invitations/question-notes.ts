// Says in an invitation who has moved each motion, what it needs to carry, and who stands in each election.
import type { ISql } from 'postgres'
import { type Majority, neededOf } from '../../counting/majority.ts'
import {
  countElectors,
  namesOn,
  ofAll,
  type Question,
  readMovers,
  readPreparedMajorities,
  readStandingNames,
  readVote,
  shownQuestion,
  type Vote,
} from '../../meeting/api.ts'
import { type Notice, type PostTexts, postTextsIn } from './notice.ts'

type Part = Pick<Majority, 'need' | 'atLeast' | 'base' | 'by'>

/** `of` is the number of those who may vote, or 0 if it is not known. */
function partText(part: Part, of: number, p: PostTexts): string {
  const {
    need: [top, bottom],
    atLeast,
    base,
    by = 'heads',
  } = part
  if (by === 'heads' && of > 0 && base === 'entitled') return p('needs.count', { n: neededOf(of, part), of })
  if (by === 'heads' && base === 'decided' && !atLeast && top * 2 === bottom) return p('needs.simple')
  const share = (top * 100) % bottom === 0 ? p.percent(top / bottom) : `${top}/${bottom}`
  return p('needs.part', { share, base, by, bound: top === bottom ? 'all' : atLeast ? 'atLeast' : 'above' })
}

function majorityText(majority: Majority, of: number, p: PostTexts): string {
  const { and, minimum } = majority
  const parts = [majority, and, minimum && { ...minimum, base: 'entitled' as const }].flatMap((one) =>
    one ? partText(one, of, p) : [],
  )
  return p('needs', { what: p.list(parts) })
}

/** Names such as "Berg, Ada" would run together in a list with commas. */
const namesText = (names: readonly string[], p: PostTexts): string =>
  names.some((name) => name.includes(',')) ? names.join(p.sign(';')) : p.list(names)

/** Until its nominations are closed, an election has no names. */
function electionText({ terms, isClosed }: Question, p: PostTexts): string {
  const { seats = 1, withdrawn = [] } = terms.election ?? {}
  const all = isClosed === false ? [] : namesOn(terms)
  const sentence = (key: 'candidates' | 'withdrawn', names: readonly string[]): string[] =>
    names.length === 0 ? [] : [p(key, { names: namesText(names, p), n: names.length })]
  const standing = all.filter((_, n) => !withdrawn.includes(n))
  const gone = all.filter((_, n) => withdrawn.includes(n))
  return [p('seats', { n: seats }), ...sentence('candidates', standing), ...sentence('withdrawn', gone)].join(
    ' ',
  )
}

function needsText(vote: Vote, question: Question, of: number, p: PostTexts): string {
  const { terms: draft } = question
  const majority = ofAll(shownQuestion(question, vote.terms, vote.rules).majority)
  if (draft.election) return electionText(question, p)
  if (draft.kind !== 'motion' || !majority) return ''
  const { leastCast, quorum, sharesQuorum } = majority
  const quorums = [
    vote.terms.turnout,
    leastCast,
    quorum,
    sharesQuorum && { need: sharesQuorum, by: 'shares' as const },
  ].flatMap((one) => {
    if (!one) return []
    if ('persons' in one)
      return p('needs.persons', { n: Math.min(one.persons, draft.class?.members.length ?? Infinity) })
    return partText({ ...('need' in one ? one : { need: one }), atLeast: true, base: 'entitled' }, of, p)
  })
  const needs = majorityText(majority, of, p)
  return quorums.length === 0 ? needs : `${needs} ${p('needs.quorum', { what: p.list(quorums) })}`
}

async function readAgendaNotes(sql: ISql, meeting: number, p: PostTexts): Promise<Map<number, string>> {
  const notes = new Map<number, string>()
  const add = (item: number, sentence: string): void => {
    notes.set(item, `${notes.get(item) ?? ''} ${sentence}`.trim())
  }
  for (const { item, mover, seconder } of await readMovers(sql, meeting)) {
    if (mover) add(item, p('mover', { name: mover }))
    if (seconder) add(item, p('seconder', { name: seconder }))
  }
  for (const [item, majority] of await readPreparedMajorities(sql, meeting))
    add(item, majorityText(majority, 0, p))
  for (const [item, names] of await readStandingNames(sql, meeting))
    notes.set(item, p('standing', { names: namesText(names, p) }))
  return notes
}

/** The sentences by item. */
export async function readQuestionNotes(sql: ISql, notice: Notice): Promise<Map<number, string>> {
  const vote = await readVote(sql, notice.id)
  const p = postTextsIn(notice.language)
  if (!vote) return await readAgendaNotes(sql, notice.id, p)
  // The voters of a vote that opens later can still change.
  const isSettled = notice.start <= new Date() && (vote.isFixed || notice.vote?.isDraft)
  const counts = isSettled ? await countElectors(sql, vote) : null
  return new Map(vote.questions.map((one) => [one.item, needsText(vote, one, counts?.get(one.item) ?? 0, p)]))
}
