// The office data sent to `plenum.v1` clients (docs/clients/assembly-protocol.md). Pages import these types.

import type { MemberId } from '../../model/member.ts'

/**
 * The offices: a secretary keeps agenda and notes, tellers confirm the count, checkers and signers sign the minutes, ushers
 * check members in. The chair is who the minutes name as such; the chair's commands are for the site's admins and an elected chair.
 */
export const allRoles = ['chair', 'secretary', 'teller', 'checker', 'usher', 'signer'] as const
export type Role = (typeof allRoles)[number]

/** The role or roles that an election gives. */
export type ElectedOffice = Role | Role[]

export const rolesIn = (office: ElectedOffice | null | undefined): Role[] => [office ?? []].flat()

/** The one who is in the chair. */
export type Presiding = Readonly<{ id: MemberId; name: string }>

/** `replaced` is set for somebody who was elected: those who return if that is undone. Clients are not sent it. */
export type Officer = { user: MemberId; name: string; role: Role; replaced?: Officer[] }

export const hasOffice = (officers: readonly Officer[], member: MemberId, role: Role): boolean =>
  officers.some((officer) => officer.user === member && officer.role === role)

/** The `offices` event is sent on joining and after changes. */
export type OfficesData = readonly Officer[]
