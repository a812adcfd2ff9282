import { needsSentence } from '../../ballot/terms.ts'
import type { Majority, Rules } from '../../live/assembly/protocol.ts'
import { t } from './texts.ts'

export type Share = Pick<Majority, 'need' | 'atLeast'>

/** Such as "two thirds". */
export function shareName({ need: [part, whole], atLeast }: Share): string {
  const key = `share.${atLeast ? 'atLeast' : 'over'}.${part}/${whole}`
  if (t.has(key)) return t(key)
  const share = whole % 100 === 0 ? t.percent(part / whole) : `${part}/${whole}`
  return atLeast ? share : t('share.over', { share })
}

/** The presets' majorities have names in every language. */
export function majorityName(name: string): string {
  const key = `majority.named.${name}`
  return t.has(key) ? t(key) : name
}

function majorityWords(name: string, majority: Majority): string {
  const quorums = [
    ['majority.quorum', majority.quorum],
    ['majority.quorumAgain', majority.quorumAtSecondCall],
    ['majority.sharesQuorum', majority.sharesQuorum],
    ['majority.sharesQuorumAgain', majority.sharesQuorumAtSecondCall],
  ] as const
  const said = quorums.flatMap(([label, need]) => {
    if (!need) return []
    return `${t(label)}: ${Array.isArray(need) ? shareName({ need, atLeast: true }) : t('members', { n: need.persons })}`
  })
  const needs = needsSentence({ kind: 'motion', question: '', answers: [], majority })
  return [`${majorityName(name)}: ${needs}`, ...said].join('\n')
}

export const majoritiesWords = ({ majorities }: Rules): string =>
  Object.entries(majorities)
    .map(([name, majority]) => majorityWords(name, majority))
    .join('\n\n')

/** The quorum in a few words. */
export function quorumWords({ quorum, call }: Rules): string {
  if (!quorum || call === 2) return t('quorum.isNone')
  const { need, atLeast = true, persons, by } = quorum
  if (!need) return t('quorum.is', { quorum: t('members', { n: persons ?? 0 }) })
  const share = shareName({ need, atLeast })
  const part = by === 'shares' ? `${share} ${t('pool.entitled')}` : t('quorum.ofMembers', { share })
  return t('quorum.is', { quorum: persons ? t('quorum.atLeast', { part, n: persons }) : part })
}
