import { sortedByLastName } from '../../model/last-name.ts'
import type { Attendee, MinutesFacts, Stay } from '../../minutes/facts.ts'
import { presentIn, undoneCheckIns } from '../../minutes/presence.ts'
import { staysAsStated } from '../../minutes/sittings.ts'
import { advanceVoters } from './advance.ts'
import { type Block, table, written } from './block.ts'
import { isGuestIn, visitorsIn } from './guests.ts'
import { paperAnswers } from './long.ts'
import { namingIn } from './namesakes.ts'
import { spanText } from './times.ts'
import type { Wording } from './wording.ts'

/** Who was there and when, who held whose vote, and how the voting list changed. A long vote has its answers on paper instead. */
export const attendance = (facts: MinutesFacts, wording: Wording): Block[] =>
  facts.long
    ? paperAnswers(facts, facts.long, wording)
    : [
        ...stays(facts, wording),
        ...titled(wording.t('apologies'), apologies(facts, wording)),
        ...titled(wording.t('guests'), guests(facts, wording)),
        ...titled(wording.t('proxies'), mandates(facts, wording)),
        ...titled(wording.t('advance'), advanceVoters(facts, wording)),
        ...titled(wording.t('undone'), mistakes(facts, wording)),
        ...titled(wording.t('listChanges'), rollChanges(facts, wording)),
      ]

const titled = (title: string, blocks: Block[]): Block[] =>
  blocks.length === 0 ? [] : [{ type: 'part', number: title, title: '' }, ...blocks]

/** People open their page some minutes before they reach the door, and close it after they have left. */
const doorMs = 5 * 60_000

/** `checkedIn` is set if it began with a connection, and went on with a check-in at that time. */
type JoinedStay = Stay & { checkedIn?: Stay['came'] }

/** A check-in continues the stay of somebody who was connected then. The stays are in the order of their beginnings. */
function joinedStays(stays: readonly Stay[]): JoinedStay[] {
  const end = ({ went }: Stay): number => (went === null ? Infinity : Date.parse(went))
  const joined: JoinedStay[] = []
  for (const stay of stays) {
    const last = joined.at(-1)
    const goesOn =
      last && !last.hall && last.via === null && stay.via === null && Date.parse(stay.came) <= end(last)
    if (!goesOn || !(stay.hall ?? last.checkedIn)) joined.push({ ...stay })
    else {
      last.checkedIn ??= stay.came
      if (end(stay) > end(last)) last.went = stay.went
    }
  }
  return joined
}

/** When somebody was there between the opening and the end. A page that was open in the hall is no stay of its own. */
function staysText(attendee: Attendee, facts: MinutesFacts, { t, times, venue }: Wording): string {
  const stays = staysAsStated(facts, attendee)
  const { opened, polls } = facts
  const coversAllVotes = ({ came, went }: Stay): boolean =>
    went === null && polls.every(({ ended }) => ended === null || Date.parse(came) <= Date.parse(ended))
  if (times.areOfTyping) return t(stays.some(coversAllVotes) ? 'stay.whole' : 'stay.part')
  const from = ({ came }: Stay): number => Math.max(Date.parse(came), Date.parse(opened))
  const to = ({ went }: Stay): number => (went === null ? Infinity : Date.parse(went))
  const isAtOpening = ({ came }: Stay): boolean => Date.parse(came) <= Date.parse(opened)
  const hadVoteBetween = (start: number, end: number): boolean =>
    polls.some((poll) => Date.parse(poll.opened) < end && Date.parse(poll.ended ?? poll.opened) >= start)
  const beginsAtDoor = (stay: Stay, checkIn: Stay): boolean =>
    from(checkIn) <= from(stay) ||
    (!isAtOpening(stay) && from(checkIn) - doorMs <= from(stay) && !hadVoteBetween(from(stay), from(checkIn)))
  const isInHall = (stay: Stay): boolean =>
    venue !== 'online' &&
    !stay.hall &&
    stay.via === null &&
    stays.some((one) => one.hall && beginsAtDoor(stay, one) && to(stay) <= to(one) + doorMs)
  const spanOf = (stay: Stay): string => {
    const { came, went } = stay
    if (isAtOpening(stay))
      return went === null ? t('stay.whole') : t('stay.until', { time: times.short(went) })
    return went === null ? t('stay.from', { time: times.short(came) }) : spanText(times, came, went, '')
  }
  return joinedStays(stays.filter((stay) => !isInHall(stay)))
    .map((stay) => {
      const { via, hall, checkedIn } = stay
      if (checkedIn) return t('hall.later', { span: spanOf(stay), time: times.short(checkedIn) })
      if (hall) return t('hall.stay', { span: spanOf(stay), way: venue === 'online' ? venue : hall })
      return via === null ? spanOf(stay) : t('byProxy', { what: spanOf(stay), name: via })
    })
    .join(', ')
}

function stays(facts: MinutesFacts, wording: Wording): Block[] {
  const { rollChanges } = facts
  const attendance = presentIn(facts)
  const { t, times } = wording
  const said = (isEntitled: boolean): string => t(isEntitled ? 'yes' : 'no')
  const mayVote = ({ id, isEntitled }: Attendee): string => {
    const changes = rollChanges.filter((change) => change.id === id)
    const later = changes.map(({ isEntitled, at }) =>
      at && !times.areOfTyping
        ? t('since', { state: said(isEntitled), time: times.short(at) })
        : said(isEntitled),
    )
    return [said(changes[0] ? !changes[0].isEntitled : isEntitled), ...later].join(' → ')
  }
  const named = namingIn(facts)
  const isWeighed = attendance.some(({ weight }) => weight !== undefined)
  const shares = ({ weight }: Attendee): string[] => (isWeighed ? [weight ? t.number(weight) : '–'] : [])
  return table(
    [t('name'), ...(isWeighed ? [t('shares')] : []), t('mayVote'), t('there')],
    sortedByLastName(
      attendance.filter((one) => !isGuestIn(facts, one)),
      t.language,
    ).map((one) => [named(one.name, one.id), ...shares(one), mayVote(one), staysText(one, facts, wording)]),
  )
}

function apologies(facts: MinutesFacts, { t }: Wording): Block[] {
  const named = namingIn(facts)
  const names = sortedByLastName(facts.apologies ?? [], t.language).map(({ id, name }) => named(name, id))
  return written('', t.list(names))
}

function guests(facts: MinutesFacts, wording: Wording): Block[] {
  const { guestSpeakers = [], guestHolders = [] } = facts
  const { t, venue } = wording
  const votesOf = ({ id }: Attendee): string => {
    const names = guestHolders.find((holder) => holder.id === id)?.principals.map(({ name }) => name)
    return names ? t('guest.onlyFor', { names: t.list(names) }) : t('no')
  }
  return table(
    [t('name'), t('mayVote'), t('there')],
    [
      ...presentIn(facts)
        .filter((one) => isGuestIn(facts, one))
        .map((one) => [one.name, votesOf(one), staysText(one, facts, wording)]),
      ...visitorsIn(facts).map((name) => [name, t('no'), t('yes')]),
      ...guestSpeakers.map((name) => [name, t('no'), t('guest.spoke', { venue })]),
    ],
  )
}

function mistakes(facts: MinutesFacts, wording: Wording): Block[] {
  const { t } = wording
  const named = namingIn(facts)
  return table(
    [t('name'), t('undone.counted'), t('note')],
    undoneCheckIns(facts).map(({ attendee, stay, by, hasVoted }) => [
      named(attendee.name, attendee.id),
      staysText({ ...attendee, stays: [stay] }, facts, wording),
      t(hasVoted ? 'undone.stays' : 'undone.by', { by }),
    ]),
  )
}

const mandates = ({ mandates }: MinutesFacts, { t, times }: Wording): Block[] =>
  table(
    [t('member'), t('heldBy'), t('valid'), t('note')],
    mandates.map(({ principal, holder, given, ended, note, toChair }) => [
      principal,
      toChair ? t('asChair', { name: holder }) : holder,
      times.areOfTyping
        ? t(ended === null ? 'yes' : 'stay.part')
        : `${times.moment(given)} – ${ended === null ? t('untilEnd') : times.short(ended, given)}`,
      note ?? '',
    ]),
  )

const rollChanges = ({ rollChanges }: MinutesFacts, { t, times }: Wording): Block[] =>
  table(
    [t('name'), t('mayVote'), t('time'), t('note')],
    rollChanges.map(({ name, isEntitled, at, reason }) => [
      name,
      t(isEntitled ? 'yes' : 'no'),
      at && !times.areOfTyping ? times.short(at) : '–',
      reason,
    ]),
  )
