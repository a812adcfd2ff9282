import { wholeAssociation } from '../../access/caller.ts'
import { noMember } from '../refusal.ts'
import { disconnectAccount } from '../sign-in/connections.ts'
import type { AccountData } from '../sign-in/data.ts'
import { clearLockouts } from '../sign-in/lockouts.ts'
import { readAccountData } from '../sign-in/members.ts'
import { route } from './route.ts'

/** The accounts that sign in as members, and those that were turned away. */
export const accountRoutes = [
  route({
    method: 'GET',
    path: '/members/:member/binding',
    summary: 'Gives the account that signs in as a member, and the last one that was turned away.',
    allows: wholeAssociation,
    unlogged: "The member's record shows this at every visit.",
    async handle({ sql, config, params }): Promise<AccountData> {
      const data = await readAccountData(sql, config.provider, params.member)
      if (!data) throw noMember()
      return data
    },
  }),
  route({
    method: 'DELETE',
    path: '/members/:member/binding',
    summary: 'Disconnects the account that signs in as a member, and replaces the links that it has fetched.',
    allows: wholeAssociation,
    log: 'accountDisconnected',
    handle: ({ transaction, caller, params }) =>
      transaction((tx) => disconnectAccount(tx, params.member, { type: 'organiser', name: caller.name })),
  }),
  route({
    method: 'DELETE',
    path: '/members/:member/lockout',
    summary: 'Takes a member whose account was turned away off the first page.',
    allows: wholeAssociation,
    log: 'lockoutDismissed',
    handle: ({ transaction, params }) => transaction((tx) => clearLockouts(tx, 'member_id', [params.member])),
  }),
] as const
