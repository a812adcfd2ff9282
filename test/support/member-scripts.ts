import { isDeepStrictEqual } from 'node:util'
import { setImmediate as turn, setTimeout as wait } from 'node:timers/promises'
import type { TestUser } from './database.ts'
import { join } from './meeting-client.ts'
import type { Member } from './meeting-client.ts'
import { pollOf } from './model.ts'
import type { Model } from './model.ts'
import { replay, type Way } from './replay.ts'
import { endConnection, fromElsewhere, openMeeting } from './model-runner.ts'
import type { Ending, Setting, World } from './model-runner.ts'
import { meetingStatus } from './status.ts'
import { compareTables, readTables, withdrawMeeting } from './stored-tables.ts'
import type { Tables } from './stored-tables.ts'
import { Difference } from './frame-oracle.ts'
import { Deadline } from './timeouts.ts'

/** One action of a member, who waits only for their own connections. */
export type ScriptStep =
  | { do: 'say' | 'open' | 'finish' | 'abortpoll' | 'pause' }
  | { do: 'vote'; poll: number; answer: number }
  | { do: 'newpoll'; poll: number }
  | { do: 'kick'; user: number; canrejoin: boolean }
  | { do: 'reenter'; how: Ending | 'takeover'; having: 'all' | 'nothing' }
  | { do: 'leave'; how: Ending }

const polls = ['First?', 'Second?', 'Third?', 'Fourth?', 'Fifth?', 'Sixth?'].map((question, index) => ({
  question,
  answers: ['yes', 'no', 'abstain', 'later'].slice(0, 2 + (index % 3)),
}))

interface Connection {
  first: number
  member: Member
}

interface Actor {
  testUser: TestUser
  connections: Connection[]
  said: number
}

/**
 * Runs all members' scripts concurrently, optionally starting with an open poll. Afterwards the model must explain the
 * record, the tables must match the model, and every connection's frames must agree with both.
 */
export async function runScripts(
  world: World,
  setting: Setting,
  { scriptSteps, hasPoll }: { scriptSteps: ScriptStep[][]; hasPoll: boolean },
): Promise<Model> {
  const { sql, plenum, testUsers } = world
  const { meeting, ...given } = await openMeeting(world, setting)
  const begun = Date.now()
  const actors = testUsers.map((testUser): Actor => ({ testUser, connections: [], said: 0 }))

  const joinAs = async ({ testUser, connections }: Actor, having: 'all' | 'nothing'): Promise<void> => {
    const ids = connections.flatMap(({ member }) => member.lines().map(({ id }) => id))
    const first = having === 'all' ? Math.max(0, ...ids) : 0
    const options = { first, headers: fromElsewhere() }
    connections.push({
      first,
      member: await join(plenum, meeting.id, meeting.keys.get(testUser.id), options),
    })
  }
  const speak = (actor: Actor, scriptStep: ScriptStep): void => {
    const member = actor.connections.at(-1)?.member
    if (!member || member.isClosed) return
    switch (scriptStep.do) {
      case 'say':
        return member.say(`${actor.testUser.name}, ${++actor.said}`)
      case 'vote':
        return member.send({
          type: 'vote',
          question: polls[scriptStep.poll]!.question,
          vote: scriptStep.answer,
        })
      case 'newpoll':
        // After ten seconds a question may be asked again, which the model does not cover.
        if (Date.now() > begun + 8000) return
        return member.send({ type: 'newpoll', ...polls[scriptStep.poll]!, minutes: 5 })
      case 'kick':
        return member.send({
          type: 'kick',
          user: testUsers[scriptStep.user]!.id,
          canrejoin: scriptStep.canrejoin,
        })
      case 'open':
      case 'finish':
      case 'abortpoll':
        return member.send({ type: scriptStep.do })
      case 'reenter':
      case 'leave':
      case 'pause':
    }
  }
  const perform = async (actor: Actor, scriptStep: ScriptStep): Promise<void> => {
    speak(actor, scriptStep)
    if (scriptStep.do === 'pause') await turn()
    if (scriptStep.do !== 'leave' && scriptStep.do !== 'reenter') return
    const member = actor.connections.at(-1)?.member
    if (member && scriptStep.how !== 'takeover') await endConnection(member, scriptStep.how)
    if (scriptStep.do === 'reenter') await joinAs(actor, scriptStep.having)
  }

  const waysOf = (who: number): Way[] => {
    const script = scriptSteps[testUsers.findIndex(({ id }) => id === who)] ?? []
    const endings = script.flatMap((one) => ('how' in one && one.how !== 'takeover' ? [one.how] : []))
    const ways = endings.map((how): Way => (how === 1000 || how === 'no code' ? 'leave' : 'lose'))
    return world.forgiving || ways.length === 0 ? ['leave'] : [...new Set(ways)]
  }

  try {
    await Promise.all(actors.map((actor) => joinAs(actor, 'nothing')))
    if (hasPoll) {
      const chair = actors[0]!
      for (const scriptStep of [{ do: 'open' }, { do: 'newpoll', poll: 0 }] as const) speak(chair, scriptStep)
      await chair.connections[0]!.member.next('poll', ({ data }) => data !== null, setting.timeoutMs)
    }
    await Promise.all(
      actors.map(async (actor, index) => {
        for (const scriptStep of scriptSteps[index] ?? []) await perform(actor, scriptStep)
        // The echo of a final line shows that all earlier commands are done.
        speak(actor, { do: 'say' })
      }),
    )
    // Retry, because the server may not have finished yet.
    for (const deadline = new Deadline(setting.timeoutMs); ; await wait(20)) {
      try {
        const tables = await readTables(sql, meeting.id)
        const model = replay(tables, { ...given, polls, waysOf })
        compareTables(model, tables, [])
        await compareStatus(world, meeting.id, actors)
        for (const actor of actors) compareActor(actor, model, tables)
        return model
      } catch (error) {
        if (!(error instanceof Difference) || deadline.isOver) throw error
      }
    }
  } finally {
    for (const { member } of actors.flatMap(({ connections }) => connections)) member.ws.terminate()
    await withdrawMeeting(sql, meeting.id)
  }
}

/** Checks that exactly the connected members are in the meeting, apart from those who are away. */
async function compareStatus({ plenum }: World, meeting: number, actors: Actor[]): Promise<void> {
  const status = await meetingStatus(plenum, meeting)
  const shown = (status?.members ?? []).map(({ uid }) => uid).toSorted((a, b) => a - b)
  const open = actors.filter(({ connections }) => connections.some(({ member }) => !member.isClosed))
  const connected = open.map(({ testUser }) => testUser.id).toSorted((a, b) => a - b)
  if (isDeepStrictEqual(shown, connected)) return
  throw new Difference(`the status page shows ${shown.join()}, but connected are ${connected.join()}`)
}

function compareActor({ testUser, connections, said }: Actor, model: Model, { record }: Tables): void {
  const fail = (what: string, found: unknown, expected: unknown): never => {
    throw new Difference(
      `${testUser.name} ${what}\n  ${JSON.stringify(found)}\nbut it was to be\n  ${JSON.stringify(expected)}`,
    )
  }
  for (const [index, { first, member }] of connections.entries()) {
    const place = `on connection ${index + 1} of ${connections.length}`
    const lines = member.lines().map(({ id, from, message, time, date }) => {
      return { id, from: from === -1 ? null : from, text: message, time, date }
    })
    const from = record.filter(({ id }) => id > first)
    const expected = member.isClosed ? from.slice(0, lines.length) : from
    if (!isDeepStrictEqual(lines, expected))
      fail(`was told, ${place}, of the record after ${first},`, lines, expected)
    const disconnectAt = member.frames.findIndex(({ type }) => type === 'disconnect')
    if (disconnectAt !== -1 && disconnectAt < member.frames.length - 1)
      fail(`was told, ${place}, after a farewell,`, member.frames.slice(disconnectAt + 1), [])
  }
  const frames = connections.flatMap(({ member }) => member.frames)
  const failures = frames.filter((frame) => frame.type === 'error' && frame.msg.includes('database'))
  if (failures.length > 0) fail('was told, though the database was there all the time,', failures, [])
  const last = connections.at(-1)!.member
  const own = record.flatMap(({ from, text }) => (from === testUser.id ? [Number(text.split(', ')[1])] : []))
  if (own.some((n, index) => n <= (own[index - 1] ?? 0))) fail('said, in this order,', own, 'ascending')
  if (last.isClosed) return
  if (!record.some(({ text }) => text === `${testUser.name}, ${said}`))
    fail('has the record, without their last word,', record.at(-1), `${testUser.name}, ${said}`)
  compareView(last, model, fail)
}

/** Compares the model with the state that a page would build from its frames. */
function compareView(
  { frames }: Member,
  model: Model,
  fail: (what: string, found: unknown, expected: unknown) => never,
): void {
  const people = new Set<number>()
  let poll: unknown = null
  let status: unknown
  for (const frame of frames)
    if (frame.type === 'users') {
      people.clear()
      for (const { id } of frame.data.users) people.add(id)
    } else if (frame.type === 'adduser') people.add(frame.data.id)
    else if (frame.type === 'removeuser') people.delete(frame.data.id)
    else if (frame.type === 'status') status = frame.data
    else if (frame.type === 'poll')
      poll = frame.data && { question: frame.data.question, tally: frame.data.tally }
  const present = [...model.present.keys()].toSorted((a, b) => a - b)
  if (
    !isDeepStrictEqual(
      [...people].toSorted((a, b) => a - b),
      present,
    )
  )
    fail('is shown as members', [...people], present)
  const expected = { isopen: model.state === 'open', isfinished: model.state === 'finished' }
  if (!isDeepStrictEqual(status, expected)) fail('is shown as state', status, expected)
  const underWay = pollOf(model)
  const tally = underWay?.answers.map(
    (_, answer) => [...underWay.votes.values()].filter((vote) => vote === answer).length,
  )
  const sum = underWay ? { question: underWay.question, tally } : null
  if (!isDeepStrictEqual(poll, sum)) fail('is shown as poll', poll, sum)
}
