import type { IncomingHttpHeaders } from 'node:http'
import { isIP } from 'node:net'

export type Arrival = Readonly<{
  headers: IncomingHttpHeaders
  httpVersion: string
  /** A Unix socket has no port. */
  socket: Readonly<{
    localPort?: number | undefined
    remoteAddress?: string | undefined
    encrypted?: boolean
  }>
}>

/** Headers that proxies and tunnels add. */
const marks =
  /^(?:forwarded|via|x-forwarded-.+|x-real-ip|(?:cf-connecting|true-client)-ip|tailscale-funnel-request)$/

/**
 * Whether a request shows signs of having come through a proxy or a tunnel. `publicHosts` are the host names under
 * which members reach the server. A proxy that leaves no sign cannot be told from a direct client.
 */
export function isForwarded(request: Arrival, publicHosts: ReadonlySet<string>): boolean {
  return (
    Object.keys(request.headers).some((name) => marks.test(name)) ||
    isFromPlainNginx(request) ||
    wasSentElsewhere(request, publicHosts)
  )
}

/** Unless told otherwise nginx speaks HTTP/1.0, and its usual lines for websockets mark every request as an upgrade. */
function isFromPlainNginx({ headers, httpVersion }: Arrival): boolean {
  const connection = headers.connection?.toLowerCase()
  if (connection === 'upgrade') return headers.upgrade === undefined
  return httpVersion === '1.0' && connection === 'close' && headers.host !== undefined
}

/** Whether the client has asked a public name at another port than the one at which the request arrived. */
function wasSentElsewhere({ headers, socket }: Arrival, publicHosts: ReadonlySet<string>): boolean {
  const [, name = '', port = socket.encrypted ? '443' : '80'] =
    /^([^:]+?)\.?(?::(\d+))?$/.exec(headers.host?.toLowerCase() ?? '') ?? []
  return (
    publicHosts.has(name) && name !== 'localhost' && isIP(name) === 0 && Number(port) !== socket.localPort
  )
}
