// Records which provider the operator has set, and watches whether it answers.
import type { ISql, Sql } from 'postgres'
import { isUnavailable } from '../../db/failure.ts'
import { stackOf } from '../../edge/log/log.ts'
import type { Node } from '../../hub/door.ts'
import { holdMeetingWrites, isOpenVote, recordProviderOutage } from '../../meeting/api.ts'
import { commandLine } from '../../secretariat/activity/record.ts'
import { readProvider } from '../../secretariat/provider.ts'
import { performAct } from '../activity/tell.ts'
import type { Log } from '../events.ts'
import type { AssociationConfig } from '../flags.ts'
import type { ProviderConfig } from '../provider-flags.ts'
import { lockRoll } from '../roll.ts'
import { today } from '../settings.ts'
import type { ProviderData } from '../data.ts'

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
  if (!provider) return void (await tx`delete from plenum.provider`)
  const { issuer, label, claim, isOnlyWay } = provider
  const row = { issuer, label, claim, is_only_way: isOnlyWay }
  await tx`insert into plenum.provider ${tx(row)} on conflict (one) do update set ${tx(row)}`
}

/** Whoever chooses the provider can be anybody, so a change is in the activity log and in the minutes. */
export async function rememberProvider(sql: Sql, { provider }: AssociationConfig): Promise<void> {
  if (!provider && !(await readProvider(sql))) return
  await sql.begin(async (tx) => {
    await lockRoll(tx)
    const stored = await readProvider(tx)
    const isOther = stored?.issuer !== provider?.issuer || stored?.claim !== provider?.claim
    const act = !isOther ? 'settingsChanged' : provider ? 'providerChanged' : 'providerRemoved'
    await performAct(tx, { actor: commandLine, act, name: (provider ?? stored)?.issuer }, () =>
      storeProvider(tx, provider),
    )
    if (isOther) {
      await tx`delete from plenum.home_pass`
      await tx`delete from plenum.organiser_session where by_sign_in`
    }
    if (provider?.isOnlyWay && !stored?.isOnlyWay)
      await tx`delete from plenum.organiser_session where not by_sign_in`
  })
}

const probe = async (provider: ProviderConfig): Promise<string | null> =>
  await (await import('./provider.ts')).probeProvider(provider)

/** The lines for `plenum check`. */
export async function checkProvider(config: AssociationConfig): Promise<string[]> {
  if (!config.provider) return []
  const cause = await probe(config.provider)
  return [
    `the return address to register at the provider is ${returnUrl(config)}`,
    ...(cause === null ? [] : [`but the provider of -signin cannot be used: ${cause}`]),
  ]
}

/** Only the watcher ends this, so a failed sign-in also makes it look. */
export async function noteProviderDown(sql: ISql, log: Log, cause: string): Promise<void> {
  const { count } = await sql`update plenum.provider set down_since = now() where down_since is null`
  if (count > 0) log({ level: 'warn', event: 'providerFailed', cause })
}

const keptDays = 90

/** Returns what is wrong with the provider. A browser that finds it down never comes back to say so, so it is asked while a vote is open. */
async function lookAtProvider({ sql, log }: Node, provider: ProviderConfig): Promise<string | null> {
  await sql`delete from plenum.home_pass where expires_at < now()`
  await sql`delete from plenum.sign_in where day < ${today(sql)} - ${keptDays}::int`
  const wasDown = Boolean((await readProvider(sql))?.downSince)
  const votes = await sql<
    { meeting: number }[]
  >`select meeting_id::int meeting from plenum.long_vote v where ${isOpenVote(sql)}`
  const cause = wasDown || votes.length > 0 ? await probe(provider) : null
  if (cause !== null) await noteProviderDown(sql, log, cause)
  else if (wasDown) {
    for (const { meeting } of votes)
      await sql.begin(async (tx) => {
        await holdMeetingWrites(tx, meeting)
        await recordProviderOutage(tx, meeting)
      })
    await sql`update plenum.provider set down_since = null`
  }
  return cause
}

export function watchProvider(
  node: Node,
  provider: ProviderConfig,
): { worry: () => string | null; close: () => void } {
  const log: Log = node.log
  let cause: string | null = null
  let looking: Promise<void> | null = null
  async function look(): Promise<void> {
    try {
      cause = await lookAtProvider(node, provider)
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
