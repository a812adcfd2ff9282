import { Buffer } from 'node:buffer'
import {
  constants,
  createHash,
  createPrivateKey,
  createPublicKey,
  generateKeyPair,
  type KeyObject,
  privateDecrypt,
  publicEncrypt,
  sign,
} from 'node:crypto'
import { promisify } from 'node:util'
import { type Ballot, stampText, type Vote } from './texts.ts'

const makePair = promisify(generateKeyPair)

/** The keys of one ballot, in DER: public ones as SPKI, private ones as PKCS #8. */
export type BallotKeys = Readonly<{
  publicKey: Buffer
  privateKey: Buffer
  stampPublic: Buffer
  stampPrivate: Buffer
}>

/** WebKitGTK cannot import a public key whose first byte is zero, so its members would get no paper in one vote of 256. */
export async function makeStampPair(): Promise<{ publicKey: KeyObject; privateKey: KeyObject }> {
  for (;;) {
    const pair = await makePair('ed25519')
    if (pair.publicKey.export({ type: 'spki', format: 'der' }).at(-32) !== 0) return pair
  }
}

/** Generates a vote's keys off the event loop: one signs papers, and one stamps ballots. */
export async function makeBallotKeys(): Promise<BallotKeys> {
  const [papers, stamps] = await Promise.all([
    makePair('rsa', { modulusLength: 2048, publicExponent: 65_537 }),
    makeStampPair(),
  ])
  return {
    publicKey: papers.publicKey.export({ type: 'spki', format: 'der' }),
    privateKey: papers.privateKey.export({ type: 'pkcs8', format: 'der' }),
    stampPublic: stamps.publicKey.export({ type: 'spki', format: 'der' }),
    stampPrivate: stamps.privateKey.export({ type: 'pkcs8', format: 'der' }),
  }
}

/** The key pair that signs papers. */
export type PaperSigner = Readonly<{ privateKey: KeyObject; publicKey: KeyObject }>

export function openSigner(pkcs8: Buffer): PaperSigner {
  const privateKey = privateKeyOf(pkcs8)
  return { privateKey, publicKey: createPublicKey(privateKey) }
}

export const privateKeyOf = (pkcs8: Buffer): KeyObject =>
  createPrivateKey({ key: pkcs8, format: 'der', type: 'pkcs8' })

/**
 * Signs a blinded message (RFC 9474, 4.3) with OpenSSL's raw RSA operation, which resists timing attacks. A faulty
 * result would leak the key, so each is verified. Returns null unless the input is a number below the modulus.
 */
export function signBlinded({ privateKey, publicKey }: PaperSigner, blinded: Uint8Array): Buffer | null {
  const padding = constants.RSA_NO_PADDING
  let signed: Buffer
  try {
    signed = privateDecrypt({ key: privateKey, padding }, blinded)
  } catch {
    return null
  }
  if (!publicEncrypt({ key: publicKey, padding }, signed).equals(blinded))
    throw new Error('a ballot paper was signed wrongly')
  return signed
}

/** Whether this is an uncompressed P-256 point in base64url. Nothing could be sealed with any other key. */
export function isPoint(key: string): boolean {
  const point = Buffer.from(key, 'base64url')
  const [x, y] = [point.toString('base64url', 1, 33), point.toString('base64url', 33)]
  try {
    createPublicKey({ key: { kty: 'EC', crv: 'P-256', x, y }, format: 'jwk' })
    return point[0] === 4
  } catch {
    return false
  }
}

const ofSpki = (key: string) =>
  createPublicKey({ key: Buffer.from(key, 'base64url'), format: 'der', type: 'spki' })

/** Whether this is a valid countersigning key: RSA like the server's own, as SPKI in base64url. */
export function isPaperKey(key: string): boolean {
  try {
    const read = ofSpki(key)
    const { modulusLength, publicExponent } = read.asymmetricKeyDetails ?? {}
    const isRsa = read.asymmetricKeyType === 'rsa' && modulusLength === 2048 && publicExponent === 65_537n
    // The encoding must be canonical.
    const isWhole = isRsa && read.export({ type: 'spki', format: 'der' }).toString('base64url') === key
    return isWhole && !hasSmallFactor(key)
  } catch {
    return false
  }
}

/** Extracts the modulus from such a key, given as SPKI in base64url. */
export const modulusOf = (key: string): Buffer => Buffer.from(key, 'base64url').subarray(33, 289)

const maxTrialDivisor = 1000n

/**
 * Voters' pages cannot blind a value that shares a factor with the modulus: nobody would get a paper, or know
 * whose fault that was.
 */
function hasSmallFactor(key: string): boolean {
  const modulus = BigInt(`0x${modulusOf(key).toString('hex')}`)
  for (let factor = 2n; factor < maxTrialDivisor; factor++) if (modulus % factor === 0n) return true
  return false
}

/** Verifies a blind signature. */
export function isSignedBlinded(key: string, blinded: string, signed: string): boolean {
  const padding = constants.RSA_NO_PADDING
  try {
    const opened = publicEncrypt({ key: ofSpki(key), padding }, Buffer.from(signed, 'base64url'))
    return opened.equals(Buffer.from(blinded, 'base64url'))
  } catch {
    return false
  }
}

/** Creates the stamp that confirms that the ballot is in the urn. */
export const stampOf = (vote: Pick<Vote, 'meeting' | 'poll'>, ballot: Ballot, key: KeyObject): Buffer =>
  sign(null, createHash('sha256').update(stampText(vote, ballot)).digest(), key)
