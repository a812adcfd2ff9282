import { cpuSeconds, median, total } from '../process.ts'
import type { Scenario } from '../scenario.ts'
import { commitLine, guestsOf, targetOf } from '../stage.ts'

const seconds = 3

export const hotRoom: Scenario = {
  name: 'hot-room',
  about:
    '20 attendees, each with 8 lines in flight, as fast as they come back; floor: one INSERT and commit a line',
  async play(stage) {
    const plenum = await stage.plenum()
    const meeting = await stage.meeting(20)
    const crowd = stage.crowd(targetOf(plenum))
    await crowd.connect(guestsOf(meeting))
    // The server compiles its code first.
    await crowd.pump(8, 60, 2)
    const other = await stage.meeting(20)
    const floors: number[] = []
    const ours: number[] = []
    const cpus: number[] = []
    const p50s: number[] = []
    const p99s: number[] = []
    let lost = 0
    let repeated = 0
    await stage.sql.reserve().then(async (sql) => {
      for (let round = 0; round < stage.rounds; round++) {
        let lines = 0
        const begun = performance.now()
        for (; performance.now() - begun < seconds * 1000; lines++) await commitLine(sql, other, lines, 60)
        floors.push(lines / ((performance.now() - begun) / 1000))
        await stage.passTurn()
        const after = await stage.lastId(meeting.id)
        await crowd.measure({ 0: after })
        const cpu = cpuSeconds(plenum.pid)
        const said = total(await stage.inSlices(seconds, 0.2, (some) => crowd.pump(8, 60, some)))
        ours.push(said / seconds)
        const told = await crowd.report({ 0: await stage.expected(meeting.id, after) })
        cpus.push(((cpuSeconds(plenum.pid) - cpu) / said) * 1e6)
        p50s.push(told.p50)
        p99s.push(told.p99)
        lost += told.lost
        repeated += told.repeated
      }
      sql.release()
    })
    const { body } = await plenum.get('/metrics')
    const counted = (name: string): number =>
      Number(new RegExp(`^plenum_${name} (\\d+)`, 'm').exec(body)?.[1])
    return {
      figures: {
        'lines a commit': counted('lines_total') / counted('commit_seconds_count'),
        'lines a second': median(ours),
        'lines a second, floor': median(floors),
        'cpu µs a line': median(cpus),
        'p50 ms': median(p50s),
        'p99 ms': median(p99s),
      },
      goals: [
        {
          name: 'lines a second, of the floor',
          value: median(ours.map((value, index) => value / (floors[index] ?? NaN))),
          atLeast: 10,
        },
        { name: 'p99 ms', value: median(p99s), atMost: 20 },
      ],
      lost,
      repeated,
    }
  },
}
