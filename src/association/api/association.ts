import * as v from 'valibot'
import { everyRole, wholeAssociation } from '../../access/caller.ts'
import { coversMeeting, coversMember } from '../../access/group-scope.ts'
import { languages } from '../../texts/languages.ts'
import { maxPostalAddress, type Overview } from '../data.ts'
import { filledLine, line, Zone } from '../fields.ts'
import { isMailsOnly } from '../invitations/mails-only.ts'
import { Address, describeMailServer } from '../mail/mail-server.ts'
import { firstOrganiser, nameFirstOrganiser, storeAddress } from '../organisers.ts'
import { isMemberOn } from '../roll.ts'
import {
  baseUrl,
  lockSettings,
  readPostalAddress,
  readSettings,
  storePostalAddress,
  storeSettings,
  today,
} from '../settings.ts'
import { route } from './route.ts'
import { changesTo, mergeSave } from './saves.ts'
import { describeProvider } from '../sign-in/upkeep.ts'

const SettingsFields = v.object({
  name: filledLine(200),
  language: v.picklist(languages),
  zone: Zone,
  organiser: v.optional(filledLine(100)),
  email: v.nullish(Address),
})

const PostalFields = v.object({ postalAddress: line(maxPostalAddress) })

/** The association as a whole. */
export const associationRoutes = [
  route({
    method: 'GET',
    path: '/association',
    summary: 'Gives the settings, the numbers of members, and who is signed in.',
    allows: everyRole,
    async handle({ sql, config, certificateEnding, caller }): Promise<Overview> {
      const [counts] = await sql<
        [
          Pick<
            Overview,
            | 'members'
            | 'invited'
            | 'entitled'
            | 'undated'
            | 'firstMeeting'
            | 'isPrepared'
            | 'hasInvited'
            | 'hasVotes'
            | 'hasOffsite'
          >,
        ]
      >`
      select count(*)::int members, (count(*) filter (where paiduntil >= ${today(sql)} and coalesce(nullif(joined_on, legacy_joined_on) <= ${today(sql)}, true)))::int entitled,
        (count(*) filter (where paiduntil >= ${today(sql)} and joined_on is null))::int undated,
        (count(*) filter (where ${isMemberOn(sql, today(sql))}))::int invited,
        (select min(id) from membership_meeting m where ${coversMeeting(sql, caller, sql`m.id`)}) "firstMeeting",
        exists (select from plenum.details join plenum.item using (meeting_id)
          where meeting_id = (select min(id) from membership_meeting) and unseen = '{}') "isPrepared",
        exists (select from membership_meeting where state > 0)
          or exists (select from plenum.link_log where action in ('exported', 'printed', 'mailed')) "hasInvited",
        exists (select from plenum.long_vote union all select from plenum.erased_meeting) "hasVotes",
        exists (select from plenum.offsite where url <> '') "hasOffsite"
      from membership_member join plenum.member on member_id = user_id
      where ${coversMember(sql, caller, sql`user_id`)}`
      const url = await baseUrl(sql, config)
      const certificate = certificateEnding()
      const { id, name, email } = caller
      const [withAccount] =
        await sql`select from plenum.organiser, plenum.provider where id = ${id} and account is not null`
      const organiser = { id, name: name === firstOrganiser ? '' : name, email }
      return {
        ...(await readSettings(sql)),
        postalAddress: await readPostalAddress(sql),
        ...counts,
        url,
        organiser,
        role: caller.type,
        ownGroup: caller.group ?? null,
        sender: (await describeMailServer(sql))?.sender ?? null,
        mailsOnly: await isMailsOnly(sql),
        provider: describeProvider(config),
        ...(withAccount && { hasAccount: true }),
        ...(certificate && { certificate }),
      }
    },
  }),
  route({
    method: 'PUT',
    path: '/association',
    summary: "Changes the settings, and the caller's own address.",
    allows: ['administrator'],
    log: 'settingsChanged',
    body: v.object(changesTo(SettingsFields)),
    handle: ({ transaction, caller, body }) =>
      transaction(async (tx) => {
        await lockSettings(tx)
        const { organiser, email, ...settings } = mergeSave(SettingsFields, await readSettings(tx), body)
        await storeSettings(tx, settings)
        if (email !== undefined) await storeAddress(tx, caller.name, email)
        if (organiser !== undefined) await nameFirstOrganiser(tx, caller.id, organiser)
      }),
  }),
  route({
    method: 'PUT',
    path: '/own-address',
    summary: "Changes the caller's own address.",
    allows: everyRole,
    log: 'settingsChanged',
    body: v.object({ email: v.nullable(Address) }),
    handle: ({ transaction, caller, body }) => transaction((tx) => storeAddress(tx, caller.name, body.email)),
  }),
  route({
    method: 'PUT',
    path: '/postal-address',
    summary: "Changes the association's postal address, to which forms and postal ballots are sent.",
    allows: wholeAssociation,
    log: 'settingsChanged',
    body: v.object(changesTo(PostalFields)),
    handle: ({ transaction, body }) =>
      transaction(async (tx) => {
        await lockSettings(tx)
        const stored = { postalAddress: await readPostalAddress(tx) }
        await storePostalAddress(tx, mergeSave(PostalFields, stored, body).postalAddress)
      }),
  }),
] as const
