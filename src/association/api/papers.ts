import type { ISql } from 'postgres'
import * as v from 'valibot'
import { everyRole } from '../../access/caller.ts'
import { hasAdvanceVotes, holdMeetingWrites, phasesWith, recordIncident } from '../../meeting/api.ts'
import { listPapers, storePaper } from '../../secretariat/papers.ts'
import { maxPaperMegabytes } from '../data.ts'
import { filledLine, Id } from '../fields.ts'
import { lockMeeting, open } from '../meetings.ts'
import { Refusal } from '../refusal.ts'
import { route } from './route.ts'

const maxPapers = 50
const NewFields = v.object({
  name: filledLine(200),
  item: v.optional(v.pipe(v.string(), v.transform(Number), Id)),
})

async function requireItem(tx: ISql, meeting: number, item: number | null): Promise<void> {
  if (item === null) return
  const [known] =
    await tx`select from plenum.item where meeting_id = ${meeting} and id = ${item} for key share`
  if (!known) throw new Refusal(404, 'noItem', 'there is no such item on the agenda')
}

export function requirePdf(name: string, body: Buffer): void {
  // Readers take a header anywhere in the first kilobyte.
  if (!body.subarray(0, 1024).includes('%PDF-'))
    throw new Refusal(400, 'notPdf', 'this is not a PDF file', { name })
}

const papersClosed = (): Refusal =>
  new Refusal(409, 'papersClosed', 'after the end, the papers stay as they are')

/** Keeps the meeting from opening or ending until the transaction ends. Refuses between a vote's end and its result. */
async function holdPapers(
  tx: ISql,
  meeting: number,
): Promise<Record<'isOpen' | 'isOver' | 'isVote', boolean>> {
  await holdMeetingWrites(tx, meeting)
  const state = await lockMeeting(tx, meeting)
  const [vote] = await tx<{ hasEnded: boolean; isOver: boolean }[]>`
    select phase not in ${phasesWith(tx, 'isUnopened')} and (phase not in ${phasesWith(tx, 'takesAnswers')} or until <= clock_timestamp()) "hasEnded",
      phase in ${phasesWith(tx, 'isFinished')} "isOver"
    from plenum.long_vote where meeting_id = ${meeting}`
  const isOver = vote ? vote.isOver : state > open
  if (vote?.hasEnded && !isOver) throw papersClosed()
  return { isOpen: state === open, isOver, isVote: vote !== undefined }
}

async function requireUnopened(tx: ISql, meeting: number): Promise<void> {
  const { isOpen, isOver } = await holdPapers(tx, meeting)
  if (isOver) throw papersClosed()
  if (isOpen)
    throw new Refusal(409, 'papersFixed', 'from the opening on, no paper is removed, replaced or moved')
}

/** A name without the differences that a reader would overlook. */
const plainName = (name: string): string =>
  name
    .normalize('NFKC')
    .toLowerCase()
    .replace(/[\s\p{Default_Ignorable_Code_Point}]/gu, '')
    .replace(/\.pdf$/, '')

/** A meeting's papers. The meeting door serves them to its members. */
export const paperRoutes = [
  route({
    method: 'POST',
    path: '/meetings/:meeting/papers',
    summary: 'Adds a PDF file.',
    allows: everyRole,
    log: 'papersChanged',
    once: { makes: 'paper' },
    query: NewFields,
    body: 'file',
    maxBytes: maxPaperMegabytes * 1024 * 1024,
    guardsAdvance: true,
    async handle({ transaction, caller, params: { meeting }, query: { name, item = null }, body }) {
      requirePdf(name, body)
      const { id } = await transaction(async (tx) => {
        const { isOpen, isOver, isVote } = await holdPapers(tx, meeting)
        await requireItem(tx, meeting, item)
        if (isOpen && (await hasAdvanceVotes(tx, meeting, item)))
          throw new Refusal(
            409,
            'advancePapers',
            'from the opening on, an item with votes in advance takes no paper',
          )
        const others = await listPapers(tx, meeting)
        if ((isOpen || isOver) && others.some((other) => plainName(other.name) === plainName(name)))
          throw new Refusal(409, 'paperName', 'a paper has this name, and can no longer be replaced', {
            name,
          })
        if (others.length >= maxPapers)
          throw new Refusal(409, 'tooManyPapers', `a meeting has at most ${maxPapers} papers`, {
            max: maxPapers,
          })
        const paper = await storePaper(
          tx,
          meeting,
          { item, name, isLate: isOpen, isFiledLater: isOver },
          body,
        )
        const by = caller.name
        if (isOpen && isVote)
          await recordIncident(tx, meeting, { type: 'paperAdded', by, file: name, sha256: paper.sha256 })
        return paper
      })
      return { id }
    },
  }),
  route({
    method: 'PUT',
    path: '/meetings/:meeting/papers/:paper',
    summary: 'Moves a paper to another item.',
    allows: everyRole,
    log: 'papersChanged',
    body: v.object({ item: v.nullable(Id) }),
    guardsAdvance: true,
    async handle({ transaction, params: { meeting, paper }, body: { item } }) {
      const { count } = await transaction(async (tx) => {
        await requireUnopened(tx, meeting)
        await requireItem(tx, meeting, item)
        return await tx`
        update plenum.attachment set item_id = ${item} where meeting_id = ${meeting} and id = ${paper}`
      })
      if (count === 0) throw new Refusal(404, 'noPaper', 'there is no such paper')
    },
  }),
  route({
    method: 'DELETE',
    path: '/meetings/:meeting/papers/:paper',
    summary: 'Removes a paper.',
    allows: everyRole,
    log: 'papersChanged',
    guardsAdvance: true,
    handle: ({ transaction, params: { meeting, paper: id } }) =>
      transaction(async (tx) => {
        const paper = (await listPapers(tx, meeting)).find((one) => one.id === id)
        if (!paper) return
        if (!paper.isFiledLater) await requireUnopened(tx, meeting)
        await tx`delete from plenum.attachment where id = ${id}`
      }),
  }),
] as const
