import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { PostgresError } from 'postgres'
import { movedState } from '../db/schema.ts'
import { Room } from './room.ts'
import { watchSleep } from './sleep.ts'
import { Conflict, type FailurePolicy, RoomClosed } from './room-rules.ts'

const lost = Object.assign(new Error('lost'), { code: 'ECONNRESET' })
/** A PostgreSQL error as the driver throws it. */
const refused = Object.assign(Object.create(PostgresError.prototype) as Error, {
  message: 'refused',
  severity: 'ERROR',
  code: '22021',
})
const fenced = Object.assign(new Error('fenced'), { code: 'PL001' })

const turns = async (): Promise<void> => {
  for (let n = 0; n < 10; n++) await new Promise(setImmediate)
}

const rooms: { close: () => void }[] = []
// A room that cannot load its view keeps retrying for as long as it exists.
after(() => rooms.forEach((room) => room.close()))

/** Creates a room of words that records its writes and broadcasts, with scripted commit results. */
function play(
  onUnknown: FailurePolicy,
  { view = [] as string[] | null, batch = Infinity, outdated = () => null } = {},
) {
  const seen: string[] = []
  const commits: (Error | null)[] = []
  const stored: string[] = []
  let load = (): Promise<string[] | null> => Promise.resolve([...stored])
  const replica = {
    view,
    onFacts: (facts: readonly string[]) => replica.view?.push(...facts),
    reload: (loaded: string[] | null) => void (replica.view = loaded),
    flush: () => undefined,
    finish: () => undefined,
  }
  const jobs = (verb: string) => (some: readonly string[]) => {
    if (some.length > 0) seen.push(`${verb} ${some.join()}`)
  }
  const room: Room<string[], string, string[], null, string, string> = new Room({
    rules: {
      batch: ({ length }) => Math.min(length, batch),
      prioritize: (done, waiting) => waiting.filter((word) => done === 'slow' && word.startsWith('quick')),
      decide: (_, run) => ({
        taken: run.length,
        write: [...run],
        facts: run,
        answers: run,
        fallbackFacts: null,
      }),
      facts: (_, { facts }) => facts,
      due: (view) =>
        view.at(-1) === 'last vote'
          ? {
              names: ['end'],
              decision: { taken: 0, write: ['end'], facts: ['end'], answers: [], fallbackFacts: null },
            }
          : null,
      nextDue: () => null,
      outdated,
    },
    store: {
      load: () => {
        seen.push('load')
        return load()
      },
      commit: (write, _, retry) =>
        retry(async () => {
          await new Promise(setImmediate)
          const failure = commits.shift()
          if (failure) throw failure
          stored.push(...write)
          return null
        }),
    },
    replica,
    hooks: {
      answer: jobs('done'),
      absent: jobs('absent'),
      refused: jobs('refused'),
      unavailable: jobs('unavailable'),
      dropped: jobs('dropped'),
      committed: () => undefined,
      published: () => undefined,
      databaseFailed: () => seen.push('database failed'),
      notStored: () => seen.push('not stored'),
      invalidated: () => {
        seen.push('invalidated')
        if (onUnknown === 'close') room.close()
      },
      reloaded: () => seen.push('reloaded'),
      fenced: () => seen.push('fenced'),
      moved: () => room.close(),
      idle: () => undefined,
      failed: (error) => seen.push(String(error)),
    },
    retry: (transaction) => transaction(),
    clock: () => 0,
    maxQueued: 5,
    onUnknown,
  })
  rooms.push(room)
  return {
    room,
    seen,
    commits,
    stored,
    replica,
    loads: (how: typeof load) => (load = how),
    say: async (...words: string[]) => {
      room.push(...words)
      await turns()
    },
  }
}

test('a finished job is not handed to the next owner when the room moves during the work that was due after it', async () => {
  const { seen, commits, say } = play('reload', { batch: 1 })
  commits.push(null, Object.assign(new Error('moved'), { code: movedState }))
  await say('last vote', 'next')
  assert.deepEqual(seen, ['done last vote', 'dropped next'])
})

test('reload: the view is reloaded before the next decision; after a conflict the job is decided again', async () => {
  const { seen, commits, stored, replica, say, loads } = play('reload', { view: null })
  await say('a')
  commits.push(lost)
  await say('b')
  await say('c')
  commits.push(new Conflict('it has changed'))
  await say('d')
  assert.deepEqual(seen, [
    ...['load', 'done a'],
    ...['database failed', 'invalidated', 'unavailable b'],
    ...['load', 'reloaded', 'done c'],
    ...['invalidated', 'load', 'reloaded', 'done d'],
  ])
  assert.deepEqual(replica.view, ['a', 'c', 'd'])
  commits.push(lost)
  await say('e')
  seen.length = 0
  loads(() => Promise.reject(lost))
  // All jobs wait for the same load.
  await say('f', 'g')
  assert.deepEqual(seen, ['load', 'database failed', 'unavailable f,g'])
  assert.deepEqual(stored, ['a', 'c', 'd'])
})

test('close: the room is closed and returns each job once, including those in progress', async () => {
  for (const failure of [lost, new Conflict('it has changed')]) {
    const { room, seen, commits, say } = play('close')
    commits.push(failure)
    room.push('a', 'b')
    const work = assert.rejects(
      room.alone(() => Promise.resolve()),
      RoomClosed,
    )
    await say('c')
    await work
    assert.deepEqual(
      seen.filter((event) => event !== 'database failed'),
      ['invalidated', 'dropped a,b,c'],
    )
    await say('d')
    assert.equal(seen.length, failure === lost ? 3 : 2)
    await assert.rejects(
      room.alone(() => Promise.resolve()),
      RoomClosed,
    )
  }
})

test('close: only exclusive work loads the view', async () => {
  const { room, seen, stored, say } = play('close', { view: null })
  await say('a')
  assert.deepEqual(seen, ['absent a'])
  stored.push('old')
  assert.deepEqual(await room.alone(() => room.load()), ['old'])
  await room.alone(() => room.load())
  await say('b')
  assert.deepEqual(seen, ['absent a', 'load', 'done b'])
})

test('reject: the sender is notified, and the room continues', async () => {
  const { seen, commits, say } = play('reject')
  commits.push(lost)
  await say('a')
  await say('b')
  assert.deepEqual(seen, ['database failed', 'unavailable a', 'done b'])
})

test('a job that the database refuses does not fail the others, under any policy', async () => {
  for (const onUnknown of ['reload', 'close', 'reject'] as const) {
    const { seen, commits, say } = play(onUnknown)
    commits.push(refused, refused, refused)
    await say('a', 'b', 'c')
    assert.deepEqual(seen, ['not stored', 'refused a', 'done b', 'done c'])
  }
})

test('if another process owns the rooms, jobs are dropped without an answer', async () => {
  const { seen, commits, say } = play('close')
  commits.push(fenced)
  await say('a')
  assert.deepEqual(seen, ['fenced', 'dropped a'])
})

test('an internal error ends the room', async () => {
  const { room, seen, commits, say } = play('reject')
  commits.push(new Error('ours'))
  await say('a')
  room.close()
  assert.deepEqual(seen, ['Error: ours', 'dropped a'])
})

test('exclusive work runs after all earlier jobs and before all later ones', async () => {
  const { room, seen, replica, say } = play('close')
  room.push('a')
  const made = room.alone(async () => {
    seen.push('begun')
    await turns()
    room.publish(['made'])
    seen.push('ended')
    return 7
  })
  const failing = assert.rejects(
    room.alone(() => Promise.reject(lost)),
    /lost/,
  )
  await say('b')
  await turns()
  assert.equal(await made, 7)
  await failing
  assert.deepEqual(seen, ['done a', 'begun', 'ended', 'done b'])
  assert.deepEqual(replica.view, ['a', 'made', 'b'])
})

test('a closed or draining room accepts no more work; each abandoned job is answered once', async () => {
  for (const failure of [null, lost, refused]) {
    const { room, seen, commits } = play('reject')
    commits.push(failure)
    room.push('a')
    room.close()
    await turns()
    assert.deepEqual(
      seen.filter((event) => event.endsWith(' a')),
      ['dropped a'],
    )
  }
  const { room, seen } = play('close')
  room.push('a')
  const drained = room.drain()
  await assert.rejects(
    room.alone(() => Promise.resolve()),
    RoomClosed,
  )
  await drained
  assert.deepEqual(seen, ['done a'])
})

test('jobs overtake others if the rules say so, but never overtake exclusive work', async () => {
  const { room, stored } = play('reload', { batch: 1 })
  room.push('slow', 'slow', 'quick 1', 'slow', 'quick 2')
  const alone = room.alone(async () => stored.push('alone'))
  room.push('quick 3')
  await Promise.all([alone, room.drain()])
  assert.deepEqual(stored, ['slow', 'quick 1', 'quick 2', 'slow', 'slow', 'alone', 'quick 3'])
})

test('after the machine has slept, the view is read anew and due work done before the next job, once', async () => {
  let wall = 0
  const hasSlept = watchSleep(
    () => 0,
    () => wall,
  )
  const { say, stored } = play('reload', { outdated: () => (hasSlept() ? 'slept' : null) })
  stored.push('last vote')
  wall += 59_000
  await say('early')
  stored.push('last vote')
  wall += 2000
  await say('morning')
  stored.push('last vote')
  await say('noon')
  assert.deepEqual(stored, ['last vote', 'early', 'last vote', 'end', 'morning', 'last vote', 'noon'])
})
