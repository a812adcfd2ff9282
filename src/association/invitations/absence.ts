// What a member has arranged for a meeting that they cannot attend.

import type { ISql } from 'postgres'
import { readApologies, readGivenProxy, readHeldProxies } from '../../meeting/api.ts'
import { type InvitationTexts, type PostTexts, postTextsIn } from './notice.ts'

/** `proxy` says in a sentence who holds their proxy, and is null if they have given none. They hold the proxies of `principals`. */
export type Absence = Readonly<{
  hasApologised: boolean
  proxy: string | null
  principals: readonly string[]
}>

export async function readAbsence(
  sql: ISql,
  meeting: number,
  member: number,
  p: PostTexts,
): Promise<Absence> {
  const hasApologised = (await readApologies(sql, meeting, member)).length > 0
  const principals = (await readHeldProxies(sql, meeting, member)).map(({ name }) => name)
  const given = await readGivenProxy(sql, meeting, member)
  if (!given) return { hasApologised, principals, proxy: null }
  const memo = given.isVoid
    ? 'proxyVoid'
    : given.toChair
      ? 'proxyToChair'
      : given.isAway
        ? 'proxyAway'
        : 'proxyGiven'
  return { hasApologised, principals, proxy: p(`memo.${memo}.subject`, { holder: given.holder }) }
}

export const proxyLabel = ({ proxy }: Absence, t: InvitationTexts): string =>
  proxy === null ? t('join.proxy') : postTextsIn(t.language)('join.changeProxy')

export const apologyLabel = ({ hasApologised }: Absence, t: InvitationTexts): string =>
  postTextsIn(t.language)(hasApologised ? 'apology.takeBack' : 'apology.send')

export const heldLines = ({ principals }: Absence, p: PostTexts): string[] =>
  principals.length > 0 ? [p('proxy.held', { names: p.list(principals) })] : []
