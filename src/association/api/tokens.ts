import * as v from 'valibot'
import { filledLine } from '../fields.ts'
import { maxTokenName } from '../tokens/data.ts'
import { actOfNewToken, createToken, listTokens, revokeToken } from '../tokens/store.ts'
import { route } from './route.ts'

export const tokenRoutes = [
  route({
    method: 'GET',
    path: '/tokens',
    summary: 'Lists the tokens of programs.',
    allows: ['administrator'],
    handle: ({ sql }) => listTokens(sql),
  }),
  route({
    method: 'POST',
    path: '/tokens',
    summary: 'Makes a token, and shows it this once.',
    allows: ['administrator'],
    log: ({ body }) => actOfNewToken(body),
    repeatable: 'The name is taken by then.',
    body: v.object({
      name: filledLine(maxTokenName),
      mayWrite: v.optional(v.boolean(), false),
      readsGroups: v.optional(v.boolean(), false),
      readsMembers: v.optional(v.boolean(), false),
    }),
    handle: async ({ transaction, caller, body }) => ({
      token: await transaction((tx) => createToken(tx, body, caller.id)),
    }),
  }),
  route({
    method: 'DELETE',
    path: '/tokens/:token',
    summary: 'Revokes a token.',
    allows: ['administrator'],
    log: 'tokenRevoked',
    handle: ({ transaction, params }) => transaction((tx) => revokeToken(tx, params.token)),
  }),
] as const
