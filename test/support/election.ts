import assert from 'node:assert/strict'
import { groupNamed, speedUpCurve } from '../../src/belenios/election.ts'
import { makeBallot } from '../../src/belenios/make-ballot.ts'
import { loadSodiumCurve } from '../../src/belenios/sodium.ts'
import { SigningTeller } from '../../src/belenios/signed/teller.ts'
import { newTellerCode } from '../../src/belenios/teller-code.ts'
import * as teller from '../../src/belenios/teller.ts'
import type { SentStep, Stage } from '../../src/meeting/long/secret/data.ts'
import { plaintextOf } from '../../src/meeting/long/secret/questions.ts'
import { makeStep } from '../../src/page/client/teller/steps.ts'
import type { Association, Reply } from './association.ts'
import { fetch } from './fetch.ts'
import { answersOf, type LongVote, makeLongVote } from './long-vote.ts'
import { moveTime } from './move-time.ts'
import { until } from './until.ts'

// The pages' own arithmetic runs in test/belenios, in browsers, and in `verifyInWorker`.
speedUpCurve(await loadSodiumCurve())

/** The members and tellers of a secret long vote, who do what their pages do. */
export class Electorate {
  readonly vote: LongVote
  /** The tellers' codes, by member. */
  readonly codes = new Map<number, string>()
  /** Without this the tellers act as programs do that know of no signatures. */
  signs: boolean
  /** What the tellers' devices have kept. */
  kept = new Map()

  constructor(vote: LongVote, signs = false) {
    this.signs = signs
    this.vote = vote
  }

  /** Encrypts choices, in the order of the questions. `change` may spoil the numbers. */
  async ballot(member: number, choices, change = (numbers) => numbers) {
    const { secret, questions } = (await this.vote.as(member, 'json')).json
    const numbers = change(plaintextOf(questions, answersOf(choices)))
    return await makeBallot(
      { ...secret, choices: numbers },
      undefined,
      groupNamed(JSON.parse(secret.election).group),
    )
  }

  /** Sends a ballot, and fails on a refusal. Null leaves a question out. */
  async cast(member: number, ...choices): Promise<{ ballot: string; tracker: string }> {
    const made = await this.ballot(member, choices)
    const { status, text, json } = await this.vote.as(member, 'ballot', { ballot: made.ballot })
    assert.equal(status, 200, text)
    assert.equal(json.secret.cast.code, made.tracker)
    return made
  }

  /** Without a body it asks what is due. */
  async asTeller(member: number, body?: object): Promise<Reply> {
    const path = `${await this.vote.pathOf(member)}/teller.${body ? 'step' : 'json'}`
    return await this.vote.club.request(body ? 'POST' : 'GET', path, {}, body)
  }

  /** What a teller would send now. `anew`: they have lost their code, and make another. */
  async nextStep(member: number, anew = false): Promise<SentStep> {
    const data = (await this.asTeller(member)).json
    const { group, tellers, threshold, index } = data
    const turn = anew ? { step: 'certificate' } : data.turn
    assert.ok(turn, "it is not this teller's turn")
    if (turn.step === 'certificate') this.codes.set(member, newTellerCode())
    const [place, code] = [{ group, size: tellers.length, threshold, index }, this.codes.get(member)]
    if (this.signs) {
      const memory = {
        read: (name) => this.kept.get(name) ?? {},
        write: (name, value) => this.kept.set(name, value),
      }
      const signing = new SigningTeller(place, code, memory)
      return await makeStep(data, turn, {
        code,
        signing,
        download: (file) => this.download(file),
        approve: async () => {},
      })
    }
    const makers = {
      certificate: () => teller.makeCertificate(place, code),
      polynomial: () => teller.makePolynomial(place, code, turn.certs),
      key: () => teller.makeOutput(place, code, turn.certs, turn.input),
      shuffle: async () => await teller.shuffleAsTeller(place, code, await this.archive()),
      decryption: async () => await teller.decryptAsTeller(place, code, await this.archive(), turn.output),
    }
    const text = await makers[turn.step]()
    return { step: turn.step, text }
  }

  /** Each of these tellers takes the step that is due. */
  async step(...members: number[]): Promise<void> {
    for (const member of members) {
      const { status, text } = await this.asTeller(member, await this.nextStep(member))
      assert.equal(status, 200, text)
    }
  }

  /** These tellers take turns until none of them has one. */
  async takeTurns(...members: number[]): Promise<void> {
    for (let idle = 0, n = 0; idle < members.length; n++) {
      const member = members[n % members.length]
      const { turn } = (await this.asTeller(member)).json
      if (turn) await this.step(member)
      idle = turn ? 0 : idle + 1
    }
  }

  archive(): Promise<Uint8Array> {
    return this.download('election.bel')
  }

  async download(file: string): Promise<Uint8Array> {
    const response = await fetch(`${this.vote.club.origin}${this.vote.officers}/${file}`)
    assert.equal(response.status, 200)
    return new Uint8Array(await response.arrayBuffer())
  }

  async reaches(stage: Stage): Promise<void> {
    const { club, id } = this.vote
    const isThere = async (): Promise<boolean> =>
      (await club.db.sql`select from plenum.election where meeting_id = ${id} and stage = ${stage}`).length >
      0
    await until(`the election's stage is ${stage}`, isThere, 60_000)
  }
}

export const tellersOf = (tellers: number[], threshold = 2) => ({ holders: 'tellers', tellers, threshold })

/** Makes and releases a secret vote whose time has come. With tellers it waits for their keys. */
export async function makeElection(
  club: Association,
  { keys = { holders: 'server' }, group = 'Ed25519', terms = {}, signs = false, ...options },
): Promise<Electorate> {
  const vote = await makeLongVote(club, {
    ...options,
    terms: { names: 'secret', ...terms },
    plan: { keys },
    phase: 'draft',
  })
  await moveTime(club.db.sql, vote.id)`
    with moved as (update membership_meeting set dateandtime = now() where id = ${vote.id})
    update plenum.election set group_name = ${group} where meeting_id = ${vote.id}`
  await vote.desk('release', {})
  return new Electorate(vote, signs)
}
