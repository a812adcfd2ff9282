import { setTimeout as wait } from 'node:timers/promises'
import { ask, enroll } from '../../test/support/assembly.ts'
import type { Member } from '../../test/support/meeting-client.ts'
import { createMeetingFixture } from '../../test/support/meeting-fixture.ts'
import {
  checkerOf,
  askForPaper,
  makePaper,
  secretMotion,
  secretPollOf,
  secretRules,
  stampOf,
} from '../../test/support/secret-vote.ts'
import type { Scenario } from '../scenario.ts'
import { shortened, sized } from '../size.ts'
import { type Stage, targetOf } from '../stage.ts'
import { type Round, talk } from './talk.ts'

const voters = sized(500, 6)
const speakers = sized(20, 2)
/** Like real pages, clients request papers at this rate and cast ballots within this time. */
const papersPerSecond = 50
const maxCastMs = sized(30_000, 300)
const calmSeconds = shortened(5)
const lines = { speakers, perSecond: 10, length: 60 }

/** 500 people vote secretly while 20 others talk. */
export const secretVote: Scenario = {
  name: 'secret-vote',
  about:
    '500 people draw papers and cast them, at the pace of pages, while 20 others say 10 lines a second each',
  async play(stage) {
    const plenum = await stage.plenum({ flags: ['-grace', '60'] })
    const meeting = await createMeetingFixture(stage.sql, plenum, voters + speakers, { allowrejoin: true })
    await enroll(
      stage.sql,
      meeting,
      Array.from({ length: voters }, (_, index) => index),
    )
    const [chair, ...others] = await Promise.all(
      Array.from({ length: voters }, (_, index) => meeting.join(index, { protocols: ['plenum.v1'] })),
    )
    if (!chair) throw new Error('nobody is here')
    const crowd = stage.crowd(targetOf(plenum))
    await crowd.connect(
      Array.from({ length: speakers }, (_, index) => {
        const path = `/ws/meeting/${meeting.id}/${meeting.key(voters + index)}/{first}`
        return { index, path, room: 0, first: 0, historyEnd: 0 }
      }),
    )
    for (const command of [{ type: 'rules', rules: secretRules }, { type: 'open' }, secretMotion])
      if ((await ask(chair, command)) !== 'done') throw new Error('no vote can be held')
    const poll = await secretPollOf(chair)
    for (const member of [chair, ...others]) ignoreLines(member)
    const checker = await checkerOf(meeting.id, poll)
    const during = (seconds: number, work: () => Promise<unknown>) =>
      whileTalking({ stage, meeting: meeting.id, pid: plenum.pid, crowd }, seconds, work)

    // Work that would run on the members' machines is done before measuring.
    const papers = await Promise.all([chair, ...others].map(() => makePaper(checker)))
    const calm = await during(calmSeconds, () => wait(0))
    const signed: string[] = []
    const drawing = await during(voters / papersPerSecond, () =>
      Promise.all(
        [chair, ...others].map(async (member, index) => {
          await wait((index / papersPerSecond) * 1000)
          signed[index] = await askForPaper(
            member,
            poll.id,
            meeting.user(index),
            papers[index]?.blinded ?? '',
          )
        }),
      ),
    )
    await ask(chair, { type: 'openurn' })
    const ballots = await Promise.all(
      papers.map(async ({ unblind }, index) => await (await unblind(signed[index] ?? ''))(index % 3)),
    )
    const casting = await during(maxCastMs / 1000, () =>
      Promise.all(
        ballots.map(async (ballot, index) => {
          await wait((index / voters) * maxCastMs)
          await stampOf(plenum, poll.id, ballot)
        }),
      ),
    )
    const rounds = [calm, drawing, casting]
    return {
      figures: {
        'p99 ms before': calm.p99,
        'p99 ms while papers are drawn': drawing.p99,
        'p99 ms while they are cast': casting.p99,
        'time for papers and ballots, of that at the pace of pages':
          (drawing.seconds + casting.seconds) / (voters / papersPerSecond + maxCastMs / 1000),
      },
      goals: [
        { name: 'p99, of that before', value: Math.max(drawing.p99, casting.p99) / calm.p99, atMost: 2 },
      ],
      lost: rounds.reduce((sum, { lost }) => sum + lost, 0),
      repeated: rounds.reduce((sum, { repeated }) => sum + repeated, 0),
    }
  },
}

const lineStart = '{"type":"message"'

/** Voters read the lines and discard them. Keeping five million frames would stall this process and its requests for seconds. */
function ignoreLines({ ws }: Member): void {
  const listeners = ws.listeners('message')
  ws.removeAllListeners('message').on('message', (data: Buffer) => {
    if (data.toString('latin1', 0, lineStart.length) !== lineStart)
      for (const listener of listeners) listener(data)
  })
}

type Place = { stage: Stage; meeting: number; pid: number; crowd: ReturnType<Stage['crowd']> }

/** Measures lines for `seconds`, and the duration of `work` running alongside. */
async function whileTalking(
  { stage, meeting, pid, crowd }: Place,
  seconds: number,
  work: () => Promise<unknown>,
): Promise<Round & { seconds: number }> {
  const from = await stage.lastId(meeting)
  const begun = performance.now()
  const expected = (said: number) => stage.expected(meeting, from, said)
  const [round, took] = await Promise.all([
    talk(stage, { pid, crowd, expected, from }, { ...lines, seconds }),
    work().then(() => (performance.now() - begun) / 1000),
  ])
  return { ...round, seconds: took }
}
