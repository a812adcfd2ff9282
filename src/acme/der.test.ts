import assert from 'node:assert/strict'
import { test } from 'node:test'
import { renewalId } from './der.ts'

async function certificateWith(serialNumber: string, issuersKey: string | null): Promise<string> {
  await import('reflect-metadata/lite')
  const { AuthorityKeyIdentifierExtension, X509CertificateGenerator } = await import('@peculiar/x509')
  const algorithm = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' }
  const certificate = await X509CertificateGenerator.createSelfSigned({
    serialNumber,
    keys: await crypto.subtle.generateKey(algorithm, false, ['sign', 'verify']),
    signingAlgorithm: algorithm,
    extensions: issuersKey ? [new AuthorityKeyIdentifierExtension(issuersKey)] : [],
  })
  return certificate.toString('pem')
}

test("a certificate's name for ARI is that of the example in RFC 9773", async () => {
  const issuer = '69885b6b87464041e1b37b847ba0ae2cde01c8d4'
  const [example, small] = [await certificateWith('87654321', issuer), await certificateWith('0765', issuer)]
  assert.equal(await renewalId(example), 'aYhba4dGQEHhs3uEe6CuLN4ByNQ.AIdlQyE')
  assert.equal(await renewalId(`# a heading\n${small}\n${example}\n`), 'aYhba4dGQEHhs3uEe6CuLN4ByNQ.B2U')
  assert.equal(await renewalId(await certificateWith('01', null)), null)
})
