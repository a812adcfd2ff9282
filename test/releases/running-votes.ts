import assert from 'node:assert/strict'
import { prepareMeeting } from '../support/advance.ts'
import { houseRules } from '../support/assembly.ts'
import type { Association } from '../support/association.ts'
import { type Electorate, makeElection, tellersOf } from '../support/election.ts'
import { answersOf, election, inHours, type LongVote, makeLongVote, motion } from '../support/long-vote.ts'

// The votes that a release leaves running. votes.test.ts expects the same answers in the dumps of all releases, so add
// votes here and change none.

const [yes, no, abstain] = [0, 1, 2]
const names = ['Ada Müller', 'Ben Ström', 'Cem Yılmaz', 'Dora Núñez', 'Eva Lefèvre', 'Finn O’Neill']
const candidates = ['Ann', 'Bo', 'Cy']

export const voteFlags = ['-rate', '0', '-timezone', 'Europe/Paris']

/** What people need to go on with a vote: the organiser's pass, the members' keys and the tellers' codes. */
export type Access = {
  id: number
  officers: string
  keys: [member: number, key: string][]
  codes?: [member: number, code: string][]
  /** What the devices of tellers who sign have stored. */
  kept?: [name: string, value: object][]
}

export async function accessTo({ club, id, officers }: LongVote): Promise<Access> {
  return { id, officers, keys: [...(await club.keys(id))] }
}

export async function accessWithCodes({ vote, codes, signs, kept }: Electorate): Promise<Access> {
  return { ...(await accessTo(vote)), codes: [...codes], ...(signs && { kept: [...kept] }) }
}

/** Enters a member's answers from a form that arrived today. */
export async function enterForm(vote: LongVote, member: number, ...choices: unknown[]): Promise<void> {
  await vote.desk('paper', { member, answers: answersOf(choices), receivedOn: inHours(0).slice(0, 10) })
}

export async function readMinutes(vote: LongVote, member: number): Promise<{ json: string; text: string }> {
  const read = async (ending: string): Promise<string> => {
    const path = `${await vote.pathOf(member)}/minutes.${ending}`
    const { status, text } = await vote.club.request('GET', path, { 'accept-language': 'en-GB' })
    assert.equal(status, 200, text)
    return text
  }
  return { json: await read('json'), text: await read('txt') }
}

/** Attaches a paper to the whole and one to the first item. Each holds every byte value, which no text encoding keeps. */
async function attachPapers({ club, id }: LongVote): Promise<object[]> {
  const papers = []
  for (const [name, item] of [
    ['Statutes.pdf', ''],
    ['Kostenübersicht.pdf', '&item=1'],
  ]) {
    const everyByte = Uint8Array.from({ length: 256 }, (_, n) => n)
    const bytes = Buffer.concat([
      Buffer.from(`%PDF-1.7\n% ${name} ${id}\n`),
      everyByte,
      Buffer.from('\n%%EOF'),
    ])
    const paper = await club.ok(
      'POST',
      `/meetings/${id}/papers?name=${encodeURIComponent(name)}${item}`,
      bytes,
    )
    papers.push({ id: paper.id, name, base64: bytes.toString('base64') })
  }
  return papers
}

async function openVote(club: Association, [ada, ben, cem, dora]: number[]): Promise<object> {
  const questions = [motion('Buy a boat?'), election('Board', candidates, 'limited', 2)]
  const vote = await makeLongVote(club, {
    chair: ada,
    questions,
    phase: 'draft',
    meeting: { when: inHours(0) },
  })
  const papers = await attachPapers(vote)
  await vote.desk('release', {})
  await vote.cast(ada, yes, [1, 1, 0])
  await vote.cast(ben, no, [0, 0, 1])
  await vote.cast(cem, abstain, [1, 0, 1])
  await enterForm(vote, dora, yes, [1, 1, 0])
  return { ...(await accessTo(vote)), papers }
}

/** Three ballots are cast. Dora's page has made a fourth, and has not sent it yet. */
async function secretVote(club: Association, [ada, ben, cem, dora]: number[]): Promise<object> {
  const tellers = [ben, cem, dora]
  const questions = [motion('Discharge the board?'), election('Treasurer', candidates, 'scottish')]
  const people = await makeElection(club, { chair: ada, keys: tellersOf(tellers), questions })
  await people.step(...tellers, ...tellers, ...tellers)
  await people.vote.reaches('open')
  const cast = [
    await people.cast(ada, yes, [1, 2, 0]),
    await people.cast(ben, no, [0, 0, 1]),
    await people.cast(cem, no, [2, 1, 0]),
  ]
  const unsent = await people.ballot(dora, [yes, [1, 0, 2]])
  return { ...(await accessWithCodes(people)), trackers: cast.map(({ tracker }) => tracker), unsent }
}

/** All three tellers have sent their certificates, and two their polynomials. */
async function keyGeneration(club: Association, [ada, ben, cem, dora]: number[]): Promise<Access> {
  const people = await makeElection(club, { chair: ada, keys: tellersOf([ben, cem, dora]) })
  await people.step(ben, cem, dora, ben, cem)
  return await accessWithCodes(people)
}

/** The shares are powers of ten, so that a sum shows whose votes are in it. */
async function votesInAdvance(club: Association, members: number[]): Promise<object> {
  const [ada, ben, cem, dora] = members
  const { vote } = await prepareMeeting(club, {
    chair: ada,
    weights: members.map((user, n) => ({ user, weight: 10 ** n })),
    meeting: { zone: 'UTC', when: inHours(21 * 24) },
  })
  const papers = await attachPapers(vote)
  await vote.cast(ben, yes, [1, 1, 0])
  await vote.cast(cem, no, [1, 0, 1])
  await enterForm(vote, dora, yes, [1, 1, 0])
  return { ...(await accessTo(vote)), papers }
}

/**
 * Ada is in charge and has only a casting vote. She answers no, three others yes and two no. Returns null unless the
 * build counts her answer like the others, as the first release with long votes did.
 */
async function votesWithChairCounted(club: Association, [ada, ...others]: number[]): Promise<object | null> {
  const options = { chair: ada, rules: { ...houseRules, castingVoteOnly: true } }
  const choices = [yes, yes, yes, no, no]
  const finished = await makeLongVote(club, options)
  for (const [n, member] of others.entries()) await finished.cast(member, choices[n])
  await finished.as(ada, 'answers', { answers: answersOf([no]) })
  if (!(await finished.end()).results[0].outcome.tied) return null

  const open = await makeLongVote(club, options)
  for (const [n, member] of others.entries()) await open.cast(member, choices[n])
  await open.cast(ada, no)

  // The server holds this vote's key, and Finn has not voted yet.
  const secret = await makeElection(club, options)
  for (const [n, member] of others.slice(0, -1).entries()) await secret.cast(member, choices[n])
  const { tracker } = await secret.cast(ada, no)
  return {
    finished: { ...(await accessTo(finished)), minutes: await readMinutes(finished, ada) },
    open: await accessTo(open),
    secret: { ...(await accessTo(secret.vote)), tracker },
  }
}

/** Starts the votes in an empty association, and returns what its people have in hand. */
export async function startVotes(club: Association): Promise<object> {
  const members = await club.addMembers(names.map((name, n) => ({ name, email: `member${n}@example.org` })))
  return {
    link: club.link,
    members,
    open: await openVote(club, members),
    secret: await secretVote(club, members),
    keyGeneration: await keyGeneration(club, members),
    advance: await votesInAdvance(club, members),
    chairCounted: await votesWithChairCounted(club, members),
  }
}
