import { row } from '../../edge/files/csv.ts'
import { describeField, type ExportColumn, exportColumns, fieldNames } from '../list/member-fields.ts'
import { isInvited, type Known } from './match.ts'

function isExported(column: ExportColumn, members: readonly Known[], today: string): boolean {
  if (column === 'entitled') return true
  // It tells members without a vote from those who have left without a last day.
  if (column === 'former') return members.some(({ entitled, left }) => !entitled && (left ?? today) >= today)
  if (column === 'weight') return members.some(({ weight }) => weight !== '1')
  const { exported } = describeField(column)
  const together = exported
    ? fieldNames.filter((name) => describeField(name).exported === exported)
    : [column]
  return exported === 'always' || members.some((member) => together.some((name) => member[name]))
}

function cellOf(column: ExportColumn, member: Known, today: string): string {
  if (column === 'entitled') return String(member.entitled && (member.left ?? today) >= today)
  if (column === 'former') return String(!isInvited(member))
  // With a fourth decimal nobody takes 1.234 for thousands.
  if (column === 'weight') return member.weight.replace(/\.\d{3}$/, '$&0')
  return member[column] ?? ''
}

/** The members as CSV, which the reader of lists takes back. Weights and particulars appear only if somebody has any. */
export function memberTable(members: readonly Known[], today: string): string {
  const columns = exportColumns.filter((column) => isExported(column, members, today))
  const lines = members.map((member) => row(...columns.map((column) => cellOf(column, member, today))))
  return `${columns.join()}\r\n${lines.join('')}`
}
