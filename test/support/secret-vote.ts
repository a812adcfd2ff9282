import assert from 'node:assert/strict'
import { randomBytes } from 'node:crypto'
import type { Choice, Election } from '../../src/meeting/assembly/data.ts'
import { type Checker, openChecker } from '../../src/meeting/parts/ballot/check.ts'
import { isListed, type Root, rootsIn, type Sought } from '../../src/meeting/parts/ballot/root.ts'
import { makeSealKey, sealChoice, type SealKey } from '../../src/meeting/parts/ballot/sealed.ts'
import { makeBallotKeys, openSigner, signBlinded } from '../../src/meeting/parts/ballot/sign.ts'
import { type Ballot, fromBase64url, paperText, toBase64url } from '../../src/meeting/parts/ballot/texts.ts'
import { makeBallotKey, signBallot } from '../../src/meeting/parts/ballot/blind.ts'
import { ask, houseRules } from './assembly.ts'
import { blindFor } from './blinding.ts'
import { fetch } from './fetch.ts'
import type { FrameOf, Member } from './meeting-client.ts'
import type { Plenum } from './server.ts'

/** Rules that allow secret votes and need no quorum. */
export const secretRules = { ...houseRules, quorum: null, secretVotes: true }

export const secretMotion = {
  type: 'newpoll',
  kind: 'motion',
  mode: 'secret',
  question: 'Discharge the board?',
  minutes: 5,
}

type SecretPoll = FrameOf<'poll'>['data'] & {
  id: number
  phase: string
  key: string
  stampKey: string
  election?: Election
  tellers?: { key: string; signs?: string; unsigned?: number }[]
}

/** Builds a ballot checker from a poll frame, as a page does. */
export async function checkerOf(meeting: number, poll: SecretPoll): Promise<Checker> {
  const { id, question, answers, key, stampKey, election, tellers } = poll
  const signers = tellers?.flatMap(({ signs = [] }) => signs) ?? []
  const vote = {
    ...{ meeting, poll: id, question, answers },
    ...(election && { election }),
    ...(signers.length > 0 && { signers }),
  }
  return await openChecker(vote, { key, stampKey })
}

/** Waits for a member's next secret poll frame that matches `question` and `is`. */
export async function secretPollOf(
  member: Member,
  question?: string,
  is: (poll: SecretPoll) => boolean = () => true,
): Promise<SecretPoll> {
  const { data } = await member.next(
    'poll',
    ({ data }) =>
      data !== null && (question === undefined || data.question === question) && is(data as SecretPoll),
  )
  return data as SecretPoll
}

/** Casts a ballot over a separate connection. */
export async function post(
  plenum: Pick<Plenum, 'url'>,
  poll: number | string,
  ballot: object,
): Promise<{ status: number; text: string }> {
  const answer = await fetch(plenum.url(`/ballot/${poll}`), { method: 'POST', body: JSON.stringify(ballot) })
  return { status: answer.status, text: (await answer.text()).trim() }
}

/** Returns the stamp of a ballot, which must be accepted. */
export async function stampOf(plenum: Pick<Plenum, 'url'>, poll: number, ballot: Ballot): Promise<string> {
  const { status, text } = await post(plenum, poll, ballot)
  assert.equal(status, 200, text)
  return (JSON.parse(text) as { stamp: string }).stamp
}

/** Waits for the record's line that names the root of a question's list. */
export async function rootOf(member: Member, number: number): Promise<Root> {
  const { data } = await member.next('message', ({ data }) => rootsIn([data.message], number).length > 0)
  return rootsIn([data.message], number)[0] ?? assert.fail()
}

/**
 * Looks for a ballot or a paper as a page does in a large vote. `isListed` is null if the proof does not lead to the
 * root; `bytes` counts the response with its headers.
 */
export async function lookUp(
  plenum: Pick<Plenum, 'url'>,
  vote: { meeting: number; poll: number },
  named: Root,
  sought: Ballot | Sought,
): Promise<{ isListed: boolean | null; bytes: number }> {
  let bytes = 0
  const found = await isListed(
    vote,
    named,
    'pk' in sought ? { ballot: sought, tellers: [] } : sought,
    async (group) => {
      const body = JSON.stringify({ root: named.root, group })
      const answer = await fetch(plenum.url(`/ballot/${vote.poll}/proof`), { method: 'POST', body })
      const text = await answer.text()
      bytes =
        text.length + Array.from(answer.headers, ([name, value]) => `${name}: ${value}\r\n`).join('').length
      return answer.ok ? JSON.parse(text) : null
    },
  )
  return { isListed: found, bytes }
}

/** Marks a choice on a ballot paper, and seals it with the keys of `tellers`. */
export type WriteBallot = (choice: Choice | null, tellers?: readonly string[]) => Promise<Ballot>

/**
 * Prepares a paper as the page does. The server signs `blinded` and tellers sign `countersign`; `unblind` completes the
 * paper from their signatures.
 */
export async function makePaper(checker: Checker): Promise<{
  blinded: string
  countersign?: string[]
  unblind: (signed: string, countersigned?: readonly string[]) => Promise<WriteBallot>
}> {
  const { pk, key } = await makeBallotKey()
  const prefix = randomBytes(32)
  const message = Buffer.concat([prefix, Buffer.from(paperText(checker.vote, pk))])
  const [own = assert.fail(), ...others] = checker.papers.map((signer) => blindFor(signer, message))
  return {
    blinded: own.blinded,
    ...(others.length > 0 && { countersign: others.map(({ blinded }) => blinded) }),
    async unblind(signed, countersigned = []) {
      const signatures = others.map(({ unblind }, n) =>
        unblind(countersigned[n] ?? assert.fail('a teller has not signed')),
      )
      const paper = {
        pk,
        prefix: toBase64url(prefix),
        paper: own.unblind(signed),
        ...(others.length > 0 && { countersigned: signatures }),
      }
      return async (choice, tellers) => {
        const written = tellers ? await sealChoice({ ...checker.vote, tellers }, pk, choice) : choice
        return await signBallot(checker, { ...paper, choice: written }, key)
      }
    },
  }
}

/** Asks the server to sign a paper for the vote of `principal`. */
export async function askForPaper(
  member: Member,
  poll: number,
  principal: number,
  blinded: string,
): Promise<string> {
  assert.equal(await ask(member, { type: 'paper', poll, for: principal, blinded }), 'done')
  return (await member.next('paper', ({ data }) => data.poll === poll && data.for === principal)).data.signed
}

/** Draws a paper as the page does, and returns a function that writes a ballot on it. */
export async function draw(member: Member, checker: Checker, principal: number): Promise<WriteBallot> {
  const { unblind, ...asked } = await makePaper(checker)
  const { poll } = checker.vote
  assert.equal(await ask(member, { type: 'paper', poll, for: principal, ...asked }), 'done')
  const { data } = await member.next('paper', ({ data }) => data.poll === poll && data.for === principal)
  return await unblind(data.signed, data.countersigned)
}

/** A countersigning teller. `sign` uses OpenSSL, which is a hundred times faster than the page's code. */
export type TestTeller = { seal: SealKey; signs: string; sign: (blinded: string) => string }

export async function makeTeller(): Promise<TestTeller> {
  const { publicKey, privateKey } = await makeBallotKeys()
  const signer = openSigner(privateKey)
  return {
    seal: await makeSealKey(),
    signs: toBase64url(publicKey),
    sign: (blinded) => toBase64url(signBlinded(signer, fromBase64url(blinded)) ?? assert.fail()),
  }
}

/** Countersigns the next papers that the member receives. */
export async function countersign(member: Member, { sign }: TestTeller): Promise<void> {
  const { poll, papers } = (await member.next('countersign')).data
  const signed = papers.map(({ for: principal, blinded }) => ({ for: principal, signed: sign(blinded) }))
  assert.equal(await ask(member, { type: 'countersign', poll, papers: signed }), 'done')
}
