import { followLinkLog } from '../parts/link-log/link-log.ts'
import type { Entry } from '../parts/link-log/types.ts'
import { both, type Change, change } from '../model/change.ts'
import { type LineDraft, systemLine } from '../model/lines.ts'
import type { MemberId } from '../model/member.ts'
import { followAssembly, type SiteAssembly } from '../assembly/site.ts'
import { forbiddenProxyLine } from '../assembly/site-proxies.ts'
import { type DisconnectWord, disconnects, kickedForGood } from '../model/disconnects.ts'
import type { Meeting, MeetingState } from '../model/view.ts'
import type { Fact } from '../model/facts.ts'
import { type Departing, depart, leftLine } from '../model/departure.ts'

/** A meeting's state in the site's tables; null if it was deleted or is no longer a web meeting. */
export type SiteState = {
  name: string
  state: MeetingState
  admins: ReadonlySet<MemberId>
  banned: ReadonlySet<MemberId>
  /** The attendees' key rows. */
  keys: ReadonlyMap<
    MemberId,
    { key: string; name: string; allowRejoin: boolean; proxyName: string | null; isProxyForbidden?: true }
  >
  /** The assembly data that the operator can change; absent if the meeting has no rules. */
  assembly?: SiteAssembly
  /** What organisers have done that the record lacks; absent if there is nothing. */
  linkLog?: readonly Entry[]
} | null

/**
 * The change that syncs the view with the site's tables (docs/clients/protocol.md, Presence), or null if none is
 * needed. `site` was read after revision `asOf`, so newer local changes are kept.
 */
export function followSite(meeting: Meeting, site: SiteState, asOf: number): Change | null {
  if (!site) return change({ lines: [], depart: [...meeting.attendees.keys()] }, { type: 'vanished' })
  // The log comes first, since it tells why somebody is disconnected.
  const [logged, followed] = [followLinkLog(meeting, site.linkLog), followTables(meeting, site, asOf)]
  return logged && followed ? both(logged, followed) : (logged ?? followed)
}

function followTables(meeting: Meeting, site: NonNullable<SiteState>, asOf: number): Change | null {
  const { facts: changes, removed } = followAttendees(meeting, site, asOf)
  const facts = [...followMeeting(meeting, site, asOf), ...changes]
  const ofRules = site.assembly ? followAssembly(meeting, site.assembly, asOf) : null
  if (facts.length === 0 && removed.length === 0) return ofRules
  const departure = depart(
    removed,
    removed.flatMap(({ lines }) => lines),
  )
  const followed = { write: departure.write, facts: [...departure.facts, ...facts] }
  return ofRules ? both(followed, ofRules) : followed
}

function followMeeting(meeting: Meeting, site: NonNullable<SiteState>, asOf: number): Fact[] {
  const facts: Fact[] = []
  if (site.name !== meeting.name) facts.push({ type: 'renamed', name: site.name })
  if (site.state !== meeting.state && meeting.stateRevision <= asOf)
    facts.push({ type: 'stateChanged', state: site.state })
  if (meeting.banRevision > asOf) return facts
  const unbanned = Array.from(meeting.banned).filter((member) => !site.banned.has(member))
  const banned = Array.from(site.banned).filter((member) => {
    // A member who joined since then may have been unbanned: the next poll of the site decides.
    const isNewer = (meeting.attendees.get(member)?.revision ?? 0) > asOf
    return !meeting.banned.has(member) && !isNewer
  })
  if (unbanned.length > 0) facts.push({ type: 'unbanned', members: unbanned })
  if (banned.length > 0) facts.push({ type: 'banned', members: banned })
  return facts
}

/** An attendee who has to go, and the lines that record it. */
type Removed = Departing & { lines: LineDraft[] }

function followAttendees(
  meeting: Meeting,
  site: NonNullable<SiteState>,
  asOf: number,
): { facts: Fact[]; removed: Removed[] } {
  const changed: Extract<Fact, { type: 'attendeesChanged' }>['people'] = []
  const expelled: Removed[] = []
  const kicked: Removed[] = []
  for (const attendee of meeting.attendees.values()) {
    if (attendee.revision > asOf) continue
    const { id } = attendee
    const row = site.keys.get(id)
    const admin = site.admins.has(id)
    const keyLost = !row || (attendee.key !== null && attendee.key !== row.key)
    const rejoinLost = row && !row.allowRejoin && !admin && site.state === 'open'
    const expel = (told: DisconnectWord, ...why: LineDraft[]): void => {
      // Whoever has lost their link may be back with a new one, so a question waits for them.
      expelled.push({ attendee, told, lost: keyLost, lines: [...why, leftLine(attendee)] })
    }
    // A kick within the meeting removes the member at once, so this ban comes from the command line.
    if (site.banned.has(id))
      kicked.push({
        attendee,
        told: kickedForGood,
        lost: false,
        lines: [systemLine('kickedByOperator', { name: attendee.name })],
      })
    else if (keyLost || rejoinLost) expel(disconnects.notAllowed)
    // The site keeps the key when a proxy is cancelled, so they would go on as the member in person.
    else if (attendee.proxyName && !row.proxyName)
      expel(
        disconnects.notAllowed,
        systemLine('siteProxyCancelled', { name: attendee.name, proxy: attendee.proxyName }),
      )
    else if (row.isProxyForbidden)
      expel(disconnects.proxyForbidden, forbiddenProxyLine({ ...attendee, proxyName: row.proxyName }))
    else if (attendee.admin !== admin || attendee.proxyName !== row.proxyName || attendee.name !== row.name) {
      const { name, proxyName } = row
      const isRenamed = name !== attendee.name
      changed.push({ member: id, name, admin, proxyName, isRenamed })
    }
  }
  return {
    facts: changed.length === 0 ? [] : [{ type: 'attendeesChanged', people: changed }],
    removed: [...kicked, ...expelled],
  }
}
