import { RSABSSA } from '@cloudflare/blindrsa-ts'
import { ballotKeys, type Checker } from './check.ts'
import { type Ballot, ballotText, fromBase64url, paperText, toBase64url } from './texts.ts'

// This file has the voter's side of RFC 9474 (4.1, 4.2, 4.4) and a teller's signing in the browser (4.3). The server
// uses OpenSSL.
const suite = RSABSSA.SHA384.PSS.Randomized()
const prefixLength = 32

const maxTries = 10

/** The blinded paper for one signer. `inverse` removes the blinding. */
type Veiled = Readonly<{ blinded: string; inverse: string }>

/** An unsigned paper. `countersign` holds the blinded version for each teller, in order. */
export type Blinded = Veiled & Readonly<{ pk: string; prefix: string; countersign?: readonly Veiled[] }>

/** A signed paper, ready for a choice. */
export type SignedPaper = Omit<Ballot, 'choice' | 'signature'>

/** Blinds the key `pk`, so that it can be signed without the signer seeing it. */
export async function blind({ vote, papers }: Checker, pk: string): Promise<Blinded> {
  const prepared = suite.prepare(new TextEncoder().encode(paperText(vote, pk)))
  const veil = async (key: Checker['papers'][number], triesLeft: number): Promise<Veiled> => {
    try {
      const { blindedMsg, inv } = await suite.blind(key, prepared)
      return { blinded: toBase64url(blindedMsg), inverse: toBase64url(inv) }
    } catch (error) {
      // A teller's modulus may share a factor with the encoded message. A new salt gives a different number.
      if (triesLeft === 0) throw error
      return await veil(key, triesLeft - 1)
    }
  }
  const [own, ...countersign] = await Promise.all(papers.map((key) => veil(key, maxTries)))
  if (!own) throw new Error('nobody signs the papers of this vote')
  return {
    ...{ pk, prefix: toBase64url(prepared.subarray(0, prefixLength)), ...own },
    ...(countersign.length > 0 && { countersign }),
  }
}

/** Unblinds the signatures of server and tellers. Returns null if any of them is invalid. */
export async function unblind(
  { vote, papers }: Checker,
  { pk, prefix, countersign = [], ...own }: Blinded,
  { signed, countersigned = [] }: Readonly<{ signed: string; countersigned?: readonly string[] }>,
): Promise<SignedPaper | null> {
  const text = new TextEncoder().encode(paperText(vote, pk))
  const prepared = Uint8Array.from([...fromBase64url(prefix), ...text])
  const veils = [own, ...countersign]
  const unveil = async (key: Checker['papers'][number], n: number): Promise<string> => {
    const [{ inverse } = own, signature = ''] = [veils[n], [signed, ...countersigned][n]]
    const bytes = await suite.finalize(key, prepared, fromBase64url(signature), fromBase64url(inverse))
    return toBase64url(bytes)
  }
  try {
    const [paper = '', ...others] = await Promise.all(papers.map(unveil))
    return { pk, prefix, paper, ...(others.length > 0 && { countersigned: others }) }
  } catch {
    return null
  }
}

/** A teller's key for countersigning. `signs` is the public key, as SPKI in base64url. */
export type SigningKey = Readonly<{ signs: string; signer: OneTimeKey }>

export async function makeSigningKey(): Promise<SigningKey> {
  const algorithm = { modulusLength: 2048, publicExponent: Uint8Array.of(1, 0, 1) }
  const { publicKey, privateKey } = await RSABSSA.SHA384.generateKey(algorithm)
  const spki = await crypto.subtle.exportKey('spki', publicKey)
  return { signs: toBase64url(new Uint8Array(spki)), signer: await exportKey(privateKey) }
}

/** Signs a blinded paper. This blocks the page for about half a second. */
export async function signUnseen({ signer }: SigningKey, blinded: string): Promise<string> {
  const algorithm = { name: 'RSA-PSS', hash: 'SHA-384' }
  const key = await crypto.subtle.importKey('jwk', signer, algorithm, true, ['sign'])
  return toBase64url(await suite.blindSign(key, fromBase64url(blinded)))
}

const exportKey = (key: Parameters<typeof crypto.subtle.exportKey>[1]) => crypto.subtle.exportKey('jwk', key)

/** The private half of a single-vote key, as JSON. */
export type OneTimeKey = Awaited<ReturnType<typeof exportKey>>

/** Signs the choice with the paper's own key. */
export async function signBallot(
  { vote }: Checker,
  ballot: Omit<Ballot, 'signature'>,
  privateKey: OneTimeKey,
): Promise<Ballot> {
  const key = await crypto.subtle.importKey('jwk', privateKey, ballotKeys, false, ['sign'])
  const text = new TextEncoder().encode(ballotText(vote, ballot))
  const signature = await crypto.subtle.sign(ballotKeys, key, text)
  return { ...ballot, signature: toBase64url(new Uint8Array(signature)) }
}

/**
 * Generates a key for signing one ballot: the public half in the ballot's format, and the private half in the
 * format that the browser stores.
 */
export async function makeBallotKey(): Promise<{ pk: string; key: OneTimeKey }> {
  const pair = await crypto.subtle.generateKey(ballotKeys, true, ['sign', 'verify'])
  const point = await crypto.subtle.exportKey('raw', pair.publicKey)
  return {
    pk: toBase64url(new Uint8Array(point)),
    key: await exportKey(pair.privateKey),
  }
}
