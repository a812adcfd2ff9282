import { row } from '../../edge/csv.ts'
import { particulars } from '../list/types.ts'
import { isInvited, type Known } from './match.ts'

/** The members as CSV, which the reader of lists takes back. Weights and particulars appear only if somebody has any. */
export function memberTable(members: readonly Known[], today: string): string {
  const hasWeights = members.some(({ weight }) => weight !== '1')
  const more = members.some((member) => particulars.some((field) => member[field])) ? particulars : []
  // Without this column, who has no vote and no last day would be read as a member without a vote.
  const isFormer = (one: Known): boolean => !isInvited(one) && (one.left === null || one.left >= today)
  const hasFormer = members.some(isFormer)
  const lines = members.map(({ number, name, email, entitled, left, weight, ...rest }) =>
    row(
      number ?? '',
      name,
      email ?? '',
      String(entitled && (left === null || left >= today)),
      left ?? '',
      // With a fourth decimal nobody takes 1.234 for thousands.
      ...(hasWeights ? [weight.replace(/\.\d{3}$/, '$&0')] : []),
      ...more.map((field) => rest[field] ?? ''),
      ...(hasFormer ? [String(!isInvited({ ...rest, entitled }))] : []),
    ),
  )
  const headings = [
    'number,name,email,entitled,left',
    ...(hasWeights ? ['weight'] : []),
    ...more,
    ...(hasFormer ? ['former'] : []),
  ]
  return `${headings.join()}\r\n${lines.join('')}`
}
