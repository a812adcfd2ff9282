import assert from 'node:assert/strict'
import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { createServer } from 'node:http'
import { text as readText } from 'node:stream/consumers'
import { after, test } from 'node:test'
import type { Decision } from '../../src/association/data.ts'
import { moreThanHalf } from '../../src/meeting/voting/needed.ts'
import type { PublicResult, WordedDecision } from '../../src/secretariat/result-data.ts'
import { ask } from '../support/assembly.ts'
import { decide, decisionsOf, homeOf } from '../support/decisions.ts'
import { election, type LongVote, makeLongVote, motion } from '../support/long-vote.ts'
import { openMailingClub } from '../support/mailing-club.ts'
import { connectProgram } from '../support/program.ts'
import { Random, seed } from '../support/random.ts'
import { until } from '../support/until.ts'

type Call = { type: string; text: string; data: { meeting: { id: number }; result: PublicResult } }

const calls: Call[] = []
const receiver = createServer((request, response) => {
  void readText(request).then((body) => {
    calls.push(JSON.parse(body))
    response.end()
  })
})
await once(receiver.listen(0, '127.0.0.1'), 'listening')
after(() => receiver.close().closeAllConnections())

const flags = [
  ...['-rate', '0', '-webhook', `http://127.0.0.1:${receiver.address().port}/`, '-webhook-groups'],
  ...['-webhook-secret', `whsec_${randomBytes(32).toString('base64')}`],
]
const { club, members, mails } = await openMailingClub(flags)
const { sql } = club.db
const [ada, bo, cy, di, ed] = members
const program = await connectProgram(club, 'Website')
const random = new Random(seed)

const votersNames = /\b(Ada|Bo|Cy|Di|Ed|Olga)\b/
const [yes, no] = [0, 1]
const twoThirds = { majority: { ...moreThanHalf, need: [2, 3], atLeast: true } }
const castingVote = { majority: { ...moreThanHalf, tie: 'chair' } }
const choice = (question: string) => motion(question, { kind: 'choice', answers: ['May', 'June', 'July'] })
const oneOf = (count: number): number[] => random.shuffled([1, ...Array<number>(count - 1).fill(0)])
const get = async (path: string): Promise<string> => (await club.request('GET', path, {})).text
const announced = (id: number): Call[] =>
  calls.filter(({ type, data }) => type === 'result.announced' && data.meeting.id === id)

/** Without tags, and without the spaces at which texts are wrapped. */
const squeezed = (text: string): string =>
  text
    .replaceAll(/<style.*?<\/style>|<[^>]*>/gs, '')
    .replaceAll(/&#(\d+);/g, (_, code: string) => String.fromCodePoint(Number(code)))
    .replaceAll(/\s+/g, '')

const forPublic = (decision: WordedDecision): WordedDecision => ({
  ...decision,
  warnings: decision.warnings.map(({ lead }) => ({ lead, detail: '' })),
})

/** Fails unless each decision is printed whole, after the one before it, and no warning more often than it is due. */
function assertPrints(outlet: string, text: string, decisions: readonly WordedDecision[]): void {
  const printed = squeezed(text)
  let from = 0
  for (const { outcome, words, figures, warnings } of decisions) {
    const parts = [outcome, words, figures, ...warnings.map(({ lead, detail }) => lead + detail)]
    const places = parts.filter(Boolean).map((part) => {
      const place = printed.indexOf(squeezed(part), from)
      assert.ok(place >= 0, `${outlet} lacks “${part}” at its place:\n${text}`)
      return place
    })
    from = Math.max(...places) + 1
  }
  const leads = decisions.flatMap(({ warnings }) => warnings.map(({ lead }) => squeezed(lead)))
  for (const lead of leads)
    assert.equal(printed.split(lead).length - 1, leads.filter((one) => one === lead).length, outlet)
}

async function invite(id: number): Promise<void> {
  await club.ok('POST', `/meetings/${id}/invitations/mails`, { whom: 'toInvite' })
  await mails()
}

/** Has a meeting read out the result of a long vote. */
async function readOut(vote: LongVote): Promise<string> {
  const meeting = await club.schedule(ada)
  await vote.desk('report', { meeting, title: 'Results' })
  const chair = await club.join(meeting, ada)
  for (const command of [{ type: 'open' }, { type: 'goto', item: 1 }]) await ask(chair, command)
  const path = `/meeting/${meeting}/${(await club.keys(meeting)).get(ada)}/item.report`
  return (await club.request('POST', path, { origin: club.origin })).json.text
}

/** Compares all outlets with the organisers' list. Returns that, and the public page. */
async function assertOutletsAgree(id: number, title: string, heard?: string) {
  const isOwn = ({ meeting }: Decision): boolean => meeting === id
  const listed = (await decisionsOf(club)).filter(isOwn)
  const worded = listed.map(({ decision }) => decision)
  const path = `/meeting/${id}/${(await club.keys(id)).get(ada)}`

  const items = await sql`select id from plenum.item where meeting_id = ${id}`
  // The full version keeps the released sentences.
  assertPrints(
    'the full version',
    await get(`${path}/minutes.txt`),
    listed.map(({ result, decision }) => ({
      ...decision,
      outcome: result,
      words: '',
      figures: '',
      warnings: [],
    })),
  )
  const full = squeezed(await get(`${path}/minutes.txt`))
  for (const { words, warnings } of worded)
    for (const part of [words, ...warnings.map(({ lead, detail }) => lead + detail)])
      assert.ok(full.includes(squeezed(part)), `the full version lacks “${part}”`)

  await mails()
  await club.ok('POST', `/meetings/${id}/invitations/mails`, { whom: { member: ada, isMinutes: true } })
  const forMembers = {
    'the CSV': (await club.call('GET', `/decisions.csv?search=${title}`)).text,
    'the member page': await get(`${await homeOf(club, ada)}&search=${title}`),
    'the mail of the minutes': await mails(),
    'the minutes': await get(`${path}/minutes.txt?form=short`),
    'their page': await get(`${path}/minutes?form=short`),
  }
  for (const [outlet, text] of Object.entries(forMembers)) assertPrints(outlet, text, worded)
  assert.deepEqual(
    (await program.ok('GET', '/decisions')).decisions.filter(isOwn).map(({ decision }) => decision),
    worded,
  )

  const { result } = await club.ok('GET', `/meetings/${id}/published`)
  await club.ok('PUT', `/meetings/${id}/published`, { code: result.code })
  await until('the webhook is called', () => announced(id).length > 0, 20_000)
  const [call] = announced(id)
  assert.deepEqual(JSON.parse(await get(`/result/${id}/result.json`)), result)
  const wordingIn = ({ body, questions }: PublicResult) => [body, questions.map(({ decision }) => decision)]
  for (const other of [(await program.ok('GET', `/meetings/${id}`)).result, call.data.result])
    assert.deepEqual(wordingIn(other), wordingIn(result))
  assertPrints(
    'the extract',
    await get(`${path}/minutes.extract?${items.map((item) => `item=${item.id}`).join('&')}`),
    result.questions.map(({ decision }) => decision),
  )
  const essence = ({ remarks: _remarks, ...rest }: WordedDecision) => rest
  assert.deepEqual(
    result.questions.map(({ decision }) => essence(decision)),
    worded.map(forPublic).map(essence),
  )
  assert.equal(result.body, listed[0].body)
  const page = await get(`/result/${id}`)
  for (const [outlet, text] of Object.entries({
    'the public page': page,
    'the chat': call.text,
    ...(heard && { 'the report': heard }),
  }))
    assertPrints(outlet, text, worded.map(forPublic))
  for (const text of [page, heard ?? '', JSON.stringify([call, result])])
    assert.doesNotMatch(text, votersNames)
  return { worded, page: page.replace(/.*<main>/s, ''), result }
}

const mailTo = (all: string, name: string): string =>
  all.split('\n').findLast((line) => line.startsWith(name) && line.includes('is over')) ?? ''

test('an uneventful vote reads the same everywhere, and has no warning', async () => {
  const questions = [
    { ...motion('Hens', twoThirds), text: 'Rule 9 allows four hens.' },
    motion('Level?', castingVote),
    { ...motion('Water'), text: 'Each plot pays £10.' },
    choice('When?'),
    election('Treasurer', ['Pia', 'Quin', 'Rae']),
    election('Bosun', ['Sam', 'Tia', 'Uma'], 'schulze'),
  ]
  const fixed = [
    [yes, yes],
    [yes, yes],
    [yes, no],
    [no, no],
    [no, 2],
  ]
  const ballots = members.map((member, n): [number, ...unknown[]] => [
    member,
    ...fixed[n],
    random.below(3),
    random.below(3),
    oneOf(3),
    random.shuffled([1, 2, 3]),
  ])
  const vote = await makeLongVote(club, { chair: ada, meeting: { title: 'Spring' }, questions })
  await invite(vote.id)
  for (const ballot of ballots) await vote.cast(...ballot)
  await vote.end()
  const mail = mailTo(await mails(), 'bo@')
  const { worded, page } = await assertOutletsAgree(vote.id, 'Spring', await readOut(vote))
  assertPrints('the mail of the result', mail, worded)
  assert.deepEqual(worded[0], {
    outcome: 'Rejected',
    words: 'Rule 9 allows four hens.',
    figures: '3 for, 2 against; two thirds were needed',
    remarks: [],
    warnings: [],
  })
  assert.deepEqual(
    worded.flatMap(({ warnings }) => warnings),
    [],
  )
  assert.match(page, /Who could vote: All members.*The chair decided the tie\./s)
  assert.doesNotMatch(mail, /Who could vote/)
})

test('a vote among chosen members says so, and tells of a struck voter and of a winner who declined', async () => {
  const questions = [motion('Sell the boat?'), election('Captain', ['Pia', 'Quin']), choice('When?')]
  const meeting = { title: 'Summer', members: [ada, bo, cy, di] }
  const vote = await makeLongVote(club, { chair: ada, meeting, questions, terms: { holdDays: 7 } })
  await invite(vote.id)
  await vote.desk('elector', { member: di, entitled: false, reason: 'Di has not paid' })
  await vote.cast(ada, yes, [1, 0], random.below(3))
  await vote.cast(bo, yes, [1, 0], random.below(3))
  await vote.cast(cy, no, [0, 1], random.below(3))
  await vote.timeUp()
  await vote.reaches('counted')
  await vote.desk('passover', { item: 2, name: 'Pia', cause: 'declined', reason: 'Bo says so' })
  await vote.desk('announce', {})
  await vote.reaches('over')
  const mail = mailTo(await mails(), 'bo@')
  const { worded, page } = await assertOutletsAgree(vote.id, 'Summer', await readOut(vote))
  assertPrints('the mail of the result', mail, worded)
  assert.match(worded[0].warnings[0].detail, /\bDi\b/)
  for (const text of [mail, page, announced(vote.id)[0].text])
    assert.match(text, /Who could vote: Selected members.*Elected: Quin.*Pia declined\./s)
})

test('a meeting reads the same everywhere, with a winner who declined and a motion that was not announced', async () => {
  const id = await club.schedule(ada, { title: 'Autumn' })
  const [chair, ...others] = await Promise.all([ada, bo, cy, di].map((member) => club.join(id, member)))
  const give = async (command: object, by = chair) =>
    assert.equal(await ask(by, command), 'done', JSON.stringify(command))
  async function put(
    item: number,
    { draft }: { draft: { question: string; kind: string } },
    choices: unknown[],
  ) {
    await give({ type: 'goto', item })
    await give({
      type: 'newpoll',
      ...draft,
      item,
      minutes: 5,
      ...(draft.kind !== 'election' && { purpose: 'motion' }),
    })
    for (const [n, vote] of choices.entries())
      await give({ type: 'vote', question: draft.question, vote }, [chair, ...others][n])
    await chair.next('pollend', ({ data }) => data.question === draft.question)
  }
  await give({ type: 'item', kind: 'motion', title: 'Rents', text: 'A plot costs £44.' })
  await give({ type: 'item', kind: 'election', title: 'Auditor' })
  await give({ type: 'item', title: 'Outing' })
  await invite(id)
  await give({ type: 'open' })
  await give({ type: 'item', kind: 'motion', title: 'Bonfires', text: 'None in June.' })
  await put(1, motion('Rents', twoThirds), [yes, yes, yes, random.below(3)])
  await put(2, election('Auditor', ['Pia', 'Quin']), [[1, 0], [1, 0], [1, 0], oneOf(2)])
  await give({ type: 'accept', item: 2, name: 'Pia', accepts: false })
  await put(3, choice('Outing'), [0, 0, 2, 2])
  await give({ type: 'roll', user: di, entitled: false, reason: 'Di has not paid' })
  await put(4, motion('Bonfires'), [yes, yes, no])
  await give({ type: 'finish' })
  await until('it is listed', async () => (await decisionsOf(club)).some(({ meeting }) => meeting === id))
  const { worded, page, result } = await assertOutletsAgree(id, 'Autumn')
  assert.match(JSON.stringify(worded[3].warnings), /took the right to vote from Di/)
  assert.match(page, /two thirds were needed.*Elected: Pia, who declined.*May and July are tied/s)
  assert.match(result.questions[3].decision.remarks.join(), /announced/)
})

test('after an upgrade a published result stays, without words that nobody has previewed, and mail and webhook wait for the wording', async () => {
  const questions = [{ ...motion('Expulsion'), text: 'Zed is expelled.' }]
  const { id } = await decide(club, { chair: ada, questions }, [[ed, yes]])
  await until('the webhook is called', () => announced(id).length > 0, 20_000)
  const { result } = await club.ok('GET', `/meetings/${id}/published`)
  await mails()
  await club.plenum.kill()
  calls.length = 0
  await sql`insert into plenum.published_result (meeting_id, code) values (${id}, ${result.code})`
  await sql`update plenum.decision set worded = null`
  await sql`update plenum.minutes set is_listed = false`
  await sql`update plenum.webhook_event set due_at = now() where meeting_id = ${id} and type = 'result.announced'`
  await sql`
    update plenum.post set due_at = now(), details = '{"kind": "result", "results": []}'
    where meeting_id = ${id} and kind = 'result' and member_id = ${bo}`
  await sql.begin(async (tx) => {
    // The clock cannot list these minutes until the lock ends. A mail and a call that are due later show that the queues run.
    await tx`select from plenum.minutes where meeting_id = ${id} for no key update`
    await club.start(flags)
    assert.match(await get(`/result/${id}`), /Expulsion.*Carried.*Yes.*1/s)
    assert.equal((await club.ok('GET', '/decisions')).decisions[0].decision.outcome, 'Carried 1–0')
    const later = await makeLongVote(club, { chair: ada })
    await later.cast(cy, yes)
    const receipts = () => sql`select from plenum.post where meeting_id = ${later.id} and sent_at is not null`
    await until('later ones have gone', async () => calls.length > 0 && (await receipts()).count > 0, 20_000)
    assert.deepEqual(announced(id), [])
  })
  assert.match(mailTo(await mails(), 'bo@'), /Expulsion Resolved: Zed is expelled\. 1 for, 0 against/)
  await decisionsOf(club)
  await until('the webhook is called', () => announced(id).length > 0, 20_000)
  assert.match(announced(id)[0].text, /1 for, 0 against/)
  assert.equal(calls.filter(({ type }) => type === 'result.announced').length, 1)
  const page = await get(`/result/${id}`)
  assert.match(page, /Resolved.*1 for, 0 against/s)
  assert.doesNotMatch(page, /Zed/)
})
