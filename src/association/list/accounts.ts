// A person's account at the provider by which they sign in.
import { isError, isNothing } from './cells.ts'
import { limits, type Note } from './remark.ts'
import type { Entry, Listed } from './types.ts'

/** Two accounts are the same if their keys are. Only A to Z lose their case, so that no other letter can pass for one of them. */
export const accountKey = (account: string | null | undefined): string =>
  (account ?? '').replace(/[A-Z]/g, (letter) => letter.toLowerCase())

/** People write a GitHub account as a mention, or as the address of its profile, and perhaps after a bullet. */
export function bareAccount(written: string): string {
  const text = written.replace(/^[-*•] +(?=\S)/, '')
  return (
    /^(?:https?:\/\/)?(?:www\.)?github\.com\/([\w-]+)\/?$/i.exec(text)?.[1] ??
    text.replace(/^@+(?=[^@\s])/, '')
  )
}

/** A spreadsheet shows a long id as 1.23457E+11 or as 583,231. */
const isFormattedNumber = (cell: string): boolean =>
  /^\d(?:[.,]\d+)?E\+\d+$|^\d{1,3}(?:[, ]\d{3})+$/i.test(cell)

/** A row's account. It is absent if the list has no such column, or the cell cannot be read. */
export function readAccount({ row, cells }: Entry, isOwn: boolean, note: Note): Pick<Listed, 'account'> {
  const [cell] = cells('account')
  if (cell === undefined) return {}
  if (isOwn ? cell === '' : isNothing(cell)) return { account: null }
  if (cell.length <= limits.account && !isError(cell) && !isFormattedNumber(cell))
    return { account: bareAccount(cell) }
  note('badAccount', row)
  return {}
}
