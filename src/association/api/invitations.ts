import type { Context } from 'hono'
import * as v from 'valibot'
import { readConvening, storeWording } from '../../secretariat/convening.ts'
import { byteOrderMark } from '../../edge/files/csv.ts'
import { documentHeaders } from '../../edge/html/document.ts'
import { wordingLimits } from '../../hub/wording.ts'
import { type Api, type ApiDeps, check, idOf, newApi, readJson, type SignedIn } from './api.ts'
import { Id, line, passage } from '../fields.ts'
import { lockMeeting } from '../meetings.ts'
import { Refusal } from '../refusal.ts'
import { baseUrl } from '../settings.ts'
import { groups, type InvitationList, isOnlyHere, mailings, type MailPreview } from '../invitations/data.ts'
import { readForm } from '../invitations/form.ts'
import {
  type Asking,
  exportLinks,
  linkOf,
  linkTable,
  printLinks,
  replaceLink,
  sampleCard,
} from '../invitations/links.ts'
import { countInvited, findInvited, type Whom } from '../invitations/list.ts'
import { describeMailServer } from '../mail/mail-server.ts'
import { paragraphsOf, textOf } from '../mail/body.ts'
import { mailTo } from '../mail/mail.ts'
import { isMailsOnly } from '../invitations/mails-only.ts'
import { readNotice } from '../invitations/notice.ts'
import { occasionOf, queueMails, stopMails } from '../mail/queue.ts'
import { minutesToSend, readPace } from '../mail/pace.ts'

const path = '/meetings/:meeting{[0-9]+}/invitations'

const Digits = v.pipe(v.string(), v.regex(/^\d{1,9}$/), v.transform(Number))
const Query = v.object({
  group: v.optional(v.picklist(groups), 'all'),
  member: v.optional(Digits),
  search: v.optional(line(200), ''),
  from: v.optional(Digits, '0'),
  form: v.optional(v.picklist(['cards', 'letters']), 'cards'),
  window: v.optional(v.picklist(['left', 'right']), 'left'),
  withForm: v.pipe(
    v.optional(v.picklist(['true', 'false']), 'false'),
    v.transform((text) => text === 'true'),
  ),
  whom: v.optional(v.picklist(mailings), 'toInvite'),
})
const OneMember = v.object({ member: Id })
/** Programs that do not know `insists` have their mails sent, wherever the links lead. */
const Mailing = v.object({
  whom: v.union([v.picklist(mailings), v.object({ member: Id, isMinutes: v.optional(v.boolean(), false) })]),
  insists: v.optional(v.boolean(), true),
})
const WordingFields = v.object({
  opening: passage(wordingLimits.opening),
  closing: passage(wordingLimits.closing),
  signature: passage(wordingLimits.signature),
})

const askingOf = (c: Context<SignedIn>, whom: Whom): Asking => ({
  meeting: idOf(c, 'meeting'),
  whom,
  organiser: c.var.organiser.name,
})

export function invitationRoutes({ sql, transaction, config }: ApiDeps): Api {
  const api = newApi()
  api.get(path, async (c) => {
    const query = check(Query, c.req.query())
    const { id, isOver, wording, proxies, vote } = await readNotice(sql, idOf(c, 'meeting'))
    const [server, counts] = [await describeMailServer(sql), await countInvited(sql, id)]
    const mailsOnly = await isMailsOnly(sql)
    const pace = await readPace(sql)
    const minutesFor = (more: number): number => (pace ? minutesToSend(pace, more) : 0)
    return c.json({
      isOver,
      isVote: vote !== null,
      mailsOnly,
      server,
      counts,
      minutesToSend: {
        waiting: minutesFor(0),
        toInvite: minutesFor(counts.toInvite),
        toRemind: minutesFor(counts.toRemind),
        toUpdate: minutesFor(counts.toUpdate),
        toReport: minutesFor(counts.toReport),
      },
      until: vote && !vote.isClosed ? vote.until : null,
      wording,
      allowsProxies: proxies !== null,
      convening: await readConvening(sql, id),
      ...(await findInvited(sql, id, query)),
    } satisfies InvitationList)
  })
  api.put(`${path}/wording`, async (c) => {
    const [meeting, wording] = [idOf(c, 'meeting'), await readJson(c, WordingFields)]
    await transaction(async (tx) => {
      await lockMeeting(tx, meeting)
      await storeWording(tx, meeting, wording)
    })
    return c.json({})
  })
  api.get(`${path}/preview/mail`, async (c) => {
    const { whom, member } = check(Query, c.req.query())
    const notice = await readNotice(sql, idOf(c, 'meeting'))
    const card = await sampleCard(sql, notice.id, member === undefined ? whom : { member })
    const { subject, body } = await mailTo(sql, notice, card, occasionOf(whom), await baseUrl(sql, config))
    return c.json({ subject, text: textOf(body), paragraphs: paragraphsOf(body) } satisfies MailPreview)
  })
  api.get(`${path}/preview/letter`, async (c) => {
    const query = check(Query, c.req.query())
    const notice = await readNotice(sql, idOf(c, 'meeting'))
    const { printedPages, printPolicy } = await import('../invitations/print.ts')
    const card = await sampleCard(sql, notice.id, 'unmailed')
    const layout = { ...query, form: 'letters', isSample: true } as const
    return c.body(
      await printedPages(layout, notice, [card], await baseUrl(sql, config), await readForm(sql, notice)),
      200,
      documentHeaders(printPolicy),
    )
  })
  api.get(`${path}/proxy-form`, async (c) => {
    const { proxyPage, printPolicy } = await import('../invitations/print.ts')
    return c.body(
      proxyPage(await readNotice(sql, idOf(c, 'meeting')), null),
      200,
      documentHeaders(printPolicy),
    )
  })
  api.post(`${path}/mails`, async (c) => {
    const { whom, insists } = await readJson(c, Mailing)
    const url = await baseUrl(sql, config)
    if (!insists && isOnlyHere(url))
      throw new Refusal(409, 'onlyHere', `links that begin with ${url} work only on this computer`, { url })
    return c.json({ queued: await transaction((tx) => queueMails(tx, askingOf(c, whom))) })
  })
  api.delete(`${path}/mails`, async (c) => {
    await transaction((tx) => stopMails(tx, idOf(c, 'meeting')))
    return c.json({})
  })
  api.get(`${path}/links.csv`, async (c) => {
    const { group } = check(Query, c.req.query())
    const { id } = await readNotice(sql, idOf(c, 'meeting'))
    const holders = await transaction((tx) => exportLinks(tx, 'exported', askingOf(c, group)))
    return c.body(byteOrderMark + linkTable(holders, await baseUrl(sql, config), id), 200, {
      'content-type': 'text/csv; charset=utf-8',
      'content-disposition': `attachment; filename="links-${id}.csv"`,
    })
  })
  api.get(`${path}/print`, async (c) => {
    const { group, member, from, ...layout } = check(Query, c.req.query())
    const notice = await readNotice(sql, idOf(c, 'meeting'))
    const { printedPages, printPolicy } = await import('../invitations/print.ts')
    const asking = askingOf(c, member === undefined ? group : { member })
    const cards = await transaction((tx) => printLinks(tx, layout.form, asking, from))
    const pages = await printedPages(
      layout,
      notice,
      cards,
      await baseUrl(sql, config),
      await readForm(sql, notice),
    )
    return c.body(pages, 200, documentHeaders(printPolicy))
  })
  api.post(`${path}/link`, async (c) => {
    const asking = askingOf(c, await readJson(c, OneMember))
    const [holder] = await transaction((tx) => exportLinks(tx, 'shown', asking))
    return c.json({ link: linkOf(await baseUrl(sql, config), asking.meeting, holder?.key ?? '') })
  })
  api.post(`${path}/replace`, async (c) => {
    const { member } = await readJson(c, OneMember)
    await transaction((tx) => replaceLink(tx, idOf(c, 'meeting'), member, c.var.organiser.name))
    return c.json({})
  })
  return api
}
