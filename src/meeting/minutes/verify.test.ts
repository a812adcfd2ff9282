import assert from 'node:assert/strict'
import { test } from 'node:test'
import { publish } from '../../../test/support/ballots.ts'
import { casesOf } from '../../../test/support/long-form.ts'
import { edit, minutesFile, minutesOf } from '../../../test/support/minutes-sample.ts'
import { Random } from '../../../test/support/random.ts'
import { makeBallotKeys } from '../ballot/sign.ts'
import { digestText } from '../ballot/texts.ts'
import { countMarks } from '../election/marks.ts'
import { electionOutcome } from '../election/outcome.ts'
import { verifyCommand } from '../verify.ts'
import { sha256 } from './sign.ts'

type Second = { checkMinutes: (text: string, digest?: string) => { status: number; lines: string[] } }
/** The script is imported at run time, uncompiled, exactly as it is released. */
const second = new URL('../../../release/verify-minutes.mjs', import.meta.url).href
const { checkMinutes } = (await import(second)) as Second
const minutes = minutesOf(publish(await makeBallotKeys(), [0, 1, 2, null, 0]))
const file = minutesFile(minutes)
const good = JSON.stringify(file)

const verify = (text: string, ...args: string[]) =>
  verifyCommand.run(verifyCommand.parse(['minutes.json', ...args]), {
    read: () => Buffer.from(text),
  })

const edits = casesOf(300)

test(`both verifiers detect each of ${edits} edits, whatever was edited`, async () => {
  assert.deepEqual([(await verify(good)).text.match(/^(?!ok ).*/gm), checkMinutes(good).status], [null, 0])
  for (let seed = 0; seed < edits; seed++) {
    const random = new Random(seed)
    const { file: edited, how } = edit(file, (of) => random.pick(of))
    const text = JSON.stringify(edited)
    assert.ok((await verify(text)).status > 0, `${seed}: ${how} was not found`)
    assert.ok(checkMinutes(text).status > 0, `${seed}: ${how} was not found by the second one`)
  }
})

test('re-signed minutes fail if their numbers are wrong, and do not match the digest kept from the original', async () => {
  const [first] = minutes.facts.polls
  assert.ok(first?.decision?.outcome)
  const outcome = { ...first.decision.outcome, carried: !first.decision.outcome.carried }
  const polls = [{ ...first, decision: { ...first.decision, outcome } }]
  const forged = JSON.stringify(minutesFile(minutesOf(null, { polls })))
  const digest = digestText(sha256(minutes.text ?? ''))
  assert.match(
    (await verify(forged)).text,
    /^ok {4}Signed by key [\s\S]*^WRONG "Accept the accounts\?": the result is not/m,
  )
  assert.match(checkMinutes(forged).lines.join(), /the result is not that of the rule/)
  assert.match((await verify(forged, '--digest', digest)).text, /^WRONG These are not the minutes/m)
  assert.match((await verify(good, '--digest', digest)).text, /is the digest of these minutes$/)
  assert.deepEqual([checkMinutes(good, digest).status, checkMinutes(forged, digest).status], [0, 1])
})

test('both verifiers count an election by its marks', async () => {
  const [first] = minutes.facts.polls
  assert.ok(first?.decision)
  const election = { method: 'approval', seats: 1 } as const
  const terms = { ...first.decision, kind: 'election', roles: null, majority: null, election } as const
  const marks = [[1, 0] as const, [1, 1] as const, [0, 0] as const].map((one) => [...one])
  const outcome = electionOutcome({ ...terms, electors: { size: 5 } }, election, countMarks(2, marks))
  const votes = marks.map((answer, n) => ({ name: `Member ${n}`, answer, by: null }))
  const poll = {
    ...first,
    answers: ['Ada', 'Ben'],
    tally: outcome.tally,
    votes,
    decision: { ...terms, outcome },
  }
  const elected = JSON.stringify(minutesFile(minutesOf(null, { polls: [poll] })))
  assert.deepEqual([(await verify(elected)).status, checkMinutes(elected).lines.length], [0, 2])
  const wrong = JSON.stringify(minutesFile(minutesOf(null, { polls: [{ ...poll, tally: [1, 2] }] })))
  assert.deepEqual([(await verify(wrong)).status, checkMinutes(wrong).status], [1, 1])
})
