import type { IncomingMessage } from 'node:http'

/** Nearly every request names the same host as the one before it, and parsing a URL is costly. */
let lastValidHost = ''

/**
 * Whether a URL can be built with the request's `Host`. The adapter does not parse a name that looks plain, such as
 * `1.2.3.4.5`, and a route that reads the URL would throw. It also refuses a host that a URL spells differently. Releases
 * have served those whose length stays the same, such as `[::ffff:1.2.3.4]`, so these are respelled here.
 */
export function acceptHost({ headers, url = '' }: IncomingMessage): boolean {
  const { host } = headers
  // An absolute target has its own host.
  if (!host || host === lastValidHost || /^https?:/.test(url)) return true
  if (!URL.canParse(`http://${host}`)) return false
  const { hostname } = new URL(`http://${host}`)
  if (hostname.length === host.length && hostname !== host.toLowerCase()) headers.host = hostname
  else lastValidHost = host
  return true
}
