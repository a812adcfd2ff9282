// All that is stored about one member, for a download by them or by an organiser.

import type { ISql } from 'postgres'
import { privateHeaders } from '../../edge/html/document.ts'
import { type MemberColumns, readMeetingData, readMemberRows } from '../../meeting/api.ts'
import { languageOf } from '../../texts/languages.ts'
import { activityTextsIn } from '../../secretariat/activity/field-words.ts'
import { showActivity } from '../activity/words.ts'
import { readSettings } from '../settings.ts'
import { readMember } from './store.ts'

/** A test holds that every table which names a member is listed here or in the meeting's list. */
export const associationColumns: MemberColumns = {
  membership_meeting_meetingadmins: ['meeting_id'],
  membership_meeting_members: ['meeting_id'],
  membership_membermeetingkey: ['meeting_id', 'proxyname'],
  'plenum.delivery': ['meeting_id', 'way', 'address', 'sent_at'],
  'plenum.form_request': 'It says only that they were added, and goes after a day.',
  'plenum.group_member': 'The member has the names of their groups.',
  'plenum.identity': ['issuer', 'subject', 'way', 'shown_as'],
  'plenum.former_identity': ['issuer', 'subject'],
  'plenum.lockout': ['account', 'cause'],
  // The first use of a link would tell when its member voted.
  'plenum.invitation': ['meeting_id', 'exported_at', 'printed_at', 'sent_at', 'sent_to', 'refusal'],
  'plenum.invited_guest': ['meeting_id', 'email'],
  'plenum.link_log': ['meeting_id', 'action', 'organiser', 'done_at'],
  'plenum.list_link': ['address', 'expires_at'],
  'plenum.member': 'It comes first in the file.',
  'plenum.namesake': 'It names another member. The activity log has what the organiser said.',
  'plenum.post': 'A receipt tells when and how a member voted, and a waiting mail may have a held result.',
  'plenum.reading_pass': 'Its members are organisers at a desk.',
  'plenum.seat': ['group_id', 'office', 'held_since', 'due_year'],
  'plenum.sign_in': 'It would tell an organiser when a member voted. Their own page shows it.',
  'plenum.site_member': "It repeats the member's number.",
  'plenum.suspended_key': ['meeting_id'],
}

export const memberDataHeaders = {
  ...privateHeaders,
  'cache-control': 'no-store',
  'content-type': 'application/json',
  'content-disposition': 'attachment; filename="member.json"',
}

/** Returns JSON without links, codes, secret or running votes, and held results. */
export async function memberData(sql: ISql, member: number): Promise<string> {
  const { name: association, language } = await readSettings(sql)
  const { entries } = await showActivity(sql, { member }, 1_000_000, activityTextsIn(languageOf([language])))
  const data = {
    association,
    member: await readMember(sql, member),
    activity: entries,
    ...(await readMemberRows(sql, associationColumns, member)),
    ...(await readMeetingData(sql, member)),
  }
  return `${JSON.stringify(data, null, 2)}\n`
}
