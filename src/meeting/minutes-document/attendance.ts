import type { Attendee, MinutesFacts } from '../minutes/facts.ts'
import { type Block, table } from './block.ts'
import { isGuestIn } from './guests.ts'
import { spanText } from './times.ts'
import type { Wording } from './wording.ts'

/** Who was there and when, who held whose vote, and how the voting list changed. */
export const attendance = (facts: MinutesFacts, wording: Wording): Block[] => [
  ...stays(facts, wording),
  ...titled(wording.t('guests'), guests(facts, wording)),
  ...titled(wording.t('proxies'), mandates(facts, wording)),
  ...titled(wording.t('listChanges'), rollChanges(facts, wording)),
]

const titled = (title: string, blocks: Block[]): Block[] =>
  blocks.length === 0 ? [] : [{ type: 'part', number: title, title: '' }, ...blocks]

const staysText = ({ stays }: Attendee, { t, times }: Wording): string =>
  stays
    .map(({ came, went, via, hall }) => {
      const span = spanText(times, came, went, t('untilEnd'))
      if (hall) return t('hall.stay', { span, way: hall })
      return via === null ? span : t('byProxy', { what: span, name: via })
    })
    .join(', ')

function stays(facts: MinutesFacts, wording: Wording): Block[] {
  const { attendance, rollChanges } = facts
  const { t, times } = wording
  const said = (isEntitled: boolean): string => t(isEntitled ? 'yes' : 'no')
  const mayVote = ({ id, isEntitled }: Attendee): string => {
    const changes = rollChanges.filter((change) => change.id === id)
    const later = changes.map(({ isEntitled, at }) =>
      at ? t('since', { state: said(isEntitled), time: times.short(at) }) : said(isEntitled),
    )
    return [said(changes[0] ? !changes[0].isEntitled : isEntitled), ...later].join(' → ')
  }
  const collator = new Intl.Collator(t.language)
  const isWeighed = attendance.some(({ weight }) => weight !== undefined)
  const shares = ({ weight }: Attendee): string[] => (isWeighed ? [weight ? t.number(weight) : '–'] : [])
  return table(
    [t('name'), ...(isWeighed ? [t('shares')] : []), t('mayVote'), t('there')],
    attendance
      .filter((one) => !isGuestIn(facts, one))
      .sort((one, other) => collator.compare(one.name, other.name))
      .map((one) => [one.name, ...shares(one), mayVote(one), staysText(one, wording)]),
  )
}

function guests(facts: MinutesFacts, wording: Wording): Block[] {
  const { attendance, guestSpeakers = [], guestHolders = [] } = facts
  const { t } = wording
  const votesOf = ({ id }: Attendee): string => {
    const names = guestHolders.find((holder) => holder.id === id)?.principals.map(({ name }) => name)
    return names ? t('guest.onlyFor', { names: t.list(names) }) : t('no')
  }
  return table(
    [t('name'), t('mayVote'), t('there')],
    [
      ...attendance
        .filter((one) => isGuestIn(facts, one))
        .map((one) => [one.name, votesOf(one), staysText(one, wording)]),
      ...guestSpeakers.map((name) => [name, t('no'), t('guest.spoke')]),
    ],
  )
}

const mandates = ({ mandates }: MinutesFacts, { t, times }: Wording): Block[] =>
  table(
    [t('member'), t('heldBy'), t('valid'), t('note')],
    mandates.map(({ principal, holder, given, ended, note }) => [
      principal,
      holder,
      `${times.moment(given)} – ${ended === null ? t('untilEnd') : times.short(ended, given)}`,
      note ?? '',
    ]),
  )

const rollChanges = ({ rollChanges }: MinutesFacts, { t, times }: Wording): Block[] =>
  table(
    [t('name'), t('mayVote'), t('time'), t('note')],
    rollChanges.map(({ name, isEntitled, at, reason }) => [
      name,
      t(isEntitled ? 'yes' : 'no'),
      at ? times.short(at) : '–',
      reason,
    ]),
  )
