// How the rows and columns of the watched tables are told. `sentences.test.ts` holds that none is left without words.

import type { Act } from '../../secretariat/activity/record.ts'

type SubjectTelling = Readonly<{
  /** The columns that are told of a new row. The row itself has the messages `added.SUBJECT` and `removed.SUBJECT`. */
  first?: readonly string[]
  /** Set if a row says only that a member is on a list, so that one sentence can name many. */
  isList?: true
}>

/** An entry's sentences come in this order. */
export const subjectTellings: Readonly<Record<string, SubjectTelling>> = {
  association: { first: [] },
  provider: { first: ['is_only_way'] },
  mail_server: { first: ['sender', 'host'] },
  organiser: {},
  api_token: {},
  membership_member: { first: [] },
  member: { isList: true },
  member_group: {},
  group_member: { isList: true },
  seat: { first: ['office', 'held_since', 'due_year'] },
  membership_meeting: { first: ['dateandtime'] },
  long_vote: { first: ['nominations_until', 'until'] },
  details: { first: ['kind', 'place', 'call_url', 'register'] },
  membership_meeting_meetingadmins: { isList: true },
  meeting_group: {},
  membership_meeting_members: { isList: true },
  assembly: {},
  item: {},
  attachment: {},
  wording: { first: ['opening', 'closing', 'signature'] },
  mandate: {},
  weight: { first: ['weight'] },
  roll: { first: [] },
}

/**
 * `members` and `group` are ids, and are told by name. Of an `opaque` value a reader learns only that it has changed.
 * A `derived` one follows from another change, or is Plenum's own note, and is not told.
 */
export type ValueForm = 'members' | 'group' | 'opaque' | 'derived'

const all = (form: ValueForm, paths: string): [string, ValueForm][] =>
  paths.split(/\s+/).map((path) => [path, form])

/** By the subject and the path into its row. Any other value is shown as it is. */
const valueForms = new Map([
  ...all('members', 'mandate.holder_id item.draft.barred'),
  ...all('group', 'organiser.group_id'),
  ...all(
    'opaque',
    `assembly.rules.preset assembly.rules.firstCall assembly.rules.advance.form long_vote.terms.preset
    details.convened attachment.item_id item.parent_id item.vote_id item.approves
    item.draft.class.members item.draft.declared item.draft.office item.draft.items item.draft.repeats`,
  ),
  ...all(
    'derived',
    `association.created_at assembly.rules.version member.legacy_joined_on details.typed_up_by
    membership_member.country_id membership_member.listed membership_member.membersince
    membership_member.expiry_warning_sent membership_member.country_exception
    long_vote.held_until long_vote.run_off_of long_vote.made_as long_vote.terms.standingGroup.group
    attachment.meeting_id attachment.sha256 attachment.added_at attachment.bytes attachment.is_late attachment.is_filed_later
    item.proposed_by item.original_text item.numbers item.original_numbers item.is_declined item.was_heading item.attached_at item.draft.item item.draft.class.group item.draft.barredGroup.group item.draft.barredGroup.members
    mandate.meeting_id mandate.principal_id mandate.source mandate.granted_at roll.place_of`,
  ),
])

/** The form of a value, and the path at which it begins: a form covers all that lies inside. */
export function formAt(subject: string, path: readonly string[]): { form?: ValueForm; path: string[] } {
  for (let length = 1; length <= path.length; length++) {
    const form = valueForms.get([subject, ...path.slice(0, length)].join('.'))
    if (form) return { form, path: path.slice(0, length) }
  }
  return { path: [...path] }
}

/** The column of which an act's own sentence has said all. */
export const columnSaidBy: Readonly<Partial<Record<Act, string>>> = {
  voterStruck: 'struck',
  voterAdded: 'struck',
}
