import type { Crowd } from '../crowd.ts'
import { cpuSeconds, median, total } from '../process.ts'
import type { RelayFloor } from '../relay-floor.ts'
import type { Outcome, Scenario } from '../scenario.ts'
import { sized } from '../size.ts'
import { bareGuests, type Meeting, type Stage } from '../stage.ts'
import { checkFloor } from './talk.ts'

const voters = sized(1000, 4)
const answers = ['Yes', 'No']

type Hall = { pid: number; crowd: Crowd; meeting: Meeting }
type Round = Pick<Outcome, 'lost' | 'repeated'> & { seconds: number; cpu: number; bytes: number }

/** Everybody sends a command at the same instant, and waits for `lines` lines. */
async function cast(
  stage: Stage,
  { pid, crowd, meeting }: Hall,
  commands: object[],
  lines: number,
): Promise<Round> {
  await stage.passTurn()
  const after = await stage.lastId(meeting.id)
  await crowd.measure({ 0: after })
  const before = cpuSeconds(pid)
  const seconds = await crowd.commandAll(commands, lines)
  const cpu = cpuSeconds(pid) - before
  const { lost, repeated, bytes } = await crowd.report({ 0: await stage.expected(meeting.id, after, lines) })
  return { seconds, cpu, bytes, lost, repeated }
}

async function poll(stage: Stage, hall: Hall, question: string): Promise<Round> {
  const { crowd, meeting } = hall
  const before = await stage.lastId(meeting.id)
  await crowd.command(0, { type: 'newpoll', question, answers, minutes: 10 })
  await crowd.report({ 0: await stage.expected(meeting.id, before, 1) })
  const votes = answers.map((_, vote) => ({ type: 'vote', question, vote }))
  // A line for each vote, one for the end, and one for each answer.
  const round = await cast(stage, hall, votes, voters + 1 + answers.length)
  const result = answers.map((answer) => `Answer "${answer}": ${voters / answers.length} votes`)
  const stored = await stage.sql`
    select from membership_meetingmessagelog
    where meeting_id = ${meeting.id} and id > ${before} and message = any(${result}::text[])`
  if (stored.count !== result.length) throw new Error(`the record lacks the result: ${result.join(', ')}`)
  return round
}

async function openFloor(stage: Stage): Promise<Hall> {
  const meeting = await stage.meeting(1)
  const place = { database: stage.database, meeting: meeting.id, sender: meeting.members[0]?.id ?? 0 }
  const given: RelayFloor = { role: 'owner', ...place, nats: null }
  const { pid, target } = await stage.floor(JSON.stringify(given), 'relayFloor')
  const crowd = stage.crowd(target)
  await crowd.connect(bareGuests(voters))
  return { pid, crowd, meeting }
}

export const vote: Scenario = {
  name: 'vote',
  about:
    '1,000 vote in a plain poll at the same moment, until all have the result; ' +
    'floor: a bare server that stores a line of each, in shared commits, and tells everybody',
  suitsPeers: true,
  async play(stage) {
    const floor = await openFloor(stage)
    const server = await stage.server()
    const meeting = await stage.meeting(voters)
    const hall = { pid: server.pid, crowd: await stage.gather(server, meeting), meeting }
    const floors: Round[] = []
    const ours: Round[] = []
    while (ours.length <= stage.rounds) {
      floors.push(checkFloor(await cast(stage, floor, [{ message: 'Member 1000 voted Yes' }], voters)))
      ours.push(await poll(stage, hall, `Question ${ours.length + 1}`))
    }
    // In the first round the servers warm up.
    const of = (rounds: Round[], key: keyof Round): number =>
      median(rounds.slice(1).map((round) => round[key]))
    return {
      figures: {
        'seconds until the result': of(ours, 'seconds'),
        'seconds until the result, floor': of(floors, 'seconds'),
        'seconds, of the floor': of(ours, 'seconds') / of(floors, 'seconds'),
        'cpu seconds': of(ours, 'cpu'),
        'cpu seconds, floor': of(floors, 'cpu'),
        'MB received': of(ours, 'bytes') / 2 ** 20,
      },
      goals: [],
      lost: total(ours.map(({ lost }) => lost)),
      repeated: total(ours.map(({ repeated }) => repeated)),
    }
  },
}
