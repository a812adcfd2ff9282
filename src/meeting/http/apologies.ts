import { keyHolders, deskUsers } from '../../access/caller.ts'
import { keyOf } from '../../edge/handles/key-cookie.ts'
import { recordReading } from '../../secretariat/activity/record.ts'
import { noteUse } from '../../secretariat/link-use.ts'
import { transactInTurn } from '../long/turns.ts'
import { readApologies, storeApology } from '../preparation/apologies.ts'
import { readerHeaders } from './readers.ts'
import { keyRoute } from './route.ts'

const unknown = 'There is no such meeting'
const forbidden = (): string => 'Only who chairs the meeting and its secretary may do this'
const form = { maxBytes: 1024 }

/** Null unless the form's field `sent` is yes or no. */
function readIsSent(fields: URLSearchParams): boolean | null {
  const sent = fields.get('sent')
  return sent === 'yes' || sent === 'no' ? sent === 'yes' : null
}

export const apologyRoutes = [
  keyRoute({
    method: 'POST',
    path: 'apology',
    summary: "Sends the member's own apologies, or takes them back.",
    allows: keyHolders,
    unlogged: "It is the member's own word, and the minutes keep it.",
    unknown,
    form,
    async handle({ c, sql, retrier, caller: { meeting, id: member } }, body): Promise<Response> {
      const isSent = readIsSent(new URLSearchParams(body.toString()))
      if (isSent === null) return c.text('"sent" takes yes or no\n', 422, readerHeaders)
      await transactInTurn({ sql, retry: retrier() }, meeting, async (tx) => {
        if (await storeApology(tx, meeting, { member, isSent })) await noteUse(tx, meeting, keyOf(c))
      })
      // That page shows what is stored, or that the meeting is over.
      const location = `../../../join/${meeting}/${c.req.param('key')}#apologies`
      return c.body(null, 303, { ...readerHeaders, location })
    },
  }),
  keyRoute({
    method: 'GET',
    path: 'apologies',
    summary: 'Lists those who have sent apologies.',
    allows: deskUsers,
    unknown,
    forbidden,
    handle: ({ sql, read, caller }) => read(() => readApologies(sql, caller.meeting)),
  }),
  keyRoute({
    method: 'POST',
    path: 'apologies',
    summary: "Records a member's apologies, or takes them back.",
    allows: deskUsers,
    log: 'apologyEntered',
    unknown,
    forbidden,
    form,
    async handle({ c, sql, retrier, caller }, body): Promise<Response> {
      const { meeting, name } = caller
      const fields = new URLSearchParams(body.toString())
      const isSent = readIsSent(fields)
      const member = Number(fields.get('member') ?? NaN)
      if (isSent === null || !Number.isSafeInteger(member))
        return c.text('"member" takes an id, and "sent" yes or no\n', 422, readerHeaders)
      const act = isSent ? 'apologyEntered' : 'apologyRemoved'
      const isStored = await transactInTurn({ sql, retry: retrier() }, meeting, async (tx) => {
        if (!(await storeApology(tx, meeting, { member, isSent }, name))) return false
        await recordReading(tx, {
          actor:
            caller.type === 'clerk' ? { type: 'organiser', name } : { type: 'chair', name, id: caller.id },
          act,
          meeting,
          member,
        })
        return true
      })
      return isStored
        ? c.json({}, 200, readerHeaders)
        : c.text('Apologies are for those invited to a meeting that is not over\n', 409, readerHeaders)
    },
  }),
] as const
