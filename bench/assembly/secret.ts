import { constants, generateKeyPairSync, privateDecrypt, publicDecrypt, randomBytes, sign } from 'node:crypto'
import { request } from 'node:http'
import { text as textOf } from 'node:stream/consumers'
import pLimit from 'p-limit'
import type { Choice } from '../../src/meeting/assembly/data.ts'
import { makeBallotKey, type OneTimeKey, signBallot } from '../../src/meeting/parts/ballot/blind.ts'
import type { Checker } from '../../src/meeting/parts/ballot/check.ts'
import { isListed, rootsIn } from '../../src/meeting/parts/ballot/root.ts'
import { type Ballot, paperText, type Vote } from '../../src/meeting/parts/ballot/texts.ts'
import { checkerOf } from '../../test/support/secret-vote.ts'
import type { Plenum } from '../../test/support/server.ts'
import type { Meter } from './meter.ts'
import type { Result, Sitting } from './sitting.ts'

/** How many ballots are on their way at a time, each on a connection of its own. */
const castAtOnce = 2500
const checkedAtOnce = 100
/** The chair, and as many pages as draw the lot on average. */
const recounting = 21

type Cast = Readonly<{ result: Result; vote: Vote; ballots: readonly Ballot[] }>
type Paper = Readonly<{ pk: string; key: OneTimeKey; prefix: string; blinded: string }>

const encoder = generateKeyPairSync('rsa', { modulusLength: 2048 })

/**
 * Makes a paper whose blinding factor is 1, so that the server's answer is its signature. The server does the same work
 * for it, while a page's blinding would take this process minutes. Signing with any key and undoing that leaves the
 * message in the encoding of RSA-PSS.
 */
async function makePlainPaper({ vote }: Checker): Promise<Paper> {
  const [{ pk, key }, prefix] = [await makeBallotKey(), randomBytes(32)]
  const text = Buffer.concat([prefix, Buffer.from(paperText(vote, pk))])
  const signed = sign('sha384', text, {
    key: encoder.privateKey,
    padding: constants.RSA_PKCS1_PSS_PADDING,
    saltLength: 48,
  })
  const encoded = publicDecrypt({ key: encoder.publicKey, padding: constants.RSA_NO_PADDING }, signed)
  return { pk, key, prefix: prefix.toString('base64url'), blinded: encoded.toString('base64url') }
}

/** The CPU seconds that this process needs for as many bare RSA signatures. */
export function signingSeconds(papers: number): number {
  const encoded = Buffer.concat([Buffer.of(0), randomBytes(255)])
  const before = process.cpuUsage()
  for (let n = 0; n < papers; n++)
    privateDecrypt({ key: encoder.privateKey, padding: constants.RSA_NO_PADDING }, encoded)
  const { user, system } = process.cpuUsage(before)
  return (user + system) / 1e6
}

/** Posts on a new connection. `bytes` is all that was sent and received on it. */
function post(url: string, body: object): Promise<{ text: string; bytes: number }> {
  return new Promise((resolve, reject) => {
    const asked = request(url, { method: 'POST', agent: false }, (answer) => {
      const { socket, statusCode } = answer
      textOf(answer).then((text) => {
        if (statusCode === 200) resolve({ text, bytes: socket.bytesRead + socket.bytesWritten })
        else reject(new Error(`${url}: ${statusCode} ${text}`))
      }, reject)
    })
    asked.on('error', reject).end(JSON.stringify(body))
  })
}

const urnOf = ({ nodes }: Sitting, poll: number, place: number): string =>
  (nodes[place % nodes.length] as Plenum).url(`/ballot/${poll}`)

/**
 * Looks for every ballot under the record's root, while the chair and a few others fetch the whole list, as pages do.
 * Returns the most bytes that one page has needed for its proofs.
 */
export async function checkVote(sitting: Sitting, { vote, ballots }: Cast, number: number): Promise<number> {
  const [named] = rootsIn(await sitting.systemLines('listRoot'), number)
  if (!named) throw new Error('the record names no root')
  const bytes = sitting.audience.clients.map(() => 0)
  const look = async (ballot: Ballot, place: number): Promise<void> => {
    const page = sitting.voters[place]?.client.index ?? 0
    const isFound = await isListed(vote, named, { ballot, tellers: [] }, async (group) => {
      const answer = await post(`${urnOf(sitting, vote.poll, page)}/proof`, { root: named.root, group })
      bytes[page] = (bytes[page] ?? 0) + answer.bytes
      return JSON.parse(answer.text)
    })
    if (!isFound) throw new Error('a ballot is not in the list')
  }
  await Promise.all([
    pLimit(checkedAtOnce).map(ballots, look),
    sitting.readAtOnce(`ballots/${vote.poll}.json`, recounting),
  ])
  return Math.max(...bytes)
}

/** Holds a secret vote. The work of the members' own machines is done between the measured parts. */
export async function voteSecretly(
  sitting: Sitting,
  meter: Meter,
  terms: object,
  choiceOf: (place: number) => Choice,
): Promise<Cast> {
  const { audience, voters } = sitting
  const poll = await meter.measure('papers', () => sitting.put<Parameters<typeof checkerOf>[1]>(terms))
  const checker = await checkerOf(sitting.id, poll)
  const papers: Paper[] = []
  while (papers.length < voters.length) papers.push(await makePlainPaper(checker))

  const signatures = new Map<number, string>()
  const stop = audience.on('paper', (_, frame) => {
    const { data } = JSON.parse(frame.toString()) as { data: { for: number; signed: string } }
    signatures.set(data.for, data.signed)
  })
  await meter.measure('papers', async () => {
    for (const [place, { client, member }] of voters.entries())
      audience.send(client, { type: 'paper', poll: poll.id, for: member, blinded: papers[place]?.blinded })
    await audience.acknowledged()
    sitting.chair({ type: 'openurn' })
    await audience.acknowledged()
  })
  stop()

  const ballots: Ballot[] = []
  for (const [place, { pk, prefix, key }] of papers.entries()) {
    const paper = signatures.get(voters[place]?.member ?? 0) ?? ''
    ballots.push(await signBallot(checker, { pk, prefix, paper, choice: choiceOf(place) }, key))
  }
  const cast = (ballot: Ballot, place: number): Promise<unknown> =>
    post(urnOf(sitting, poll.id, place), ballot)
  const result = await meter.measure('ballots', () =>
    sitting.decide(() => pLimit(castAtOnce).map(ballots, cast)),
  )
  return { result, vote: checker.vote, ballots }
}
