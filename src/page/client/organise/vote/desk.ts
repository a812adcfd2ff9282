import { useEffect } from 'preact/hooks'
import type { DeskData } from '../../../../meeting/long/data.ts'
import type { Values } from '../../../../texts/texts.ts'
import { deskRefusalText } from '../../forms/terms/refusals.ts'
import type { Loaded } from '../api.ts'
import { callWithPass, Refused, useLoaded } from '../hooks.ts'
import type { PassAnswer, PassBody, PassPath } from '../routes.ts'
import { t } from './texts.ts'
import { phaseHas } from '../../../../meeting/voting/phase-kinds.ts'

/** Why the meeting door has refused something, in the reader's words. */
export function refusalWords({ code, values, text }: { code: string; values: Values; text: string }): string {
  // The association's refusal of that name has other values.
  const key = code === 'invalid' ? code : `refused.${code}`
  const fault = t.has(key) ? t(key, { ...values, text }) : deskRefusalText({ code, values, text })
  const { place } = values
  return typeof place === 'number' ? t('fault.in', { n: place + 1, fault }) : fault
}

type NameOf<Path> = Path extends `vote.${infer Name}` ? Name : never

/** Asks an officers' route of a vote: with a body it is a change. Throws `Refused`. */
export async function askDesk<Name extends NameOf<PassPath>>(
  meeting: number,
  name: Name,
  ...body: PassBody<`vote.${Name}`>
): Promise<PassAnswer<`vote.${Name}`>> {
  try {
    return await callWithPass(meeting, `vote.${name}`, ...body)
  } catch (error) {
    if (!(error instanceof Refused)) throw error
    // The page words these itself. The last two come from asking for the pass.
    if (['unreachable', 'failed', 'signedOut', 'noMeeting'].includes(error.code)) throw error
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
  const everyMs =
    data && phaseHas(data.phase, 'isFinished') ? null : (data?.voters.length ?? 0) > 500 ? 30_000 : 4000
  useEffect(() => {
    if (everyMs === null) return
    const timer = setInterval(() => void (document.hidden || reload()), everyMs)
    return () => clearInterval(timer)
  }, [reload, everyMs])
  return loaded
}
