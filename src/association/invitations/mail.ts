import { calendarFile } from './calendar.ts'
import { linkOf } from './links.ts'
import { agendaLines, factLines, type Notice, textsIn } from './notice.ts'

export type Mail = Readonly<{
  /** The name that is shown as the sender. */
  from: string
  to: Readonly<{ name: string; address: string }>
  subject: string
  text: string
  calendar?: string
}>

export type Addressee = Readonly<{
  name: string
  email: string
  key: string
  isReminder: boolean
  isGuest?: boolean
}>

const paragraphs = (...all: string[][]): string =>
  all
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.join('\n'))
    .join('\n\n')

/** It is plain text, in which no name can become markup. Families share an address, so the subject names the member. */
export function invitationMail(
  notice: Notice,
  { name, email, key, isReminder, isGuest }: Addressee,
  base: string,
): Mail {
  const t = textsIn(notice.language)
  const { association, title } = notice
  const facts = factLines(notice, t)
  const agenda = notice.agenda.length > 0 ? [t('notice.agenda'), ...agendaLines(notice)] : []
  const text = paragraphs(
    [t('notice.greeting', { name })],
    [t(isReminder ? 'notice.reminds' : 'notice.invites')],
    [title, ...facts],
    [t('mail.link'), linkOf(base, notice.id, key)],
    [isGuest ? t('notice.guest') : t('mail.personal', { name })],
    agenda,
    [association],
  )
  return {
    from: association,
    to: { name, address: email },
    subject: t(isReminder ? 'mail.reminder' : 'mail.subject', { title, name }),
    text: `${text}\n`,
    calendar: calendarFile(notice, paragraphs(facts, [t('mail.calendar')], agenda), base, new Date()),
  }
}
