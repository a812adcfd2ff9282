import type { ISql } from 'postgres'
import { readPaper } from '../../secretariat/papers.ts'
import { newUid } from './calendar.ts'
import type { Claimed } from './claims.ts'
import { keepUid } from '../invitations/deliveries.ts'
import { attachesPapers, calendarOf, type Mail, mailTo } from './mail.ts'
import { linksMail, newsMail, unlinkedMail } from './news.ts'
import { readMailedDecisions } from './decisions.ts'
import { memoMail } from './memo.ts'
import { readNotice } from '../invitations/notice.ts'
import { newListLink } from '../invitations/own-links.ts'
import { readSettings } from '../settings.ts'
import { helpTextsIn, readLegalKinds } from '../legal.ts'
import { link } from './body.ts'

export async function withLegalLinks(sql: ISql, mail: Mail, base: string): Promise<Mail> {
  const t = helpTextsIn(mail.language)
  const links = (await readLegalKinds(sql)).map((kind) => link(t(kind), `${base}/help/${kind}`))
  return { ...mail, body: [...mail.body, links] }
}

/** Puts a claimed mail into words, with its attachments. `base` is the address with which links begin. */
export const writeMail = async (sql: ISql, claimed: Claimed, base: string, sender: string): Promise<Mail> =>
  await withLegalLinks(sql, await errandMail(sql, claimed, base, sender), base)

async function errandMail(
  sql: ISql,
  { errand, email }: Claimed,
  base: string,
  sender: string,
): Promise<Mail> {
  if (errand.type === 'memo') return await memoMail(sql, errand, email, base)
  if (errand.type === 'links') {
    const list = `${base}/join?list=${await newListLink(sql, errand.member, email)}`
    return linksMail(await readSettings(sql), { name: errand.name, address: email }, errand.entries, {
      base,
      list,
    })
  }
  if (errand.type === 'unlinked')
    return unlinkedMail(
      await readNotice(sql, errand.meeting),
      { name: errand.name, address: email },
      errand.news,
    )
  const { meeting, holder } = errand
  const notice = await readNotice(sql, meeting)
  if (errand.type === 'news') {
    const decisions = errand.news.kind === 'result' ? await readMailedDecisions(sql, notice, holder) : []
    return newsMail(notice, holder, errand.news, { base, decisions })
  }
  if (errand.type === 'minutes') return await mailTo(sql, notice, holder, 'minutes', base)
  const { occasion, version } = errand
  const papers = []
  if (attachesPapers(notice, occasion))
    for (const paper of notice.papers) {
      const pieces = []
      for await (const piece of readPaper(sql, paper)) pieces.push(piece)
      papers.push({ name: paper.name, body: Buffer.concat(pieces) })
    }
  const mail = { ...(await mailTo(sql, notice, holder, occasion, base)), papers }
  if (notice.vote) return mail
  return {
    ...mail,
    calendar: await calendarOf(notice, {
      uid: await keepUid(sql, meeting, newUid(notice, base)),
      version,
      sender,
    }),
  }
}
