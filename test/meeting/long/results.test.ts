import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { longPresets } from '../../../src/meeting/long/presets.ts'
import { moreThanHalf } from '../../../src/meeting/voting/needed.ts'
import { reasonsOf } from '../../../src/page/client/ballot/verdict.ts'
import { lastMinute, lastMoment } from '../../../src/secretariat/last-moment.ts'
import { openAssociation } from '../../support/association.ts'
import { decisionsOf } from '../../support/decisions.ts'
import { election, inHours, type LongVote, makeLongVote, motion } from '../../support/long-vote.ts'
import { openMailServer, trustingMail } from '../../support/mail-server.ts'
import { until } from '../../support/until.ts'
import { verifyBoth } from '../../support/verifiers.ts'

const club = await openAssociation({ after }, [], trustingMail)
const smtp = await openMailServer({ after })
await club.ok('PUT', '/association', { name: 'Rowing Club', language: 'en', zone: 'UTC' })
await club.ok('PUT', '/mail', smtp.settings)
const members = await club.addMembers([
  { name: 'Ada', email: 'ada@example.org' },
  ...['Bo', 'Cy', 'Di', 'Ed', 'Fay', 'Gus'].map((name) => ({ name })),
])
const [ada, bo] = members
const [yes, no] = [0, 1]
const make = (options: object): Promise<LongVote> => makeLongVote(club, { chair: ada, ...options })
const choice = (question: string, answers: string[]) => motion(question, { kind: 'choice', answers })
const tieTo = (tie: string) => ({ majority: { ...moreThanHalf, tie } })
const minutesOf = async (vote: LongVote): Promise<string> =>
  (await vote.minutes('minutes.txt')).text.replaceAll(/\s+/g, ' ')
const printed = async ({ id }: LongVote, form: string): Promise<string> =>
  (await club.call('GET', `/meetings/${id}/invitations/print?form=${form}&member=${ada}`)).text

async function nextMail(subject: string): Promise<string> {
  const find = (): number => smtp.received.findIndex((mail) => mail.subject.startsWith(subject))
  await until(`the mail "${subject}" has come`, () => find() >= 0, 30_000)
  return smtp.received
    .splice(0, find() + 1)
    .at(-1)!
    .text.replaceAll(/\s+/g, ' ')
}

async function invite({ id }: LongVote): Promise<string> {
  await club.ok('POST', `/meetings/${id}/invitations/mails`, { whom: 'toInvite' })
  return await nextMail('Vote by')
}

/** Ends the vote, and fails unless the page, the mail and the minutes give these reasons for its questions. */
async function assertReasons(vote: LongVote, expected: RegExp[]) {
  const { questions, results } = await vote.end()
  const [mail, minutes] = [await nextMail('Result'), await minutesOf(vote)]
  assert.equal(results!.length, expected.length)
  for (const [n, result] of results!.entries()) {
    const onPage = reasonsOf({ ...questions[n], ...result }, true).join(' ')
    assert.match(onPage, expected[n])
    assert.ok(minutes.includes(onPage), `${onPage}\n${minutes}`)
    // A mail names the majority, and only an unusual one.
    const inMail = onPage.replace(/It needed [^.]*\. ?/, '')
    assert.ok(mail.includes(inMail), `${inMail}\n${mail}`)
  }
  const { status, texts } = await verifyBoth((await vote.minutes()).json)
  assert.equal(status, 0, texts.join('\n'))
  return { mail, minutes, results }
}

test('the page, the mail and the minutes say what was needed, and name a missed quorum, a tie and a lot', async () => {
  const cases: [question: object, choices: unknown[], reason: RegExp][] = [
    [motion('Of all?'), [yes, yes, yes, no], /^It needed 4 of the 7 entitled to vote\.$/],
    [motion('Few?'), [yes, yes], /^Too few voted: 2, and the quorum was 3\.$/],
    [
      motion('Level?', tieTo('fails')),
      [yes, yes, no, no],
      /3 of the 4 yes and no votes\. A tie does not carry/,
    ],
    [motion('Silent chair?', tieTo('chair')), [yes, yes, no, no], /^No casting vote or lot decided the tie/],
    [motion('Lot?', tieTo('lot')), [yes, yes, no, no], /^Plenum drew lots to break the tie\.$/],
    [choice('When?', ['May', 'June', 'July']), [0, 0, 2, 2], /^May and July are tied/],
    [
      election('Two', ['Pia', 'Quin', 'Rae'], 'limited', 2),
      [
        [1, 1, 0],
        [1, 1, 0],
        [1, 0, 1],
        [1, 0, 1],
      ],
      /^Quin and Rae are tied.* One seat is empty\.$/,
    ],
    [
      election('Ranked', ['Sam', 'Tia'], 'schulze'),
      [
        [1, 2],
        [1, 2],
        [2, 1],
        [2, 1],
      ],
      /^By lot: (Sam|Tia) is elected\.$/,
    ],
    [
      election('Alone', ['Uma'], 'each'),
      [[1], [-1], [-1]],
      /^Too few votes to be elected \(2 needed\): Uma\./,
    ],
  ]
  const terms = { ...longPresets.board.terms, turnout: { persons: 3 } }
  const vote = await make({ terms, questions: cases.map(([question]) => question) })
  for (const n of [0, 1, 2, 3])
    await vote.cast(members[n + 1], ...cases.map(([, choices]) => choices[n] ?? null))
  const { mail, minutes } = await assertReasons(
    vote,
    cases.map(([, , reason]) => reason),
  )
  assert.match(mail, /Few\? Not decided 2 for, 0 against Needed: [^.]*\. Too few/)
  assert.match(mail, /Of all\? Rejected 3 for, 1 against Needed: more than half of all members/)
  assert.match(minutes, /Not decided: 2 for, 0 against\. Too few/)
})

test('seats without a candidate stay empty, and an office for which nobody stood is named', async () => {
  const nominees = ['Kai', 'Liv', 'Max'].map((name) => ({ member: null, name }))
  const questions = [
    { ...election('Board', undefined, 'limited', 5), nominees },
    { ...election('Treasurer', undefined, 'limited', 2), nominees: [] },
    ...['each', 'scottish', 'meek', 'schulze'].map((method) => election(method, ['Pia', 'Rae'], method, 3)),
    election('Unwanted', ['Pia', 'Re-open'], 'scottish', 3, {
      election: { method: 'scottish', seats: 3, reopen: true },
    }),
  ]
  const vote = await make({ questions, phase: 'waiting', plan: { nominationsUntil: `${inHours(12)}:00Z` } })
  await vote.begin()
  await vote.cast(bo, [1, 1, 1], null, [1, 1], [1, 2], [1, 2], [1, 2], [0, 1])
  const { mail, minutes } = await assertReasons(vote, [
    /^Only 3 stood for the 5 seats\. 2 seats are empty\.$/,
    ...Array.from({ length: 4 }, () => /^Only 2 stood for the 3 seats\. One seat is empty\.$/),
    /3 seats are empty\. The nominations are re-opened\.$/,
  ])
  assert.match(mail, /Treasurer Nobody is elected Nobody stood for election[^.]*\. 2 seats are empty\. each/)
  assert.match(minutes, /Treasurer Nobody stood for election[^.]*\. 2 seats are empty/)
  assert.deepEqual((await vote.as(bo, 'json')).json.vacancies, [
    { item: 2, label: '2', title: 'Treasurer', seats: 2 },
  ])
})

test('a candidate who has withdrawn is named as such, and not as short of votes', async () => {
  const vote = await make({ questions: [election('Board', ['Pia', 'Rae'], 'limited', 2)] })
  await vote.cast(bo, [1, 1])
  await vote.desk('withdrawal', { item: 1, answer: 0, reason: 'Moved away' })
  await assertReasons(vote, [/^Withdrawn, and passed over in the count: Pia\..* One seat is empty\.$/])
})

test('under a preset that asks for the consent of all, the most votes elect and choose nothing', async () => {
  const questions = [election('Manager', ['Pia', 'Rae']), choice('When?', ['May', 'June'])]
  const vote = await make({ terms: longPresets['de-weg'].terms, questions })
  await vote.cast(bo, [1, 0], 0)
  await assertReasons(vote, [/^Too few votes to be elected \(7 needed\)/, /^It needed 7 of the 7/])
})

test('a choice takes 30 answers, and an election 30 seats', async () => {
  const days = Array.from({ length: 30 }, (_, n) => `Day ${n + 1}`)
  const vote = await make({ questions: [choice('When?', days)], phase: 'waiting' })
  const { plan } = await vote.desk()
  for (const question of [choice('When?', [...days, 'Never']), election('Board', ['Pia'], 'limited', 31)])
    assert.equal((await vote.at(vote.officers, 'plan', { ...plan, questions: [question] })).status, 422)
  await vote.begin()
  await vote.cast(bo, 29)
  assert.match((await assertReasons(vote, [/^$/])).mail, /Chosen: Day 30/)
})

test('a ballot leaves a tie to the chair only if a chair can decide it', async () => {
  const tieIn = async (options: object, more = {}): Promise<string> => {
    const vote = await make({ questions: [motion('Buy?', { ...tieTo('chair'), ...more })], ...options })
    return (await vote.as(bo, 'json')).json.questions[0].majority.tie
  }
  assert.equal(await tieIn({}), 'chair')
  assert.equal(await tieIn({}, { barred: [ada] }), 'fails')
  assert.equal(await tieIn({ meeting: { chairs: [ada, bo] } }), 'fails')
  assert.equal(await tieIn({ terms: { names: 'totals' } }), 'fails')
  assert.equal(
    await tieIn({ terms: { names: 'secret' }, plan: { keys: { holders: 'server' } }, phase: 'waiting' }),
    'fails',
  )
})

test("a vote that can end early says so in its mail, letter and form, and a board's does not end early", async () => {
  for (const preset of ['board', 'de-club'] as const) {
    const vote = await make({ terms: longPresets[preset].terms })
    const texts = [await invite(vote), await printed(vote, 'letters&withForm=true')]
    assert.deepEqual(
      texts.map((text) => text.split('The vote ends early').length - 1),
      preset === 'board' ? [0, 0] : [1, 2],
    )
  }
})

test('an end at midnight names the day before in mails, on paper, in an incident and in the minutes', async () => {
  const day = (n: number): string => inHours(24 * n).slice(0, 10)
  const lastOf = (n: number): string =>
    `\\b${new Date(day(n)).toLocaleDateString('en-GB', { dateStyle: 'long', timeZone: 'UTC' })}(,| at) 23:59`
  const vote = await make({ meeting: { zone: 'Etc/GMT+12', when: inHours(-12), until: `${day(5)}T00:00` } })
  const texts = [await invite(vote), await printed(vote, 'letters'), await printed(vote, 'cards')]
  await vote.cast(ada, yes)
  for (const text of [...texts, await nextMail('Your vote')]) assert.match(text, new RegExp(lastOf(4)))
  await vote.desk('extension', { until: `${day(8)}T12:00:00Z` })
  assert.match(await nextMail('The vote has been extended'), new RegExp(lastOf(7)))
  assert.match(
    await minutesOf(vote),
    new RegExp(`until ${lastOf(7)}.*the deadline from ${lastOf(4)} to ${lastOf(7)}`),
  )
  assert.equal(lastMoment('2027-01-16T00:00:00.000Z', 'Europe/Berlin'), '2027-01-16T00:00:00.000Z')
  assert.equal(lastMinute('2027-01-01T00:00'), '2026-12-31T23:59')
})

test('where a program makes No the yes, the form, the receipt and every result say so', async () => {
  const terms = { answers: ['No', 'Yes', 'Abstain'], roles: ['yes', 'no', 'abstain'] }
  const vote = await make({ questions: [motion('Sell the boat?', terms)] })
  await invite(vote)
  const label = /No \(counts as yes\)/
  assert.match(await printed(vote, 'letters&withForm=true'), label)
  for (const [n, member] of members.slice(0, 6).entries()) await vote.cast(member, n < 5 ? 0 : 1)
  await until('the receipt has come', () => smtp.received.some(({ text }) => label.test(text)), 30_000)
  const sentence = /The answer “No” was counted as yes\. The answer “Yes” was counted as no\./
  const { minutes } = await assertReasons(vote, [sentence])
  assert.match(minutes, /No\W+5\W+Yes\W+1/)
  assert.match(JSON.stringify(await decisionsOf(club)), sentence)
  assert.match(
    JSON.stringify(await club.ok('GET', `/meetings/${vote.id}/published`)),
    /“No” was counted as yes/,
  )
  assert.match((await vote.minutes('minutes.questions.csv')).text, sentence)
  assert.match((await vote.minutes('record')).text, label)
})
