import * as v from 'valibot'
import { everyRole, isOneOf, wholeAssociation } from '../../access/caller.ts'
import { readConvening } from '../../meeting/api.ts'
import { byteOrderMark } from '../../edge/files/csv.ts'
import { documentHeaders } from '../../edge/html/document.ts'
import { wordingLimits } from '../../hub/wording.ts'
import { csvHeaders, streamedAnswer } from './api.ts'
import { endBindingByLink } from '../sign-in/bindings.ts'
import { route } from './route.ts'
import { Id, line, passage } from '../fields.ts'
import { lockMeeting } from '../meetings.ts'
import { Refusal } from '../refusal.ts'
import { baseUrl } from '../settings.ts'
import { groups, type InvitationList, isOnlyHere, mailings, type MailPreview } from '../invitations/data.ts'
import { addressPage, addressPolicy } from '../invitations/address-page.ts'
import { paperNames } from '../invitations/enclosures.ts'
import { exportLinks, linkOf, linkTable, printLinks, replaceLink, sampleCard } from '../invitations/links.ts'
import { replaceAllLinks } from '../mail/replace-links.ts'
import { countInvited, findInvited } from '../invitations/list.ts'
import { describeMailServer } from '../mail/mail-server.ts'
import { isMailsOnly } from '../invitations/mails-only.ts'
import { isOnlyOnline, lacksAddress, readNotice } from '../invitations/notice.ts'
import { queueMails, stopMails } from '../mail/queue.ts'
import { minutesToSend, readPace } from '../mail/pace.ts'
import { lockWording, storeWording } from '../../secretariat/wording.ts'
import { previewMail } from './mail-preview.ts'
import { textsFor } from './join/join-steps.ts'
import { changesTo, mergeSave } from './saves.ts'

const Digits = v.pipe(v.string(), v.regex(/^\d{1,9}$/), v.transform(Number))
const Flag = v.pipe(
  v.optional(v.picklist(['true', 'false']), 'false'),
  v.transform((text) => text === 'true'),
)
const Query = v.object({
  group: v.optional(v.picklist(groups), 'all'),
  member: v.optional(Digits),
  search: v.optional(line(200), ''),
  from: v.optional(Digits, '0'),
  form: v.optional(v.picklist(['cards', 'letters']), 'cards'),
  window: v.optional(v.picklist(['left', 'right']), 'left'),
  withForm: Flag,
  withPapers: Flag,
  whom: v.optional(v.picklist(mailings), 'toInvite'),
})
const OneMember = v.object({ member: Id })
/** Programs that do not know `insists` have their mails sent, wherever the links lead. */
const Mailing = v.object({
  whom: v.union([v.picklist(mailings), v.object({ member: Id, isMinutes: v.optional(v.boolean(), false) })]),
  insists: v.optional(v.boolean(), true),
})
export const WordingFields = v.object({
  opening: passage(wordingLimits.opening),
  closing: passage(wordingLimits.closing),
  signature: passage(wordingLimits.signature),
})

export const invitationRoutes = [
  route({
    method: 'GET',
    path: '/meetings/:meeting/invitations',
    summary: 'Lists who is invited, and what they were sent.',
    allows: everyRole,
    unlogged: 'The page shows this at every visit. Downloads are logged.',
    query: Query,
    async handle({ sql, params, query }): Promise<InvitationList> {
      const notice = await readNotice(sql, params.meeting)
      const { id, isOver, wording, proxies, vote } = notice
      const [server, counts] = [await describeMailServer(sql), await countInvited(sql, id)]
      const mailsOnly = await isMailsOnly(sql)
      const pace = await readPace(sql)
      const minutesFor = (more: number): number => (pace ? minutesToSend(pace, more) : 0)
      return {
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
        zone: notice.zone.name,
        wording,
        allowsProxies: proxies !== null,
        hasPapers: paperNames(notice).length > 0,
        isOnlyOnline: isOnlyOnline(notice),
        convening: await readConvening(sql, id),
        ...(await findInvited(sql, id, query)),
      }
    },
  }),
  route({
    method: 'PUT',
    path: '/meetings/:meeting/invitations/wording',
    summary: "Changes the invitation's own words.",
    allows: everyRole,
    log: 'wordingChanged',
    body: v.object(changesTo(WordingFields)),
    handle: ({ transaction, params: { meeting }, body }) =>
      transaction(async (tx) => {
        await lockMeeting(tx, meeting)
        await storeWording(tx, meeting, mergeSave(WordingFields, await lockWording(tx, meeting), body))
      }),
  }),
  route({
    method: 'GET',
    path: '/meetings/:meeting/invitations/preview/mail',
    summary: 'Shows a sample of the mail.',
    allows: everyRole,
    unlogged: 'The sample has no link that works.',
    query: Query,
    handle: ({ params, query: { whom, member }, ...deps }): Promise<MailPreview> =>
      previewMail(deps, params.meeting, whom, member === undefined ? whom : { member }),
  }),
  route({
    method: 'GET',
    path: '/meetings/:meeting/invitations/preview/letter',
    summary: 'Shows a sample of the letter.',
    allows: everyRole,
    query: Query,
    async handle({ c, sql, config, params, query }): Promise<Response> {
      const notice = await readNotice(sql, params.meeting)
      const { printedPages, printPolicy } = await import('../invitations/print.ts')
      const card = await sampleCard(sql, notice.id, 'unmailed')
      const layout = { ...query, form: 'letters', isSample: true } as const
      const pages = await printedPages(sql, {
        layout,
        notice,
        cards: [card],
        base: await baseUrl(sql, config),
      })
      return c.body(pages, 200, documentHeaders(printPolicy))
    },
  }),
  route({
    method: 'GET',
    path: '/meetings/:meeting/invitations/proxy-form',
    summary: 'Shows an empty form for a proxy.',
    allows: everyRole,
    async handle({ c, sql, params }): Promise<Response> {
      const { proxyPage, printPolicy } = await import('../invitations/print.ts')
      return c.body(proxyPage(await readNotice(sql, params.meeting), null), 200, documentHeaders(printPolicy))
    },
  }),
  route({
    method: 'POST',
    path: '/meetings/:meeting/invitations/mails',
    summary: 'Mails invitations, reminders, changes or the minutes.',
    allows: everyRole,
    log: 'linksMailed',
    once: { answer: { queued: 0 } },
    body: Mailing,
    async handle({ sql, config, transaction, caller, params: { meeting }, body: { whom, insists } }) {
      const url = await baseUrl(sql, config)
      if (!insists && isOnlyHere(url))
        throw new Refusal(409, 'onlyHere', `links that begin with ${url} work only on this computer`, { url })
      return { queued: await transaction((tx) => queueMails(tx, { meeting, whom, organiser: caller.name })) }
    },
  }),
  route({
    method: 'DELETE',
    path: '/meetings/:meeting/invitations/mails',
    summary: 'Stops the mails that wait.',
    allows: everyRole,
    log: 'mailsStopped',
    handle: ({ transaction, params }) => transaction((tx) => stopMails(tx, params.meeting)),
  }),
  route({
    method: 'GET',
    path: '/meetings/:meeting/invitations/links.csv',
    summary: "Downloads members' links.",
    allows: everyRole,
    log: 'linksExported',
    query: Query,
    async handle(request) {
      const { sql, config, transaction, caller, params, query } = request
      const { id } = await readNotice(sql, params.meeting)
      const asking = { meeting: id, whom: query.group, organiser: caller.name }
      const base = await baseUrl(sql, config)
      const links = await transaction((tx) => exportLinks(tx, 'exported', asking))
      async function* file(): AsyncGenerator<string> {
        yield byteOrderMark
        yield* linkTable(links, base, id)
      }
      return streamedAnswer(request, 'links', file(), csvHeaders(`links-${id}.csv`))
    },
  }),
  route({
    method: 'GET',
    path: '/meetings/:meeting/invitations/print',
    summary: "Prints cards or letters with members' links.",
    allows: everyRole,
    log: 'linksPrinted',
    query: Query,
    async handle({ c, sql, config, transaction, caller, params, query }): Promise<Response> {
      const { group, member, from, ...layout } = query
      const notice = await readNotice(sql, params.meeting)
      const { printedPages, printPolicy, reprintPage } = await import('../invitations/print.ts')
      const asking = {
        meeting: notice.id,
        whom: member === undefined ? group : { member },
        organiser: caller.name,
      }
      const cards = await transaction((tx) => printLinks(tx, layout.form, asking, from))
      if (group === 'toPrint' && cards.length === 0)
        return c.body(reprintPage(layout, notice), 200, documentHeaders(printPolicy))
      const pages = await printedPages(sql, { layout, notice, cards, base: await baseUrl(sql, config) })
      return c.body(pages, 200, documentHeaders(printPolicy))
    },
  }),
  route({
    method: 'GET',
    path: '/meetings/:meeting/invitations/letters',
    summary:
      'Leads to the printed letters. It first asks for the postal address, if they need one and none is known.',
    allows: everyRole,
    query: Query,
    async handle({ c, sql, caller, params }): Promise<Response> {
      const notice = await readNotice(sql, params.meeting)
      const letters = `print?${new URLSearchParams({ ...c.req.query(), form: 'letters' }).toString()}`
      if (!lacksAddress(notice) || !isOneOf(caller, wholeAssociation)) return c.redirect(letters, 303)
      const { language } = textsFor(c, notice.language)
      return c.body(addressPage(language, letters), 200, documentHeaders(addressPolicy))
    },
  }),
  route({
    method: 'POST',
    path: '/meetings/:meeting/invitations/link',
    summary: "Shows one member's link.",
    allows: everyRole,
    log: 'linkShown',
    repeatable: 'It shows the same link.',
    body: OneMember,
    async handle({ sql, config, transaction, caller, params: { meeting }, body }) {
      const asking = { meeting, whom: body, organiser: caller.name }
      const [holder] = await transaction((tx) => exportLinks(tx, 'shown', asking))
      return { link: linkOf(await baseUrl(sql, config), meeting, holder?.key ?? '') }
    },
  }),
  route({
    method: 'POST',
    path: '/meetings/:meeting/invitations/replace',
    summary:
      "Replaces one member's link. With `everywhere` it replaces all that they hold, and mails the new ones.",
    allows: everyRole,
    log: 'linkReplaced',
    once: { answer: { unsent: [] } },
    body: v.object({ member: Id, everywhere: v.optional(v.boolean(), false) }),
    handle: ({ transaction, caller, params: { meeting }, body: { member, everywhere } }) =>
      transaction(async (tx) => {
        if (!everywhere) await replaceLink(tx, meeting, member, caller.name)
        const unsent = everywhere ? await replaceAllLinks(tx, meeting, member, caller) : []
        // The binding also leads to meetings that are not the group's.
        if (caller.type !== 'groupOrganiser') await endBindingByLink(tx, member, caller.name)
        return { unsent }
      }),
  }),
] as const
