import { constants, createPrivateKey, X509Certificate } from 'node:crypto'
import type { Socket } from 'node:net'
import { createSecureContext } from 'node:tls'

/** The paths of a certificate chain and its key. */
export type CertificateFiles = Readonly<{ cert: string; key: string }>

/** The server's certificate and key in PEM, and its lifetime. */
export type Certificate = Readonly<{ cert: string; key: string; validFrom: Date; validTo: Date }>

/** The certificate or its key is unusable. The message is one line and quotes nothing from either. */
export class CertificateError extends Error {}

/** TLS settings for all listeners. */
export const tlsOptions = {
  minVersion: 'TLSv1.2',
  // The key of session tickets would last as long as the process, and open all that was recorded meanwhile.
  secureOptions: constants.SSL_OP_NO_TICKET,
} as const

/**
 * Reads and validates a certificate and its key. `readFile` returns null for an unreadable file, and
 * `cannotRead` gives the error message.
 *
 * @throws CertificateError that names the flag and the file
 */
export function readCertificate(
  files: CertificateFiles,
  readFile: (path: string) => string | null,
  cannotRead: (path: string) => string,
): Certificate {
  const read = (flag: 'tlscert' | 'tlskey', path: string): string => {
    let text: string | null
    try {
      text = readFile(path)
    } catch (error) {
      throw new CertificateError(`-${flag}: ${(error as Error).message}`, { cause: error })
    }
    if (text === null) throw new CertificateError(`-${flag}: ${cannotRead(path)}`)
    return text
  }
  const cert = read('tlscert', files.cert)
  const key = read('tlskey', files.key)
  // Parse every certificate: a runtime may accept a chain without checking it.
  const chain = cert.match(/-----BEGIN CERTIFICATE-----.*?(?:-----END CERTIFICATE-----|$)/gs) ?? []
  const [own] = chain.map((one) =>
    tried(
      () => new X509Certificate(one),
      `-tlscert: ${files.cert} has a certificate that cannot be understood`,
    ),
  )
  if (!own) throw new CertificateError(`-tlscert: ${files.cert} has no certificate in PEM`)
  const secret = tried(
    () => createPrivateKey(key),
    `-tlskey: ${files.key} has no key in PEM, or one with a passphrase`,
  )
  const matches = tried(
    () => own.checkPrivateKey(secret),
    `-tlskey: ${files.key} has a key of an unknown kind`,
  )
  if (!matches)
    throw new CertificateError(
      `-tlskey: ${files.key} has not the key of the first certificate in ${files.cert}`,
    )
  tried(
    () => createSecureContext({ cert, key, ...tlsOptions }),
    `-tlscert: ${files.cert} and ${files.key} cannot be used`,
  )
  return { cert, key, validFrom: new Date(own.validFrom), validTo: new Date(own.validTo) }
}

/**
 * The TCP socket below a TLS socket, or `socket` itself; neither runtime has a public name for it. It identifies a
 * connection for counting and cutting, from before the handshake to the end.
 */
export function transportOf(socket: Socket): Socket {
  return (socket as { _parent?: Socket | null })._parent ?? socket
}

function tried<T>(work: () => T, otherwise: string): T {
  try {
    return work()
  } catch (error) {
    throw new CertificateError(otherwise, { cause: error })
  }
}
