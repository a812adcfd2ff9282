import type { SignaturesOf } from '../../../access/route.ts'
import { listRoutes } from './lists.ts'
import { memberListRoute } from './members.ts'
import { readMembersRoute } from './read-members.ts'
import { newVoteRoute } from './votes.ts'

/** The routes for programs with a token. */
export const programTable = [...listRoutes, readMembersRoute, memberListRoute, newVoteRoute] as const

export type ProgramApi = SignaturesOf<typeof programTable>
