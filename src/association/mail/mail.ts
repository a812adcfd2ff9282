import type { ISql } from 'postgres'
import { undated } from '../../edge/text/undated.ts'
import type { Language } from '../../texts/languages.ts'
import { type Body, button, heading, indented, link, small, strong, textOf } from './body.ts'
import type { MailLine } from './data.ts'
import { readMailedDecisions } from './decisions.ts'
import { formTextsIn, readCheckIn, readOwnedItems, readRestatedValue } from '../../meeting/api.ts'
import { calendarFile, type Edition } from './calendar.ts'
import { linkOf } from '../invitations/links.ts'
import type { Holder } from '../invitations/list.ts'
import {
  agendaLines,
  dueText,
  factLines,
  heldDayText,
  type InvitationTexts,
  isElection,
  itemLine,
  lastDayText,
  lastMomentText,
  type Notice,
  postTextsIn,
  textsIn,
} from '../invitations/notice.ts'
import { bookEntry, entryLines } from '../invitations/motion-book.ts'
import {
  advanceOffer,
  deadlineOf,
  guidePath,
  mayGiveProxy,
  type Occasion,
  openingOf,
  proxyLimits,
  signatureOf,
  termsOf,
  withoutPhone,
} from '../invitations/passages.ts'
import { apologyLabel, proxyLabel, readAbsence } from '../invitations/absence.ts'
import { readQuestionNotes } from '../invitations/question-notes.ts'
import { hasNewestMinutes } from '../../secretariat/minutes-mail.ts'
import { readOwnVote } from '../invitations/own-vote.ts'

export type Mail = Readonly<{
  /** The name that is shown as the sender. */
  from: string
  to: Readonly<{ name: string; address: string }>
  subject: string
  language: Language
  body: Body
  calendar?: string
  papers?: readonly Readonly<{ name: string; body: Buffer }>[]
}>

/** Many mail servers take 10 MB, and encoding adds a third. */
const maxAttachedBytes = 5 * 1024 * 1024

export const attachesPapers = ({ papers }: Notice, occasion: Occasion): boolean =>
  ['invitation', 'change', 'added'].includes(occasion) &&
  papers.length > 0 &&
  papers.reduce((sum, { bytes }) => sum + bytes, 0) <= maxAttachedBytes

const headed = <Line>(title: Line, lines: Line[]): Line[] => (lines.length > 0 ? [title, ...lines] : [])

/** Puts the matter as a heading, the greeting and the association's name around a body. */
export const addressed = (
  { association, language }: Pick<Notice, 'association' | 'language'>,
  to: Mail['to'],
  subject: string,
  body: Body,
  matter = subject.replace(` (${to.name})`, ''),
): Mail => ({
  from: association,
  to,
  subject,
  language,
  body: [heading(matter), textsIn(language)('notice.greeting', to), ...body, association],
})

export const documentsOf = (base: string, { id }: Notice, { key }: Holder): string =>
  `${base}/meeting/${id}/${key}`

/** Says whose link it is, and what somebody else could do with it. */
function warningOf({ vote }: Notice, { name, hasVote, isGuest }: Holder, t: InvitationTexts): string {
  if (isGuest) return t('notice.guest')
  return t(hasVote ? 'mail.personal' : vote ? 'mail.personalMinutes' : 'mail.personalNoVote', { name })
}

const papersOf = (notice: Notice, own: string, occasion: Occasion, t: InvitationTexts): Body[number] =>
  headed(
    strong(t(attachesPapers(notice, occasion) ? 'mail.attached' : 'notice.papers')),
    notice.papers.map(({ id, name }) => link(name, `${own}/papers/${id}`)),
  )

async function meetingBody(
  sql: ISql,
  notice: Notice,
  holder: Holder,
  occasion: Occasion,
  base: string,
): Promise<Body> {
  const notes = await readQuestionNotes(sql, notice)
  const [t, f] = [textsIn(notice.language), formTextsIn(notice.language)]
  const [join, own] = [linkOf(base, notice.id, holder.key), documentsOf(base, notice, holder)]
  const { title, call, agenda } = notice
  const offer = advanceOffer(notice, holder, t)
  const p = postTextsIn(notice.language)
  const absence = await readAbsence(sql, notice.id, holder.id, p)
  const { hasApologised, proxy } = absence
  return [
    [
      heading(title),
      ...factLines(notice, t).map((line) =>
        line === t('notice.call', { call }) ? link(line, call) : strong(line),
      ),
    ],
    [hasApologised ? p('apology.sent') : '', proxy ? `${proxy}.` : ''],
    button(t('mail.link'), join),
    headed<MailLine | string>(
      strong(t('notice.agenda')),
      agenda.flatMap((item) => {
        const entry = bookEntry(notice, item, t)
        return [entry.heading, ...[...entryLines(entry, t), notes.get(item.id) ?? ''].map(indented)]
      }),
    ),
    papersOf(notice, own, occasion, t),
    deadlineOf(notice, holder, t),
    offer && [offer, link(f('join.vote'), `${own}/vote`), link(f('join.form'), `${join}/form`)],
    mayGiveProxy(notice, holder)
      ? [
          proxy ? '' : proxyLimits(notice, t),
          link(proxyLabel(absence, t), `${join}#proxy`),
          proxy ? '' : link(t('mail.proxy'), `${join}/proxy`),
        ]
      : [],
    holder.isGuest || (proxy && !hasApologised) ? '' : link(apologyLabel(absence, t), `${join}#apologies`),
    [
      ...withoutPhone(notice, holder, t),
      holder.hasVote ? link(t('notice.guide'), base + guidePath(notice)) : '',
    ],
  ]
}

async function voteBody(
  sql: ISql,
  notice: Notice,
  holder: Holder,
  occasion: Occasion,
  base: string,
): Promise<Body> {
  const [t, p] = [textsIn(notice.language), postTextsIn(notice.language)]
  const { title, agenda, vote } = notice
  const join = linkOf(base, notice.id, holder.key)
  const notes = await readQuestionNotes(sql, notice)
  const only = agenda.length === 1 ? agenda[0] : undefined
  const onlyNote = (only && notes.get(only.id)) ?? ''
  const due = vote ? lastMomentText(notice, t, vote.nominationsUntil ?? vote.until) : ''
  const isAhead = notice.start > new Date()
  return [
    heading(title),
    vote?.text ?? '',
    ...agenda.map((item) =>
      only
        ? [item.title === title ? '' : strong(item.title), item.text, item.isElection ? onlyNote : '']
        : [strong(itemLine(item)), indented(item.text), indented(notes.get(item.id) ?? '')],
    ),
    button(
      p(vote?.nominationsUntil ? 'link.nominations' : holder.hasVote && !isAhead ? 'link' : 'join.enter'),
      join,
    ),
    factLines(notice, t, isAhead).map((line) => (line.includes(due) ? strong(line) : line)),
    [
      only?.isElection ? '' : onlyNote,
      holder.hasVote ? termsOf(notice, holder, 'mail').join(' ') : p('linkNoVote'),
    ],
    papersOf(notice, documentsOf(base, notice, holder), occasion, t),
    holder.isGuest ? '' : link(p('list.title'), `${join}/list`),
  ]
}

/** What the reader has to do after this meeting. */
async function ownTasks(sql: ISql, { id, language }: Notice, holder: Holder): Promise<Body[number]> {
  const t = textsIn(language)
  const own = (await readOwnedItems(sql, holder.id)).filter(({ meeting }) => meeting === id)
  const lines = own.map(({ name, due }) => indented(due ? `${name} · ${dueText(due, t)}` : name))
  return headed(strong(t('mail.tasks')), lines)
}

/** The link leads to the newest version, and shows each reader only what they may see. */
async function minutesBody(sql: ISql, notice: Notice, holder: Holder, base: string): Promise<Body> {
  const [t, p] = [textsIn(notice.language), postTextsIn(notice.language)]
  const [isOutdated] = await sql`
    select from plenum.invitation i where key_id = ${holder.keyId} and minutes_sent is not null and not ${hasNewestMinutes(sql, notice.id)}`
  const presence =
    (await readRestatedValue(sql, notice.id, { field: 'presence', id: holder.id })) ??
    (await readCheckIn(sql, notice.id, holder.id))
  const day = await heldDayText(sql, notice, t)
  return [
    heading(notice.title),
    t('notice.greeting', { name: holder.name }),
    t('mail.minutes', { title: undated(notice.title, day), day }),
    button(p('result.minutes'), `${documentsOf(base, notice, holder)}/minutes?form=short`),
    isOutdated ? t('mail.minutesChanged') : '',
    await ownTasks(sql, notice, holder),
    presence === 'present' ? t('mail.checkedIn') : '',
    presence === 'undone' ? t('mail.checkInUndone') : '',
    ...(await readMailedDecisions(sql, notice, holder)),
    small(t('mail.personalMinutes', { name: holder.name })),
    notice.association,
  ]
}

/** Families share an address, so the subject names the member. */
function subjectOf(
  notice: Notice,
  { name, hasVote }: Holder,
  occasion: Occasion,
  t: InvitationTexts,
): string {
  const { vote, title } = notice
  const [about, p] = [{ occasion, title, name }, postTextsIn(t.language)]
  if (!vote || occasion === 'minutes') return t('mail.subject', about)
  if (occasion !== 'invitation' && occasion !== 'added') return p('subject', about)
  if (vote.nominationsUntil) return p('subject.nominations', about)
  return hasVote
    ? p(isElection(notice) ? 'subject.election' : 'subject.vote', {
        ...about,
        day: lastDayText(notice, t, vote.until),
      })
    : p('subject', { ...about, occasion: 'incident' })
}

/** What a member is told whose link was replaced after it had reached them; null for anybody else. */
async function newLinkNote(sql: ISql, { id, language }: Notice, holder: Holder): Promise<string | null> {
  const [replaced] = await sql<{ wasDelivered: boolean }[]>`
    select exists (select from plenum.delivery where meeting_id = ${id} and member_id = ${holder.id} and sent_at < done_at) "wasDelivered"
    from plenum.link_log where meeting_id = ${id} and member_id = ${holder.id} and action = 'replaced' order by done_at desc limit 1`
  if (!replaced) return null
  const { hasVoted, outdated } = await readOwnVote(sql, id, holder.id)
  return replaced.wasDelivered || hasVoted
    ? postTextsIn(language)('newLink', { hasVoted: String(hasVoted && !outdated) })
    : null
}

export async function mailTo(
  sql: ISql,
  notice: Notice,
  holder: Holder,
  occasion: Occasion,
  base: string,
): Promise<Mail> {
  const { association, language, vote, wording } = notice
  const t = textsIn(language)
  const newLink = occasion === 'invitation' ? await newLinkNote(sql, notice, holder) : null
  const body =
    occasion === 'minutes'
      ? await minutesBody(sql, notice, holder, base)
      : [
          ...(newLink
            ? [t('notice.greeting', { name: holder.name }), newLink]
            : openingOf(notice, holder, occasion, t)),
          ...(vote
            ? await voteBody(sql, notice, holder, occasion, base)
            : await meetingBody(sql, notice, holder, occasion, base)),
          small(warningOf(notice, holder, t)),
          wording.closing,
          signatureOf(notice),
        ]
  const to = { name: holder.name, address: holder.email ?? '' }
  const subject = newLink
    ? postTextsIn(language)('newLink.subject', { title: notice.title, name: holder.name })
    : subjectOf(notice, holder, occasion, t)
  return { from: association, to, subject, language, body }
}

export async function calendarOf(notice: Notice, edition: Edition): Promise<string> {
  const t = textsIn(notice.language)
  const agenda = headed(t('notice.agenda'), agendaLines(notice))
  return await calendarFile(
    notice,
    textOf([factLines(notice, t), t('mail.calendar'), agenda]).trimEnd(),
    edition,
    new Date(),
  )
}
