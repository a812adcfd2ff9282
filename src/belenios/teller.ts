import * as v from 'valibot'
import { parsed } from './archive.ts'
import type { Audit } from './audit.ts'
import { Channel } from './channel.ts'
import { inBase58 } from './credentials.ts'
import { groupNamed, rankedIn } from './election.ts'
import { type Holder, holderOf, holdersOf, messagesOf, powersOf, readOutput } from './exchange.ts'
import { demand, paired } from './fault.ts'
import type { Element } from './group.ts'
import { numberHash } from './hashes.ts'
import { toDecrypt, toShuffle } from './make-count.ts'
import { decryptionOf } from './make-decryption.ts'
import { shuffleOf } from './make-shuffle.ts'
import { provenKeyOf, randomBelow } from './prove.ts'
import { shapesOf } from './shapes.ts'
import { contextOf, type Place, valueAt } from './trustees.ts'
import { verified } from './verified.ts'
import type { Progress } from './work.ts'
import { written } from './written.ts'

// A teller's turns. Each needs only their code and what the server has stored, and trusts nothing of that: all throw Fault.
// The count here is that of an election without signatures. signed/teller.ts has the other.

/** The specification's seed tells capitals from small letters, which people who type do not. So it is derived from the code. */
export const channelOf = ({ group }: Place, code: string): Channel =>
  new Channel(groupNamed(group), inBase58(numberHash(`plenum-teller|${code}`), 22))

const isOwn = ({ keys }: Channel, holder: Holder): boolean =>
  keys.verification.equals(holder.keys.verification) && keys.encryption.equals(holder.keys.encryption)

/** Whether a certificate was made with this code. */
export const isCodeOf = (place: Place, code: string, cert: string): boolean =>
  isOwn(channelOf(place, code), holderOf(place, cert))

export function makeCertificate(place: Place, code: string): string {
  const channel = channelOf(place, code)
  return written(channel.sign(written({ context: contextOf(place), ...channel.keys })))
}

export function among(
  place: Place,
  code: string,
  certs: readonly string[],
): { channel: Channel; all: Holder[] } {
  const [channel, { all, own }] = [channelOf(place, code), holdersOf(place, certs)]
  demand(isOwn(channel, own), "the teller's certificate was not made with this code", 'key')
  return { channel, all }
}

/**
 * `signs` says that the election is to be signed. It is sealed with each secret, and from there with the share. So the
 * server cannot have that share used without signatures, on whatever device.
 */
export async function makePolynomial(
  place: Place,
  code: string,
  certs: readonly string[],
  signs = false,
): Promise<string> {
  const { generator, order } = groupNamed(place.group)
  const { channel, all } = among(place, code, certs)
  const polynomial = Array.from({ length: place.threshold }, () => randomBelow(order))
  const coefexps = polynomial.map((coefficient) => generator.secretPower(coefficient))
  const secretFor = ({ index }: Place): bigint =>
    polynomial.reduceRight((value, coefficient) => (value * BigInt(index) + coefficient) % order, 0n)
  return written({
    polynomial: await channel.send(channel.keys, written({ polynomial })),
    secrets: await Promise.all(
      all.map((one) =>
        channel.send(one.keys, written({ secret: secretFor(one.place), ...(signs && { signs }) })),
      ),
    ),
    coefexps: channel.sign(written({ coefexps })),
    signature: channel.sign(`certs_sig|${written({ certs: all.map(({ cert }) => cert), coefexps })}`)
      .signature,
  })
}

/** Checks what each teller has sent this one, and adds it up to their share of the key. */
export async function shareFrom(
  place: Place,
  code: string,
  certs: readonly string[],
  input: string,
): Promise<{ share: bigint; signs: boolean }> {
  const group = groupNamed(place.group)
  const { channel, all } = among(place, code, certs)
  const { secrets, coefexps, signatures } = parsed(messagesOf(group).input, input, "the tellers' messages")
  const sent = paired(secrets, paired(coefexps, signatures, 'signatures'), 'polynomials')
  const Secret = v.object({ secret: shapesOf(group).exponent, signs: v.optional(v.boolean(), false) })
  let [share, signs] = [0n, false]
  for (const [sender, [sealed, [signed, signature]]] of paired(all, sent, 'secrets')) {
    const { secret, ...wish } = parsed(Secret, await channel.receive(sender.keys, sealed), 'a secret')
    const expected = valueAt(group, powersOf(all, sender, signed, signature), place.index)
    demand(
      group.generator.secretPower(secret).equals(expected),
      `the secret from teller ${sender.place.index} does not fit their polynomial`,
    )
    share = (share + secret) % group.order
    if (sender.place.index === place.index) signs = wish.signs
  }
  return { share, signs }
}

const signingMark = 'signs|'

/** The teller's share, which only their code opens, and its public key. */
export async function makeOutput(
  place: Place,
  code: string,
  certs: readonly string[],
  input: string,
): Promise<string> {
  const [channel, { share, signs }] = [channelOf(place, code), await shareFrom(place, code, certs, input)]
  const proven = provenKeyOf(groupNamed(place.group), share)
  return written({
    private_key: await channel.send(channel.keys, (signs ? signingMark : '') + written(share)),
    public_key: { ...proven, signature: channel.sign(proven.public_key.toString()).signature },
  })
}

/** The public key of this teller's share, as the archive has it. */
export function ownKeyIn({ election, parts }: Audit, place: Place, { keys }: Channel): Element {
  const isSigner = (signer: Element | undefined): boolean => signer?.equals(keys.verification) === true
  const part =
    election.group.name === place.group
      ? parts.find(({ signers }) => isSigner(signers[place.index - 1]))
      : undefined
  const key = part?.keys[place.index - 1]
  demand(key, "the teller's key is not in this election", 'key')
  return key
}

/** The rankings must be shuffled by as many tellers as can decrypt them. Who has shuffled is the server's word. */
function demandShuffled({ election, parts, shufflers }: Audit, { threshold }: Place, own: Element): void {
  if (rankedIn(election).length === 0) return
  const count = parts
    .flatMap(({ keys }) => keys.map(() => keys.includes(own)))
    .filter((isTeller, at) => isTeller && shufflers.has(at + 1)).length
  demand(
    count >= threshold,
    `the rankings were shuffled by ${count} of the tellers, and it takes ${threshold}`,
  )
}

/** The share of the progress that the check of the archive takes. */
export const checking = 0.75

export const within =
  (progress: Progress | undefined, from: number, to: number): Progress =>
  (done, of) =>
    progress?.(from + ((to - from) * done) / Math.max(of, 1), 1)

/** Verifies the archive, and shuffles its rankings. */
export async function shuffleAsTeller(
  place: Place,
  code: string,
  archive: Uint8Array,
  progress?: Progress,
): Promise<string> {
  const audit = await verified(archive, within(progress, 0, checking))
  ownKeyIn(audit, place, channelOf(place, code))
  return await shuffleOf(audit.election, toShuffle(audit), within(progress, checking, 1))
}

/** The teller's share of the key, which their `output` holds for them alone. */
export async function shareIn(place: Place, code: string, output: string, signs = false): Promise<bigint> {
  const [group, channel] = [groupNamed(place.group), channelOf(place, code)]
  const opened = await channel.receive(channel.keys, readOutput(group, output).private_key)
  demand(signs || !opened.startsWith(signingMark), 'the share was made for a signed election', 'unsigned')
  return parsed(shapesOf(group).exponent, opened.replace(signingMark, ''), "the teller's share")
}

/** Verifies the archive, and decrypts its tally with the share in the teller's `output`. */
export async function decryptAsTeller(
  place: Place,
  code: string,
  archive: Uint8Array,
  output: string,
  progress?: Progress,
): Promise<string> {
  const [group, channel] = [groupNamed(place.group), channelOf(place, code)]
  const share = await shareIn(place, code, output)
  const audit = await verified(archive, within(progress, 0, checking))
  const own = ownKeyIn(audit, place, channel)
  demand(own.equals(group.generator.secretPower(share)), "the teller's share is not that of this election")
  const tally = toDecrypt(audit)
  demandShuffled(audit, place, own)
  return await decryptionOf(audit.election, tally, share, within(progress, checking, 1))
}
