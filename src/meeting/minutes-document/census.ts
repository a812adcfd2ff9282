import { countedIn } from '../assembly/census.ts'
import type { Census } from '../assembly/data.ts'
import type { MinutesTexts } from './wording.ts'

export const censusText = ({ present, represented, entitled }: Census, t: MinutesTexts): string =>
  t('census', { present, represented, entitled })

export function quorumText(census: Census, t: MinutesTexts): string {
  const { needed, quorate, call, presentAlone } = census
  if (needed === 0) return t(call === 2 ? 'quorum.reconvened' : 'quorum.none')
  if (quorate && countedIn(census) < needed) return t('quorum.holds')
  return t(quorate ? 'quorum.met' : 'quorum.missed', { needed, who: presentAlone ? 'inPerson' : 'all' })
}
