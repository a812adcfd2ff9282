import assert from 'node:assert/strict'
import { after, before, suite, test } from 'node:test'
import type { Association } from '../support/association.ts'
import { voteFlags } from './running-votes.ts'
import { type DumpAge, dumpsOf, leftBy, upgrade, verifiedOutcomes } from './saved-votes.ts'
import { importList } from './settled.ts'
import { openReceiver, readStanding, readStatements, readVoters } from './statements.ts'
import { within } from './within.ts'

// Each release has approved and published the meetings of settled.ts, and make-dump.ts has saved what it said of them.
// Today's build has to say the same. This file has every difference that is allowed: if another appears, mend the program.

type Change = [before: string | RegExp, after: string]

const changed = (text: string, changes: readonly Change[]): string =>
  changes.reduce((result, [old, now]) => result.replaceAll(old, now), text)

/** It set an item's title beside the outcome of its motion. */
const openingList: Change = [/^ {2}Decisions +Result\n(?: {2}.*\n)+/gm, '']

/** What extracts and webhooks no longer tell outsiders. */
const withheld: Change[] = [
  ['recorded Cy Holm as the proxy of', 'recorded a proxy for'],
  [/(?<=^!! .*)(?:Ed Olsen|Fay Gill|Gus Ek)/gm, 'one member'],
  ['Not allowed to vote on this: Di Nash.', 'One member was not allowed to vote on this.'],
  [' “everybody” became “everybody except Di Nash”.', ''],
  [/ The reason given was: “[^”]*”\./g, ''],
  [/, for this reason: “[^”]*”/g, ''],
  [/Ada Berg gave this reason: “[^”]*”\. /g, ''],
  [/Notice from Olga: “[^”]*”/g, 'Olga gave a notice. Members can read it on the vote’s page.'],
]

/** 0.7.0 tells an amendment in words, and an extract labels the secretary's notes. */
function rephrased(outlet: string, expected) {
  const amendment: Change = [
    /(?<=^Amendment by \w+: ).*\[removed: (.*)\]\[added: (.*)\].*/gm,
    'Replace “$1” by “$2”.',
  ]
  const notes: Change = [/^ +(?=After this vote)/gm, 'Notes: ']
  if (outlet === 'extract') return changed(expected, [amendment, notes])
  return outlet === 'short' ? changed(expected, [amendment]) : expected
}

function expectedOf050({ short, extract, webhooks, ...others }) {
  return {
    ...others,
    short: changed(short, [openingList]),
    extract: changed(extract, withheld),
    webhooks: webhooks.map((call) => ({ ...call, text: changed(call.text, withheld) })),
  }
}

/**
 * 0.5.0 gave extracts, the public page and the text for chats another form. They keep that, and lose what it added to the
 * statements of 0.4.0. Minutes that nobody has approved may gain warnings, but their published result may not.
 */
function expectedOf040({ full, list, apiList, result, apiResult, webhooks }, reprinted, isApproved: boolean) {
  const remarks = reprinted.result.questions.flatMap(({ decision }, n): Change[] => {
    const added = decision.remarks.join(' ')
    const published = result.questions[n].remarks.join(' ')
    if (added === '') return []
    return published === ''
      ? [
          [` · ${added}`, ''],
          [added, ''],
        ]
      : [[added, published]]
  })
  const leads = reprinted.result.questions.flatMap(({ decision }) =>
    decision.warnings.map(({ lead }) => lead),
  )
  const inPublic: Change[] = [...remarks, [/\n⚠ .*/g, ''], ...leads.map((lead): Change => [lead, ''])]
  const inExtract: Change[] = [
    [/^!! .*\n/gm, ''],
    [/^( +After this vote.*\n)((?:.+\n)+)/gm, '$2$1'],
    ...withheld,
  ]
  const entries = (all) => (isApproved ? all.map((one) => ({ ...one, decision: { warnings: [] } })) : all)
  return {
    result,
    apiResult,
    list: entries(list),
    apiList: entries(apiList),
    page: changed(reprinted.page, inPublic),
    webhooks: webhooks.map((call, n) => ({ ...call, text: changed(reprinted.webhooks[n].text, inPublic) })),
    ...(isApproved && { short: full, full, extract: changed(reprinted.extract, inExtract) }),
  }
}

const linesOf = (page: string): string[] =>
  page
    .split('\n')
    .map((line) => line.trim())
    .filter(Boolean)

const [of040, reprinted, of050] = ['settled-111', 'settled-111-via-136', 'settled-136'].map(leftBy)
const expect040 = ({ title, isApproved }) =>
  expectedOf040(of040.statements[title], reprinted.statements[title], isApproved)
const expect050 = ({ title }) => expectedOf050(of050.statements[title])

/** By the names of dumps. Any other dump has to say what its release said, apart from what is `rephrased`. */
const expectations = {
  'settled-111': expect040,
  'settled-111-via-136': expect040,
  'settled-136': expect050,
}

export function testSettledDumps(age: DumpAge): void {
  for (const name of dumpsOf('settled', age)) testDump(name)
}

function testDump(name: string): void {
  suite(`an upgrade of ${name}`, () => {
    const left = leftBy(name)
    const ends: (() => unknown)[] = []
    let club: Association
    let statements

    before(async () => {
      const { calls, flags, close } = await openReceiver()
      ends.push(close)
      club = await upgrade({ after: (end) => ends.push(end) }, name, [...voteFlags, ...flags])
      await importList(club)
      statements = await readStatements(club, left, calls)
    })
    after(() => Promise.all(ends.map((end) => end())))

    test('the unchanged list leaves the voters as they were', async () => {
      assert.deepEqual(await readVoters(club), left.voters)
    })

    if (left.standing)
      test('the offices and the club rules stay', async () => {
        assert.deepEqual(within(await readStanding(club), left.standing), left.standing)
      })

    test('both verifiers accept the minutes, and only the edited ones are plenum-minutes-7 or 8', async () => {
      for (const { id, key, title } of left.meetings) {
        const { text } = await club.request('GET', `/meeting/${id}/${key}/minutes.json`, {})
        await verifiedOutcomes(text)
        assert.equal(JSON.parse(text).format === 'plenum-minutes-7', title === 'Harbour', title)
        assert.equal(JSON.parse(text).format === 'plenum-minutes-8', title === 'Stores', title)
      }
    })

    for (const meeting of left.meetings)
      for (const [outlet, expected] of Object.entries(
        expectations[name]?.(meeting) ?? left.statements[meeting.title],
      ))
        test(`“${meeting.title}” keeps its statements: ${outlet}`, () => {
          const now = statements[meeting.title][outlet]
          if (outlet === 'page') assert.deepEqual(linesOf(now), linesOf(expected))
          else assert.deepEqual(within(now, expected), rephrased(outlet, expected))
        })
  })
}
