import type { Crowd, Expected } from '../crowd.ts'
import { cpuSeconds, total } from '../process.ts'
import type { Outcome } from '../scenario.ts'
import { bareGuests, type Stage } from '../stage.ts'

/** With `wantsAcks` the clients speak `plenum.v1`. A peer does not have that, and gets stock clients. */
export type Talk = { speakers: number; perSecond: number; seconds: number; length: number; wantsAcks?: true }
export type Round = {
  cpu: number
  p50: number
  p99: number
  delivered: number
  lost: number
  repeated: number
  ended: number
}

/** Runs one period of talk, measuring latency and the server's CPU microseconds per delivered line. */
export async function talk(
  stage: Stage,
  given: {
    pid: number
    crowd: Crowd
    expected: (said: number) => Promise<Expected>
    from: number
    except?: number[]
  },
  { speakers, perSecond, seconds, length }: Talk,
): Promise<Round> {
  const { pid, crowd, expected, from, except } = given
  await stage.passTurn()
  await crowd.measure({ 0: from })
  const before = cpuSeconds(pid)
  const who = Array.from({ length: speakers }, (_, index) => index)
  const said = total(await stage.inSlices(seconds, 0.5, (some) => crowd.speak(who, perSecond, length, some)))
  const { delivered, lost, repeated, p50, p99, ended } = await crowd.report(
    { 0: await expected(said) },
    except,
  )
  const cpu = ((cpuSeconds(pid) - before) / delivered) * 1e6
  return { cpu, p50, p99, delivered, lost, repeated, ended }
}

/** Runs the same talk alternately in a meeting and on a bare server. */
export async function sideBySide(
  stage: Stage,
  attendees: number,
  given: Talk,
): Promise<{ ours: Round[]; floors: Round[] }> {
  const floor = await stage.floor()
  const bare = stage.crowd(floor.target)
  await bare.connect(bareGuests(attendees))
  const server = await stage.server()
  const meeting = await stage.meeting(attendees)
  const crowd = await stage.gather(server, meeting, given.wantsAcks === true && !stage.hasPeer)

  const ours: Round[] = []
  const floors: Round[] = []
  let told = floorStartId
  for (let round = 0; round <= stage.rounds; round++) {
    const from = told
    const expected = async (said: number): Promise<Expected> => {
      told += said
      return linesOfFloor(from, said)
    }
    floors.push(checkFloor(await talk(stage, { pid: floor.pid, crowd: bare, expected, from }, given)))
    const after = await stage.lastId(meeting.id)
    ours.push(
      await talk(
        stage,
        { pid: server.pid, crowd, expected: (said) => stage.expected(meeting.id, after, said), from: after },
        given,
      ),
    )
  }
  // In the first round the servers warm up.
  return { ours: ours.slice(1), floors: floors.slice(1) }
}

/** Returns a round of a floor. Its faults spoil the measurement, and must not count against the server under test. */
export function checkFloor<One extends Pick<Outcome, 'lost' | 'repeated'>>(round: One): One {
  const { lost, repeated } = round
  if (lost + repeated > 0) throw new Error(`the floor lost ${lost} lines and repeated ${repeated}`)
  return round
}

/** The floor numbers each room's lines itself, starting here. */
export const floorStartId = 100_000

/** What the floor has sent when `count` lines have followed the id `after`. */
export const linesOfFloor = (after: number, count: number): Expected => ({
  count,
  sum: count * after + (count * (count + 1)) / 2,
  last: after + count,
})
