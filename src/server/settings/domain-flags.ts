import { isIP } from 'node:net'
import { domainToASCII } from 'node:url'
import { calledUrl, flag, listener, Reason, UsageError, type Values } from '../../config/flag.ts'
import type { ListenAddress } from '../../edge/network/address.ts'

/** A name for which the server gets its own certificate. */
export type DomainConfig = Readonly<{
  name: string
  /** The ACME directory of the authority. */
  directory: string
  httpListen: ListenAddress
  /** Where plain HTTP is redirected to. */
  origin: string
}>

export const domainFlags = {
  domain: flag({
    value: 'NAME',
    default: '',
    filled: true,
    help: "serve https under this name, with a certificate by ACME; this agrees to the authority's terms",
    meaning:
      "[Serves https under this name](../operator/web-server.md), with a certificate that Plenum orders and renews. This agrees to the authority's terms, whose address the log gives. `-listen` then defaults to `:443`, and `-origin` and `-publicurl` to this name",
    takes: 'the name under which members reach the server, such as vote.example.org',
    parse: parseDomain,
  }),
  acme: flag({
    value: 'URL',
    default: 'https://acme-v02.api.letsencrypt.org/directory',
    help: "with -domain: the certificate authority's ACME directory",
    meaning: "With `-domain`: the certificate authority's ACME directory",
    takes: 'the https address of an ACME directory',
    parse(text): string {
      const { protocol, hostname, href } = new URL(calledUrl.parse(text) ?? '')
      if (protocol !== 'https:' && !/^(?:localhost|127\.[\d.]+|\[::1\])$/.test(hostname))
        throw new Error('no TLS')
      return href
    },
  }),
  httplisten: flag({
    ...listener,
    default: ':80',
    help: "with -domain: where the authority's check is answered, and http is redirected",
    meaning:
      "With `-domain`: where the authority's check is answered, and http is redirected. The authority always calls port 80, so another port needs forwarding",
  }),
} as const

function parseDomain(text: string): string | null {
  if (text === '') return null
  if (/[:/@]/.test(text)) throw new Reason('leave out https://, the port and the path')
  const name = domainToASCII(text.replace(/\.$/, ''))
  if (isIP(name) !== 0) throw new Reason('an IP address is no name')
  if (name.length > 253 || !/^(?:[a-z\d](?:[a-z\d-]{0,61}[a-z\d])?\.)+[a-z][a-z\d-]*[a-z\d]$/.test(name))
    throw new Error('no name')
  return name
}

/** What flags default to with -domain. `origin` is the text of -origin, if that is set. */
export function domainDefaults(
  name: string,
  listen: ListenAddress,
  origin: string | null,
): Map<string, string> {
  const usual = `https://${name}`
  const own = listen.type === 'tcp' && listen.port !== 443 ? `${usual}:${listen.port}` : usual
  const given = origin?.split(',').map((one) => /^https:\/\/[^/]+/.exec(one.trim())?.[0] ?? '')
  return new Map([
    // Another port may be the end of a forwarded 443.
    ['origin', [...new Set([own, usual])].join()],
    ['publicurl', given?.find((one) => one.replace(/:\d+$/, '') === usual) ?? own],
  ])
}

type Others = Readonly<{ tlscert: unknown; dburl: unknown; listen: ListenAddress; publicurl?: string | null }>

/** Throws `UsageError` if other flags do not go with -domain. */
export function toDomain(values: Values<typeof domainFlags> & Others): DomainConfig | null {
  const { domain: name, acme: directory, httplisten: httpListen } = values
  if (name === null) return null
  if (values.tlscert !== null)
    throw new UsageError('-domain gets its own certificate: leave out -tlscert and -tlskey')
  if (values.dburl === null)
    throw new UsageError('-domain keeps its certificate in -data or a database, and -dburl is none')
  if (values.listen.type === 'unix' || httpListen.type === 'unix')
    throw new UsageError(
      '-domain serves members directly, so -listen and -httplisten take ports, such as :443 and :80; behind a web server leave out -domain',
    )
  return { name, directory, httpListen, origin: new URL(values.publicurl ?? `https://${name}`).origin }
}
