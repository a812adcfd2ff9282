// Records which provider the operator has set, and watches whether it answers.
import type { ISql, Sql } from 'postgres'
import { isUnavailable } from '../../db/failure.ts'
import { stackOf } from '../../edge/log/log.ts'
import type { Node } from '../../hub/door.ts'
import { commandLine } from '../../secretariat/activity/record.ts'
import { readProvider } from '../../secretariat/provider.ts'
import { performAct } from '../activity/tell.ts'
import type { Log } from '../events.ts'
import type { AssociationConfig } from '../flags.ts'
import type { ProviderConfig } from '../provider-flags.ts'
import { lockRoll } from '../roll.ts'
import { today } from '../settings.ts'
import type { ProviderData } from '../data.ts'
import { describeFault, unusualFaults } from './faults.ts'
import { ProviderHealth } from './health.ts'
import { endOutage, readHealth } from './outage-store.ts'
import { forgetOldPasses } from './sign-out.ts'

/** Links to it are absolute, because the cookie of an attempt has to be on the host to which the provider returns. */
export const signInUrl = ({ url, ownUrl }: AssociationConfig): string => `${url ?? ownUrl}/sign-in`

export const returnUrl = (config: AssociationConfig): string => `${signInUrl(config)}/return`

export const describeProvider = (config: AssociationConfig): ProviderData | undefined =>
  config.provider && {
    label: config.provider.label,
    url: signInUrl(config),
    isOnlyWay: config.provider.isOnlyWay,
  }

async function storeProvider(tx: ISql, provider: ProviderConfig | undefined): Promise<void> {
  if (!provider) {
    await tx`delete from plenum.provider`
    return
  }
  const { issuer, client, label, claim, isOnlyWay } = provider
  const row = { issuer, client, label, claim, is_only_way: isOnlyWay }
  await tx`insert into plenum.provider ${tx(row)} on conflict (one) do update set ${tx(row)}`
}

/** Earlier versions stored no client, so the first one is no change. */
async function adoptOlderBindings(tx: ISql, { issuer, client, claim }: ProviderConfig): Promise<void> {
  await tx`update plenum.provider set client = ${client} where client is null`
  await tx`
    update plenum.identity set client = ${client}, claim = coalesce(claim, ${claim}) where client is null and issuer = ${issuer}`
}

/** Whoever chooses the provider can be anybody, so a change is in the activity log and in the minutes. */
export async function rememberProvider(sql: Sql, { provider }: AssociationConfig): Promise<void> {
  if (!provider && !(await readProvider(sql))) return
  // An outage is stored with its provider, and would be deleted with it.
  if (!provider) await endOutage(sql)
  await sql.begin(async (tx) => {
    await lockRoll(tx)
    if (provider) await adoptOlderBindings(tx, provider)
    const stored = await readProvider(tx)
    const isOther = (['issuer', 'client', 'claim'] as const).some(
      (name) => stored?.[name] !== provider?.[name],
    )
    const act = !isOther ? 'settingsChanged' : provider ? 'providerChanged' : 'providerRemoved'
    await performAct(tx, { actor: commandLine, act, name: (provider ?? stored)?.issuer }, () =>
      storeProvider(tx, provider),
    )
    if (isOther) {
      await tx`update plenum.provider set evidence = default, usual_faults = null, flooded_at = null`
      await tx`delete from plenum.home_pass`
      await tx`delete from plenum.organiser_session where by_sign_in`
    }
    if (provider?.isOnlyWay && !stored?.isOnlyWay)
      await tx`delete from plenum.organiser_session where not by_sign_in`
  })
}

/** The lines for `plenum check`. A fault is only a remark, because the server runs without the provider. */
export async function checkProvider(config: AssociationConfig, sql: ISql | null): Promise<string[]> {
  if (!config.provider) return []
  const { adviseOnFaults, probeProvider } = await import('./probe.ts')
  const faults = await probeProvider(config.provider, returnUrl(config))
  // A site's database need not have the association's tables.
  const stored = sql && (await readHealth(sql).catch(() => null))
  const causes = unusualFaults(faults, stored?.usual ?? null).map(describeFault)
  if (stored?.evidence === 'signIn') causes.push(`a sign-in got ${stored.cause}, and none has worked since`)
  return [
    `the return address to register at the provider is ${returnUrl(config)}`,
    ...causes.map((cause) => `but the provider of -signin cannot be used: ${cause}`),
    ...(causes.length > 0 ? await adviseOnFaults(config.provider, returnUrl(config), faults) : []),
  ]
}

const keptDays = 90

async function forgetOldSignIns(sql: ISql): Promise<void> {
  await forgetOldPasses(sql)
  await sql`delete from plenum.sign_in where day < ${today(sql)} - ${keptDays}::int`
}

const healthByProvider = new WeakMap<ProviderConfig, ProviderHealth>()

/** The routes and the watcher share one. */
export function healthOf(
  { sql, log, clock }: Pick<Node, 'sql' | 'log' | 'clock'>,
  config: AssociationConfig,
  provider: ProviderConfig,
): ProviderHealth {
  const health =
    healthByProvider.get(provider) ??
    new ProviderHealth({ sql, log, clock, provider, returnUrl: returnUrl(config) })
  healthByProvider.set(provider, health)
  return health
}

export function watchProvider(
  node: Node,
  config: AssociationConfig,
  provider: ProviderConfig,
): { worry: () => string | null; close: () => void } {
  const log: Log = node.log
  let cause: string | null = null
  let looking: Promise<void> | null = null
  async function look(): Promise<void> {
    try {
      await forgetOldSignIns(node.sql)
      cause = await healthOf(node, config, provider).look()
    } catch (error) {
      if (!isUnavailable(error))
        log({ level: 'error', event: 'unexpected', where: 'provider', error: stackOf(error) })
    }
    looking = null
  }
  const timer = setInterval(() => void (looking ??= look()), node.pollMs * 15)
  return {
    worry: () => cause && `the provider of -signin cannot be used: ${cause}`,
    close: () => clearInterval(timer),
  }
}
