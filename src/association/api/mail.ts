import * as v from 'valibot'
import { wholeAssociation } from '../../access/caller.ts'
import { route } from './route.ts'
import { changesTo, mergeSave } from './saves.ts'
import { lockRoll } from '../roll.ts'
import { readSettings } from '../settings.ts'
import {
  Address,
  chooseMailsOnly,
  describeMailServer,
  MailServerFields,
  noMailServer,
  noteTrouble,
  noteWorking,
  readMailServer,
  requirePassword,
  storeMailServer,
} from '../mail/mail-server.ts'
import { forgetRefusals } from '../mail/refusals.ts'
import { knownLanguage, textsIn } from '../invitations/notice.ts'
import { isOfOneMail } from '../mail/trouble.ts'
import { copyWords, isCopy } from '../../db/backup/restored.ts'
import { Refusal } from '../refusal.ts'
import type { QueueData } from '../mail/data.ts'
import { countMail, minutesToSend, readPace } from '../mail/pace.ts'

/** Somebody is waiting for the test. Some servers pause for five seconds before they greet. */
const patience = { greetingMs: 7000, answerMs: 28_000 }

export const mailRoutes = [
  route({
    method: 'GET',
    path: '/mail',
    summary: 'Describes the mail server.',
    allows: ['administrator'],
    handle: async ({ sql }) => ({ server: await describeMailServer(sql) }),
  }),
  route({
    method: 'GET',
    path: '/mail/queue',
    summary: 'Says how many mails wait, and for how long.',
    allows: wholeAssociation,
    async handle({ sql }): Promise<QueueData> {
      const [server, pace] = [await describeMailServer(sql), await readPace(sql)]
      const minutes = pace ? minutesToSend(pace, pace.receipts) : 0
      return { server, waiting: pace?.waiting ?? 0, minutes }
    },
  }),
  route({
    method: 'PUT',
    path: '/mail',
    summary: 'Sets the mail server.',
    allows: ['administrator'],
    log: 'mailServerChanged',
    body: v.object(changesTo(MailServerFields)),
    handle: ({ transaction, caller, body }) =>
      transaction(async (tx) => {
        await lockRoll(tx)
        const server = mergeSave(MailServerFields, (await describeMailServer(tx)) ?? {}, body)
        await storeMailServer(tx, server, caller.name)
      }),
  }),
  route({
    method: 'DELETE',
    path: '/mail',
    summary: 'Removes the mail server, and the mails that wait.',
    allows: ['administrator'],
    log: 'mailServerRemoved',
    handle: ({ transaction }) =>
      transaction(async (tx) => {
        await tx`delete from plenum.mail_server`
        await forgetRefusals(tx)
        await tx`update plenum.invitation set due_at = null, refusal = null where due_at is not null`
        await tx`delete from plenum.post where due_at is not null and not details ? 'to'`
      }),
  }),
  route({
    method: 'PUT',
    path: '/mail/only',
    summary: 'Sets whether links are sent only by e-mail.',
    allows: ['administrator'],
    log: 'settingsChanged',
    body: v.object({ isOn: v.boolean() }),
    handle: ({ transaction, caller, body }) =>
      transaction((tx) => chooseMailsOnly(tx, body.isOn, caller.name)),
  }),
  route({
    method: 'POST',
    path: '/mail/test',
    summary: 'Sends a test mail.',
    allows: ['administrator'],
    unlogged: 'The mail has a fixed text, and no link.',
    repeatable: 'Each request is a test of its own.',
    body: v.object({ to: Address }),
    async handle({ sql, transaction, body: { to } }) {
      const server = await readMailServer(sql)
      if (!server) throw noMailServer()
      await requirePassword(sql)
      if (await isCopy(sql)) throw new Refusal(409, 'restoredCopy', copyWords)
      const { name, language } = await readSettings(sql)
      const t = textsIn(knownLanguage(language))
      const smtp = new (await import('../mail/smtp.ts')).Smtp(patience)
      const mail = {
        from: name,
        to: { name: '', address: to },
        subject: t('test.subject'),
        language: t.language,
        body: [t('test.text')],
      }
      const trouble = await smtp.send(server, mail)
      smtp.close()
      if (!trouble) await countMail(sql, crypto.randomUUID())
      await transaction((tx) =>
        trouble && !isOfOneMail(trouble) ? noteTrouble(tx, trouble) : noteWorking(tx),
      )
      return { trouble }
    },
  }),
] as const
