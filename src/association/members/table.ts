import { row } from '../../edge/files/csv.ts'
import { addressParts } from '../list/types.ts'
import { isInvited, type Known } from './match.ts'

/** The members as CSV, which the reader of lists takes back. Weights and particulars appear only if somebody has any. */
export function memberTable(members: readonly Known[], today: string): string {
  const hasWeights = members.some(({ weight }) => weight !== '1')
  const personal = ['born', ...addressParts] as const
  const more = members.some((member) => personal.some((field) => member[field])) ? personal : []
  const last = (['joined', 'groups', 'account'] as const).filter((field) =>
    members.some((member) => member[field]),
  )
  // It tells members without a vote from those who have left without a last day.
  const hasFormer = members.some(({ entitled, left }) => !entitled && (left === null || left >= today))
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
      ...last.map((field) => rest[field] ?? ''),
    ),
  )
  const headings = [
    'number,name,email,entitled,left',
    ...(hasWeights ? ['weight'] : []),
    ...more,
    ...(hasFormer ? ['former'] : []),
    ...last,
  ]
  return `${headings.join()}\r\n${lines.join('')}`
}
