import type { ISql } from 'postgres'
import { deskUsers, isOneOf, type MeetingCaller } from '../../access/caller.ts'
import { recordReading } from '../../secretariat/activity/record.ts'
import { askForMinutesMails, readMinutesMailing } from '../../secretariat/minutes-mail.ts'
import { transactInTurn } from '../long/turns.ts'
import { readerHeaders } from './readers.ts'
import { keyRoute } from './route.ts'
import type { Sending } from '../documents/minutes/page.ts'

/** What the bar above the minutes says of their sending. A pass for reading sends nothing, so it leads to the organiser's page. */
export async function readSending(sql: ISql, caller: MeetingCaller): Promise<Sending | null> {
  if (!isOneOf(caller, [...deskUsers, 'readingOrganiser'])) return null
  const { unsent, waiting, sent, unreached } = await readMinutesMailing(sql, caller.meeting)
  if (unsent + waiting + sent + unreached === 0) return null
  return {
    state: unsent > 0 ? 'unsent' : waiting > 0 ? 'waiting' : unreached > 0 ? 'unreached' : 'sent',
    address:
      caller.type === 'readingOrganiser'
        ? `../../../organise#meeting/${caller.meeting}/send`
        : 'minutes.send',
  }
}

const mails = {
  path: 'minutes.mails',
  allows: deskUsers,
  unknown: 'There is no such meeting',
  forbidden: () => 'Only who chairs the meeting and its secretary may do this',
} as const

export const sendingRoutes = [
  // The page of the minutes cannot link there itself, because a saved copy must have no key.
  keyRoute({
    ...mails,
    path: 'minutes.send',
    method: 'GET',
    summary: 'Leads to the preview of the mail with the minutes.',
    handle({ c, caller }): Promise<Response> {
      const location = `../../../join/${caller.meeting}/${c.req.param('key')}/send`
      return Promise.resolve(c.body(null, 303, { ...readerHeaders, location }))
    },
  }),
  keyRoute({
    ...mails,
    method: 'GET',
    summary: 'Says how many members have been mailed the newest minutes.',
    handle: ({ sql, read, caller }) => read(() => readMinutesMailing(sql, caller.meeting)),
  }),
  keyRoute({
    ...mails,
    method: 'POST',
    summary: 'Mails the minutes to the members who lack their newest version.',
    log: 'minutesMailed',
    form: { maxBytes: 1024 },
    async handle({ c, sql, retrier, caller }): Promise<Response> {
      const { meeting, name } = caller
      const mailing = await transactInTurn({ sql, retry: retrier() }, meeting, async (tx) => {
        if ((await askForMinutesMails(tx, meeting)) > 0)
          await recordReading(tx, {
            actor:
              caller.type === 'clerk' ? { type: 'organiser', name } : { type: 'chair', name, id: caller.id },
            act: 'minutesMailed',
            meeting,
          })
        return await readMinutesMailing(tx, meeting)
      })
      return mailing.waiting + mailing.sent > 0
        ? c.body(null, 303, { ...readerHeaders, location: 'minutes?form=short' })
        : c.text(
            'Sending needs a finished meeting, a mail server and members with an address\n',
            409,
            readerHeaders,
          )
    },
  }),
] as const
