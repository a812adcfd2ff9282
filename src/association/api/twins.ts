import { wholeAssociation } from '../../access/caller.ts'
import { someOf } from '../members/data.ts'
import { joinTwins, readTwins, tellTwinsApart } from '../members/stored-twins.ts'
import { route } from './route.ts'

export const twinRoutes = [
  route({
    method: 'GET',
    path: '/twins',
    summary: 'Lists the pairs of members who look like one person.',
    allows: wholeAssociation,
    unlogged: 'It gives rows of the list of members, which the page shows at every visit.',
    handle: async ({ sql }) => someOf(await readTwins(sql)),
  }),
  route({
    method: 'POST',
    path: '/twins/:member/:twin',
    summary: 'Joins two members who are one person. The entry on which more depends stays.',
    allows: wholeAssociation,
    log: 'twinsJoined',
    once: {},
    guardsAdvance: true,
    handle: ({ transaction, caller, params: { member, twin } }) =>
      transaction((tx) => joinTwins(tx, [member, twin], caller.name)),
  }),
  route({
    method: 'DELETE',
    path: '/twins/:member/:twin',
    summary: 'Records that two members who look like one person are two.',
    allows: wholeAssociation,
    log: 'twinsToldApart',
    handle: ({ transaction, params: { member, twin } }) =>
      transaction((tx) => tellTwinsApart(tx, [member, twin])),
  }),
] as const
