import assert from 'node:assert/strict'
import { test } from 'node:test'
import { commit } from '../last/release.ts'
import { type Answers, differencesOf } from './answers.ts'
import { answersFrom } from './compare.ts'
import { describeMeeting, judge } from './judge.ts'
import { readRecord, recordedScripts } from './recording.ts'
import { lastRelease, releases, today } from './releases.ts'

test('seeded meetings get the answers of the last release, but for the named rules', async () => {
  assert.equal(lastRelease.commit, commit, 'add the last release to releases.ts')
  const was = await readRecord(recordedScripts)
  const now = await answersFrom(today, recordedScripts)
  const failures = recordedScripts.flatMap((script, place) => {
    const findings = judge(script, { was: was[place], now: now[place] }, lastRelease.rules)
    return findings.every(({ rule }) => rule) ? [] : describeMeeting(script, was[place], findings)
  })
  assert.ok(failures.length === 0, failures.join('\n\n'))
})

test('the record is refused if a script has changed', async () => {
  const [first] = recordedScripts
  await assert.rejects(
    readRecord(recordedScripts.with(0, { ...first, steps: first.steps.slice(1) })),
    /--record/,
  )
})

test('an added field is no difference, unlike a lost field, an added code or entry, or another order', () => {
  const roof = { verdict: 'carried', warnings: [] }
  const placesIn = (now: Answers): string[] =>
    differencesOf({ roof, loan: {} }, now).map(({ entry, field }) => `${entry}.${field}`)
  assert.deepEqual(placesIn({ roof: { ...roof, name: 'Roof' }, loan: {} }), [])
  assert.deepEqual(placesIn({ roof: { warnings: [] }, loan: {} }), ['roof.verdict'])
  assert.deepEqual(placesIn({ roof: { ...roof, warnings: ['late'] }, loan: {} }), ['roof.warnings'])
  assert.deepEqual(placesIn({ roof, loan: {}, pond: {} }), ['pond.'])
  assert.deepEqual(placesIn({ loan: {}, roof }), ['minutes.order'])
})

test('no rule allows a new refusal, a turned verdict or another tally without its cause', async () => {
  const faults = [
    ({ replies }) => replies?.[0] === 'done' && { replies: ['advanceOther'] },
    ({ verdict }) => verdict === 'carried' && { verdict: 'rejected' },
    ({ verdict }) => verdict === 'rejected' && { verdict: 'carried' },
    ({ pollend }) => pollend?.tally && { pollend: { ...pollend, tally: [9, 9, 9] } },
  ]
  const recorded = await readRecord(recordedScripts)
  for (const fault of faults) {
    const findings = recorded.flatMap((was, place) =>
      Object.entries(was).flatMap(([entry, answer]) => {
        const now = { ...was, [entry]: { ...answer, ...fault(answer) } }
        return judge(recordedScripts[place], { was, now }, releases[0].rules)
      }),
    )
    assert.ok(findings.length > 10)
    assert.deepEqual(
      findings.filter(({ rule }) => rule),
      [],
    )
  }
})
