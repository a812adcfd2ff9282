// A restated attendance, and the counts that it contradicts. Nothing is counted again.

import { inShares, millionths } from '../../../counting/shares.ts'
import type { Census } from '../../assembly/data.ts'
import { isQuorate } from '../../voting/census.ts'
import { isUncounted } from '../../voting/declaration.ts'
import type { Attendee, MinutesFacts, MinutesPoll, RestatedValue, Shortfall } from '../facts.ts'
import { valueIn } from './statements.ts'
import { finalCensus } from '../../voting/verdict.ts'

/** Who has cast a vote from a device, their own or another's. The facts have only the name of a holder. */
export function castersIn({
  decision,
  votes,
  ballots,
  hall,
  advance,
  electors = [],
}: MinutesPoll): (number | string)[] {
  if (decision?.manner) return []
  const elsewhere = new Set<number | undefined>([...(hall?.voters ?? []), ...(advance?.voters ?? [])])
  const holders = new Map(electors.map(({ id, holder }) => [id, holder]))
  return [
    ...(votes ?? []).filter(({ id }) => !elsewhere.has(id)).map(({ id, name, by }) => by ?? id ?? name),
    ...(ballots?.papers ?? []).map(({ id }) => holders.get(id) ?? id),
  ]
}

/** The ids of the attendees who have voted from a device in the meeting. */
export function deviceVoters({ polls, attendance }: MinutesFacts): Set<number> {
  const casters = new Set(polls.flatMap(castersIn))
  return new Set(
    attendance.filter(({ id, name }) => casters.has(id) || casters.has(name)).map(({ id }) => id),
  )
}

type Difference = Readonly<{ added: Attendee[]; struck: Attendee[] }>

function differenceOf({ attendance, opened }: MinutesFacts, changes: readonly RestatedValue[]): Difference {
  const presences = changes.filter(({ field }) => field === 'presence')
  const struck = new Set(presences.filter(({ sealed }) => sealed === 'present').map(({ id }) => id))
  return {
    struck: attendance.filter(({ id }) => struck.has(id)),
    added: presences
      .filter(({ value }) => value === 'present')
      .map(({ id = 0, name = '', isVoteless, weight }) => ({
        ...{
          id,
          name,
          isEntitled: !isVoteless,
          ...(isVoteless && { isVoteless }),
          ...(weight && { weight }),
        },
        ...attendance.find((one) => one.id === id),
        stays: [{ came: opened, went: null, via: null }],
      })),
  }
}

export function withAttendance(facts: MinutesFacts, changes: readonly RestatedValue[]): MinutesFacts {
  const { added, struck } = differenceOf(facts, changes)
  const replaced = new Set([...added, ...struck].map(({ id }) => id))
  const guests = valueIn(changes, 'guests')
  return {
    ...facts,
    attendance: [...facts.attendance.filter(({ id }) => !replaced.has(id)), ...added],
    apologies: [
      ...(facts.apologies ?? []).filter(({ id }) => valueIn(changes, 'presence', id) === undefined),
      ...changes.flatMap(({ field, id = 0, name = '', value }) =>
        field === 'presence' && value === 'apologies' ? { id, name } : [],
      ),
    ],
    ...(guests !== undefined && { visitors: guests.split('\n').filter(Boolean) }),
  }
}

const wasThere = ({ stays }: Attendee, moment: string): boolean =>
  stays.some(
    ({ came, went }) =>
      Date.parse(came) <= Date.parse(moment) && (went === null || Date.parse(went) >= Date.parse(moment)),
  )

type Weighed = Readonly<{ weight?: string }>

function shifted(shares: string, gained: readonly Weighed[], lost: readonly Weighed[]): string {
  const sumOf = (some: readonly Weighed[]): bigint =>
    some.reduce((sum, { weight = '0' }) => sum + millionths(weight), 0n)
  const left = millionths(shares) + sumOf(gained) - sumOf(lost)
  return inShares(left > 0n ? left : 0n)
}

/** What the restated attendance cannot give of a sealed decision. */
export function shortfallsAt(
  facts: MinutesFacts,
  poll: MinutesPoll,
  changes: readonly RestatedValue[],
): Shortfall[] {
  const { decision, electors = [], votes, advance, annulled } = poll
  const { added, struck } = differenceOf(facts, changes)
  const about = valueIn(changes, 'about')
  if (!decision?.outcome || annulled || (struck.length === 0 && !about)) return []
  const { outcome, barred } = decision
  const census = finalCensus(decision.census, outcome)
  const counts = ({ id, isEntitled }: Attendee): boolean =>
    isEntitled && decision.census.class?.members?.includes(id) !== false
  const lost = electors
    .filter(({ id }) => !advance?.voters.includes(id))
    .filter(({ id, holder }) => struck.some((one) => (holder === null ? one.id === id : one.name === holder)))
  const gained = added.filter(
    (one) => counts(one) && !electors.some((elector) => elector.id === one.id && !lost.includes(elector)),
  )
  const lostProxies = lost.filter(({ holder }) => holder !== null)

  function keepsQuorum({ shares, ...counted }: Census, moment: string): boolean {
    const gone = struck.filter((one) => counts(one) && wasThere(one, moment))
    return isQuorate({
      ...counted,
      present: about ? Number(about) : counted.present + gained.length - gone.length,
      represented: counted.represented - lostProxies.length,
      ...(shares && {
        shares: {
          ...shares,
          present: shifted(shares.present, gained, gone),
          represented: shifted(shares.represented, [], lostProxies),
        },
      }),
    })
  }

  const gain = about
    ? Number(about) - census.present
    : gained.filter(({ name }) => !barred.includes(name)).length - lost.length
  const isNamed = lost.some(({ id }) => votes?.some((vote) => vote.id === id))
  const lacksVoters = !isUncounted(outcome) && (isNamed || outcome.notVoted + gain < 0)
  const holdsFromOpening =
    facts.rules.quorum?.at === 'opening' && facts.opening && keepsQuorum(facts.opening, facts.opened)
  const lacksQuorum = census.quorate && !holdsFromOpening && !keepsQuorum(census, poll.opened)
  return [...(lacksVoters ? (['figures'] as const) : []), ...(lacksQuorum ? (['quorum'] as const) : [])]
}
