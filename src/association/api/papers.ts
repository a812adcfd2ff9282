import type { ISql } from 'postgres'
import * as v from 'valibot'
import { listPapers, storePaper } from '../../secretariat/papers.ts'
import { maxPaperMegabytes } from '../data.ts'
import { filledLine, Id } from '../fields.ts'
import { lockMeeting } from '../meetings.ts'
import { Refusal } from '../refusal.ts'
import { type Api, type ApiDeps, check, idOf, newApi, readBytes, readJson } from './api.ts'
import { meetingPath } from './meetings.ts'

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

/** A meeting's papers. The meeting door serves them to its members. */
export function paperRoutes({ transaction }: ApiDeps): Api {
  const api = newApi()
  api.post(`${meetingPath}/papers`, async (c) => {
    const meeting = idOf(c, 'meeting')
    const { name, item = null } = check(NewFields, c.req.query())
    const body = await readBytes(c, maxPaperMegabytes * 1024 * 1024)
    // Readers take a header anywhere in the first kilobyte.
    if (!body.subarray(0, 1024).includes('%PDF-'))
      throw new Refusal(400, 'notPdf', 'this is not a PDF file', { name })
    const { id } = await transaction(async (tx) => {
      await lockMeeting(tx, meeting)
      await requireItem(tx, meeting, item)
      if ((await listPapers(tx, meeting)).length >= maxPapers)
        throw new Refusal(409, 'tooManyPapers', `a meeting has at most ${maxPapers} papers`, {
          max: maxPapers,
        })
      return await storePaper(tx, meeting, { item, name }, body)
    })
    return c.json({ id })
  })
  api.put(paperPath, async (c) => {
    const meeting = idOf(c, 'meeting')
    const { item } = await readJson(c, v.object({ item: v.nullable(Id) }))
    const { count } = await transaction(async (tx) => {
      await requireItem(tx, meeting, item)
      return await tx`
        update plenum.attachment set item_id = ${item} where meeting_id = ${meeting} and id = ${idOf(c, 'paper')}`
    })
    if (count === 0) throw new Refusal(404, 'noPaper', 'there is no such paper')
    return c.json({})
  })
  api.delete(paperPath, async (c) => {
    await transaction(
      (tx) =>
        tx`delete from plenum.attachment where meeting_id = ${idOf(c, 'meeting')} and id = ${idOf(c, 'paper')}`,
    )
    return c.json({})
  })
  return api
}
