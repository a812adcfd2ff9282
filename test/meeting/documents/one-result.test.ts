import assert from 'node:assert/strict'
import { after as afterAll, before, suite, test } from 'node:test'
import { openAssociation } from '../../support/association.ts'
import { decisionsOf, homeOf } from '../../support/decisions.ts'
import { isLong } from '../../support/long-form.ts'
import { openMailServer, trustingMail } from '../../support/mail-server.ts'
import { openAsClerk } from '../../support/officers.ts'
import { agendaOf, PlayedMeeting } from '../../support/played-meeting.ts'
import { connectProgram } from '../../support/program.ts'
import { Random, seed } from '../../support/random.ts'
import { memberNames } from '../../support/real-meeting.ts'
import { type Act, after, leftOpenIn, type Meeting, resolutionsOf } from '../../support/reference-meeting.ts'
import {
  actsOnRivals,
  allActs,
  amendment,
  first,
  lost,
  motion,
  motionWith,
  narrow,
  put,
  putWithoutQuorum,
  rivals,
  rivalsWith,
  second,
  stepsOf,
  voters,
  wide,
} from '../../support/short-meetings.ts'
import { until } from '../../support/until.ts'
import { verifyBoth } from '../../support/verifiers.ts'

// A sample of the short meetings of what-stands.test.ts. Each outlet has to give as resolved what the reference does.

const flags = ['-rate', '0']
const club = await openAssociation({ after: afterAll }, flags, trustingMail)
const smtp = await openMailServer({ after: afterAll })
await club.ok('PUT', '/association', { name: 'Club', language: 'en', zone: 'UTC', organiser: 'Sue' })
await club.ok('PUT', '/mail', smtp.settings)
const names = memberNames(voters)
const members = await club.addMembers(
  names.map((name, n) => ({ name, ...(n < 2 && { email: `${n}@example.org` }) })),
)
const ids = Object.fromEntries(names.map((name, n) => [name, members[n]]))
const program = await connectProgram(club, 'Website')

const pondWords = [
  'We dig a pond.',
  'We borrow 20,000.',
  'We stock it.',
  'We plant a tree.',
  'We dig two ponds.',
]
const pond = motionWith(pondWords, ['Pond', 'Loan', 'Fish', 'Tree', 'Two'])
const hut = rivalsWith(['We sell the hut.', 'We mend the hut.', 'We rebuild the hut.'])
const [asMoved, asAmended] = ['We charge 50 pounds.', 'We charge 45 pounds.']
const rent: Meeting = {
  votes: [],
  items: [
    { id: 1, parent: null, role: 'motion', title: asMoved, text: asMoved },
    { id: 2, parent: 1, role: 'amendment', title: 'Less', text: asAmended, state: 'unmoved' },
  ],
}
const twoThirds: Act = { type: 'terms', item: motion, majority: 'twoThirds' }
const declare = (item: number): Act => ({ type: 'declare', items: [item], isCarried: true })

type Script = {
  what: string
  start: Meeting
  acts: Act[]
  resolves?: string[]
  prints?: RegExp
  verifies?: RegExp
}

const knownScripts: Script[] = [
  {
    what: 'a motion fails after its clauses',
    start: pond,
    acts: [put([first], [8, 5]), put([second], narrow), put([motion], lost)],
    resolves: [],
    prints: /Clause agreed: We borrow.*Clause agreed: We stock.*Rejected: We dig/,
    verifies: /vote 1, .* resolves nothing: it is a clause of a motion that was not carried/,
  },
  {
    what: 'a chosen wording fails its final vote',
    start: hut,
    acts: [put(rivals, [8, 5, 0, 0]), put([2], [5, 8])],
    resolves: [],
    prints: /As moved: We sell.*Sell 8, Mend 5.*Rejected: We sell/,
    verifies: /vote 1, .* gives way (in part )?to vote 2/,
  },
  {
    what: 'a clause misses the two thirds of its motion',
    start: pond,
    acts: [twoThirds, put([first], narrow), put([second], wide), put([motion], wide)],
    resolves: ['We dig a pond. We stock it.'],
  },
  { what: 'four of thirteen lead a choice', start: hut, acts: [put(rivals, [4, 3, 3, 3])], resolves: [] },
  {
    what: 'a demanded count is cancelled',
    start: pond,
    acts: [declare(motion), { type: 'demand', item: motion }, { type: 'cancel', items: [motion] }],
    resolves: [],
  },
  {
    what: 'a motion of one line is amended',
    start: rent,
    acts: [put([2], wide), put([motion], wide)],
    resolves: [asAmended],
  },
  {
    what: 'the amendment of a motion of one line is annulled',
    start: { ...rent },
    acts: [put([2], wide), { type: 'annul', item: 2 }, put([2], lost), put([motion], wide)],
    resolves: [asMoved],
    prints: /^(?!.*As moved: We charge 45)/,
  },
  {
    what: 'a declared amendment fails its count',
    start: pond,
    acts: [declare(amendment), put([amendment], lost), put([first], lost), put([motion], wide)],
    resolves: ['We dig a pond. We stock it.'],
  },
  {
    what: 'a rejected motion is carried without a quorum',
    start: pond,
    acts: [put([amendment], wide), put([motion], lost), putWithoutQuorum([motion], [9, 3])],
    resolves: [],
  },
  {
    what: 'an amended motion is postponed',
    start: pond,
    acts: [twoThirds, put([amendment], narrow), put([first], lost), { type: 'postpone', item: motion }],
    resolves: [],
  },
]

const random = new Random(seed)

function randomScript(start: Meeting, choice: readonly Act[]): Script {
  const acts: Act[] = []
  let meeting = start
  while (acts.length < 4) {
    const act = random.pick(choice.filter((one) => after(meeting, one) !== undefined))
    acts.push(act)
    for (const step of stepsOf(meeting, act)) {
      const next = after(meeting, step)
      if (Array.isArray(next)) break
      meeting = next
    }
  }
  return { what: JSON.stringify(acts), start, acts }
}

const sample = Array.from({ length: isLong ? 32 : 4 }, (_, n) =>
  n % 4 === 3 ? randomScript(hut, actsOnRivals) : randomScript(motionWith(pondWords), allActs),
)
const scripts = [...knownScripts, ...sample]

/** Each title is a word of its own for the search. */
const titleOf = (n: number): string => `Meeting ${1001 + n}`

const plain = (text: string): string =>
  text.replaceAll(/<style.*?<\/style>|<[^>]*>/gs, ' ').replaceAll(/\s+/g, ' ')

/** The words after each "Resolved". Pages have the figures between the two. */
const resolvedIn = (text: string): string[] =>
  Array.from(plain(text).matchAll(/Resolved(?::|.*?(?= We )) ((?:We [\w, ]+\. ?)*)/g), ([, words]) =>
    words.trim(),
  )

const get = async (path: string): Promise<string> => {
  const { status, text } = await club.request('GET', path, { 'accept-language': 'en-GB' })
  assert.equal(status, 200, `${path}: ${text}`)
  return text
}

async function mailOfMinutes(meeting: number): Promise<string> {
  smtp.received.length = 0
  await club.ok('POST', `/meetings/${meeting}/invitations/mails`, {
    whom: { member: ids.Bo, isMinutes: true },
  })
  await until('the mail', () => smtp.received.length > 0, 30_000)
  return smtp.received[0].text
}

const printed = (entries): string =>
  entries.map(({ name = '', decision }) => `${name} ${decision.outcome}: ${decision.words}`).join('\n')

/** Finishes a meeting, whose minutes both verifiers have to accept, and reads what each outlet says of it. The `record` is the full minutes' items. */
async function outletsOf(
  meeting: PlayedMeeting,
  title: string,
  verifies?: RegExp,
): Promise<Record<string, string>> {
  const { id } = meeting
  const { short, text, vote } = await meeting.finish()
  if (verifies)
    for (const said of (await verifyBoth((await vote.minutes()).json)).texts) assert.match(said, verifies)
  const { result } = await club.ok('GET', `/meetings/${id}/published`)
  await club.ok('PUT', `/meetings/${id}/published`, { code: result.code })
  const own = (entries) => entries.filter((one) => one.meeting === id)
  const search = title.split(' ')[1]
  const [table, record] = text.split(' Agenda ')
  const extract = (await vote.minutes('minutes.extract.json?item=1')).json.extract.text
  return {
    'the short minutes': short,
    'the table of the full minutes': table,
    record,
    'the extract': extract,
    chooser: (await vote.minutes('minutes.choose')).text,
    'the mail': await mailOfMinutes(id),
    'the list': printed(own(await decisionsOf(club, { search }))),
    Home: await get(`${await homeOf(club, ids.Bo)}&search=${search}`),
    'the public page': await get(`/result/${id}`),
    'the API’s list': printed(own((await program.ok('GET', `/decisions?search=${search}`)).decisions)),
    'the API’s result': printed((await program.ok('GET', `/meetings/${id}`)).result.questions),
  }
}

suite('short meetings on a server that is restarted', () => {
  const meetings: PlayedMeeting[] = []

  async function restart(): Promise<void> {
    await club.plenum.kill()
    await club.start(flags)
    for (const meeting of meetings) await meeting.connect()
  }

  before(async () => {
    for (const [n, { start }] of scripts.entries())
      meetings.push(await PlayedMeeting.begin(club, ids, titleOf(n), start))
  })

  test('the desk, a phone and the big screen agree with the reference after each act, and after each restart', async () => {
    for (const acts of [(all: Act[]) => all.slice(0, 2), (all: Act[]) => all.slice(2)]) {
      for (const [n, script] of scripts.entries())
        await assert.doesNotReject(meetings[n].play(...acts(script.acts)), script.what)
      await restart()
    }
  })

  for (const [n, { what, start, resolves, prints }] of scripts.entries())
    test(`all outlets agree on what is resolved: ${what}`, async () => {
      const expected = resolutionsOf(meetings[n].expected).map(({ words }) => words.join(' '))
      if (resolves) assert.deepEqual(expected, resolves)
      const { record, chooser, ...outlets } = await outletsOf(meetings[n], titleOf(n), scripts[n].verifies)
      for (const [outlet, text] of Object.entries(outlets))
        assert.deepEqual(resolvedIn(text).toSorted(), expected.toSorted(), `${outlet}:\n${text}`)
      for (const [, words] of record.matchAll(/decided: (We [\w, ]+\.)/g))
        assert.ok(expected.join().includes(words), record)
      if (resolves && !scripts[n].acts.includes(twoThirds))
        assert.doesNotMatch(outlets['the short minutes'], /differs from what|Not announced/)
      if (prints) assert.match(plain(outlets['the short minutes']), prints)
      if (start === rent)
        for (const text of [record, chooser, ...Object.values(outlets)])
          assert.doesNotMatch(plain(text), /(?<!As moved: )We charge 50 pounds/)
    })

  test('the next meeting gets what was postponed, as it was left and on its terms', async () => {
    const id = await club.schedule(ids.Ada)
    const { desk } = await openAsClerk(club, id)
    const matters = (await club.ok('GET', `/meetings/${id}/open-items`)).map(({ matter }) => matter)
    await club.ok('POST', `/meetings/${id}/open-items`, { matters })
    const taken = () =>
      Object.values(agendaOf(desk)).filter(({ kind, draft }) => kind === 'motion' && draft !== undefined)
    await until('they are on its agenda', () => taken().length > 0)
    const meetingOf = (item): string => item.origin?.meeting ?? meetingOf(agendaOf(desk)[item.parent])
    assert.deepEqual(
      taken()
        .map((item) => `${meetingOf(item)}: ${item.text} ${item.draft?.majority ?? 'ordinary'}`)
        .toSorted(),
      meetings
        .flatMap(({ expected }, n) =>
          leftOpenIn(expected).map(({ text, majority }) => `${titleOf(n)}: ${text} ${majority}`),
        )
        .toSorted(),
    )
  })
})
