import { type Ballot, ballotText, fromBase64url, paperText, stampText, type Vote } from './texts.ts'

// This file uses only WebCrypto, so that the server, "plenum verify" and members' pages share it.
const { subtle } = crypto
type Key = Awaited<ReturnType<typeof subtle.importKey>>
const papers = { name: 'RSA-PSS', hash: 'SHA-384', saltLength: 48 }
export const ballotKeys = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' }
const stamps = 'Ed25519'

const utf8 = (text: string): Uint8Array<ArrayBuffer> => Uint8Array.from(new TextEncoder().encode(text))

export const sha256 = async (data: string | Uint8Array<ArrayBuffer>): Promise<Uint8Array<ArrayBuffer>> =>
  new Uint8Array(await subtle.digest('SHA-256', typeof data === 'string' ? utf8(data) : data))

export const hexOf = (bytes: Uint8Array): string =>
  Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('')

/** The public keys of a ballot, SPKI in base64url. */
export type PublicKeys = Readonly<{ key: string; stampKey: string }>

/**
 * A vote and the keys that verify its ballots. `papers` holds every required signer's key, the server's first. `stamps`
 * is null in browsers that lack the algorithm.
 */
export type Checker = Readonly<{ vote: Vote; papers: readonly Key[]; stamps: Key | null }>

/** Throws if a key is invalid. */
export async function openChecker(
  vote: Omit<Vote, 'keyHash'>,
  { key, stampKey }: PublicKeys,
): Promise<Checker> {
  const [spki, stampSpki] = [fromBase64url(key), fromBase64url(stampKey)]
  const { meeting, poll, question, answers, election, tellers, signers } = vote
  // The keys must be extractable: the library reads their numbers when the page blinds a paper.
  const read = (key: Uint8Array<ArrayBuffer>): Promise<Key> =>
    subtle.importKey('spki', key, papers, true, ['verify'])
  return {
    vote: {
      ...{ meeting, poll, question, answers, keyHash: hexOf(await sha256(spki)) },
      ...(election && { election }),
      ...(tellers && { tellers }),
      ...(signers && { signers }),
    },
    papers: await Promise.all([spki, ...(signers ?? []).map(fromBase64url)].map(read)),
    stamps: await subtle.importKey('spki', stampSpki, stamps, false, ['verify']).catch((error: unknown) => {
      if (error instanceof Error && error.name === 'NotSupportedError') return null
      throw error
    }),
  }
}

/** Whether all required signers have signed the ballot's key for this vote. */
export async function isPaper({ vote, papers: keys }: Checker, ballot: Ballot): Promise<boolean> {
  const text = Uint8Array.from([...fromBase64url(ballot.prefix), ...utf8(paperText(vote, ballot.pk))])
  const signatures = [ballot.paper, ...(ballot.countersigned ?? [])]
  if (signatures.length !== keys.length) return false
  const found = await Promise.all(
    keys.map((key, n) => subtle.verify(papers, key, fromBase64url(signatures[n] ?? ''), text)),
  )
  return found.every(Boolean)
}

/** Whether the paper's holder signed this choice. */
export async function isSigned({ vote }: Checker, ballot: Ballot): Promise<boolean> {
  const key = await subtle
    .importKey('raw', fromBase64url(ballot.pk), ballotKeys, false, ['verify'])
    // The key is not a point on the curve.
    .catch(() => null)
  if (!key) return false
  return await subtle.verify(ballotKeys, key, fromBase64url(ballot.signature), utf8(ballotText(vote, ballot)))
}

/** Whether the server stamped the ballot, or null if this runtime cannot check that. */
export async function isStamped(
  { vote, stamps: key }: Checker,
  ballot: Ballot,
  stamp: string,
): Promise<boolean | null> {
  if (!key) return null
  return await subtle.verify(stamps, key, fromBase64url(stamp), await sha256(stampText(vote, ballot)))
}
