import type { ISql } from 'postgres'
import { linkOf } from '../invitations/links.ts'
import { factLines, knownLanguage, postTextsIn, readNotice, textsIn } from '../invitations/notice.ts'
import { newMailedLink, organiserLink } from '../organisers.ts'
import { readSettings } from '../settings.ts'
import { button, indented, small } from './body.ts'
import type { Errand } from './claims.ts'
import { addressed, type Mail } from './mail.ts'

/** Their reader may have no link that still works. */
const accountMemos: readonly string[] = ['accountConnected', 'accountDisconnected', 'accountChanged']

/** A member who has no link to the meeting gets no button. */
export async function memoMail(
  sql: ISql,
  errand: Errand & { type: 'memo' },
  address: string,
  base: string,
): Promise<Mail> {
  const { meeting, name, memo, organiser, reader } = errand
  const settings = await readSettings(sql)
  const language = knownLanguage(settings.language)
  const [t, p] = [textsIn(language), postTextsIn(language)]
  const notice = meeting ? await readNotice(sql, meeting) : null
  const values = { title: notice?.title ?? '', name, ...memo.values }
  const place =
    organiser && ['signIn', 'newOrganiser'].includes(memo.text)
      ? await newMailedLink(sql, organiser, address)
      : memo.place
  const subject = `${p(`memo.${memo.text}.subject`, { ...values, ...memo.subjectValues })} (${name})`
  const mail = addressed({ association: settings.name, language }, { name, address }, subject, [
    p(`memo.${memo.text}`, values),
    indented(memo.quote ?? ''),
    notice && reader && !notice.vote ? factLines(notice, t) : '',
    organiser || place ? button(p('organise'), organiserLink(base, place ?? '')) : '',
    accountMemos.includes(memo.text) ? button(p('list.title'), `${base}/join?lost`) : '',
    meeting && reader
      ? button(notice?.vote ? p('join.enter') : t('mail.link'), linkOf(base, meeting, reader.key))
      : '',
    reader ? small(t(reader.hasVote ? 'mail.personal' : 'mail.personalNoVote', { name })) : '',
  ])
  // The member may have died, so it does not greet them.
  if (memo.text === 'leftList')
    return { ...mail, body: mail.body.filter((part) => part !== t('notice.greeting', { name })) }
  return memo.calendar ? { ...mail, calendar: memo.calendar } : mail
}
