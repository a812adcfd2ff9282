// What a provider says about somebody, and whom that makes them.
import { accountKey } from '../list/accounts.ts'

export type Visitor = Readonly<{
  subject: string
  /** What a list may have as their account. */
  accounts: readonly string[]
  isCaseSensitive: boolean
  /** Only those that the provider has verified. */
  addresses: readonly string[]
  /** The account as its owner knows it. */
  shownAs: string
}>

type Claims = Readonly<Record<string, unknown>>

function textsOf(sources: readonly Claims[], claim: string): string[] {
  return sources
    .map((claims) => (Number.isSafeInteger(claims[claim]) ? String(claims[claim]) : claims[claim]))
    .filter((value) => typeof value === 'string')
    .filter((text) => /^\P{Cc}{1,255}$/u.test(text))
}

/** Entra ID has a claim of its own for this, and does not always send it as a boolean. */
const hasVerifiedAddress = (claims: Claims): boolean =>
  (claims['email_verified'] ?? [true, 'true', '1'].some((yes) => yes === claims['xms_edov'])) === true

/** `sources` are the ID token and UserInfo. An address counts only with the flag that stands beside it. */
export function oidcVisitor(subject: string, sources: readonly Claims[], claim: string): Visitor {
  const addresses = textsOf(sources.filter(hasVerifiedAddress), 'email')
  const accounts = (claim === 'email' ? addresses : textsOf(sources, claim)).slice(0, 1)
  const [name] = [...textsOf(sources, 'preferred_username'), ...textsOf(sources, 'email')]
  const [account = subject] = accounts
  const shownAs = name === undefined || name === account ? account : `${name} (${account})`
  return { subject, accounts, isCaseSensitive: claim === 'sub', addresses, shownAs }
}

/** In a list, digits alone are an id. Otherwise anybody could take a member's id as their user name. */
export function githubVisitor(
  { id, login }: Readonly<{ id: number; login: string }>,
  addresses: readonly Readonly<{ email: string; verified: boolean }>[],
): Visitor {
  return {
    subject: String(id),
    accounts: /^\d+$/.test(login) ? [String(id)] : [String(id), login],
    isCaseSensitive: false,
    addresses: addresses.filter(({ verified }) => verified).map(({ email }) => email),
    shownAs: login,
  }
}

export const hasAccount = ({ accounts, isCaseSensitive }: Visitor, listed: string): boolean =>
  accounts.some((own) => (isCaseSensitive ? own === listed : accountKey(own) === accountKey(listed)))
