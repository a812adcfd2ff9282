import * as v from 'valibot'
import { type Api, type ApiDeps, newApi, readJson } from './api.ts'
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
import { knownLanguage, textsIn } from '../invitations/notice.ts'
import { isOfOneMail } from '../mail/trouble.ts'
import { copyWords, isCopy } from '../../db/backup/restored.ts'
import { Refusal } from '../refusal.ts'
import type { QueueData } from '../mail/data.ts'
import { countMail, minutesToSend, readPace } from '../mail/pace.ts'

/** Somebody is waiting for the test. Some servers pause for five seconds before they greet. */
const patience = { greetingMs: 7000, answerMs: 28_000 }

export function mailRoutes({ sql, transaction }: ApiDeps): Api {
  const api = newApi()
  api.get('/mail', async (c) => c.json({ server: await describeMailServer(sql) }))
  api.get('/mail/queue', async (c) => {
    const [server, pace] = [await describeMailServer(sql), await readPace(sql)]
    const minutes = pace ? minutesToSend(pace, pace.receipts) : 0
    return c.json({ server, waiting: pace?.waiting ?? 0, minutes } satisfies QueueData)
  })
  api.put('/mail', async (c) => {
    const server = await readJson(c, MailServerFields)
    await transaction((tx) => storeMailServer(tx, server, c.var.organiser.name))
    return c.json({})
  })
  api.delete('/mail', async (c) => {
    await transaction(async (tx) => {
      await tx`delete from plenum.mail_server`
      await tx`update plenum.invitation set due_at = null, refusal = null where due_at is not null`
      await tx`delete from plenum.post where due_at is not null`
    })
    return c.json({})
  })
  api.put('/mail/only', async (c) => {
    const { isOn } = await readJson(c, v.object({ isOn: v.boolean() }))
    await transaction((tx) => chooseMailsOnly(tx, isOn, c.var.organiser.name))
    return c.json({})
  })
  api.post('/mail/test', async (c) => {
    const { to } = await readJson(c, v.object({ to: Address }))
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
    await transaction((tx) => (trouble && !isOfOneMail(trouble) ? noteTrouble(tx, trouble) : noteWorking(tx)))
    return c.json({ trouble })
  })
  return api
}
