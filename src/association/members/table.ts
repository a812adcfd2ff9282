import { row } from '../../edge/csv.ts'
import type { Member } from './match.ts'

/** The members as CSV, which the reader of lists takes back. Weights appear only if somebody's is not 1. */
export function memberTable(members: readonly Member[], today: string): string {
  const hasWeights = members.some(({ weight }) => weight !== '1')
  const lines = members.map(({ number, name, email, entitled, left, weight }) =>
    row(
      number ?? '',
      name,
      email ?? '',
      String(entitled && (left === null || left >= today)),
      left ?? '',
      // With a fourth decimal nobody takes 1.234 for thousands.
      ...(hasWeights ? [weight.replace(/\.\d{3}$/, '$&0')] : []),
    ),
  )
  return `number,name,email,entitled,left${hasWeights ? ',weight' : ''}\r\n${lines.join('')}`
}
