// An organiser who chairs has no vote at their own desk. Their link goes to their mailbox, and is never shown there.

import { recordReading } from '../../secretariat/activity/record.ts'
import { listOwnChairs } from '../../secretariat/own-chair.ts'
import { askForMail } from '../../secretariat/post.ts'
import { transactInTurn } from '../long/turns.ts'
import { readerHeaders } from './readers.ts'
import { keyRoute } from './route.ts'

const ownLink = { path: 'own-link', allows: ['clerk'], unknown: 'There is no such meeting' } as const

export const ownLinkRoutes = [
  keyRoute({
    ...ownLink,
    method: 'GET',
    summary: "Says whether a chair has the organiser's address, and can be mailed.",
    async handle({ sql, read, caller }): Promise<{ isChair: boolean }> {
      const chairs = await read(() => listOwnChairs(sql, caller.meeting, caller.organiser))
      return { isChair: chairs.length > 0 }
    },
  }),
  keyRoute({
    ...ownLink,
    method: 'POST',
    summary: 'Mails that chair their link.',
    log: 'linksMailed',
    form: { maxBytes: 1024 },
    async handle({ c, sql, retrier, caller: { meeting, organiser, name } }): Promise<Response> {
      const chairs = await transactInTurn({ sql, retry: retrier() }, meeting, async (tx) => {
        const found = await listOwnChairs(tx, meeting, organiser)
        for (const member of found) {
          await askForMail(tx, meeting, [member], { kind: 'memo', item: 'ownLink', text: 'ownLink' })
          await recordReading(tx, { actor: { type: 'organiser', name }, act: 'linksMailed', meeting, member })
        }
        return found
      })
      return chairs.length > 0
        ? c.json({}, 200, readerHeaders)
        : c.text('Sending needs a mail server, and a chair with your address\n', 409, readerHeaders)
    },
  }),
] as const
