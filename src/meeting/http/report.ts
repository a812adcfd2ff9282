import type { Context } from 'hono'
import { readIncidents, recordIncident } from '../../secretariat/incidents.ts'
import { holdMeetingWrites } from '../../secretariat/meeting-tables.ts'
import { decisionRows } from '../documents/minutes/decisions.ts'
import { minutesTexts } from '../documents/minutes/document.ts'
import { checkCode } from '../documents/minutes/proof.ts'
import { votesOf } from '../documents/minutes/votes.ts'
import type { Reader } from '../documents/record/readers.ts'
import { chooseWords } from '../documents/record/words.ts'
import { type FinishDeps, finishVote } from '../long/close.ts'
import { lockVote } from '../long/read.ts'
import { refused } from '../long/refused.ts'
import { announce } from '../long/result/announce.ts'
import { withReports } from '../minutes/versions.ts'
import { digestText } from '../parts/ballot/texts.ts'
import { mayAddNotes } from '../store/minutes-notes.ts'
import { codeOf } from '../store/states.ts'
import type { Shelf } from './shelf.ts'

/** An item's text has room for so many characters beside the check code. */
const maxResults = 9000

/**
 * Reports the long vote of the item that is under way, and announces its result if that is held. The meeting's minutes
 * get the vote's check code. Returns the result in words, which the desk makes the item's text.
 */
export async function reportVote(
  deps: FinishDeps & { shelf: Shelf },
  c: Context,
  reader: Reader,
): Promise<{ text: string }> {
  const { sql, retry, shelf } = deps
  const { meeting, name: by } = reader
  if (!(await mayAddNotes(sql, retry, reader))) throw refused('notOfficer')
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
  await finishVote(deps, vote)
  const { minutes } = (await shelf.open(sql, retry, vote)) ?? {}
  if (!minutes?.text || minutes.wrong.length > 0) throw refused('nothingToReport')
  const facts = withReports(minutes.facts, minutes.notes)
  const code = digestText(facts.seals.at(-1)?.hash ?? '')
  await retry(() =>
    sql.begin(async (tx) => {
      await holdMeetingWrites(tx, meeting)
      if ((await readIncidents(tx, meeting, 'reported')).every((one) => one.code !== code))
        await recordIncident(tx, meeting, { type: 'reported', by, label, title: facts.meeting.name, code })
    }),
  )
  const t = minutesTexts(chooseWords(c.req.header('accept-language') ?? '').language)
  const rows = decisionRows(facts, votesOf(facts), t)
  const results = rows.map(({ subject, result }) => `${subject}\n${result}`).join('\n\n') || t('noDecisions')
  return {
    text: [results.length > maxResults ? t('long.tooManyResults') : results, ...checkCode(minutes, t)].join(
      '\n\n',
    ),
  }
}
