import { formTextsIn } from '../../secretariat/advance.ts'
import { calendarFile, type Edition } from './calendar.ts'
import { linkOf } from '../invitations/links.ts'
import type { Holder } from '../invitations/list.ts'
import {
  agendaHeading,
  agendaLines,
  dayText,
  factLines,
  type InvitationTexts,
  itemLine,
  type Notice,
  postTextsIn,
  textsIn,
} from '../invitations/notice.ts'
import {
  advanceOffer,
  deadlineOf,
  guideOf,
  mayGiveProxy,
  type Occasion,
  openingOf,
  proxyLimits,
  signatureOf,
  termsOf,
  withoutPhone,
} from '../invitations/passages.ts'

export type Mail = Readonly<{
  /** The name that is shown as the sender. */
  from: string
  to: Readonly<{ name: string; address: string }>
  subject: string
  text: string
  calendar?: string
  papers?: readonly Readonly<{ name: string; body: Buffer }>[]
}>

/** Many mail servers take 10 MB, and encoding adds a third. */
const maxAttachedBytes = 5 * 1024 * 1024

export const attachesPapers = ({ papers }: Notice, occasion: Occasion): boolean =>
  ['invitation', 'change', 'added'].includes(occasion) &&
  papers.length > 0 &&
  papers.reduce((sum, { bytes }) => sum + bytes, 0) <= maxAttachedBytes

/** What is empty is left out. */
export const paragraphs = (...all: (string | string[])[]): string =>
  all
    .map((lines) => [lines].flat().join('\n'))
    .filter((text) => text !== '')
    .join('\n\n')

const headed = (heading: string, lines: string[]): string[] => (lines.length > 0 ? [heading, ...lines] : [])

export const documentsOf = (base: string, { id }: Notice, { key }: Holder): string =>
  `${base}/meeting/${id}/${key}`

/** The member's link, and what it is for. */
function accessLines({ vote }: Notice, holder: Holder, link: string, t: InvitationTexts): string[][] {
  const { name, hasVote, isGuest } = holder
  const p = postTextsIn(t.language)
  const lead = vote ? p(hasVote ? 'link' : 'linkNoVote') : t(hasVote ? 'mail.link' : 'mail.linkNoVote')
  const noVote = vote ? t('mail.personalMinutes', { name }) : t('mail.personalNoVote', { name })
  return [[lead, link], [isGuest ? t('notice.guest') : hasVote ? t('mail.personal', { name }) : noVote]]
}

function invitingText(
  notice: Notice,
  holder: Holder,
  occasion: Exclude<Occasion, 'minutes'>,
  base: string,
  t: InvitationTexts,
): string {
  const link = linkOf(base, notice.id, holder.key)
  const offer = advanceOffer(notice, holder, t)
  const items = notice.agenda.flatMap((item) => [
    itemLine(item),
    ...(item.text === '' ? [] : [item.text.replace(/^(?=.)/gm, '    ')]),
  ])
  const papers = notice.papers.flatMap((paper) => [
    paper.name,
    `${documentsOf(base, notice, holder)}/papers/${paper.id}`,
  ])
  return paragraphs(
    ...openingOf(notice, holder, occasion, t),
    [notice.title, ...factLines(notice, t)],
    notice.vote?.text ?? '',
    ...accessLines(notice, holder, link, t),
    termsOf(notice, holder, t).join(' '),
    [...withoutPhone(notice, holder, t), ...guideOf(notice, holder, base, t)],
    headed(agendaHeading(notice, t), items),
    headed(t(attachesPapers(notice, occasion) ? 'mail.attached' : 'notice.papers'), papers),
    deadlineOf(notice, holder, t),
    offer && [
      offer,
      `${documentsOf(base, notice, holder)}/vote`,
      formTextsIn(t.language)('mail.form'),
      `${link}/form`,
    ],
    mayGiveProxy(notice, holder) ? [`${proxyLimits(notice, t)} ${t('mail.proxy')}`, `${link}/proxy`] : [],
    notice.vote && !holder.isGuest ? [postTextsIn(t.language)('others'), `${link}/list`] : [],
    notice.wording.closing,
    signatureOf(notice),
  )
}

/** The link leads to the newest version, and shows each reader only what they may see. */
const minutesText = (notice: Notice, holder: Holder, base: string, t: InvitationTexts): string =>
  paragraphs(
    t('notice.greeting', { name: holder.name }),
    t('mail.minutes', { title: notice.title, day: dayText(notice.start, notice, t) }),
    `${documentsOf(base, notice, holder)}/minutes`,
    t('mail.personalMinutes', { name: holder.name }),
    notice.association,
  )

/** It is plain text, in which no name can become markup. Families share an address, so the subject names the member. */
export function mailTo(notice: Notice, holder: Holder, occasion: Occasion, base: string): Mail {
  const t = textsIn(notice.language)
  const { name, email } = holder
  const text =
    occasion === 'minutes'
      ? minutesText(notice, holder, base, t)
      : invitingText(notice, holder, occasion, base, t)
  const about = { occasion, title: notice.title, name }
  return {
    from: notice.association,
    to: { name, address: email ?? '' },
    subject:
      notice.vote && occasion !== 'minutes'
        ? postTextsIn(t.language)('subject', about)
        : t('mail.subject', about),
    text: `${text}\n`,
  }
}

export function calendarOf(notice: Notice, edition: Edition): string {
  const t = textsIn(notice.language)
  const agenda = headed(t('notice.agenda'), agendaLines(notice))
  return calendarFile(
    notice,
    paragraphs(factLines(notice, t), t('mail.calendar'), agenda),
    edition,
    new Date(),
  )
}
