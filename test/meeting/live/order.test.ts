import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { setTimeout as wait } from 'node:timers/promises'
import { isDeepStrictEqual } from 'node:util'
import { manySockets } from '../../../src/hub/rest.ts'
import { createAssociation, createDatabase, createMeeting } from '../../support/database.ts'
import type { TestUser, TestMeeting } from '../../support/database.ts'
import { join } from '../../support/meeting-client.ts'
import type { Line, Member } from '../../support/meeting-client.ts'
import { Random, seed } from '../../support/random.ts'
import { startPlenum } from '../../support/server.ts'
import type { Plenum } from '../../support/server.ts'
import { until } from '../../support/until.ts'

const talkers = 20
const linesEach = 50
const latecomers = 5
const timeoutMs = 30_000

const db = await createDatabase()
after(() => db.drop())

/** A member who reconnects after each connection loss, and reports which lines they have. */
class Visitor {
  readonly testUser: TestUser
  /** The lines that a page would show: all received since the last join without history. */
  lines: Line[] = []
  readonly #plenum: Plenum
  readonly #meeting: TestMeeting
  #member: Member | undefined

  constructor(testUser: TestUser, plenum: Plenum, meeting: TestMeeting) {
    this.testUser = testUser
    this.#plenum = plenum
    this.#meeting = meeting
  }

  async join(): Promise<void> {
    const first = this.lines.at(-1)?.id ?? 0
    const key = this.#meeting.keys.get(this.testUser.id)
    const member = await join(this.#plenum, this.#meeting.id, key, { first })
    let taken = 0
    const take = (): void => {
      for (; taken < member.frames.length; taken++) {
        const frame = member.frames[taken]
        if (frame?.type === 'message') this.lines.push(frame.data)
        else if (frame?.type === 'messages') this.lines.push(...frame.data)
      }
    }
    member.ws.on('message', take)
    take() // the first frames may have arrived with the upgrade response
    this.#member = member
  }

  say(text: string): void {
    this.#member?.say(text)
  }

  async lose(how: 'fin' | 'rst'): Promise<void> {
    await this.#member?.reset(how)
  }

  own(): string[] {
    return this.lines.flatMap(({ from, message }) => (from === this.testUser.id ? [message] : []))
  }
}

/** Talks until enough lines have been echoed, and loses the connection repeatedly at random moments. */
async function talk(visitor: Visitor, random: Random): Promise<void> {
  await visitor.join()
  for (let said = 0; ;) {
    for (let burst = 1 + random.below(8); burst > 0; burst--) visitor.say(`I say ${++said}`)
    // A line sent just before a disconnect may never arrive.
    const waiting = random.pick(['none', 'some', 'all'])
    if (waiting === 'some') await wait(random.below(10))
    if (waiting === 'all') {
      const last = `I say ${said}`
      await until(`'${last}' comes back`, () => visitor.own().at(-1) === last, timeoutMs)
      if (visitor.own().length >= linesEach) return
    }
    await visitor.lose(random.pick(['fin', 'rst']))
    if (random.chance(0.3)) await wait(random.below(30))
    await visitor.join()
  }
}

/** Joins several times as a fresh page while the others talk. Returns the lines of each visit. */
async function comeLate(visitor: Visitor, talker: Visitor): Promise<Line[][]> {
  const visits: Line[][] = []
  for (const part of [0.2, 0.4, 0.6]) {
    const enough = part * talkers * linesEach
    await until(`${enough} lines are there`, () => talker.lines.length > enough, timeoutMs)
    if (visits.length > 0) await visitor.lose('fin')
    visitor.lines = []
    visits.push(visitor.lines)
    await visitor.join()
  }
  return visits
}

/** The record as members read it. */
async function readRecord(meeting: TestMeeting): Promise<Line[]> {
  return await db.sql<Line[]>`
    select l.id, to_char(l.t, 'HH24:MI:SS') as time, to_char(l.t, 'YYYY-MM-DD') date,
      coalesce(l.sender_id, -1) as from, coalesce(m.fullname, '') fromname, l.message,
      case when l.sender_id is null then 'sys' else right(k.id::text, 1) end color
    from membership_meetingmessagelog l
      left join membership_member m on m.user_id = l.sender_id
      left join membership_membermeetingkey k on k.meeting_id = l.meeting_id and k.member_id = l.sender_id
    where l.meeting_id = ${meeting.id} order by l.id`
}

/** Compares two long lists, and reports only where they diverge. */
function assertSame(found: readonly Line[], expected: readonly Line[], whose: string): void {
  const length = Math.max(found.length, expected.length)
  for (let index = 0; index < length; index++)
    if (!isDeepStrictEqual(found[index], expected[index])) {
      const around = (lines: readonly Line[]): readonly Line[] =>
        lines.slice(Math.max(0, index - 2), index + 3)
      assert.deepEqual(around(found), around(expected), `${whose} part at line ${index + 1} of the record`)
    }
}

for (const { grace, losses } of [
  { grace: 3600, losses: 'short connection losses' },
  { grace: 0, losses: 'connection losses that count as departures' },
])
  test(`despite ${losses}, everyone gets each line of the record once and in order`, async (t) => {
    const plenum = await startPlenum({ database: db.url, grace, flags: ['-rate', '0'] })
    t.after(() => plenum.stop())
    const members = await createAssociation(db.sql, talkers + latecomers)
    const meeting = await createMeeting(db.sql, { members })
    const visitors = members.map((testUser) => new Visitor(testUser, plenum, meeting))
    const early = visitors.slice(0, talkers)
    const late = visitors.slice(talkers)

    const [visits] = await Promise.all([
      Promise.all(late.map((visitor, index) => comeLate(visitor, early[index]!))),
      Promise.all(early.map((visitor, index) => talk(visitor, new Random(seed + index)))),
    ])
    let record: Line[] = []
    await until(
      'everyone has the last line',
      async () => {
        record = await readRecord(meeting)
        return visitors.every(({ lines }) => lines.at(-1)?.id === record.at(-1)?.id)
      },
      timeoutMs,
    )

    for (const { testUser, lines } of visitors)
      assertSame(lines, record, `${testUser.name}'s lines and the record`)
    for (const [index, shown] of visits.entries())
      for (const lines of shown)
        assertSame(
          lines,
          record.slice(0, lines.length),
          `an earlier visit of ${late[index]!.testUser.name} and the record`,
        )
    for (const { testUser } of early) {
      const said = record.flatMap(({ from, message }) =>
        from === testUser.id ? [Number(message.slice(6))] : [],
      )
      assert.ok(said.length >= linesEach, `${testUser.name} has ${said.length} lines`)
      assert.deepEqual(
        said,
        [...new Set(said)].toSorted((a, b) => a - b),
        `${testUser.name}'s own order`,
      )
    }
  })

test('in a room large enough to rest, all get the same lines once, and each answer follows its line', async (t) => {
  const plenum = await startPlenum({ database: db.url, flags: ['-rate', '0', '-maxperaddress', '0'] })
  t.after(() => plenum.kill())
  const members = await createAssociation(db.sql, 3 * manySockets)
  const { id, keys } = await createMeeting(db.sql, { members, state: 1, allowrejoin: true })
  const enter = (user: TestUser): Promise<Member> =>
    join(plenum, id, keys.get(user.id), { protocols: ['plenum.v1'] })
  const present = await Promise.all(members.slice(latecomers).map(enter))
  for (const member of present) await member.next('welcome', undefined, timeoutMs)
  const speakers = present.slice(0, 4)
  const late: Promise<Member>[] = []
  for (let n = 0; n < linesEach; n++) {
    for (const [at, speaker] of speakers.entries())
      speaker.send({ type: 'message', id: `said-${at}-${n}`, message: `said-${at}-${n}` })
    if (n % 10 === 5) late.push(enter(members[late.length]))
    await wait(5)
  }
  const saidTo = (member: Member): string[] => member.texts().filter((text) => text.startsWith('said-'))
  const all = [...present, ...(await Promise.all(late))]
  const hasAll = (member: Member): boolean => saidTo(member).length >= speakers.length * linesEach
  await until('all have every line', () => all.every(hasAll), timeoutMs)
  assert.equal(new Set(saidTo(all[0])).size, speakers.length * linesEach)
  for (const member of all) assert.deepEqual(saidTo(member), saidTo(all[0]))
  for (const [at, { frames }] of speakers.entries()) {
    const acks = () => frames.filter(({ type }) => type === 'ack')
    await until('every line is acknowledged', () => acks().length >= linesEach)
    assert.deepEqual(
      acks().map(({ data }) => data.id),
      Array.from({ length: linesEach }, (_, n) => `said-${at}-${n}`),
    )
    for (const ack of acks())
      assert.ok(
        frames.slice(0, frames.indexOf(ack)).some(({ data }) => data?.message === ack.data.id),
        ack.data.id,
      )
  }
})
