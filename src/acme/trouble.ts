import { printable } from '../edge/text/printable.ts'

const kinds = ['name', 'closed', 'elsewhere', 'limit', 'paused', 'refused', 'away', 'storage'] as const
export type TroubleKind = (typeof kinds)[number]

/** Why there is no new certificate. The message is the authority's own account, or the system's. */
export class Trouble extends Error {
  readonly kind: TroubleKind
  /** The time before which the authority does not want to be asked again, in Unix milliseconds; else 0. */
  readonly notBefore: number

  constructor(kind: TroubleKind, detail: string, notBefore = 0) {
    super(detail)
    this.kind = kind
    this.notBefore = notBefore
  }
}

/** An error of RFC 8555, section 6.7. */
export type Problem = Readonly<{ type: string; detail: string }>

/** It has room for a link with a signed token. */
const maxDetail = 2000

const kindsOfProblems: Readonly<Record<string, TroubleKind>> = {
  dns: 'name',
  connection: 'closed',
  tls: 'elsewhere',
  incorrectResponse: 'elsewhere',
  rateLimited: 'limit',
  serverInternal: 'away',
  badNonce: 'away',
}

/** `isOfChallenge` says that the problem arose when the authority called this server. */
export function troubleOf(
  { type, detail }: Problem,
  { isOfChallenge = false, notBefore = 0 }: { isOfChallenge?: boolean; notBefore?: number },
): Trouble {
  const name = type.slice(type.lastIndexOf(':') + 1)
  const known = Object.hasOwn(kindsOfProblems, name) ? kindsOfProblems[name] : undefined
  const kind = isOfChallenge && name === 'unauthorized' ? 'elsewhere' : (known ?? 'refused')
  // Let's Encrypt pauses a name whose checks keep failing. Only the link in its answer lifts that.
  const isPaused = kind === 'limit' && /unpause|temporarily prevented/i.test(detail)
  return new Trouble(isPaused ? 'paused' : kind, printable((detail || name).slice(0, maxDetail)), notBefore)
}

/** Says what is wrong and what to do, for somebody who is no administrator. */
export function explainTrouble({ kind, message }: Trouble, domain: string): string {
  const record = `Where you rent the domain, its A record (and its AAAA record, if it has one) must have this server's address`
  const words: Readonly<Record<TroubleKind, string>> = {
    name: `the name ${domain} is not known on the internet yet. ${record}; a new record can take an hour to be seen`,
    closed: `the certificate authority cannot reach this server at ${domain}: port 80 is closed, or the name points elsewhere. Open ports 80 and 443 in the firewall of the hosting company or the router. ${record}`,
    elsewhere: `the name ${domain} points elsewhere: another web server answers there. ${record}`,
    limit: `the certificate authority's limit for ${domain} is reached. Waiting is enough; restarting does not help`,
    paused: `the certificate authority has paused ${domain} after many failed checks, and waiting does not help. Make sure that port 80 is open and the name points here, open the link that follows, and restart Plenum`,
    refused: `the certificate authority gives no certificate for ${domain}`,
    away: 'the certificate authority does not answer. It may be down, or this server may not reach the internet',
    storage: 'the certificate cannot be read or saved on this server',
  }
  return `${words[kind]} (${message})`
}
