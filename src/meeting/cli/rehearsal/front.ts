import { X509Certificate } from 'node:crypto'
import { type IncomingHttpHeaders, request } from 'node:http'
import { request as requestSecurely } from 'node:https'
import { isIP } from 'node:net'
import { connect } from 'node:tls'
import { WebSocket } from 'ws'
import { Fault } from './fault.ts'

export type Answer = Readonly<{ status: number; headers: IncomingHttpHeaders; body: string }>

/** How members reach the server: directly, or through the web server. */
export type Front = Readonly<{
  socketUrl(path: string): string
  /** Sends a GET, or a POST if there is a body. */
  ask(path: string, body?: string): Promise<Answer>
}>

const timeoutMs = 30_000
/** The path that nginx proxies to a rehearsal (nginx.conf). */
const location = '/rehearsal'

type Where = { socketPath: string } | { host: string; port: number; servername: string }

function askAt(where: Where, host: string, path: string, body?: string): Promise<Answer> {
  const method = body === undefined ? 'GET' : 'POST'
  const options = { ...where, path, method, headers: { host }, agent: false as const, timeout: timeoutMs }
  return new Promise((resolve, reject) => {
    const sent = ('socketPath' in where ? request : requestSecurely)(options, (response) => {
      const parts: Buffer[] = []
      response.on('data', (part: Buffer) => parts.push(part))
      response.on('error', reject)
      response.on('end', () => {
        const { statusCode = 0, headers } = response
        resolve({ status: statusCode, headers, body: Buffer.concat(parts).toString() })
      })
    })
    sent.on('error', reject)
    sent.on('timeout', () => sent.destroy(new Error(`no answer within ${timeoutMs / 1000} s`)))
    sent.end(body)
  })
}

/** Connects directly to the server's Unix socket. */
export const directFront = (socket: string): Front => ({
  socketUrl: (path) => `ws+unix://${socket}:${path}`,
  ask: (path, body) => askAt({ socketPath: socket }, 'localhost', path, body),
})

/** Connects through the web server at `site`. */
export const webFront = (site: URL): Front => ({
  socketUrl: (path) => `wss://${site.host}${location}${path}`,
  ask: (path, body) => askAt(placeOf(site), site.host, `${location}${path}`, body),
})

function placeOf({ hostname, port }: URL): { host: string; port: number; servername: string } {
  const host = hostname.replace(/^\[|\]$/g, '')
  return { host, port: Number(port || 443), servername: isIP(host) ? '' : host }
}

/** The result of checking a certificate. `isUsable` means that browsers accept it today. */
export type Shown = Readonly<{ days: number; fault: string | null; isUsable: boolean }>

const dayMs = 86_400_000
/** Days before expiry by which a certificate should be renewed; short-lived ones get a fifth of their lifetime. */
const nearDays = 14

/** How long a certificate remains valid, and any problem that it has for `host`. */
export function judgeCertificate(
  certificate: Pick<X509Certificate, 'validFrom' | 'validTo' | 'checkHost' | 'checkIP' | 'subjectAltName'>,
  host: string,
  now: number,
): Shown {
  const [from, to] = [Date.parse(certificate.validFrom), Date.parse(certificate.validTo)]
  const days = Math.floor((to - now) / dayMs)
  const isFor = isIP(host) ? certificate.checkIP(host) : certificate.checkHost(host)
  const renew =
    'renew it, and see why that was not done by itself (certbot renew), then reload the web server'
  if (isFor === undefined)
    return {
      days,
      isUsable: false,
      fault: `the certificate is not for ${host} but for ${certificate.subjectAltName ?? 'no name'}: no browser takes it; get one for this name, or give the right name by -through`,
    }
  if (to < now)
    return { days, isUsable: false, fault: `the certificate has expired on ${certificate.validTo}: ${renew}` }
  if (to - now < Math.min(nearDays * dayMs, (to - from) / 5))
    return {
      days,
      isUsable: true,
      fault: `the certificate ends on ${certificate.validTo}, in ${days} days: ${renew}`,
    }
  return { days, isUsable: true, fault: null }
}

/** Inspects the web server's certificate. Throws `Fault` if the web server does not respond. */
export async function seeCertificate(site: URL): Promise<Shown> {
  const place = placeOf(site)
  // The members' own connections will show whether the certificate is trusted.
  const socket = connect({ ...place, rejectUnauthorized: false, timeout: timeoutMs })
  try {
    const raw = await new Promise<Buffer>((resolve, reject) => {
      socket.once('secureConnect', () => resolve(socket.getPeerCertificate().raw))
      socket.once('error', reject)
      socket.once('timeout', () => reject(new Error('no answer')))
    })
    return judgeCertificate(new X509Certificate(raw), place.host, Date.now())
  } catch (error) {
    const { code, message } = error as Error & { code?: string }
    throw new Fault(
      `nobody answers at ${site.origin} over TLS (${code ?? message}): is the web server up, and does this name lead to it from here?`,
      { cause: error },
    )
  } finally {
    socket.destroy()
  }
}

/** A refused upgrade. `status` is null if there was no response. */
export class Refused extends Error {
  readonly status: number | null
  readonly body: string
  constructor(status: number | null, body: string) {
    super(status === null ? body : `the web server answered with ${status}`)
    this.status = status
    this.body = body
  }
}

/** Opens a websocket, and calls `prepare` before any message arrives. Rejects with `Refused`. */
export function openSocket(
  url: string,
  protocols: string[],
  prepare: (socket: WebSocket) => void,
): Promise<WebSocket> {
  return new Promise((resolve, reject) => {
    const socket = new WebSocket(url, protocols, { handshakeTimeout: timeoutMs, perMessageDeflate: false })
    socket.once('open', () => {
      prepare(socket)
      resolve(socket)
    })
    socket.on('error', (error: Error & { code?: string }) =>
      reject(new Refused(null, error.code ?? error.message)),
    )
    socket.once('unexpected-response', (sent, response) => {
      const parts: Buffer[] = []
      response.on('data', (part: Buffer) => parts.push(part))
      response.on('close', () => {
        reject(new Refused(response.statusCode ?? 0, Buffer.concat(parts).toString()))
        sent.destroy()
      })
    })
  })
}

/** Text from the page that nginx.conf serves for `/rehearsal/` while no rehearsal is listening. */
const emptyPage = 'No rehearsal is under way'

/** An nginx location that leads to a rehearsal. The one in nginx.conf also has a page for when none is running. */
const locationFor = (socket: string): string => `
  location ${location}/ {
      proxy_pass http://unix:${socket}:/;
      proxy_http_version 1.1;
      proxy_set_header Host $host;
      proxy_set_header Upgrade $http_upgrade;
      proxy_set_header Connection "upgrade";
      proxy_read_timeout 120s;
  }`

/** Advises the operator on a refusal that came through the web server. `socket` is the required upstream. */
export function explainRefusal({ status, body, message }: Refused, { origin }: URL, socket: string): string {
  const copy = `take over "location ${location}/" of Plenum's nginx.conf, or add this to the server block of this site; then nginx -t && systemctl reload nginx${locationFor(socket)}`
  if (status === null)
    return /CERT|SIGN|VERIFY/.test(message)
      ? `the certificate of ${origin} is not believed here (${message}): is its chain complete (fullchain.pem)? Who has an authority of their own runs this on Node, and names its file by NODE_EXTRA_CA_CERTS`
      : `${origin} ended the connection (${message})`
  if (status === 429)
    return `the web server refuses members who come from one address (429): raise limit_req (its burst) and limit_conn there; people in one hall, or behind one company's network, share an address`
  if (body.includes(emptyPage))
    return `the web server has ${location}/ but does not reach ${socket}: is that the path in its proxy_pass, and may its user enter that folder?`
  if (status === 503)
    return `the web server is too busy or refuses members who come from one address (503): raise limit_req and limit_conn there; its error log says which`
  if (status === 426) return `the web server does not pass the header Upgrade on (426): ${copy}`
  return `the web server at ${origin} does not lead to the rehearsal (${status}): ${copy}`
}
