// The way to the provider and back. It leads only to a member's page or to /organise, whatever a request names.
import type { Context } from 'hono'
import { findHomeOwner } from '../../../access/find-caller.ts'
import type { ISql } from 'postgres'
import { keyBehind } from '../../../edge/handles/key-cookie.ts'
import { privateHeaders } from '../../../edge/html/document.ts'
import { refuseRequest } from '../../../edge/http/notice.ts'
import type { Log } from '../../events.ts'
import type { ProviderConfig } from '../../provider-flags.ts'
import { lockRoll } from '../../roll.ts'
import { baseUrl, readSettings } from '../../settings.ts'
import { admitMember, isAddressNeeded } from '../../sign-in/members.ts'
import { admitOrganiser } from '../../sign-in/organisers.ts'
import type { Attempt } from '../../sign-in/provider.ts'
import { healthOf, returnUrl, signInUrl } from '../../sign-in/upkeep.ts'
import type { Visitor } from '../../sign-in/visitor.ts'
import type { ApiDeps } from '../api.ts'
import { setProviderSession } from '../session.ts'
import { beginAttempt, forgetSignedOut, hasSignedOut, type Purpose, takeAttempt } from '../sign-in-cookies.ts'
import { showPage } from './join-pages.ts'
import { lostAddress, textsFor } from './join-steps.ts'
import { pageRoutes } from './route.ts'
import { refusedPage, type SignInRefusal } from './sign-in-pages.ts'

type Deps = ApiDeps & Readonly<{ provider: ProviderConfig }>

const redirect = (c: Context, location: string): Response =>
  c.body(null, 303, { ...privateHeaders, 'cache-control': 'no-store', location })

async function refuse(
  c: Context,
  deps: Deps,
  refusal: SignInRefusal & { cause?: string },
): Promise<Response> {
  const { sql, config, provider } = deps
  const { kind, cause = kind } = refusal
  const log: Log = deps.log
  const caller = deps.callerOf(c)
  if (kind !== 'down' && !(await deps.authThrottle.refused(caller.address)))
    return refuseRequest(c, 429, 'too many wrong links')
  log({ level: 'info', event: 'signInRefused', cause, ...caller })
  const t = textsFor(c, (await readSettings(sql)).language)
  const lost = refusal.isOrganiser ? null : await lostAddress(sql, `${await baseUrl(sql, config)}/`)
  return showPage(
    c,
    t,
    kind === 'down' ? 503 : kind === 'tooMany' ? 429 : 403,
    refusedPage(refusal, { provider: provider.label, url: signInUrl(config), lost }, t),
  )
}

async function begin(c: Context, deps: Deps): Promise<Response> {
  const { sql, config, provider } = deps
  const { organiser, again, connect = '', ...others } = c.req.query()
  const home = keyBehind(c, connect)
  const isOrganiser = organiser !== undefined
  if (Object.values(others).some((value = '') => /^(?:https?:)?\/\//i.test(value)))
    return await refuse(c, deps, { kind: 'elsewhere', isOrganiser })
  // Another site could otherwise have its visitors connect their accounts to a member of its choice.
  const isFromHome = (c.req.header('sec-fetch-site') ?? 'same-origin') === 'same-origin'
  if (connect !== '' && !(isFromHome && (await findConnecting(sql, home))))
    return await refuse(c, deps, { kind: 'expired' })
  const { authorizationUrl, discoveryFault } = await import('../../sign-in/provider.ts')
  const asksAddress =
    provider.type === 'github' && provider.matchesAddresses && !isOrganiser && (await isAddressNeeded(sql))
  const attempt = beginAttempt(c, config, { isOrganiser, home, asksAddress })
  const asksAgain = again !== undefined || home !== '' || hasSignedOut(c)
  try {
    return redirect(c, await authorizationUrl(provider, attempt, returnUrl(config), asksAgain))
  } catch (error) {
    const fault = discoveryFault(error)
    const failure = { kind: 'down', cause: fault.cause, fault } as const
    await healthOf(deps, config, provider).noteFailure(failure, deps.callerOf(c).address, '')
    return await refuse(c, deps, { ...failure, isOrganiser })
  }
}

/** Only the mailed link to a member's page connects an account. A meeting's link may be printed, or with a proxy. */
async function findConnecting(sql: ISql, home: string): Promise<number | null> {
  const owner = await findHomeOwner(sql, home)
  if (!owner?.address) return null
  const [isListed] = await sql`select from plenum.member where member_id = ${owner.id}`
  return isListed ? owner.id : null
}

async function admit(
  tx: ISql,
  provider: ProviderConfig,
  visitor: Visitor,
  { isOrganiser, home }: Purpose,
): Promise<{ secret: string } | SignInRefusal['kind']> {
  if (isOrganiser) return await admitOrganiser(tx, provider, visitor)
  if (home === '') return await admitMember(tx, provider, visitor, null)
  await lockRoll(tx)
  const member = await findConnecting(tx, home)
  return member === null ? 'expired' : await admitMember(tx, provider, visitor, member)
}

async function redeem(
  c: Context,
  deps: Deps,
  attempt: Attempt & Purpose,
): Promise<{ secret: string } | SignInRefusal> {
  const { config, provider } = deps
  const health = healthOf(deps, config, provider)
  const { address } = deps.callerOf(c)
  const { identifyVisitor, describeFailure } = await import('../../sign-in/provider.ts')
  const returned = new URL(returnUrl(config) + new URL(c.req.url).search)
  const visitor = await identifyVisitor(provider, attempt, returned).catch(describeFailure)
  if ('kind' in visitor) {
    await health.noteFailure(visitor, address, returned.searchParams.get('code') ?? '')
    return visitor
  }
  await health.noteIdentified()
  const admitted = await deps.transaction((tx) => admit(tx, provider, visitor, attempt))
  if (typeof admitted === 'string') {
    await health.noteWasted(address)
    return { kind: admitted, account: visitor.shownAs }
  }
  health.allowance.note(address, 'admitted')
  return admitted
}

async function finish(c: Context, deps: Deps): Promise<Response> {
  const { config, provider } = deps
  const log: Log = deps.log
  const attempt = takeAttempt(c, config)
  if (!attempt) return await refuse(c, deps, { kind: 'expired' })
  const { isOrganiser } = attempt
  const health = healthOf(deps, config, provider)
  const admitted = await health.allowance.run(deps.callerOf(c).address, () => redeem(c, deps, attempt))
  if (!admitted) {
    await health.noteTurnedAway()
    return await refuse(c, deps, { kind: 'tooMany', isOrganiser })
  }
  if ('kind' in admitted) return await refuse(c, deps, { ...admitted, isOrganiser })
  forgetSignedOut(c, config)
  // A member's sign-in is not logged: its time and address would be near those of their ballot.
  if (!isOrganiser) return redirect(c, `../join?list=${admitted.secret}`)
  log({ level: 'info', event: 'organiserSignedIn', ...deps.callerOf(c) })
  setProviderSession(c, deps, admitted.secret)
  return redirect(c, '../organise')
}

/** The return comes from another site, so these routes stand outside the guard of the organiser's page. */
export const signInTable = [
  ...pageRoutes({
    path: '/sign-in',
    methods: { GET: 'Leads to the provider.' },
    allows: ['anybody'],
    query: ['organiser', 'again', 'connect'],
    serve: begin,
  }),
  ...pageRoutes({
    path: '/sign-in/return',
    methods: {
      GET: 'Ends a sign-in that this browser has begun. Operators register this address with the provider.',
    },
    allows: ['anybody'],
    query: ['state', 'code', 'iss', 'error'],
    serve: finish,
  }),
]
