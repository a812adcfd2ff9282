import { isUnavailable } from '../../db/failure.ts'
import { stackOf } from '../../edge/log/log.ts'
import type { Node } from '../../hub/door.ts'
import { mailOrganisers } from '../../secretariat/memos.ts'
import type { Log } from '../events.ts'
import { knownLanguage } from '../invitations/notice.ts'
import { readSettings } from '../settings.ts'
import { warnMailbox } from './mailbox-warnings.ts'
import { watchCountable } from './countable.ts'
import { type Need, needKinds, placeOf, valuesOf } from './data.ts'
import { findNeeds } from './needs.ts'
import { needTextsIn } from './texts.ts'
import { clockIn, readZone } from '../../secretariat/zone.ts'

/** Mails what is urgent, until the returned function is called. Every node asks, and the queue keeps each mail once. */
export function watchNeeds(node: Node): () => void {
  const log: Log = node.log
  const findCountable = watchCountable(node.sql)
  let looking: Promise<unknown> | null = null
  // While the database is away nothing is sent, and the queue of invitations logs that.
  const report = (error: unknown): void => {
    if (!isUnavailable(error))
      log({ level: 'error', event: 'unexpected', where: 'needs', error: stackOf(error) })
  }
  const look = (): Promise<unknown> =>
    Promise.all([warnMailbox(node).catch(report), mailNeeds(node, findCountable).catch(report)])
  const timer = setInterval(() => void (looking ??= look().finally(() => (looking = null))), node.pollMs * 5)
  return () => clearInterval(timer)
}

async function mailNeeds(node: Node, findCountable: () => Promise<Need[]>): Promise<void> {
  const { sql } = node
  const [reader] = await sql`select from plenum.organiser, plenum.mail_server where email is not null limit 1`
  const needs = reader ? [...(await findNeeds(node, null)), ...(await findCountable())] : []
  if (needs.length === 0 || needs.some(({ kind }) => kind === 'copy')) return
  const { language, zone } = await readSettings(sql)
  const t = needTextsIn(knownLanguage(language))
  const style = { dateStyle: 'long', timeStyle: 'short', timeZone: 'UTC' } as const
  const rules = await readZone(sql, zone ?? 'UTC')
  const time = (instant: string): string =>
    clockIn(rules, new Date(instant)).toLocaleString(t.language === 'en' ? 'en-GB' : t.language, style)
  for (const need of needs.filter(
    ({ kind, occurrence }) => needKinds[kind].isMailed && occurrence !== null,
  )) {
    const { kind, meeting = null, occurrence } = need
    const values = { what: t(kind, valuesOf(need, time)), about: t(`${kind}.about`, valuesOf(need, time)) }
    await mailOrganisers(sql, meeting, `${kind} ${occurrence}`, {
      text: 'need',
      values,
      place: placeOf(need) ?? 'home',
    })
  }
}
