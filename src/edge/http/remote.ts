import { isIP, isIPv4, isIPv6 } from 'node:net'
import {
  convertIPv4BinaryToString,
  convertIPv4MappedIPv6ToIPv4,
  convertIPv6BinaryToString,
  convertIPv6ToBinary,
  isIPv4MappedIPv6,
} from 'hono/utils/ipaddr'

/** A request's client address, and its id in the log. */
export type Caller = { address: string; request: string }

export type ProxyTrust = Readonly<{
  behindProxy: boolean
  /** How many proxies of our own append to X-Forwarded-For: 1 means that its last entry is the client. */
  trustedHops: number
}>

// An IPv6 address with an IPv4 tail has 45 characters; the rest is room for a zone and a port.
const maxEntryLength = 64
const loopback = 1n

/**
 * The client's address, for logs, the status page and throttling, but never for authorization: the
 * `X-Forwarded-For` entry written by our outermost proxy, else the peer, else `unix`.
 *
 * Entries further left are client-controlled and ignored.
 */
export function clientAddress(
  peer: string | undefined,
  forwardedFor: string | undefined,
  { behindProxy, trustedHops }: ProxyTrust,
): string {
  const forwarded = behindProxy ? parseAddress(forwardedFor?.split(',').at(-trustedHops)) : null
  return forwarded ?? parseAddress(peer) ?? 'unix'
}

/**
 * The key for per-client limits: an IPv4 address, or an IPv6 /64 network, since one customer gets a whole
 * /64. Null for loopback and for non-IP addresses.
 */
export function clientNetwork(address: string): string | null {
  if (isIPv4(address)) return address.startsWith('127.') ? null : address
  if (!isIPv6(address)) return null
  const bits = bitsOf(address)
  return bits === loopback ? null : `${convertIPv6BinaryToString((bits >> 64n) << 64n)}/64`
}

/** Whether a socket's peer is on this machine: at a loopback address, or at a Unix socket. */
export const isLocalPeer = (peer: string | undefined): boolean =>
  clientNetwork(parseAddress(peer) ?? 'unix') === null

function parseAddress(entry: string | undefined): string | null {
  const text = entry?.trim() ?? ''
  if (text.length > maxEntryLength) return null
  const bare = /^\[([^\]]+)\](?::\d+)?$/.exec(text)?.[1] ?? /^([\d.]+):\d+$/.exec(text)?.[1] ?? text
  return isIP(bare) === 0 ? null : unmapped(bare.toLowerCase())
}

/** A dual-stack listener shows IPv4 clients as `::ffff:1.2.3.4`, which others write `::ffff:102:304`. */
function unmapped(address: string): string {
  if (isIPv4(address)) return address
  const bits = bitsOf(address)
  return isIPv4MappedIPv6(bits) ? convertIPv4BinaryToString(convertIPv4MappedIPv6ToIPv4(bits)) : address
}

/** An IPv6 address as a number, without its zone. */
function bitsOf(address: string): bigint {
  return convertIPv6ToBinary(address.split('%')[0] ?? '')
}
