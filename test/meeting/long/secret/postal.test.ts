import assert from 'node:assert/strict'
import { test } from 'node:test'
import { verifyArchive } from '../../../../src/belenios/verify.ts'
import { withArchive } from '../../../../src/meeting/long/secret/outcome.ts'
import { noTool, verifiedByTool } from '../../../support/belenios-election.ts'
import { Electorate, makeElection, tellersOf } from '../../../support/election.ts'
import { election, inHours, LongVote, makeLongVote, motion } from '../../../support/long-vote.ts'
import { openMailingClub } from '../../../support/mailing-club.ts'
import { changeMember } from '../../../support/organisers.ts'
import { countsOf, enterPost, totals } from '../../../support/postal.ts'
import { backUp, confirmReal, restore } from '../../../support/restore.ts'
import { sealedAgain, signer, verifyBoth } from '../../../support/verifiers.ts'
import { openAssociation } from '../../../support/association.ts'
import { until } from '../../../support/until.ts'

const { club, members, mails } = await openMailingClub(['-rate', '0'])
const [ada, bo, cy, di, ed] = members
const others = await club.addMembers(['Flo', 'Gus', 'Hal', 'Ida'].map((name) => ({ name })))
const [flo, gus] = others
const reason = 'It was a slip'
const questions = [election('Chair', ['Pia', 'Quin'], 'single')]
const later = { until: `${inHours(200)}:00Z` }

const make = (more = {}, terms = {}) =>
  makeElection(club, { chair: ada, questions, terms: { byPost: true, ...terms }, ...more })

/** The code of the refusal, or `ok`. */
const asOrganiser = async (vote: LongVote, route: string, body: object): Promise<string> =>
  (await vote.at(vote.officers, route, body)).json.code ?? 'ok'
const asChair = async (vote: LongVote, route: string, body: object): Promise<string> =>
  (await vote.as(ada, route, body)).json.code ?? 'ok'

async function textOf(vote: LongVote, query = ''): Promise<string> {
  return (await vote.minutes(`minutes.txt${query}`)).text.replace(/\s+/g, ' ')
}

test('postal ballots turn an election, and each document and verifier says what rests on them', async (t) => {
  const tellers = [bo, cy, di]
  const people = await make({ keys: tellersOf(tellers), signs: true })
  const { vote } = people
  await people.takeTurns(...tellers)
  await vote.reaches('open')
  const { signatures } = (await vote.as(ed, 'signatures')).json
  assert.equal(JSON.parse(signatures.statement).ballot.byPost, true)
  for (const member of [ada, bo, cy]) await people.cast(member, [1, 0])
  assert.equal(await asOrganiser(vote, 'slips', { add: [flo] }), 'noPostalCount')
  await mails()

  await vote.timeUp()
  await vote.reaches('collecting')
  const needs = await club.ok('GET', '/needs')
  assert.equal(needs.find(({ meeting }) => meeting === vote.id).kind, 'post')
  assert.ok((await mails()).includes(`${await vote.pathOf(ada)}/vote`), 'the chair is mailed their own link')
  assert.equal(await asOrganiser(vote, 'count', {}), 'postUncounted')
  assert.equal(await asOrganiser(vote, 'calloff', { reason }), 'voteOver')
  const version = await enterPost(vote, [cy, di, ed, ...others], { ...totals([1, 4]), invalid: 1 })
  // An entry from before the upgrade keeps its rule, by which these totals are public.
  await club.db.sql`update plenum.postal_count set encrypts_up_to = default where meeting_id = ${vote.id}`
  const { post, secret, actions } = await vote.desk()
  assert.deepEqual([post.envelopes, secret.stage, actions.toSorted()], [6, 'voting', ['elector', 'slips']])
  assert.equal((await people.asTeller(bo)).json.turn, null)

  assert.equal(await asChair(vote, 'postconfirm', { version }), 'ok')
  assert.equal(await asChair(vote, 'postconfirm', { version }), 'ok')
  assert.equal(await asOrganiser(vote, 'postcount', countsOf(totals([6, 0]))), 'noPostalCount')
  await people.reaches('decrypting')
  await people.takeTurns(bo, cy)
  await vote.reaches('over')

  const short = await textOf(vote, '?form=short')
  assert.match(short, /9 of 9 voted, 6 of them on paper\..*Pia 4, Quin 4, 1 invalid/)
  assert.doesNotMatch(short, /alone|Flo/)
  const full = await textOf(vote)
  assert.match(full, /5 of the votes came by post\. 1 more paper was invalid/)
  assert.match(
    full,
    /6 postal envelopes were opened; 1 stayed closed.*Olga entered the count, and Ada confirmed/,
  )
  assert.doesNotMatch(full, /Flo|Gus/)
  const sent = await mails()
  assert.match(sent, /^di@example.org: .*Your postal ballot was put into the count/m)
  assert.match(
    sent,
    /^cy@example.org: .*Your ballot was counted\. Not you\? Tell Ada at once.*Your envelope stayed closed/m,
  )
  assert.doesNotMatch(sent, /No ballot was counted for you/)
  assert.equal((await vote.as(flo, 'json')).json.secret.envelope, 'opened')

  const { json } = await vote.minutes()
  const { status, texts } = await verifyBoth(json)
  assert.deepEqual([status, json.facts.format], [0, 'plenum-minutes-6'])
  for (const text of texts)
    assert.match(text, /rest on those who counted.*6 envelopes: "?Pia"? 1, "?Quin"? 4, blank 0, invalid 1/)

  const { text: proofs } = await vote.minutes('election.proofs.json')
  const verdict = await verifyArchive(await people.archive(), { code: null, digest: null, key: null, proofs })
  const wrongIn = (facts) => withArchive({ facts, checks: [] }, verdict).filter(({ ok }) => ok === false)
  const forged = (change) =>
    sealedAgain(json, (facts) => change(Object.assign(facts, { key: signer.sign('').key })))
  assert.deepEqual(wrongIn(json.facts), [])
  assert.equal((await verifyBoth(forged(() => {}))).status, 0)
  // The same totals, with an online vote called a postal one.
  assert.equal(wrongIn(forged(({ polls }) => (polls[0].totals.post.totals.tally = [2, 3])).facts).length, 1)
  for (const change of [
    ({ long }) => delete long.terms.byPost,
    ({ long }) => long.voted.onPaper++,
    ({ polls }) => delete polls[0].totals.post,
    ({ polls }) => (polls[0].totals.post.invalid = 2),
    ({ polls }) => (polls[0].totals.post.totals.tally = [0, 5]),
  ]) {
    const file = forged(change)
    assert.equal((await verifyBoth(file)).status, 1, String(change))
    assert.notDeepEqual(wrongIn(file.facts), [], String(change))
  }

  await t.test('its run-off takes postal ballots too, and starts without slips', async () => {
    const { id } = await club.ok('POST', `/meetings/${vote.id}/runoff`, {})
    const runOff = new LongVote(club, id, (await club.ok('POST', `/meetings/${id}/pass`)).path)
    await runOff.desk('plan', { ...(await runOff.desk()).plan, keys: { holders: 'server' } })
    await runOff.desk('release', {})
    await runOff.begin()
    await new Electorate(runOff).cast(ada, [1, 0])
    const second = await enterPost(runOff, [flo, gus], totals([0, 2]))
    assert.equal(await asChair(runOff, 'postconfirm', { version: second }), 'ok')
    await runOff.reaches('over')
    assert.deepEqual((await runOff.desk()).results[0].outcome.election.elected, [1])
    const figures = /On paper/
    assert.doesNotMatch(await textOf(runOff), figures)
    assert.match(full, figures)
  })
})

test('a few postal ballots are encrypted into the box, and no outlet has their totals', async () => {
  const asked = [...questions, motion('Buy?')]
  const people = await make({ questions: asked }, { leastBallots: 3 })
  const { vote } = people
  await people.cast(ada, [1, 0], 0)
  await people.cast(bo, [0, 1], 1)
  await people.cast(cy, [0, 0], 0)
  await mails()
  const version = await enterPost(vote, [di, flo], totals([0, 2]), { ...totals([0, 1, 0]), invalid: 1 })
  assert.equal(await asChair(vote, 'postconfirm', { version }), 'ok')
  await vote.reaches('over')

  const { json } = await vote.minutes()
  assert.deepEqual(
    json.facts.polls.map(({ totals, decision: { outcome } }) => [
      totals.post,
      totals.voted.members,
      outcome.tally,
      outcome.blank,
    ]),
    [
      [{ encrypted: 2 }, 5, [1, 3], 1],
      [{ encrypted: 1, invalid: 1 }, 4, [2, 2, 0], 0],
    ],
  )
  assert.deepEqual([json.format, json.facts.long.voted], ['plenum-minutes-9', { members: 5, onPaper: 2 }])
  const { text: proofs } = await vote.minutes('election.proofs.json')
  const verdict = await verifyArchive(await people.archive(), { code: null, digest: null, key: null, proofs })
  assert.deepEqual(verdict.counted.result, [
    [1n, 1n, 3n],
    [1n, 2n, 2n, 0n],
  ])

  const full = await textOf(vote)
  assert.match(full, /These 2 ballots rest on the word of those who counted/)
  assert.match(full, /2 of the votes came by post\. Few people voted on paper, so only the sum/)
  const sent = await mails()
  assert.match(sent, /^di@example.org: .*Your postal ballot was put into the count/m)
  const { status, texts } = await verifyBoth(json)
  assert.equal(status, 0, texts.join('\n'))
  for (const text of texts)
    assert.match(text, /rest on those who counted.*2 envelopes: 1 encrypted into the ballot box, invalid 1/)

  const wrongIn = (facts) => withArchive({ facts, checks: [] }, verdict).filter(({ ok }) => ok === false)
  const forged = (change) =>
    sealedAgain(json, (facts) => change(Object.assign(facts, { key: signer.sign('').key })))
  assert.deepEqual(wrongIn(json.facts), [])
  assert.equal((await verifyBoth(forged(() => {}))).status, 0)
  for (const change of [
    ({ polls }) => polls[0].totals.post.encrypted--,
    ({ polls }) => polls[1].totals.post.invalid++,
    ({ polls }) => (polls[0].totals.post = totals([0, 2])),
    ({ long }) => delete long.incidents.find(({ type }) => type === 'postCounted').isEncrypted,
  ]) {
    const file = forged(change)
    assert.equal((await verifyBoth(file)).status, 1, String(change))
    assert.notDeepEqual(wrongIn(file.facts), [], String(change))
  }
  // The five ballots of the archive do not make a minimum of four.
  assert.equal((await verifyBoth(forged(({ long }) => (long.terms.leastBallots = 4)))).status, 1)
})

test('five envelopes are encrypted too, if only four of their papers are valid', async () => {
  const people = await make({ questions: [motion('Buy?')] }, { leastBallots: 1 })
  const { vote } = people
  await people.cast(ada, 0)
  const version = await enterPost(vote, [bo, cy, di, ed, flo], { ...totals([0, 4, 0]), invalid: 1 })
  assert.equal(await asChair(vote, 'postconfirm', { version }), 'ok')
  await vote.reaches('over')
  const [{ totals: stored, decision }] = (await vote.minutes()).json.facts.polls
  assert.deepEqual([stored.post, decision.outcome.tally], [{ encrypted: 4, invalid: 1 }, [1, 4, 0]])
})

test('an entry from before the upgrade goes into the box once it is corrected', async () => {
  const { vote } = await make()
  await enterPost(vote, [cy, di, ed, ...others], totals([7, 0]))
  await club.db.sql`update plenum.postal_count set encrypts_up_to = default where meeting_id = ${vote.id}`
  assert.equal((await vote.desk()).post.goesIntoBox, undefined)
  await vote.desk('postcount', countsOf(totals([6, 1])))
  assert.equal((await vote.desk()).post.goesIntoBox, true)
})

test('up to 50 envelopes go into the box, outside the lock, and only if their entry is unchanged', async (t) => {
  const large = await openAssociation(t, ['-rate', '0'])
  const [chair, ...voters] = await large.addMembers(
    Array.from({ length: 52 }, (_, n) => ({ name: `Member ${n}` })),
  )
  const { vote } = await makeElection(large, { chair, questions: [motion('Buy?')], terms: { byPost: true } })
  await enterPost(vote, voters, totals([0, 51, 0]))
  assert.equal((await vote.desk()).post.goesIntoBox, undefined)
  await vote.desk('slips', { remove: [voters[0]], reason })
  const { post } = await vote.desk('postcount', countsOf(totals([1, 49, 0])))
  assert.equal(post.goesIntoBox, true)

  const overtaken = vote.as(chair, 'postconfirm', { version: post.entry.version })
  await until('the first paper is encrypted', async () => (await vote.desk()).post.encrypted > 0)
  const { version } = (await vote.desk('postcount', countsOf(totals([0, 50, 0])))).post.entry
  assert.equal((await overtaken).json.code, 'countChanged')
  assert.equal((await large.db.sql`select from plenum.election_event where code is not null`).length, 0)

  const twice = await Promise.all([1, 2].map(() => vote.as(chair, 'postconfirm', { version })))
  assert.deepEqual(
    twice.map(({ status }) => status),
    [200, 200],
  )
  await vote.reaches('over')
  const [{ totals: stored, decision }] = (await vote.minutes()).json.facts.polls
  assert.deepEqual([stored.post, decision.outcome.tally], [{ encrypted: 50 }, [0, 50, 0]])
  assert.doesNotMatch(await textOf(vote), /On paper/)
})

test('belenios-tool accepts the archive of a vote with postal ballots', { skip: noTool }, async () => {
  const people = await make({ group: 'RFC-3526-2048' })
  const { vote } = people
  const { uuid } = JSON.parse((await vote.as(bo, 'json')).json.secret.election)
  await people.cast(bo, [1, 0])
  await vote.as(ada, 'postconfirm', { version: await enterPost(vote, [flo], totals([0, 1])) })
  await vote.reaches('over')
  assert.equal((await vote.as(bo, 'codes')).json.codes.length, 2)
  const { status, stderr } = verifiedByTool(uuid, await people.archive())
  assert.equal(status, 0, stderr)
})

test('a count is refused unless it fits the envelopes, and nobody confirms what they have not seen', async () => {
  const people = await make({ questions: [...questions, motion('Buy?')] })
  const { vote } = people
  await people.cast(bo, [1, 0], 0)
  await vote.timeUp()
  await vote.reaches('collecting')
  const enter = (...counts) => asOrganiser(vote, 'postcount', countsOf(...counts))
  const yes = totals([2, 0, 0])
  assert.equal(await asChair(vote, 'postconfirm', { version: 1 }), 'nothingEntered')
  assert.equal(await asOrganiser(vote, 'slips', { add: [flo, 999_999] }), 'noVote')
  await vote.desk('slips', { add: [bo, flo, gus] })
  assert.equal(await enter(totals([2, 1]), yes), 'moreThanEnvelopes')
  assert.equal(await enter({ ...totals([1, 1]), invalid: 1 }, yes), 'moreThanEnvelopes')
  assert.equal(await enter({ totals: { papers: 1, tally: [1, 1] } }, yes), 'totalsImpossible')
  assert.equal(await enter({ rankings: [[1, 2]] }, yes), 'invalid')
  assert.equal(await enter(totals([1, 1])), 'invalid')
  assert.equal(await enter(totals([1, 1]), yes), 'ok')
  assert.equal(await enter(totals([0, 2]), yes), 'ok')
  const heldUp = { ...countsOf(totals([1, 1]), yes), replaces: null }
  assert.equal(await asOrganiser(vote, 'postcount', heldUp), 'countChanged')
  assert.equal(await asChair(vote, 'postconfirm', { version: 1 }), 'countChanged')

  // The wrong member was ticked off. The number of envelopes stays the same.
  assert.equal(await asOrganiser(vote, 'slips', { add: [di], remove: [gus] }), 'noReason')
  await vote.desk('slips', { add: [di], remove: [gus], reason })
  assert.equal(await asChair(vote, 'postconfirm', { version: 2 }), 'otherEnvelopes')
  assert.equal(await enter(totals([0, 2]), yes), 'ok')
  // An opened envelope cannot be taken out.
  const { incidents } = await vote.desk('elector', { member: di, entitled: false, reason })
  assert.equal(incidents.at(-1).vote, 'stays')

  assert.equal(await asOrganiser(vote, 'postconfirm', { version: 3 }), 'ok')
  await vote.reaches('over')
  const { results } = await vote.desk()
  assert.deepEqual(
    results.map(({ outcome }) => outcome.tally),
    [
      [1, 2],
      [3, 0, 0],
    ],
  )
  assert.match(await textOf(vote, '?form=short'), /\. Olga counted two postal ballots/)
  assert.match(
    await textOf(vote),
    /Olga entered another count.*Olga changed the ticked slips \(1 added, 1 removed\)/,
  )
  assert.equal((await verifyBoth((await vote.minutes()).json)).status, 0)
})

test('a candidate cannot count alone, and a chair whose link was seen is no second person', async () => {
  const { vote } = await make({ questions: [election('Chair', ['Ada', 'Olga'], 'single')] })
  await club.ok('POST', `/meetings/${vote.id}/invitations/mails`, { whom: 'toInvite' })
  await mails()
  const version = await enterPost(vote, others, totals([0, 4]))
  assert.equal((await vote.desk()).post.mayConfirm, false)
  assert.equal(await asOrganiser(vote, 'postconfirm', { version }), 'candidateAlone')
  await club.db.sql`
    update plenum.invitation set exported_at = now() where meeting_id = ${vote.id} and member_id = ${ada}`
  assert.equal(await asChair(vote, 'postconfirm', { version }), 'ok')
  await vote.reaches('over')
  assert.match(
    await textOf(vote, '?form=short'),
    /Olga and Ada together counted.*An organiser had seen the link/,
  )
})

test('the short minutes tell of envelopes that were taken out or not counted, and of one person with two links', async () => {
  const [olga] = await club.addMembers([{ name: 'Olga Berg', email: 'olga@example.org' }])
  const { vote } = await make({ chair: olga, questions: [...questions, motion('Buy?')] })
  await enterPost(vote, others, totals([0, 4]), totals([0, 4, 0]))
  await vote.desk('slips', { remove: [flo], reason })
  const version = await enterPost(vote, [], { ...totals([0, 2]), invalid: 1 }, totals([1, 0, 0]))
  assert.equal((await vote.as(olga, 'desk')).json.post.isOwn, true)
  assert.equal((await vote.as(olga, 'postconfirm', { version })).status, 200)
  await vote.reaches('over')
  const short = await textOf(vote, '?form=short')
  assert.match(short, /envelopes were taken out after their papers had been counted.*0 added, 1 removed/)
  assert.match(short, /Buy\?.*The count lacks the papers of 2 postal envelopes that were opened/)
  assert.equal(short.split('The count lacks').length, 2)
  assert.match(short, /\. Olga counted three postal ballots/)
})

test('no envelope is opened while too few have voted online', async () => {
  const people = await make({}, { leastBallots: 2 })
  const { vote } = people
  await people.cast(bo, [1, 0])
  await vote.timeUp()
  await vote.reaches('interrupted')
  assert.equal(await asOrganiser(vote, 'count', { reason }), 'tooFewBallots')
  assert.equal(await asOrganiser(vote, 'slips', { add: others }), 'noPostalCount')
  assert.equal(await asOrganiser(vote, 'extension', later), 'ok')
})

test('with unequal shares postal ballots are refused at planning', async () => {
  await changeMember(club, flo, { weight: '2' })
  const vote = await makeLongVote(club, { chair: ada, phase: 'draft' })
  const { plan } = await vote.desk()
  const terms = { ...plan.terms, names: 'secret', byPost: true }
  const secret = { ...plan, terms, keys: { holders: 'server' } }
  const majority = { by: 'shares', base: 'decided', need: [1, 2], atLeast: false, tie: 'fails' }
  for (const byShares of [
    { questions: [motion('Sell?', { majority })] },
    { terms: { ...terms, turnout: { need: [1, 2], by: 'shares' } } },
  ])
    assert.equal(await asOrganiser(vote, 'plan', { ...secret, ...byShares }), 'secretPostWeighed')
  assert.equal(await asOrganiser(vote, 'plan', secret), 'ok')
  await changeMember(club, flo, { weight: '1' })
})

test('a restore during the postal count holds the vote, which cannot be extended any more', async () => {
  const people = await make()
  const { vote } = people
  await people.cast(bo, [1, 0])
  const version = await enterPost(vote, [flo, gus], totals([0, 2]))
  await restore(club, await backUp(club), { flags: ['-rate', '0'] })
  assert.equal(await asChair(vote, 'postconfirm', { version }), 'restoredCopy')
  await confirmReal(club)
  assert.equal(await asChair(vote, 'postconfirm', { version }), 'ok')
  const { phase, actions } = await vote.desk()
  assert.deepEqual([phase, actions.includes('extension')], ['interrupted', false])
  assert.equal(await asOrganiser(vote, 'extension', later), 'postOpened')
  await vote.desk('count', { reason })
  await vote.reaches('over')
  assert.deepEqual((await vote.desk()).results[0].outcome.tally, [1, 2])
})

test('after a restore the same entry gives the tally that a teller has signed', async () => {
  const tellers = [bo, cy, di]
  const people = await make({ keys: tellersOf(tellers), signs: true })
  const { vote } = people
  await people.takeTurns(...tellers)
  await vote.reaches('open')
  await people.cast(bo, [1, 0])
  await vote.timeUp()
  await vote.reaches('collecting')
  const beforeEntry = await backUp(club)
  const confirm = async (slips: number[]) =>
    await asChair(vote, 'postconfirm', { version: await enterPost(vote, slips, totals([0, 2])) })
  await confirm([flo, gus])
  await people.reaches('decrypting')
  const [{ counts }] = await club.db.sql`select counts from plenum.postal_count where meeting_id = ${vote.id}`
  assert.deepEqual(counts, [{ item: 1, encrypted: 2 }])
  const { cast, hasVoted, envelope } = (await vote.as(flo, 'json')).json.secret
  assert.deepEqual([cast, hasVoted, envelope], [null, false, 'opened'])
  const { tallyEvent, postalBallots } = (await people.asTeller(bo)).json
  assert.equal(postalBallots, 2)
  await people.step(bo)

  await restore(club, beforeEntry, { flags: ['-rate', '0'] })
  await confirmReal(club)
  await confirm([gus, flo])
  await vote.desk('count', { reason })
  await people.reaches('decrypting')
  assert.equal((await people.asTeller(bo)).json.tallyEvent, tallyEvent)
  await people.takeTurns(bo, cy)
  await vote.reaches('over')
  assert.deepEqual((await vote.desk()).results[0].outcome.tally, [1, 2])
})
