// Whoever can change a member's address can get a new link in their name, and vote over their answer. So can whoever sees their link.
import type { ISql } from 'postgres'
import {
  isAccountNewer,
  isLinkNewer,
  mailEveryAddress,
  wasLinkReplaced,
} from '../../secretariat/newer-links.ts'
import { mayLinkBeSeen, wasLinkSeenNeedlessly } from '../../secretariat/seen-links.ts'
import { readIncidents, recordIncident } from '../incidents/store.ts'
import type { MemberId } from '../model/member.ts'
import type { StoredAnswer } from './data.ts'
import { findElector, type Vote } from './read.ts'
import { watchSharedLink } from './shared-links.ts'

/**
 * Records and mails it if one of the `replaced` answers is older than the member's link. The archive of a secret vote
 * shows which ballots were replaced, so there the incident names nobody.
 */
export async function watchReplacement(
  tx: ISql,
  vote: Vote,
  member: MemberId,
  replaced: readonly Pick<StoredAnswer, 'at' | 'way'>[],
): Promise<void> {
  const { meeting, title, until, terms } = vote
  for (const { at, way } of replaced) {
    const isNewer =
      way === 'paper'
        ? await wasLinkReplaced(tx, meeting, member, at)
        : await isLinkNewer(tx, meeting, member, { at, until })
    if (!isNewer && !(await isAccountNewer(tx, meeting, member, at))) continue
    const named = terms.names === 'secret' ? null : await findElector(tx, vote, member)
    await recordIncident(
      tx,
      meeting,
      named ? { type: 'answerReplaced', member, name: named.name } : { type: 'ballotReplaced' },
    )
    return await mailEveryAddress(tx, meeting, member, { text: 'answerReplaced', values: { title } })
  }
  const [oldest] = replaced
    .filter(({ way }) => way === 'online')
    .map(({ at }) => at)
    .toSorted()
  if (!oldest) return
  if (await wasLinkSeenNeedlessly(tx, meeting, member, oldest)) await tellOfSeenLink(tx, vote, member)
  else await watchSharedLink(tx, vote, member)
}

const hasSeenLinkAnswer = async (sql: ISql, meeting: number, member: MemberId): Promise<boolean> =>
  (await readIncidents(sql, meeting, 'seenLinkAnswer')).some((one) => one.member === member)

const hasSeenLinkBallot = async (sql: ISql, meeting: number): Promise<boolean> =>
  (await readIncidents(sql, meeting, 'seenLinkBallot')).length > 0

/** The incident is not repeated, so that a member cannot fill the minutes by changing their vote. */
async function tellOfSeenLink(tx: ISql, vote: Vote, member: MemberId): Promise<void> {
  const { meeting, title, terms } = vote
  const named = terms.names === 'secret' ? null : await findElector(tx, vote, member)
  const isKnown = named ? await hasSeenLinkAnswer(tx, meeting, member) : await hasSeenLinkBallot(tx, meeting)
  if (!isKnown)
    await recordIncident(
      tx,
      meeting,
      named ? { type: 'seenLinkAnswer', member, name: named.name } : { type: 'seenLinkBallot' },
    )
  // Nothing stores who was told of a secret ballot, so each one is mailed.
  if (!isKnown || !named)
    await mailEveryAddress(tx, meeting, member, { text: 'seenLinkUsed', values: { title } })
}

/** For the mail with the result. Nothing stores whose secret ballot was replaced, so all who got a new link are warned. */
export async function readReplacement(
  sql: ISql,
  meeting: number,
  member: MemberId,
): Promise<'own' | 'perhaps' | 'ownSeen' | 'perhapsSeen' | undefined> {
  if ((await readIncidents(sql, meeting, 'answerReplaced')).some((one) => one.member === member)) return 'own'
  const ballots = await readIncidents(sql, meeting, 'ballotReplaced')
  if (ballots.length > 0 && (await wasLinkReplaced(sql, meeting, member))) return 'perhaps'
  if (await hasSeenLinkAnswer(sql, meeting, member)) return 'ownSeen'
  return (await hasSeenLinkBallot(sql, meeting)) && (await mayLinkBeSeen(sql, meeting, member))
    ? 'perhapsSeen'
    : undefined
}
