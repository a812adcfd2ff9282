import type { ISql } from 'postgres'
import { shortened } from '../../edge/text/shortened.ts'
import { hashOf } from '../../edge/tokens/secret.ts'
import {
  decisionLines,
  incidentAdvice,
  incidentText,
  type IncidentWording,
  readIncident,
  readRefilledSeats,
  refilledText,
  withShortWords,
} from '../../meeting/api.ts'
import { readAssociationLanguage } from '../../secretariat/activity/field-words.ts'
import { decisionTextsIn } from '../../secretariat/decisions.ts'
import type { PublicQuestion, PublicResult } from '../../secretariat/result-data.ts'
import { catalogue } from '../../texts/catalogue.ts'
import english from '../../texts/en/webhook.json' with { type: 'json' }
import type { Language } from '../../texts/languages.ts'
import { wordingFor } from '../mail/news.ts'
import { readOutlines } from '../outlines.ts'
import { readResult } from '../published.ts'
import { chatLine } from './chat-text.ts'
import type { QueuedEvent } from './queue.ts'
import { readZone } from '../../secretariat/zone.ts'

export const webhookTextsIn = catalogue('webhook', english)

export type WebhookMessage = Readonly<{
  id: string
  type: string
  timestamp: string
  text: string
  data: object
}>

const headlineRoom = 500

/** The headline has named a group, and all members need no mention. */
function resultLines(
  { questions, body, summary }: PublicResult,
  { group, isForAll }: Readonly<{ group: string | null; isForAll: boolean }>,
  language: Language,
  maxResults: number,
): string[] {
  const linesOf = (all: readonly PublicQuestion[]): string[] => [
    ...(group === null && !isForAll ? [decisionTextsIn(language)('voters', { body })] : []),
    ...all.flatMap(({ name, decision }) => [
      `• ${name} – ${decisionLines({ ...decision, warnings: [] }, language).join(' · ')}`,
      ...decision.warnings.map(({ lead }) => `⚠ ${lead}`),
    ]),
    summary,
  ]
  const brief = questions.map((one) => ({ ...one, decision: withShortWords(one.decision) }))
  const fitting = [questions, brief].map(linesOf).find((lines) => lines.join('\n').length <= maxResults)
  // The end will be cut off, and must not take a warning along.
  return fitting ?? linesOf(brief.toSorted((a, b) => b.decision.warnings.length - a.decision.warnings.length))
}

/** The words of the mail to all voters, less what an officer has typed: a channel may be public. */
async function noticeLines(sql: ISql, event: QueuedEvent, wording: IncidentWording): Promise<string[]> {
  const incident = event.incident !== null && (await readIncident(sql, event.meeting, event.incident))
  if (!incident) return []
  return [
    incidentText(incident, { ...wording, isForOutsiders: true }),
    refilledText(await readRefilledSeats(sql, event.meeting, incident), wording),
    incidentAdvice(incident, 'member', wording),
  ]
}

async function readNominationsEnd(sql: ISql, meeting: number): Promise<string | undefined> {
  const [vote] = await sql<
    { until: Date | null }[]
  >`select nominations_until "until" from plenum.long_vote where meeting_id = ${meeting}`
  return vote?.until?.toISOString()
}

/** Returns null if the meeting has just been erased or opened again. */
export async function writeMessage(
  sql: ISql,
  event: QueuedEvent,
  base: string,
  maxText: number,
): Promise<WebhookMessage | null> {
  const { type } = event
  const language = await readAssociationLanguage(sql)
  const [meeting] = await readOutlines(sql, [event.meeting])
  const result = type === 'result.announced' ? await readResult(sql, event.meeting, language) : undefined
  if (!meeting || result === null) return null
  const { title, group, zone, opens, until } = meeting
  const wording = wordingFor({
    start: new Date(opens),
    zone: await readZone(sql, zone),
    place: '',
    call: '',
    language,
  })
  const end = type === 'nominations.opened' ? await readNominationsEnd(sql, meeting.id) : until
  const headline = webhookTextsIn(language)(type, {
    title,
    start: wording.time(opens),
    end: end ? wording.end(end) : '',
  })
  const lines = [
    group === null ? headline : `${group}: ${headline}`,
    ...(result ? resultLines(result, meeting, language, maxText - headlineRoom) : []),
    ...(await noticeLines(sql, event, wording)),
  ]
  const text = shortened(lines.filter(Boolean).map(chatLine).join('\n'), maxText)
  const timestamp = new Date(event.happenedAt).toISOString()
  const url = `${base}/join`
  return {
    // An event has the same id after a restore.
    id: `msg_${hashOf(`${meeting.id} ${type} ${timestamp}${event.incident ?? ''}`).slice(0, 32)}`,
    type,
    timestamp,
    text: ['waiting', 'open'].includes(meeting.state) ? `${text}\n${url}` : text,
    data: { meeting, result, url },
  }
}
