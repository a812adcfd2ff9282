import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { createAssociation, createDatabase } from '../support/database.ts'
import type { TestUser } from '../support/database.ts'
import { always } from '../support/concurrently.ts'
import { factsAsJson } from '../support/facts-as-json.ts'
import { isLong } from '../support/long-form.ts'
import type { Model } from '../support/model.ts'
import { runScripts } from '../support/member-scripts.ts'
import type { ScriptStep } from '../support/member-scripts.ts'
import { startPlenum } from '../support/server.ts'
import { ModelRunner } from '../support/model-runner.ts'
import type { Setting, World } from '../support/model-runner.ts'
import { describe, joinStep, resolve, steps } from '../support/steps.ts'
import { Difference } from '../support/frame-oracle.ts'
import { fc } from '../support/fast-check.ts'

// Many steps in few meetings, because opening a meeting costs as much as several steps.
const counts = isLong ? { steps: 4000, rushes: 1000 } : { steps: 250, rushes: 60 }

const { bundle, remove } = await factsAsJson()
after(remove)
const [long, none] = await Promise.all([openWorld(true), openWorld(false)])
/** The server texts that the specification requires, except those that depend on input. */
const spoken = [
  'You are not allowed to enter this meeting',
  'This meeting is already finished and can no longer be joined.',
  'This meeting is already in progress and can no longer be joined.',
  'You have connected from a different session. This session is disconnected.',
  'Member N joined the meeting',
  'Member N joined the meeting (through proxy Petra)',
  'Member N re-joined the meeting',
  'Member N re-joined the meeting (through proxy Petra)',
  'Member N left the meeting',
  'User N has been disconnected by N',
  'This meeting is being re-opened by N',
  'This meeting is now open',
  'Anything sent from now on will be part of the permanent record',
  'This meeting is now finished',
  'N voted A',
  'N changed their vote to A',
  'All attendees have voted, poll has completed.',
  'Poll has completed',
  'Answer "A": 0 votes',
  'Answer "A": 1 vote',
  'Answer "A": 2 votes',
  'The current poll has been aborted',
  'This text is reserved for the meeting record',
  'There is no active poll',
  'There is already an active poll',
  'This question was just asked, please word it differently or wait a moment',
  'Vote for the wrong question received',
  'Invalid vote',
  'Meeting is already open',
  'Meeting is not open',
  'Meeting is already finished',
  'User to kick not found',
  'Permission denied',
]

const worlds = { long, none }

async function openWorld(forgiving: boolean): Promise<World> {
  const database = await createDatabase()
  const plenum = await startPlenum({
    bundle,
    database: database.url,
    grace: forgiving ? 600 : 0,
    // The model closes a finished meeting with its last departure.
    closeAfter: 0,
    poll: 0.5,
    flags: ['-rate', '0', '-behindproxy'],
  })
  after(async () => {
    assert.ok(!plenum.hasExited, `the server has ended:\n${plenum.stderr.slice(-20).join('\n')}`)
    await plenum.stop()
    await database.drop()
  })
  return { plenum, sql: database.sql, testUsers: await createAssociation(database.sql, 6), forgiving }
}

const beginning = {
  grace: fc.constantFrom<('long' | 'none')[]>('long', 'none'),
  open: fc.oneof(fc.constant(true), fc.boolean()),
  /** The non-admins who may join an open meeting. */
  invited: fc.oneof(fc.constant<number[]>([2, 3, 4, 5]), fc.subarray([2, 3, 4, 5])),
}
type Beginning = { grace: 'long' | 'none'; open: boolean; invited: number[] }

/** Runs `body` in a meeting. A mismatch is reported with the initial state and the steps that `body` recorded. */
async function inMeeting(
  { grace, open, invited }: Beginning,
  body: (world: World, setting: Omit<Setting, 'timeoutMs'>, done: string[]) => Promise<void>,
): Promise<void> {
  const world = worlds[grace]
  const guests = invited.map((index) => world.testUsers[index]!)
  const done: string[] = []
  try {
    await body(world, { open, invited: guests }, done)
  } catch (error) {
    if (!(error instanceof Difference)) throw error
    const names = (testUsers: TestUser[]): string => testUsers.map(({ name }) => name).join(', ') || 'nobody'
    done.unshift(
      `grace time: ${grace}; meeting: ${open ? 'open' : 'pending'}; admins: ${names(world.testUsers.slice(0, 2))}; invited: ${names(guests)}`,
    )
    throw new Difference(`${done.join('\n  ')}\n${error.message}`)
  }
}

/** The cases that the models have covered, with names removed. */
const covered = new Set<string>()

function cover(model: Model): void {
  const told = model.connections.flatMap((connection) => connection.told)
  const answers = told.flatMap((one) => (one.type === 'error' || one.type === 'disconnect' ? [one.text] : []))
  for (const text of [...answers, ...model.lines.map((line) => line.text)])
    if (text)
      covered.add(
        text
          .replaceAll(/Member \d+/g, 'N')
          .replace(/^(N voted|N changed their vote to) .+/, '$1 A')
          .replace(/^Answer ".+": /, 'Answer "A": '),
      )
}

test('for any sequence of member actions, each member receives exactly what the model predicts, and the tables agree', async () => {
  const plays = fc.record({
    ...beginning,
    /** The members who join first. */
    there: fc.shuffledSubarray([0, 1, 2, 3, 4, 5]),
    list: fc.array(steps, { minLength: 1, maxLength: 45, size: 'max' }),
  })
  const isWhole = await always('steps', counts.steps, plays, ({ there, list, ...play }, timeoutMs) =>
    inMeeting(play, async (world, setting, done) => {
      const stage = await ModelRunner.open(world, { ...setting, timeoutMs })
      // The model never ages a poll, but after ten seconds the server accepts its question again.
      const until = Date.now() + 8000
      try {
        for (const step of [...there.map(joinStep), ...list]) {
          const action = Date.now() < until ? resolve(step, stage.model) : null
          if (!action) continue
          const how = 'how' in step ? step.how : 'no code'
          done.push(describe(action, stage.model, how))
          await stage.perform(action, how)
        }
        done.push('then all is compared')
        await stage.finish()
      } finally {
        await stage.close()
      }
      cover(stage.model)
    }),
  )
  if (!isWhole) return
  const missing = spoken.filter((text) => !covered.has(text))
  assert.deepEqual(missing, [], 'the steps never led to these')
})

test('for any concurrent member actions, the model can explain the record, and everything else agrees with it', async () => {
  const who = fc.nat(5)
  const scriptStep = (weight: number, scriptStep: Record<string, fc.Arbitrary<unknown>>) => ({
    weight,
    arbitrary: fc.record(scriptStep) as fc.Arbitrary<unknown> as fc.Arbitrary<ScriptStep>,
  })
  const endings = fc.constantFrom('no code', 1000, 1001, 'fin', 'rst')
  const scriptSteps: fc.Arbitrary<ScriptStep> = fc.oneof(
    scriptStep(6, { do: fc.constant('say') }),
    scriptStep(8, { do: fc.constant('vote'), poll: fc.oneof(fc.constant(0), fc.nat(3)), answer: fc.nat(2) }),
    scriptStep(4, { do: fc.constant('newpoll'), poll: fc.nat(5) }),
    scriptStep(3, {
      do: fc.constant('reenter'),
      how: fc.oneof(endings, fc.constant('takeover')),
      having: fc.constantFrom('all', 'nothing'),
    }),
    scriptStep(1, { do: fc.constant('leave'), how: endings }),
    scriptStep(1, { do: fc.constant('kick'), user: who, canrejoin: fc.boolean() }),
    scriptStep(2, { do: fc.constantFrom('open', 'finish', 'abortpoll', 'pause', 'pause', 'pause') }),
  )
  const six = (list: fc.Arbitrary<ScriptStep[]>): fc.Arbitrary<ScriptStep[][]> =>
    fc.array(list, { minLength: 6, maxLength: 6 })
  const mixed = fc.array(scriptSteps, { maxLength: 12, size: 'max' })
  const vote = (answer: number): ScriptStep[] => [{ do: 'vote', poll: 0, answer }, { do: 'pause' }]
  const votes = fc
    .array(fc.nat(1), { minLength: 1, maxLength: 6, size: 'max' })
    .map((all) => all.flatMap(vote))
  const rushes = fc.oneof(
    { arbitrary: fc.record({ ...beginning, hasPoll: fc.boolean(), scriptSteps: six(mixed) }), weight: 3 },
    // Everybody only votes, so the poll ends while more votes are still queued.
    {
      arbitrary: fc.record({ ...beginning, hasPoll: fc.constant(true), scriptSteps: six(votes) }),
      weight: 1,
    },
  )
  await always('rush', counts.rushes, rushes, ({ scriptSteps, hasPoll, ...play }, timeoutMs) =>
    inMeeting(play, async (world, setting, done) => {
      const names = world.testUsers.map(({ name }) => name)
      if (hasPoll) done.push('with a poll under way')
      done.push(
        ...scriptSteps.map(
          (list, index) => `${names[index]}: ${list.map((one) => JSON.stringify(one)).join(' ')}`,
        ),
      )
      await runScripts(world, { ...setting, timeoutMs }, { scriptSteps, hasPoll })
    }),
  )
})
