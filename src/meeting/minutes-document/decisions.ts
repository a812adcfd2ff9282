import type { MinutesFacts } from '../minutes/facts.ts'
import { acceptanceText } from './acceptance.ts'
import { type Block, lines, table } from './block.ts'
import { verdictText } from './verdict.ts'
import { byItem, type Vote } from './votes.ts'
import type { MinutesTexts } from './wording.ts'

/** The list of decisions, in the order of the agenda. An amendment is a step towards one, and stands under its item. */
export function decisions({ items }: MinutesFacts, votes: readonly Vote[], t: MinutesTexts): Block[] {
  const decided = byItem(votes.filter(({ poll, item }) => item?.kind !== 'amendment' || poll.item === null))
  const rows = [...items, undefined].flatMap((item) => {
    const own = (decided.get(item) ?? []).flatMap((vote) => rowOf(vote, t))
    const isPostponed = item?.state === 'postponed' && item.label !== '' && item.kind !== 'amendment'
    return isPostponed ? [...own, [item.label, item.title, t('postponed')]] : own
  })
  return rows.length === 0
    ? lines([t('noDecisions')])
    : table([t('itemColumn'), t('subject'), t('result')], rows, 'decisions')
}

function rowOf(vote: Vote, t: MinutesTexts): string[][] {
  const { poll, item, repeatedIn } = vote
  const verdict = verdictText(poll, t)
  if (verdict === null) return []
  const { question } = poll
  const title = poll.item === null ? '' : (item?.title ?? '')
  const isNamed = question.toLowerCase().includes(title.toLowerCase())
  return [
    [
      item?.label || '–',
      isNamed ? question : t('labelled', { label: title, text: question }),
      [
        verdict,
        ...acceptanceText(vote, t),
        ...(repeatedIn === undefined ? [] : [t('repeated', { number: repeatedIn })]),
      ].join(' '),
    ],
  ]
}
