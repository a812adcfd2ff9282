import assert from 'node:assert/strict'
import { test } from 'node:test'
import { ask, houseRules } from '../../support/assembly.ts'
import { Electorate, makeElection } from '../../support/election.ts'
import { election, inHours, makeLongVote, motion } from '../../support/long-vote.ts'
import { openMailingClub } from '../../support/mailing-club.ts'

const { club, members, mails } = await openMailingClub()
const [ada, bo] = members
const [pat, una] = await club.addMembers([{ name: 'Pat <i>', number: '41' }, { name: 'Una' }])
const offices = [
  election('Chair', ['Pia', 'Quin']),
  election('Crew', ['Rae, Jo', 'Sam', 'Tia'], 'schulze', 2),
]
const byPost = { names: 'secret', byPost: true } as const
const keys = { holders: 'server' }

const pathOf = ({ id }) => `/meetings/${id}/invitations`
const print = async (vote, query: string): Promise<string> =>
  (await club.call('GET', `${pathOf(vote)}/print?form=letters&${query}`)).text
const mailOf = (vote) => club.ok('GET', `${pathOf(vote)}/preview/mail?member=${bo}`)
const lettersDue = async (vote) => (await club.ok('GET', pathOf(vote))).counts.toPrint
const ballotsIn = (page: string) => page.match(/<article class="ballot">.*?<\/article>/gs) ?? []
const wordsOf = (page: string): string =>
  page
    .replace(/<style>.*<\/style>|<script>.*<\/script>/gs, '')
    .replace(/<\/?(?:b|bdi)>/g, '')
    .replace(/<.*?>/gs, ' ')
    .replace(/&#(\d+);/g, (_, code) => String.fromCharCode(code))
    .replace(/\s+/g, ' ')
    .trim()

/** A real opening comes at its time, and so changes nothing that the invitation has said. */
async function open(vote): Promise<void> {
  await vote.begin()
  await club.db
    .sql`update plenum.notice set told = plenum.notice_of(meeting_id) where meeting_id = ${vote.id}`
}

test('the address is asked for once, before the first letters that need it, and programs print without it', async () => {
  const vote = await makeLongVote(club, { chair: ada })
  const isAsked = async (one) =>
    (await club.call('GET', `${pathOf(one)}/letters?member=${pat}`)).text.includes(
      'Where should members send',
    )
  const secret = (await makeElection(club, { chair: ada })).vote
  const overridden = await makeLongVote(club, { chair: ada, rules: { ...houseRules, formsTo: 'The agent' } })
  assert.deepEqual([await isAsked(vote), await lettersDue(vote)], [true, 2])
  for (const other of [secret, overridden, { id: await club.schedule(ada) }])
    assert.equal(await isAsked(other), false)
  assert.match(wordsOf(await print(vote, `member=${pat}`)), /do not say where to send.*send it to Rowers\./)

  assert.equal((await club.call('PUT', '/postal-address', { postalAddress: 'x'.repeat(201) })).status, 400)
  await club.ok('PUT', '/postal-address', { postalAddress: '1 Weir <Road>,\nHenley' })
  await club.ok('PUT', '/association', { name: 'Rowers', language: 'en', zone: 'UTC' })
  assert.equal(await isAsked(vote), false)
  const address = 'Rowers, 1 Weir <Road>, Henley'
  assert.match(
    wordsOf(await print(vote, `member=${pat}`)),
    new RegExp(
      `${address} Pat.*reach us by.*send it to ${address}\\..*who voted how.*Enclosed: voting form.*Send it to: ${address}`,
    ),
  )
  assert.match(wordsOf(await print(overridden, `member=${pat}`)), /Henley Pat.*Send it to: The agent/)
})

test('the mail and the letter of an election say that it is one, and who stands', async () => {
  const vote = await makeLongVote(club, { chair: ada, questions: offices })
  await vote.desk('withdrawal', { item: 1, answer: 1, stands: false, reason: 'Ill' })
  const { subject, text } = await mailOf(vote)
  const letter = wordsOf(await print(vote, `member=${pat}`))
  assert.match(subject, /^Vote by \d+ \w+ in the election: /)
  for (const words of [text, letter])
    assert.match(
      words,
      /in this election:.*one seat\. Candidate: Pia\. Quin has withdrawn.*2 seats\. Candidates: Rae, Jo; Sam; Tia\..*\d:\d\d/s,
    )
  assert.match(letter, /Invitation to an election.*Voting form.*Quin \(withdrawn\)/)
  assert.doesNotMatch(letter, /Voting opens/)
})

test('a letter names the papers as enclosed only if the organiser is told to enclose them', async () => {
  const id = await club.schedule(ada)
  await club.ok('POST', `/meetings/${id}/papers?name=Accounts`, Buffer.from('%PDF-'))
  const enclosing = wordsOf(await print({ id }, `member=${pat}&withPapers=true`))
  assert.match(enclosing, /once for each letter: Accounts\..*Dear Pat.*Enclosed: Accounts/)
  const other = wordsOf(await print({ id }, `member=${pat}`))
  assert.match(other, /The code also leads to the papers: Accounts/)
  assert.doesNotMatch(other, /nclosed/)
})

test('a secret vote without the post says so to the organiser and to the member, and its receipt claims no choice', async () => {
  const people = await makeElection(club, { chair: ada })
  const page = await print(people.vote, `member=${pat}`)
  assert.match(wordsOf(page), /Nobody can vote on paper.*Dear Pat.*If you have no phone or computer/)
  assert.deepEqual(ballotsIn(page), [])
  await mails()
  await people.cast(bo, 0)
  const receipt = await mails()
  assert.match(receipt, /tracking code.*If you did not send this vote/)
  assert.doesNotMatch(receipt, /not how you voted/)
})

test('postal ballot papers are alike for everybody, whenever they are printed', async () => {
  const questions = [...offices, election('Auditor', ['Val'], 'each'), motion('Buy a boat?')]
  const rules = { ...houseRules, castingVoteOnly: true, formsTo: 'agent@example.org' }
  const vote = await makeLongVote(club, {
    chair: ada,
    questions,
    rules,
    terms: byPost,
    plan: { keys },
    phase: 'waiting',
  })
  const early = await print(vote, 'group=toPrint')
  const [paper, ...others] = ballotsIn(early)
  assert.deepEqual(others, [paper])
  assert.equal(
    wordsOf(paper).replace(/\w{6}$/, 'N'),
    'Rowers Ballot paper 1. Chair Mark one name. Pia Quin ' +
      '2. Crew 2 seats. Number the names: 1 for your first choice. You may leave names out. Rae, Jo Sam Tia ' +
      '3. Auditor Answer for each name. Val For Against Abstain ' +
      '4. Buy a boat? Mark one answer. Yes No Abstain Circular resolution · Version N',
  )
  assert.match(
    wordsOf(early),
    /one side only.*small unmarked envelope.*Dear Pat.*reach us by.*Send it to Rowers, 1 Weir.*those who count may be able to tell how you voted.*If you do both, the online vote counts.*Pat <i>, No\. 41 · Circular/,
  )
  assert.doesNotMatch(/class="slip".*?<\/article>/s.exec(early)![0], /class="code"|<svg/)

  await open(vote)
  assert.equal(await lettersDue(vote), 0)
  await vote.desk('withdrawal', { item: 1, answer: 0, stands: false, reason: 'Ill' })
  await vote.desk('extension', { until: `${inHours(300)}:00Z` })
  await new Electorate(vote).cast(una, [0, 1])
  assert.match((await mailOf(vote)).text, /To vote by post, ask/)
  const late = await print(vote, `member=${bo}`)
  assert.deepEqual(ballotsIn(late), [paper])
  assert.match(wordsOf(late), /Pia has withdrawn.*stays on the ballot paper/)
  const chairs = await print(vote, `member=${ada}`)
  assert.match(wordsOf(chairs), /you have nothing to answer/)
  assert.doesNotMatch(chairs, /class="(?:ballot|slip)"/)
})

test('ballot papers follow in a second letter if the opening fixes the names, or draws their order', async () => {
  const make = (options) => makeLongVote(club, { chair: ada, terms: byPost, phase: 'waiting', ...options })
  const nominated = await make({
    questions: [{ ...election('Chair', []), nominees: [] }],
    plan: { keys, nominationsUntil: `${inHours(12)}:00Z` },
  })
  await nominated.stand(bo)
  const rules = { ...houseRules, elections: { method: 'limited', order: 'drawn' } }
  const drawn = await make({ questions: offices, rules, plan: { keys } })
  assert.match(wordsOf(await print(nominated, `member=${pat}`)), /nominate somebody, write to Rowers, 1 Weir/)
  await print(drawn, `member=${pat}`)
  for (const vote of [nominated, drawn]) {
    const first = await print(vote, 'group=toPrint')
    assert.match(wordsOf(first), /no ballot yet.*Dear Una.*then get another letter/)
    assert.deepEqual([ballotsIn(first), await lettersDue(vote)], [[], 0])
    await open(vote)
    assert.equal(await lettersDue(vote), 2)
    const papers = ballotsIn(await print(vote, 'group=toPrint'))
    const online = (await vote.as(pat, 'json')).json.questions.flatMap(({ answers }) => answers)
    assert.deepEqual(papers[0].match(/(?<=<bdi>).*?(?=<)/g), online)
    assert.deepEqual([papers.length, await lettersDue(vote)], [2, 0])
  }
})

test('the mail and the letter for a meeting name who stands so far', async () => {
  const meeting = { id: await club.schedule(ada) }
  const desk = await club.join(meeting.id, ada)
  for (const command of [
    { type: 'item', kind: 'election', title: 'Treasurer' },
    ...[bo, pat].map((user) => ({ type: 'stand', item: 1, user })),
  ])
    assert.equal(await ask(desk, command), 'done')
  const standing = /Treasurer.*Standing so far: Bo and Pat <i>\./s
  assert.match(JSON.stringify(await mailOf(meeting)), standing)
  assert.match(wordsOf(await print(meeting, `member=${una}`)), standing)
})

test('the mail and the letter name a motion’s mover and seconder, and the link’s page has its words', async () => {
  const meeting = { id: await club.schedule(ada) }
  const desk = await club.join(meeting.id, ada)
  const motion = { kind: 'motion', title: 'Rent', text: 'The rent is 50.', mover: 'Bo', seconder: 'Ada' }
  assert.equal(await ask(desk, { type: 'item', ...motion }), 'done')
  const moved = /The rent is 50\..*Moved by Bo\. Seconded by Ada\./s
  assert.match(JSON.stringify(await mailOf(meeting)), moved)
  assert.match(wordsOf(await print(meeting, `member=${una}`)), moved)
  const page = await club.request('GET', `/join/${meeting.id}/${(await club.keys(meeting.id)).get(ada)}`, {})
  assert.match(page.text, /1\. Rent.*The rent is 50\./s)
})
