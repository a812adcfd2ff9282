import assert from 'node:assert/strict'
import { presets } from '../../src/meeting/assembly/presets.ts'
import { ask } from './assembly.ts'
import type { Association } from './association.ts'
import { LongVote } from './long-vote.ts'
import { until } from './until.ts'
import { verifyBoth } from './verifiers.ts'

export const roof = { kind: 'motion', title: 'Roof', text: 'The roof is mended for 40,000.' }

export const council = {
  ...{ kind: 'election', title: 'Council' },
  draft: {
    kind: 'election',
    question: 'Who sits on the council?',
    answers: ['Ann', 'Bo', 'Cy'],
    election: { method: 'limited', seats: 2 },
  },
}

type Options = {
  chair: number
  items?: object[]
  advance?: object
  rules?: object
  weights?: object[]
  meeting?: object
}

/** Prepares a meeting of French co-owners at its desk. `vote` is the way to its votes in advance. */
export async function prepareMeeting(
  club: Association,
  { chair, items = [roof, council], advance, rules, weights, meeting }: Options,
) {
  const id = await club.schedule(chair, meeting)
  const desk = await club.join(id, chair)
  const give = async (command) => assert.equal(await ask(desk, command), 'done', JSON.stringify(command))
  const preset = presets['fr-copro']
  await give({ type: 'rules', rules: { ...preset, advance: { ...preset.advance, ...advance }, ...rules } })
  if (weights) await give({ type: 'weights', weights })
  for (const item of items) await give({ type: 'item', ...item })
  const { path } = await club.ok('POST', `/meetings/${id}/pass`)
  return { id, desk, give, vote: new LongVote(club, id, path) }
}

/** Prints a member's form, and returns the version that it names. */
export async function printedVersion(vote: LongVote, member: number): Promise<string> {
  const { text } = await vote.club.request(
    'GET',
    `${(await vote.pathOf(member)).replace('/meeting/', '/join/')}/form`,
    {},
  )
  return /Version [^:]+: (?:<b>)?([0-9A-F]{6})/.exec(text)?.[1] ?? assert.fail('the form names no version')
}

/** Waits for the minutes of a finished meeting, which both verifiers have to accept. */
export async function signedMinutes(vote: LongVote) {
  await until(
    'the minutes',
    async () => (await vote.club.db.sql`select from plenum.minutes where meeting_id = ${vote.id}`).length > 0,
  )
  const { json: file } = await vote.minutes()
  const { status, texts } = await verifyBoth(file)
  assert.equal(status, 0, texts.join('\n'))
  return { file, text: (await vote.minutes('minutes.txt')).text.replace(/\s+/g, ' ') }
}
