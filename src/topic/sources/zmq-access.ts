import nacl from 'tweetnacl'
import type { SourceOptions } from '../source.ts'
import type { SourceUrl } from '../../edge/network/bus-url.ts'
import { parseZmqCertificate } from './zmq-certificate.ts'
import { type CurveKeys, curveClient, curveServer } from './zmtp-curve.ts'
import { type Credentials, type Mechanism, nullMechanism, plainClient, plainServer } from './zmtp-security.ts'

/** How the peers authenticate: NULL, PLAIN or CURVE. */
export type Access = Readonly<
  { type: 'everybody' } | ({ type: 'password' } & Credentials) | ({ type: 'keys' } & CurveKeys)
>

/**
 * Chooses authentication from the URL's user, or from keys: the `ca` option holds the peer's certificate, and
 * `credentials` holds ours.
 *
 * @throws Error whose message contains no secret
 */
export function accessOf({ user, password, parameters }: SourceUrl, options: SourceOptions): Access {
  const { ca, credentials, certificate, key } = options
  if (certificate !== null || key !== null)
    throw new Error('ZeroMQ has no TLS, for which a certificate and a key are given')
  if (ca === null && credentials === null)
    return user === null ? { type: 'everybody' } : passwordOf(user, password ?? '')
  if (user !== null) throw new Error('ZeroMQ takes a user and a password, or certificates, not both')
  if (ca === null)
    throw new Error('ZeroMQ needs the certificate of the other side, too, where it has one of ours')
  const { publicKey: other } = parseZmqCertificate(ca)
  if (credentials === null) {
    if (parameters.has('bind'))
      throw new Error('who is connected to needs a ZeroMQ certificate with a secret key')
    // A throwaway key will do: a server that accepts all clients does not check it.
    return { type: 'keys', own: nacl.box.keyPair(), other }
  }
  const { publicKey, secretKey } = parseZmqCertificate(credentials)
  if (!secretKey)
    throw new Error('our ZeroMQ certificate has no secret key: there is another file that has both')
  return { type: 'keys', own: { publicKey, secretKey }, other }
}

/**
 * The security mechanism for one side of a connection. `server` is the side that authenticates the other,
 * whichever one dialed.
 */
export function mechanismOf(access: Access, side: 'client' | 'server', metadata: Buffer): Mechanism {
  if (access.type === 'everybody') return nullMechanism(metadata)
  if (access.type === 'password') return (side === 'client' ? plainClient : plainServer)(metadata, access)
  return (side === 'client' ? curveClient : curveServer)(metadata, access)
}

function passwordOf(user: string, password: string): Access {
  if ([user, password].some((text) => Buffer.byteLength(text) > 255))
    throw new Error('ZeroMQ takes names and passwords of at most 255 bytes')
  return { type: 'password', user, password }
}
