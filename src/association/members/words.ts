import type english from '../../texts/en/members.json'
import type { Texts } from '../../texts/texts.ts'
import { captionColumn, type Column, type Listed } from '../list/types.ts'
import { fieldLabel, mainFields, particulars } from '../list/member-fields.ts'
import { shortened } from '../list/remark.ts'
import { type Change, type Doubt, isInvited } from './match.ts'

export type MembersTexts = Texts<typeof english>

/** A person on one line, as in "Anna Berg (00422, anna@example.org)". */
export function personLine({
  name,
  number,
  email,
  account,
}: Pick<Listed, 'name' | 'number' | 'email' | 'account'>): string {
  const known = [number, email, account !== name && account].filter(Boolean).join(', ')
  return known === '' ? name : `${name} (${known})`
}

/** What changes about a member, field by field. */
export function changeLine({ before, after }: Change, t: MembersTexts): string {
  const fields = [...mainFields, ...particulars]
    .filter((field) => before[field] !== after[field])
    .map((field) => `${t(fieldLabel(field))}: ${before[field] ?? '–'} → ${after[field] ?? '–'}`)
  const vote = before.entitled === after.entitled ? [] : [t(after.entitled ? 'getsVote' : 'losesVote')]
  const invitation =
    isInvited(before) === isInvited(after) ? [] : [t(isInvited(after) ? 'isInvited' : 'notInvited')]
  return `${before.name} – ${[...fields, ...vote, ...(after.entitled ? [] : invitation)].join('; ')}`
}

export const goneLine = ({ before, duplicateOf }: Change, t: MembersTexts): string =>
  duplicateOf !== undefined ? `${personLine(before)} – ${t('storedTwice')}` : personLine(before)

export const doubtLine = ({ listed, member }: Doubt, t: MembersTexts): string =>
  t('doubt', { row: listed.row, listed: personLine(listed), member: personLine(member) })

export const columnName = ({ at, heading }: Column, t: MembersTexts): string =>
  at === captionColumn ? t('captions') : shortened(heading) || t('column', { number: at + 1 })

export const valueLine = (
  { word, count }: Readonly<{ word: string; count: number }>,
  t: MembersTexts,
): string => t('valueCount', { word: shortened(word) || t('emptyValue'), count })
