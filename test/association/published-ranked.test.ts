import assert from 'node:assert/strict'
import { test } from 'node:test'
import { houseRules } from '../support/assembly.ts'
import { decisionsOf } from '../support/decisions.ts'
import { election, type LongVote, makeLongVote } from '../support/long-vote.ts'
import { openMailingClub } from '../support/mailing-club.ts'
import { candidates, castRankings, council, ranking, rankings, voters } from '../support/ranked-election.ts'

const { club, takeMails } = await openMailingClub()
const members = await club.addMembers(voters)
const [chair] = members

async function hold(questions: object[], ballots = rankings, more = {}): Promise<LongVote> {
  const vote = await makeLongVote(club, { chair, questions, ...more })
  await castRankings(vote, members, ballots)
  await decisionsOf(club)
  return vote
}

const pageOf = async ({ id }: LongVote): Promise<string> =>
  (await club.request('GET', `/result/${id}`, {})).text

/** Returns the public page. */
async function publish(vote: LongVote, more: object = { hasCounts: true }): Promise<string> {
  const path = `/meetings/${vote.id}/published`
  await club.ok('PUT', path, { code: (await club.ok('GET', path)).result.code, ...more })
  return await pageOf(vote)
}

const textsOf = (page: string, tag: string): string[] =>
  Array.from(page.matchAll(new RegExp(`<${tag}\\b.*?</${tag}>`, 'g')), ([one]) =>
    one.replace(/(?:<[^>]*>| )+/g, ' ').trim(),
  )

test('an STV result has the winners in the order of election, each with the total that decided', async () => {
  const vote = await hold([council('scottish')])
  const plain = await publish(vote, {})
  assert.match(plain, /The numbers are first preferences/)
  assert.doesNotMatch(plain, /<progress|<svg|<table/)
  const data = (await club.request('GET', `/result/${vote.id}/result.json`, {})).json

  const page = await publish(vote)
  assert.deepEqual(textsOf(page, 'li'), [
    '1. Ann ✓ 7 Elected at stage 1 · 7 first preferences',
    '2. Eve ✓ 4 Elected at stage 4 below the quota, as no more candidates than seats were left · 1 first preference',
    'Ben 3 Out after stage 3 · 3 first preferences',
    'Cy 1 Out after stage 2 · 1 first preference',
    'Dan Withdrew',
  ])
  assert.match(page, /Eve ✓.*?width="57.1%".*?width="14.3%".*?x1="71.4%"/)
  assert.match(page, /12 ballots.*Scottish rules.*A seat needed 5 votes/)
  assert.deepEqual(textsOf(page, 'tr').slice(1, 5), ['Ann 7 5 5', 'Eve 1 3 4', 'Ben 3 3 3', 'Cy 1 1 –'])
  assert.doesNotMatch(page, /After transfers|<script/)
  assert.deepEqual((await club.request('GET', `/result/${vote.id}/result.json`, {})).json, data)
  assert.equal(await publish(vote, {}), page)

  await vote.desk('passover', { item: 1, name: 'Eve', cause: 'declined', reason: 'Is ill' })
  await decisionsOf(club)
  const later = await pageOf(vote)
  assert.match(textsOf(later, 'li').join('\n'), /^2\. Eve Declined .*\nBen ✓ In place of Eve, who declined /m)
  assert.doesNotMatch(later, /<svg aria-hidden|Bars show/)
  assert.match(later, /counting the ballots again/)
  assert.match(later, /Elected at stage 3 of the recount, with 3 votes.*Counted again without Eve/s)
  assert.deepEqual(textsOf(later, 'tr').slice(-5, -2), ['Ann 7 4 4', 'Ben 3 3 3', 'Cy 1 1 –'])
  assert.doesNotMatch(later, /Is ill/)
})

test('nobody who is below the quota is rounded up to it', async () => {
  const ballots = [...Array(7).fill('AE'), 'E', 'E', 'E', 'B', 'B'].map(ranking)
  const page = await publish(await hold([council('scottish')], ballots))
  assert.match(textsOf(page, 'li')[1], /^2\. Eve ✓ 4\.99997 Elected at stage \d below the quota/)
  assert.equal(textsOf(page, 'tr')[2], 'Eve 3 4.99997 4.99997')
  assert.match(page, /A seat needed 5 votes/)
  assert.doesNotMatch(page, /rounded/)
})

test('votes that pass on from a withdrawn candidate are no first preferences', async () => {
  const ballots = ['DEABC', 'DEABC', 'DEABC', 'AEBCD', 'AEBCD', 'BACED'].map(ranking)
  const page = await publish(await hold([council('scottish')], ballots))
  assert.match(textsOf(page, 'li')[0], /^1\. Eve ✓ 3 Elected at stage 1 · 0 first preferences$/)
})

test('the mail names the order of election, and the minutes keep their last stage', async () => {
  const vote = await makeLongVote(club, { chair, questions: [council('meek')] })
  await club.ok('POST', `/meetings/${vote.id}/invitations/mails`, { whom: 'toInvite' })
  await takeMails()
  await castRankings(vote, members)
  await decisionsOf(club)
  const { text } = (await takeMails()).findLast(({ subject }) => subject.startsWith('Result'))
  assert.match(text.replace(/\s+/g, ' '), /In order of election: Ann \(stage 1\) and Eve \(stage \d\)\./)
  assert.doesNotMatch(text, /After transfers/)
  assert.match((await vote.minutes('minutes.txt?form=short')).text, /After transfers/)
})

test('a count by pairs has duels and no bars, and one by points has its points', async () => {
  const ballots = ['AEBCD', 'AEBCD', 'AECBD', 'BEACD', 'BECAD', 'CEBAD', 'EBCAD'].map(ranking)
  const page = await publish(await hold([council('schulze'), council('borda', {}, 'Wardens')], ballots))
  const [pairs, points] = page.split('Wardens')
  assert.deepEqual(textsOf(pairs, 'li'), [
    '1. Eve ✓ 4 to 3 against Ann',
    '2. Ben ✓ 4 to 3 against Ann',
    'Ann 3 to 4 against Ben',
    'Cy 2 to 5 against Ben',
    'Dan Withdrew',
  ])
  assert.doesNotMatch(pairs, /<svg aria-hidden|<progress|circle/)
  assert.deepEqual(textsOf(points, 'li'), ['1. Eve ✓ 29', '2. Ben ✓ 25', 'Ann 24', 'Cy 20', 'Dan 7'])
})

test('no stage is public with shares or withheld counts', async () => {
  const withheld = { ...houseRules, elections: { method: 'approval', order: 'name', showAll: false } }
  for (const vote of [
    await hold([council('meek', { by: 'shares' })]),
    await hold([council('meek')], rankings, { rules: withheld }),
  ]) {
    assert.deepEqual((await club.ok('GET', `/meetings/${vote.id}/published`)).counts, [null])
    assert.doesNotMatch(await publish(vote), /<progress|<svg aria-hidden|<table|at stage/)
  }
})

test('plain votes get no bars if the longest would not be a winner’s', async () => {
  const questions = [election('Captain', candidates, 'approval')]
  assert.match(await publish(await hold(questions, ['A', 'A', 'D'].map(ranking))), /<progress/)
  assert.doesNotMatch(await publish(await hold(questions, ['A', 'D', 'D'].map(ranking))), /<progress/)
})
