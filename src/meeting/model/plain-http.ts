import type { AllowedOrigins } from '../../edge/http/origin.ts'

/** Browsers take these hosts for secure without https, and no other device reaches them. */
const ownMachine = /^https?:\/\/(?:(?:[^/]+\.)?localhost|127(?:\.\d+){3}|\[::1\])(?:[:/]|$)/

/** The address at which members' devices reach the pages, if it has no https: they cannot cast secret ballots there. */
export function plainHttpAddress(publicUrl: string | null, allowed: AllowedOrigins | null): string | null {
  const addresses = publicUrl === null ? [...(allowed?.type === 'list' ? allowed.origins : [])] : [publicUrl]
  const address = addresses.find((one) => /^https?:/.test(one) && !ownMachine.test(one))
  return address?.startsWith('http:') ? address.replace(/:80$/, '') : null
}
