// Seeded elections with online and postal ballots. The expected result is counted here from each member's marks.
import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { verifyArchive } from '../../../../src/belenios/verify.ts'
import { withArchive } from '../../../../src/meeting/long/secret/outcome.ts'
import { checkFile } from '../../../../src/meeting/minutes/check-file.ts'
import { makeElection } from '../../../support/election.ts'
import { isLong } from '../../../support/long-form.ts'
import { election } from '../../../support/long-vote.ts'
import { enterPost } from '../../../support/postal.ts'
import { Random, seed } from '../../../support/random.ts'
import { verifyBoth } from '../../../support/verifiers.ts'
import { sharedAssociation } from '../../../support/shared-association.ts'

const club = await sharedAssociation()
const members = await club.addMembers(Array.from({ length: 11 }, (_, n) => ({ name: `Member ${n}` })))
const [chair] = members
const names = ['Ann', 'Ben', 'Cy']
const nothingKept = { code: null, digest: null, key: null }

const crosses = (random: Random, most: number) =>
  random.shuffled(names.map((_, n) => Number(n < most && random.chance(0.85))))

/** For each method: its seats, a member's marks, and what one mark adds to a name's score. */
const methods = {
  single: { seats: 1, mark: (random) => crosses(random, 1), worth: (mark) => mark },
  limited: { seats: 2, mark: (random) => crosses(random, 2), worth: (mark) => mark },
  approval: { seats: 1, mark: (random) => crosses(random, 3), worth: (mark) => mark },
  each: { seats: 3, mark: (random) => names.map(() => random.pick([1, 1, -1, 0])), worth: (mark) => mark },
  borda: { seats: 1, mark: (random) => random.shuffled([1, 2, 3]), worth: (mark) => 4 - mark },
}

const sumsOf = (papers: number[][], worth): number[] =>
  names.map((_, n) => papers.reduce((sum, paper) => sum + Number(worth(paper[n])), 0))
const blanksIn = (papers: number[][]): number => papers.filter((paper) => !paper.some(Boolean)).length

function countOf(method: string, papers: number[][], invalid: number) {
  if (method === 'borda') return { rankings: papers, invalid }
  const against = method === 'each' && { against: sumsOf(papers, (mark) => mark === -1) }
  const tally = sumsOf(papers, (mark) => mark === 1)
  return { totals: { papers: papers.length, tally, ...against, blank: blanksIn(papers) }, invalid }
}

async function play(place: number): Promise<void> {
  const random = new Random(seed * 1000 + place)
  const method = Object.keys(methods)[place % 5]
  const { seats, mark, worth } = methods[method]
  const questions = [election('Board', names, method, seats)]
  const people = await makeElection(club, { chair, questions, terms: { byPost: true } })
  const { vote } = people
  // Every other round of the methods has few envelopes, or none.
  const postalRate = Math.floor(place / 5) % 2 === 0 ? 0.3 : 0.9
  const ways = members.map((id) => ({
    id,
    online: random.chance(0.35) ? mark(random) : null,
    posted: random.chance(postalRate) ? mark(random) : null,
    isSpoilt: random.chance(0.25),
  }))
  for (const { id, online } of ways) if (online) await people.cast(id, online)
  const struck = random.chance(0.3) ? ways.findLast(({ online, posted }) => posted && !online) : undefined
  const opened = ways.filter((one) => one.posted && !one.online && one !== struck)
  const byPost = opened.flatMap(({ posted, isSpoilt }) => (isSpoilt ? [] : [posted]))
  const online = ways.flatMap((one) => (one.online ? [one.online] : []))

  await vote.timeUp()
  await vote.reaches('collecting')
  await vote.desk('slips', { add: ways.flatMap(({ id, posted }) => (posted ? id : [])) })
  if (struck) await vote.desk('elector', { member: struck.id, entitled: false, reason: 'Has left' })
  // A paper that does not count is entered as invalid, or is missing.
  const invalid = random.chance(0.7) ? opened.length - byPost.length : 0
  const version = await enterPost(vote, [], countOf(method, byPost, invalid))
  // With the rule of an entry from before the upgrade, so few members can have public totals.
  const limit = random.pick([0, 50])
  await club.db.sql`update plenum.postal_count set encrypts_up_to = ${limit} where meeting_id = ${vote.id}`
  assert.equal((await vote.as(chair, 'postconfirm', { version })).status, 200)
  await vote.reaches('over')

  const { json } = await vote.minutes()
  const { outcome } = json.facts.polls[0].decision
  const papers = [...online, ...byPost]
  const scores = sumsOf(papers, worth)
  assert.deepEqual(
    [outcome.tally, outcome.blank, outcome.electors, json.facts.long.voted],
    [
      sumsOf(papers, (one) => one === 1),
      blanksIn(papers),
      members.length - (struck ? 1 : 0),
      { members: online.length + opened.length, onPaper: opened.length },
    ],
  )
  if (method === 'borda') assert.deepEqual(outcome.election.ranked.points.map(Number), scores)
  // A seat takes more than half of the crosses, more yes than no, or more than any loser has. A tie may go either way.
  const bars = { single: scores.reduce((sum, one) => sum + one) / 2, each: 0 }
  const bar = bars[method] ?? scores.toSorted((a, b) => b - a)[seats]
  for (const [n, score] of scores.entries())
    if (score !== bar || method === 'each') assert.equal(outcome.election.elected.includes(n), score > bar)

  const { status, texts } = await verifyBoth(json)
  assert.equal(status, 0, texts.join('\n'))
  const { text: proofs } = await vote.minutes('election.proofs.json')
  const verdict = await verifyArchive(await people.archive(), { ...nothingKept, proofs })
  const encrypted = byPost.length < 5 || opened.length <= limit ? opened.length : 0
  assert.equal(verdict.counted.ballots, online.length + encrypted)
  if (encrypted > 0)
    assert.deepEqual(json.facts.polls[0].totals.post, {
      encrypted: byPost.length,
      ...(invalid && { invalid }),
    })
  const findings = withArchive(await checkFile({ json, text: JSON.stringify(json) }, nothingKept), verdict)
  assert.deepEqual(
    findings.filter(({ ok }) => ok === false),
    [],
  )
}

describe('online and postal ballots give the result of a separate count', { concurrency: 5 }, () => {
  for (let place = 0; place < (isLong ? 100 : 10); place++) test(`election ${place}`, () => play(place))
})
