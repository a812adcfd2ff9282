import { useEffect } from 'preact/hooks'
import type { DeskData } from '../../../../meeting/long/data.ts'
import type { Values } from '../../../../texts/texts.ts'
import { deskRefusalText } from '../../forms/terms/refusals.ts'
import type { Loaded } from '../api.ts'
import { call, Refused, send, useLoaded } from '../hooks.ts'
import { t } from './texts.ts'

/** The addresses with which this page acts at the meeting door. They end with the session. */
const passes = new Map<number, string>()

/** Why the meeting door has refused something, in the reader's words. */
export function refusalWords({ code, values, text }: { code: string; values: Values; text: string }): string {
  // The association's refusal of that name has other values.
  const key = code === 'invalid' ? code : `refused.${code}`
  const fault = t.has(key) ? t(key, { ...values, text }) : deskRefusalText({ code, values, text })
  const { place } = values
  return typeof place === 'number' ? t('fault.in', { n: place + 1, fault }) : fault
}

/** Asks an officers' route of a vote: with a body it is a change. Throws `Refused`. */
export async function askDesk(meeting: number, route: string, body?: object): Promise<DeskData> {
  const path =
    passes.get(meeting) ?? (await call<{ path: string }>('POST', `/meetings/${meeting}/pass`, {})).path
  passes.set(meeting, path)
  try {
    return await send<DeskData>(body ? 'POST' : 'GET', `.${path}/vote.${route}`, body)
  } catch (error) {
    if (!(error instanceof Refused)) throw error
    // Asking for a new pass finds out whether the session has ended.
    if (error.code === 'unreachable') passes.delete(meeting)
    if (error.code === 'unreachable' || error.code === 'failed') throw error
    throw new Refused(
      'worded',
      {},
      refusalWords({ code: error.code, values: error.values, text: error.message }),
    )
  }
}

/** What officers see of a vote, kept up to date until it is over. A long voting list is fetched less often. */
export function useDesk(meeting: number): Loaded<DeskData> {
  const loaded = useLoaded(String(meeting), () => askDesk(meeting, 'desk'))
  const { data, reload } = loaded
  const everyMs = data?.phase === 'over' ? null : (data?.voters.length ?? 0) > 500 ? 30_000 : 4000
  useEffect(() => {
    if (everyMs === null) return
    const timer = setInterval(() => void (document.hidden || reload()), everyMs)
    return () => clearInterval(timer)
  }, [reload, everyMs])
  return loaded
}

/** Whether members know of the vote. One that could not open is a draft again, but was sent. */
export const wasSent = ({ phase, incidents }: DeskData): boolean =>
  phase !== 'draft' || incidents.some(({ type }) => type === 'unopened')
