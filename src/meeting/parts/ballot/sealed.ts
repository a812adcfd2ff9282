import type { Choice } from '../../assembly/data.ts'
import { isChoice } from '../../voting/method.ts'
import type { Read } from '../../model/secret.ts'
import { ballotKeys } from './check.ts'
import { type Ballot, choiceOnPaper, fromBase64url, toBase64url, type Vote } from './texts.ts'

// Choices sealed for tellers (docs/clients/verifying-ballots.md), using only WebCrypto. Pages seal them; the server, pages and
// "plenum verify" open them.
const { subtle } = crypto
const curve = { name: 'ECDH', namedCurve: 'P-256' }
const pointLength = 65
const scalarLength = 32
/** Choices are padded, so that their length reveals nothing. Marks for thirty names need 89 bytes, ranks 80. */
const choiceLength = 96
const tagLength = 16
const partLength = choiceLength + scalarLength + tagLength

/** The maximum number of tellers per urn. Each one makes every ballot longer. */
export const maxTellers = 10

/** The maximum number of signatures that a teller's page submits at once. The server has to verify each. */
export const maxSigned = 10

/**
 * The P-256 key of a teller or of one ballot: the point (as in `Ballot.pk`) and the private scalar, in
 * base64url.
 */
export type SealKey = Readonly<{ key: string; opens: string }>

/** A vote that is sealed with these tellers' keys. */
export type SealedVote = Pick<Vote, 'meeting' | 'poll' | 'answers' | 'election'> &
  Readonly<{ tellers: readonly string[] }>

/** Returns a ballot's choice without decrypting it. */
export const choiceIn = ({ choice }: Pick<Ballot, 'choice'>): Read =>
  typeof choice === 'string' ? 'unread' : choice

export async function makeSealKey(): Promise<SealKey> {
  const pair = await subtle.generateKey(curve, true, ['deriveBits'])
  const { d } = await subtle.exportKey('jwk', pair.privateKey)
  const point = new Uint8Array(await subtle.exportKey('raw', pair.publicKey))
  return { key: toBase64url(point), opens: d ?? '' }
}

function jwkOf({ key, opens }: SealKey): { kty: string; crv: string; x: string; y: string; d: string } {
  const point = fromBase64url(key)
  const [x, y] = [point.subarray(1, 1 + scalarLength), point.subarray(1 + scalarLength)]
  return { kty: 'EC', crv: curve.namedCurve, x: toBase64url(x), y: toBase64url(y), d: opens }
}

/** Whether the two halves form a key pair. Not every key import checks that. */
export async function isPair(pair: SealKey): Promise<boolean> {
  try {
    const own = await subtle.importKey('jwk', jwkOf(pair), ballotKeys, false, ['sign'])
    const open = await subtle.importKey('raw', fromBase64url(pair.key), ballotKeys, false, ['verify'])
    const text = new Uint8Array(1)
    return await subtle.verify(ballotKeys, open, await subtle.sign(ballotKeys, own, text), text)
  } catch {
    return false
  }
}

/**
 * Derives the shared key of a ballot's own key and a teller's. It is unique to this ballot and this teller.
 */
async function commonKey(
  { meeting, poll }: SealedVote,
  { pk, once, teller }: { pk: string; once: string; teller: string },
  own: SealKey,
  usage: 'encrypt' | 'decrypt',
) {
  const other = own.key === teller ? once : teller
  const [open, secret] = await Promise.all([
    subtle.importKey('raw', fromBase64url(other), curve, false, []),
    subtle.importKey('jwk', jwkOf(own), curve, false, ['deriveBits']),
  ])
  const shared = await subtle.deriveBits({ name: 'ECDH', public: open }, secret, 256)
  const info = new TextEncoder().encode(['plenum-seal-1', meeting, poll, pk, once, teller].join('\n'))
  return await subtle.deriveKey(
    { name: 'HKDF', hash: 'SHA-256', salt: new Uint8Array(), info },
    await subtle.importKey('raw', shared, 'HKDF', false, ['deriveKey']),
    { name: 'AES-GCM', length: 256 },
    false,
    [usage],
  )
}

/** Each key encrypts only once, so a fixed IV is enough. */
const cipher = { name: 'AES-GCM', iv: new Uint8Array(12) }

async function sealContent(
  vote: SealedVote,
  pk: string,
  once: SealKey,
  content: Uint8Array<ArrayBuffer>,
): Promise<string> {
  const parts = await Promise.all(
    vote.tellers.map(async (teller) => {
      const key = await commonKey(vote, { pk, once: once.key, teller }, once, 'encrypt')
      return new Uint8Array(await subtle.encrypt(cipher, key, content))
    }),
  )
  return toBase64url(Uint8Array.from([fromBase64url(once.key), ...parts].flatMap((part) => [...part])))
}

/** Seals a choice on the paper `pk`, once for each teller: any one of them can open it. */
export async function sealChoice(vote: SealedVote, pk: string, choice: Choice | null): Promise<string> {
  const once = await makeSealKey()
  const text = new TextEncoder().encode(choiceOnPaper(choice).padEnd(choiceLength))
  return await sealContent(vote, pk, once, Uint8Array.from([...text, ...fromBase64url(once.opens)]))
}

/** Whether a choice is well-formed for this vote. For a sealed choice only the length can be checked. */
export function mayBeChoice(
  vote: Omit<SealedVote, 'tellers'> & Pick<Vote, 'tellers'>,
  choice: Ballot['choice'],
): boolean {
  const { tellers } = vote
  if (!tellers) return typeof choice !== 'string' && isChoice(vote, choice)
  const bytes = pointLength + tellers.length * partLength
  return typeof choice === 'string' && choice.length === Math.ceil((bytes * 4) / 3)
}

/**
 * Opens a choice with one teller's key. The choice contains the key that sealed it, so the sealing can be
 * repeated as a check: if another teller would decrypt something different, the choice is void, whichever
 * teller opens the urn.
 */
export async function openChoice(
  vote: SealedVote,
  teller: SealKey,
  { pk, choice }: Pick<Ballot, 'pk' | 'choice'>,
): Promise<Read> {
  if (typeof choice !== 'string' || !mayBeChoice(vote, choice)) return 'unread'
  try {
    const sealed = fromBase64url(choice)
    // OpenSSL accepts other point encodings, but browsers do not.
    if (sealed[0] !== 4) return 'unread'
    const at = pointLength + vote.tellers.indexOf(teller.key) * partLength
    const once = toBase64url(sealed.subarray(0, pointLength))
    const key = await commonKey(vote, { pk, once, teller: teller.key }, teller, 'decrypt')
    const content = new Uint8Array(await subtle.decrypt(cipher, key, sealed.subarray(at, at + partLength)))
    const pair = { key: once, opens: toBase64url(content.subarray(choiceLength)) }
    const isWhole = (await isPair(pair)) && (await sealContent(vote, pk, pair, content)) === choice
    return isWhole ? readChoice(vote, new TextDecoder().decode(content.subarray(0, choiceLength))) : 'unread'
  } catch {
    return 'unread'
  }
}

function readChoice(vote: SealedVote, padded: string): Read {
  const text = padded.trimEnd()
  const numbers = text.split(',').map(Number)
  const choice = text === 'blank' ? null : vote.election ? numbers : (numbers[0] ?? null)
  const isRight = isChoice(vote, choice) && choiceOnPaper(choice) === text
  return isRight && text.padEnd(choiceLength) === padded ? choice : 'unread'
}

/** Decrypts all ballots in batches, because a large vote has thousands. */
export async function openAll(
  vote: SealedVote,
  teller: SealKey,
  ballots: readonly Pick<Ballot, 'pk' | 'choice'>[],
): Promise<Read[]> {
  const read: Read[] = []
  for (let n = 0; n < ballots.length; n += atOnce)
    read.push(
      ...(await Promise.all(ballots.slice(n, n + atOnce).map((one) => openChoice(vote, teller, one)))),
    )
  return read
}
const atOnce = 50
