// A person's account at the provider by which they sign in.
import { isError } from '../../counting/error-cells.ts'
import { isNothing } from './cells.ts'
import { limits, type Note } from './remark.ts'
import type { Entry, Listed, Sheet } from './types.ts'

/** Two accounts are the same if their keys are. Only A to Z lose their case, so that no other letter can pass for one of them. */
export const accountKey = (account: string | null | undefined): string =>
  (account ?? '').replace(/[A-Z]/g, (letter) => letter.toLowerCase())

export const withoutBullet = (text: string): string => text.replace(/^(?:[-*+•]|\d+\.) +(?=\S)/, '')

/** People write a GitHub account as a mention, or as the address of its profile, and perhaps after a bullet. */
export function bareAccount(written: string): string {
  const text = withoutBullet(written)
  return (
    /^(?:https?:\/\/)?(?:www\.)?github\.com\/([\w-]+)\/?$/i.exec(text)?.[1] ??
    text.replace(/^@+(?=[^@\s])/, '')
  )
}

/** Takes off what follows a mention or a profile's address after a dash, unless that names another account. */
export const withoutRemark = (text: string): string =>
  text.replace(
    /^((?:@|https:\/\/github\.com\/)[\w-]+) [-–—] (?!.*(?:@|github\.com\/[\w-]+\/?(?:\)|$))).*/,
    '$1',
  )

/** A spreadsheet shows a long id as 1.23457E+11 or as 583,231. */
const isFormattedNumber = (cell: string): boolean =>
  /^\d(?:[.,]\d+)?E\+\d+$|^\d{1,3}(?:[, ]\d{3})+$/i.test(cell)

/** In a table "null" and "none" stand for an empty cell. In a list of accounts they are logins. */
export const isNoAccount = (cell: string, { isOwn, accountList }: Sheet): boolean =>
  isOwn || accountList ? cell === '' : isNothing(cell)

/** A row's account. It is absent if the list has no such column, or the cell cannot be read. */
export function readAccount({ row, cells }: Entry, sheet: Sheet, note: Note): Pick<Listed, 'account'> {
  const [cell] = cells('account')
  if (cell === undefined) return {}
  if (isNoAccount(cell, sheet)) return { account: null }
  const isProse = sheet.accountList !== undefined && cell.includes(' ')
  if (cell.length <= limits.account && !isError(cell) && !isFormattedNumber(cell) && !isProse)
    return { account: bareAccount(cell) }
  note('badAccount', row)
  return {}
}

/** Signing in at GitHub takes digits for a user's id. Among logins they may be a login, and the id a stranger's. */
export function noteNumericAccounts(members: readonly Listed[], note: Note): void {
  const withAccounts = members.filter(({ account }) => account)
  const numeric = withAccounts.filter(({ account }) => /^\d+$/.test(account ?? ''))
  if (numeric.length * 2 <= withAccounts.length) for (const { row } of numeric) note('numericAccount', row)
}
