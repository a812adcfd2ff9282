import { execFileSync } from 'node:child_process'
import { mkdtempSync } from 'node:fs'
import { join } from 'node:path'

export type CertificateKind = 'rsa' | 'ec'

/** Creates the files of a self-signed certificate for this machine, and of its key. */
export function makeCertificate(
  folder: string,
  kind: CertificateKind = 'rsa',
  extensions: string[] = [],
): { cert: string; key: string } {
  const place = mkdtempSync(join(folder, 'certificate-'))
  const [cert, key] = [join(place, 'certificate.pem'), join(place, 'key.pem')]
  const how = kind === 'rsa' ? ['rsa:2048'] : ['ec', '-pkeyopt', 'ec_paramgen_curve:P-256']
  const what = ['-nodes', '-days', '2', '-subj', '/CN=localhost']
  const names = ['subjectAltName=DNS:localhost,IP:127.0.0.1', ...extensions].flatMap((one) => [
    '-addext',
    one,
  ])
  execFileSync(
    'openssl',
    ['req', '-x509', '-newkey', ...how, ...what, ...names, '-keyout', key, '-out', cert],
    { stdio: 'pipe' },
  )
  return { cert, key }
}

/**
 * Creates the files of a client certificate with this name, signed by the given authority, and of its key.
 */
export function signCertificate(
  folder: string,
  authority: { cert: string; key: string },
  name: string,
): { cert: string; key: string } {
  const [cert, key] = [join(folder, `${name}.pem`), join(folder, `${name}.key`)]
  const what = ['-newkey', 'rsa:2048', '-nodes', '-days', '2', '-subj', `/CN=${name}`]
  const by = ['-CA', authority.cert, '-CAkey', authority.key, '-addext', 'basicConstraints=critical,CA:FALSE']
  execFileSync('openssl', ['req', '-x509', ...what, ...by, '-keyout', key, '-out', cert], { stdio: 'pipe' })
  return { cert, key }
}
