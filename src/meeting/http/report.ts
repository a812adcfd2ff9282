import { deskUsers } from '../../access/caller.ts'
import { readIncidents, recordIncident } from '../incidents/store.ts'
import { holdMeetingWrites } from '../preparation/meeting-tables.ts'
import { announcementOf } from '../documents/announcement.ts'
import { minutesTexts } from '../documents/minutes/document.ts'
import { checkCode } from '../documents/minutes/proof.ts'
import { finishVote } from '../long/close.ts'
import { lockVote } from '../long/read.ts'
import { refused } from '../long/refused.ts'
import { announce } from '../long/result/announce.ts'
import { printedFacts } from '../minutes/printed.ts'
import { digestText } from '../parts/ballot/texts.ts'
import { codeOf } from '../store/states.ts'
import type { KeyRequest } from './route.ts'
import { voteRoute } from './vote-route.ts'
import { threadedOnMinutes } from './minutes-job.ts'

/** Null unless the vote has signed minutes. */
const wordReport = threadedOnMinutes('wordReport', ({ minutes, words }) => {
  if (!minutes.hash || minutes.wrong.length > 0) return null
  const facts = printedFacts(minutes)
  const t = minutesTexts(words.language)
  return {
    title: facts.meeting.name,
    code: digestText(facts.seals.at(-1)?.hash ?? ''),
    text: [announcementOf(facts, t), ...checkCode(minutes, t)].join('\n\n'),
  }
})

/**
 * Reports the long vote of the item that is under way, and announces its result if that is held. The meeting's minutes
 * get the vote's check code. Returns the result in words, which the desk makes the item's text.
 */
async function reportVote(request: KeyRequest<(typeof deskUsers)[number]>): Promise<{ text: string }> {
  const { sql, caller } = request
  const { meeting, name: by } = caller
  const retry = request.retrier()
  const { vote, label } = await retry(() =>
    sql.begin(async (tx) => {
      const [item] = await tx<{ vote: number; label: string }[]>`
        select vote_id vote, label from plenum.item i join membership_meeting m on m.id = meeting_id
        where m.id = ${meeting} and m.state = ${codeOf('open')} and i.state = 'now' and vote_id is not null`
      const counted = item && (await lockVote(tx, item.vote))
      if (!counted) throw refused('nothingToReport')
      await announce(tx, counted, by)
      return item
    }),
  )
  await finishVote({ ...request, retry }, vote)
  const report = await wordReport({ ...request, read: retry }, vote)
  if (!report) throw refused('nothingToReport')
  const { title, code, text } = report
  await retry(() =>
    sql.begin(async (tx) => {
      await holdMeetingWrites(tx, meeting)
      if ((await readIncidents(tx, meeting, 'reported')).every((one) => one.code !== code))
        await recordIncident(tx, meeting, { type: 'reported', by, label, title, code })
    }),
  )
  return { text }
}

export const reportRoute = voteRoute({
  method: 'POST',
  path: 'item.report',
  summary: 'Reports the written vote of the item that is under way.',
  allows: deskUsers,
  unlogged: 'The signed minutes keep it, with its author.',
  handle: reportVote,
})
