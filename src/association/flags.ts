import type { FlagTable } from '../config/flag.ts'
import { type WebhookConfig, webhookFlags } from './webhook-flags.ts'
import type { ListenAddress } from '../edge/network/address.ts'
import type { AllowedOrigins } from '../edge/http/origin.ts'
import { type ProviderConfig, providerFlags } from './provider-flags.ts'

export type AssociationConfig = Readonly<{
  /** Where people reach the pages, by -publicurl or else the first -origin; null if neither says. */
  url: string | null
  /** Where this machine reaches them, by -listen. */
  ownUrl: string
  webhook: WebhookConfig | null
  provider?: ProviderConfig
}>

type Others = {
  publicurl: string | null
  origin: AllowedOrigins | null
  listen: ListenAddress
  tlscert: unknown
}

/** The door has no switch: it is served on every database that is Plenum's own. */
export const associationFlags: FlagTable<AssociationConfig> = {
  flags: { ...webhookFlags.flags, ...providerFlags.flags },
  toConfig(values) {
    const { publicurl, origin, listen, tlscert } = values as Others
    const origins = origin?.type === 'list' ? [...origin.origins] : []
    const first = origins.find((one) => /^https?:\/\/[^*]+$/.test(one))
    const provider = providerFlags.toConfig(values)
    return {
      ...(provider && { provider }),
      url: publicurl ?? (first === undefined ? null : new URL(first).origin),
      ownUrl: `${tlscert ? 'https' : 'http'}://${authorityOf(listen)}`,
      webhook: webhookFlags.toConfig(values),
    }
  },
}

function authorityOf(listen: ListenAddress): string {
  if (listen.type === 'unix') return 'localhost'
  const { host, port } = listen
  if (['', '0.0.0.0', '::'].includes(host)) return `localhost:${port}`
  return `${host.includes(':') ? `[${host}]` : host}:${port}`
}
