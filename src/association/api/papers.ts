import type { Context } from 'hono'
import type { ISql } from 'postgres'
import * as v from 'valibot'
import { hasAdvanceVotes } from '../../secretariat/advance/guard.ts'
import { recordIncident } from '../../secretariat/incidents.ts'
import { holdMeetingWrites } from '../../secretariat/meeting-tables.ts'
import { listPapers, storePaper } from '../../secretariat/papers.ts'
import { maxPaperMegabytes } from '../data.ts'
import { filledLine, Id } from '../fields.ts'
import { lockMeeting, open } from '../meetings.ts'
import { Refusal } from '../refusal.ts'
import { type Api, type ApiDeps, check, idOf, newApi, readBytes, readJson } from './api.ts'
import { meetingPath } from './meetings.ts'
import { guarded } from './advance.ts'

const maxPapers = 50
const paperPath = `${meetingPath}/papers/:paper{[0-9]+}`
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

/** Keeps the meeting from opening or ending until the transaction ends, and refuses if it has ended. */
async function holdPapers(tx: ISql, meeting: number): Promise<{ isOpen: boolean; isVote: boolean }> {
  await holdMeetingWrites(tx, meeting)
  const state = await lockMeeting(tx, meeting)
  const [vote] = await tx<{ hasEnded: boolean }[]>`
    select phase not in ('draft', 'waiting') and (phase <> 'open' or until <= clock_timestamp()) "hasEnded"
    from plenum.long_vote where meeting_id = ${meeting}`
  if (state > open || vote?.hasEnded)
    throw new Refusal(409, 'papersClosed', 'after the end, the papers stay as they are')
  return { isOpen: state === open, isVote: vote !== undefined }
}

async function requireUnopened(tx: ISql, meeting: number): Promise<void> {
  if ((await holdPapers(tx, meeting)).isOpen)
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
export function paperRoutes({ transaction }: ApiDeps): Api {
  const api = newApi()
  const change = <Result>(c: Context, work: (tx: ISql) => Promise<Result>): Promise<Result> =>
    transaction(guarded(c, work))
  api.post(`${meetingPath}/papers`, async (c) => {
    const meeting = idOf(c, 'meeting')
    const { name, item = null } = check(NewFields, c.req.query())
    const body = await readBytes(c, maxPaperMegabytes * 1024 * 1024)
    // Readers take a header anywhere in the first kilobyte.
    if (!body.subarray(0, 1024).includes('%PDF-'))
      throw new Refusal(400, 'notPdf', 'this is not a PDF file', { name })
    const { id } = await change(c, async (tx) => {
      const { isOpen, isVote } = await holdPapers(tx, meeting)
      await requireItem(tx, meeting, item)
      if (isOpen && (await hasAdvanceVotes(tx, meeting, item)))
        throw new Refusal(
          409,
          'advancePapers',
          'from the opening on, an item with votes in advance takes no paper',
        )
      const others = await listPapers(tx, meeting)
      if (isOpen && others.some((other) => plainName(other.name) === plainName(name)))
        throw new Refusal(409, 'paperName', 'a paper has this name, and can no longer be replaced', { name })
      if (others.length >= maxPapers)
        throw new Refusal(409, 'tooManyPapers', `a meeting has at most ${maxPapers} papers`, {
          max: maxPapers,
        })
      const paper = await storePaper(tx, meeting, { item, name, isLate: isOpen }, body)
      const by = c.var.organiser.name
      if (isOpen && isVote)
        await recordIncident(tx, meeting, { type: 'paperAdded', by, file: name, sha256: paper.sha256 })
      return paper
    })
    return c.json({ id })
  })
  api.put(paperPath, async (c) => {
    const meeting = idOf(c, 'meeting')
    const { item } = await readJson(c, v.object({ item: v.nullable(Id) }))
    const { count } = await change(c, async (tx) => {
      await requireUnopened(tx, meeting)
      await requireItem(tx, meeting, item)
      return await tx`
        update plenum.attachment set item_id = ${item} where meeting_id = ${meeting} and id = ${idOf(c, 'paper')}`
    })
    if (count === 0) throw new Refusal(404, 'noPaper', 'there is no such paper')
    return c.json({})
  })
  api.delete(paperPath, async (c) => {
    const [meeting, id] = [idOf(c, 'meeting'), idOf(c, 'paper')]
    await change(c, async (tx) => {
      if (!(await listPapers(tx, meeting)).some((one) => one.id === id)) return
      await requireUnopened(tx, meeting)
      await tx`delete from plenum.attachment where id = ${id}`
    })
    return c.json({})
  })
  return api
}
