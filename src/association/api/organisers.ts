import * as v from 'valibot'
import { everyRole, wholeAssociation } from '../../access/caller.ts'
import type { LogEntry } from '../data.ts'
import { Account, filledLine, Id } from '../fields.ts'
import { Address } from '../mail/mail-server.ts'
import {
  linkOrganiser,
  listOrganisers,
  lockOrganiser,
  mailOrganisersLink,
  organiserLink,
  refuseTakenName,
  removeOrganiser,
  storeAddress,
  storeRole,
} from '../organisers.ts'
import { Refusal } from '../refusal.ts'
import { baseUrl } from '../settings.ts'
import { route } from './route.ts'
import { storeOrganiserAccount } from '../sign-in/organisers.ts'

const shownEntries = 500

const RoleFields = v.object({ role: v.picklist(everyRole), group: v.nullish(Id, null) })
const NewFields = v.object({
  ...RoleFields.entries,
  name: filledLine(100),
  email: v.nullish(Address, null),
  account: v.nullish(Account, null),
  role: v.optional(RoleFields.entries.role, 'administrator'),
  mailsLink: v.optional(v.boolean(), false),
})

/** Who may act for the association, and what they have done with members' links. */
export const organiserRoutes = [
  route({
    method: 'GET',
    path: '/organisers',
    summary: 'Lists the organisers.',
    allows: wholeAssociation,
    handle: ({ sql }) => listOrganisers(sql),
  }),
  route({
    method: 'POST',
    path: '/organisers',
    summary: 'Adds an organiser, by default an administrator. It gives their link, or mails it.',
    allows: ['administrator'],
    log: ({ body }) => (body.mailsLink ? 'organiserInvited' : 'organiserAdded'),
    repeatable: 'The name is taken by then.',
    body: NewFields,
    async handle({ sql, config, transaction, caller, body: { name, email, account, mailsLink, ...role } }) {
      const secret = await transaction(async (tx) => {
        await refuseTakenName(tx, name)
        const made = await linkOrganiser(tx, name)
        await storeAddress(tx, name, email)
        await storeOrganiserAccount(tx, name, account)
        await storeRole(tx, name, role)
        if (mailsLink) await mailOrganisersLink(tx, name, caller.name)
        return made
      })
      return { link: mailsLink ? null : organiserLink(await baseUrl(sql, config), secret) }
    },
  }),
  route({
    method: 'POST',
    path: '/organisers/:organiser/link',
    summary: "Replaces an organiser's link, and ends their sessions.",
    allows: ['administrator'],
    log: 'organiserRelinked',
    repeatable: 'Only a new link can stand in for one whose reply was lost.',
    async handle({ sql, config, transaction, params }) {
      const secret = await transaction(
        async (tx) => await linkOrganiser(tx, await lockOrganiser(tx, params.organiser)),
      )
      return { link: organiserLink(await baseUrl(sql, config), secret) }
    },
  }),
  route({
    method: 'POST',
    path: '/organisers/:organiser/mail',
    summary: "Ends an organiser's link and sessions, and mails them a new link.",
    allows: ['administrator'],
    log: 'organiserLinkMailed',
    once: {},
    handle: ({ transaction, caller, params }) =>
      transaction(async (tx) => {
        const name = await lockOrganiser(tx, params.organiser)
        await linkOrganiser(tx, name)
        await mailOrganisersLink(tx, name, caller.name)
      }),
  }),
  route({
    method: 'PUT',
    path: '/organisers/:organiser/address',
    summary: "Corrects an organiser's e-mail address.",
    allows: ['administrator'],
    log: 'organiserAddressCorrected',
    body: v.object({ email: Address }),
    handle: ({ transaction, params, body }) =>
      transaction(
        async (tx) => await storeAddress(tx, await lockOrganiser(tx, params.organiser), body.email),
      ),
  }),
  route({
    method: 'PUT',
    path: '/organisers/:organiser/role',
    summary: "Changes an organiser's role.",
    allows: ['administrator'],
    log: 'roleChanged',
    body: RoleFields,
    handle: ({ transaction, params, body }) =>
      transaction(async (tx) => await storeRole(tx, await lockOrganiser(tx, params.organiser), body)),
  }),
  route({
    method: 'PUT',
    path: '/organisers/:organiser/account',
    summary: 'Changes the account with which an organiser signs in.',
    allows: ['administrator'],
    log: 'organiserAccountChanged',
    body: v.object({ account: v.nullable(Account) }),
    handle: ({ transaction, params, body }) =>
      transaction(
        async (tx) =>
          await storeOrganiserAccount(tx, await lockOrganiser(tx, params.organiser), body.account),
      ),
  }),
  route({
    method: 'DELETE',
    path: '/organisers/:organiser',
    summary: 'Removes another organiser.',
    allows: ['administrator'],
    log: 'organiserRemoved',
    async handle({ transaction, caller, params: { organiser: id } }) {
      if (id === caller.id) throw new Refusal(409, 'oneself', 'only another organiser can remove you')
      await transaction((tx) => removeOrganiser(tx, id))
    },
  }),
  route({
    method: 'GET',
    path: '/log',
    summary: "Lists what was last done with members' links.",
    allows: wholeAssociation,
    handle: ({ sql }): Promise<LogEntry[]> => sql<LogEntry[]>`
        select l.id::int, to_json(l.done_at) as at, l.action, m.name meeting, p.fullname member, l.members, l.organiser
        from plenum.link_log l left join membership_meeting m on m.id = l.meeting_id
          left join membership_member p on p.user_id = l.member_id
        order by l.id desc limit ${shownEntries}`,
  }),
] as const
