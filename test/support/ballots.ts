import { constants, createHash, createPrivateKey, generateKeyPairSync, sign } from 'node:crypto'
import type { Choice, Election } from '../../src/meeting/assembly/data.ts'
import type { Published } from '../../src/meeting/parts/ballot/published.ts'
import { makeSealKey, sealChoice } from '../../src/meeting/parts/ballot/sealed.ts'
import { type BallotKeys, stampOf } from '../../src/meeting/parts/ballot/sign.ts'
import {
  type Ballot,
  ballotText,
  paperText,
  toBase64url,
  type Vote,
} from '../../src/meeting/parts/ballot/texts.ts'
import type { Random } from './random.ts'

const sha256 = (data: string | Buffer): Buffer => createHash('sha256').update(data).digest()
const pkcs8 = (key: Buffer) => createPrivateKey({ key, format: 'der', type: 'pkcs8' })

const makeOwnKey = () => generateKeyPairSync('ec', { namedCurve: 'P-256' })

/** This kind of SPKI ends with the point. */
const pkOf = ({ publicKey }: ReturnType<typeof makeOwnKey>): string =>
  publicKey.export({ type: 'spki', format: 'der' }).toString('base64url', 26)

/**
 * Builds a ballot as a page does, but signs its paper unblinded, which gives the same kind of signature.
 * `signers` are the tellers who also sign it.
 */
export function makeBallot(
  vote: Vote,
  { privateKey }: Pick<BallotKeys, 'privateKey'>,
  choice: Ballot['choice'],
  own = makeOwnKey(),
  signers: readonly Pick<BallotKeys, 'privateKey'>[] = [],
): Ballot {
  const pk = pkOf(own)
  const prefix = crypto.getRandomValues(Buffer.alloc(32))
  const signPaper = (key: Buffer): string => {
    const pss = { key: pkcs8(key), padding: constants.RSA_PKCS1_PSS_PADDING, saltLength: 48 }
    return toBase64url(sign('sha384', Buffer.concat([prefix, Buffer.from(paperText(vote, pk))]), pss))
  }
  const signature = sign('sha256', Buffer.from(ballotText(vote, { pk, choice })), {
    key: own.privateKey,
    dsaEncoding: 'ieee-p1363',
  })
  return {
    pk,
    choice,
    prefix: toBase64url(prefix),
    paper: signPaper(privateKey),
    ...(signers.length > 0 && { countersigned: signers.map(({ privateKey }) => signPaper(privateKey)) }),
    signature: toBase64url(signature),
  }
}

/** Builds the published list of a vote with these choices. Pass `election` if they are marks. */
export function publish(
  keys: BallotKeys,
  choices: readonly (Choice | null)[],
  poll = 7,
  election?: Election,
): Published {
  const keyHash = sha256(keys.publicKey).toString('hex')
  const asked = { question: 'Shall we “go” on?', answers: ['Yes', 'No', 'Maybe'] }
  const vote = { meeting: 3, poll, keyHash, ...asked, ...(election && { election }) }
  const ballots = choices
    .map((choice) => {
      const ballot = makeBallot(vote, keys, choice)
      return { ...ballot, stamp: toBase64url(stampOf(vote, ballot, pkcs8(keys.stampPrivate))) }
    })
    .sort((a, b) => Buffer.compare(sha256(a.pk), sha256(b.pk)))
  return {
    format: 'plenum-ballots-1',
    meeting: vote.meeting,
    poll,
    question: vote.question,
    answers: vote.answers,
    key: toBase64url(keys.publicKey),
    stampKey: toBase64url(keys.stampPublic),
    electors: choices.length + 3,
    papers: Array.from({ length: choices.length + 1 }, (_, id) => ({ id, name: `Member ${id}` })),
    ballots,
    ...(election && { election }),
    ...countOf(vote.answers, ballots, election),
  }
}

/**
 * Builds the published list of a vote sealed by two tellers and opened by the second. The last choice is unreadable.
 * `signers` are their countersigning keys.
 */
export async function publishSealed(
  keys: BallotKeys,
  choices: readonly (Choice | null)[],
  election?: Election,
  signers: readonly BallotKeys[] = [],
): Promise<Published> {
  const [ann, ben] = [await makeSealKey(), await makeSealKey()]
  const signs = signers.map(({ publicKey }) => toBase64url(publicKey))
  const tellers = [
    { name: 'Ann', key: ann.key, opens: null },
    { name: 'Ben', ...ben },
  ].map((teller, n) => ({ ...teller, ...(signs[n] !== undefined && { signs: signs[n] }) }))
  const list = publish(keys, choices, 7, election)
  const vote = {
    ...{ ...list, keyHash: sha256(keys.publicKey).toString('hex'), tellers: [ann.key, ben.key] },
    ...(signs.length > 0 && { signers: signs }),
  }
  const ballots = await Promise.all(
    [...choices, 99].map(async (choice) => {
      const own = makeOwnKey()
      const ballot = makeBallot(vote, keys, await sealChoice(vote, pkOf(own), choice), own, signers)
      return { ...ballot, stamp: toBase64url(stampOf(vote, ballot, pkcs8(keys.stampPrivate))) }
    }),
  )
  return {
    ...list,
    ...{ tellers, unread: 1 },
    ballots: ballots.sort((a, b) => Buffer.compare(sha256(a.pk), sha256(b.pk))),
  }
}

/** Returns the list as it would be if only some members, at least two, had voted. */
export function someOf(list: Published, random: Random): Published {
  const left = [...list.ballots]
  while (left.length > 2 && random.chance(0.7)) left.splice(random.below(left.length), 1)
  return { ...list, ballots: left, ...countOf(list.answers, left, list.election) }
}

function countOf(
  answers: readonly string[],
  ballots: readonly Pick<Ballot, 'choice'>[],
  election?: Election,
): Pick<Published, 'tally' | 'blank' | 'against'> {
  const marked = (mark: number): number[] =>
    answers.map(
      (_, name) => ballots.filter(({ choice }) => Array.isArray(choice) && choice[name] === mark).length,
    )
  if (election)
    return {
      tally: marked(1),
      against: marked(-1),
      blank: ballots.filter(({ choice }) => !/1/.test(String(choice))).length,
    }
  return {
    tally: answers.map((_, answer) => ballots.filter(({ choice }) => choice === answer).length),
    blank: ballots.filter(({ choice }) => choice === null).length,
  }
}

/** Corrupts the list at random. `foreign` is another vote's list, made with the same keys. */
export function damage(list: Published, foreign: Published, random: Random): { how: string; text: string } {
  const copy = structuredClone(list)
  const at = random.below(copy.ballots.length)
  const ballot = copy.ballots[at]
  const other = copy.ballots[(at + 1) % copy.ballots.length]
  const strange = foreign.ballots[0]
  if (!ballot || !other || !strange || ballot === other) throw new Error('there are too few ballots')
  const text = () => JSON.stringify(copy)
  const field = random.pick(['pk', 'prefix', 'paper', 'signature', 'stamp'] as const)
  const ways: Record<string, () => string> = {
    'a letter of a value': () => {
      const n = random.below(ballot[field].length)
      const letter = ballot[field][n] === 'A' ? 'Q' : 'A'
      ballot[field] = ballot[field].slice(0, n) + letter + ballot[field].slice(n + 1)
      return text()
    },
    'a value of another ballot': () => {
      ballot[field] = other[field]
      return text()
    },
    'a shorter value': () => {
      ballot[field] = ballot[field].slice(0, -random.below(4) - 1)
      return text()
    },
    'another choice, and the result with it': () => {
      const before = ballot.choice
      ballot.choice = Array.isArray(before) ? before.with(0, before[0] === 1 ? 0 : 1) : before === 0 ? 1 : 0
      Object.assign(copy, countOf(copy.answers, copy.ballots, copy.election))
      return text()
    },
    'a choice that there was not': () => {
      ballot.choice = Array.isArray(ballot.choice) ? [...ballot.choice, 0] : 3
      return text()
    },
    'a ballot less': () => {
      copy.ballots.splice(at, 1)
      return text()
    },
    'a ballot twice': () => {
      copy.ballots.splice(at, 0, ballot)
      return text()
    },
    'another order': () => {
      copy.ballots.reverse()
      return text()
    },
    'a ballot of another vote': () => {
      copy.ballots[at] = strange
      return text()
    },
    'another result': () => {
      copy.tally[random.below(3)]!++
      return text()
    },
    'more blank ones': () => {
      copy.blank++
      return text()
    },
    'too few papers': () => {
      copy.papers.length = copy.ballots.length - 1
      return text()
    },
    'a paper twice': () => {
      copy.papers.push(copy.papers[0]!)
      return text()
    },
    'too few who could vote': () => {
      copy.electors = copy.papers.length - 1
      return text()
    },
    'another question': () => {
      copy.question += '!'
      return text()
    },
    'answers changed about': () => {
      copy.answers.reverse()
      return text()
    },
    'another kind of vote': () => {
      copy.election = { method: copy.election?.method === 'approval' ? 'each' : 'approval', seats: 2 }
      return text()
    },
    'another vote': () => {
      copy.poll++
      return text()
    },
    'the keys changed about': () => {
      ;[copy.key, copy.stampKey] = [copy.stampKey, copy.key]
      return text()
    },
    'a field less': () => {
      const name = random.pick(Object.keys(copy).filter((name) => name !== 'format'))
      return JSON.stringify({ ...copy, [name]: undefined })
    },
    'no format': () => JSON.stringify({ ...copy, format: undefined }),
    'the end cut off': () => text().slice(0, -1 - random.below(500)),
  }
  const how = random.pick(Object.keys(ways))
  return { how: `${how}${how.includes('value') ? ` (${field})` : ''}`, text: ways[how]?.() ?? '' }
}
