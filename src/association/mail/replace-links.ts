// One lost mail can hold all of a member's links.

import type { ISql } from 'postgres'
import type { Organiser } from '../../access/caller.ts'
import { keepCovered } from '../../access/group-scope.ts'
import { holdMeetingWrites } from '../../meeting/api.ts'
import { describeMailServer } from './mail-server.ts'
import { queueMails } from './queue.ts'
import { replaceLink } from '../invitations/links.ts'
import { readNotice } from '../invitations/notice.ts'
import { readEntries } from '../invitations/own-links.ts'

/** The unfinished meetings and votes to which a member may hold a link: those on their page, and those handed out early. */
async function findHeld(tx: ISql, member: number): Promise<number[]> {
  const handedOut = await tx<{ meeting: number }[]>`
    select m.id meeting from plenum.invitation i join membership_meeting m on m.id = i.meeting_id
    where i.member_id = ${member} and m.state < 2
      and exists (select from membership_membermeetingkey where id = i.key_id)`
  return [...(await readEntries(tx, member)), ...handedOut].map(({ meeting }) => meeting)
}

/**
 * Replaces a member's link to this meeting and to all others that the organiser manages, and mails the new ones. Returns
 * the titles of those whose link could not be mailed.
 */
export async function replaceAllLinks(
  tx: ISql,
  first: number,
  member: number,
  organiser: Organiser,
): Promise<string[]> {
  const held = await keepCovered(tx, organiser, await findHeld(tx, member), (id) => id)
  const meetings = Array.from(new Set([first, ...held])).sort((one, other) => one - other)
  // A meeting's lock comes before that of the list of members.
  for (const meeting of meetings) await holdMeetingWrites(tx, meeting)
  const hasMail = (await describeMailServer(tx)) !== null
  const unsent: string[] = []
  for (const meeting of meetings) {
    await replaceLink(tx, meeting, member, organiser.name)
    const { title, isOver, vote } = await readNotice(tx, meeting)
    const canMail = hasMail && !isOver && !vote?.isClosed && !vote?.isDraft
    const mailed = canMail
      ? await queueMails(tx, { meeting, whom: { member }, organiser: organiser.name })
      : 0
    if (mailed === 0) unsent.push(title)
  }
  return unsent
}
