import { cpuSeconds, median, total } from '../process.ts'
import type { Scenario } from '../scenario.ts'
import { shortened } from '../size.ts'
import { commitLine } from '../stage.ts'

const seconds = shortened(3)

export const hotRoom: Scenario = {
  name: 'hot-room',
  about:
    '20 attendees, each with 8 lines in flight, as fast as they come back; floor: one INSERT and commit a line',
  suitsPeers: true,
  async play(stage) {
    const server = await stage.server()
    const meeting = await stage.meeting(20)
    const crowd = await stage.gather(server, meeting)
    // The server compiles its code first.
    await crowd.pump(8, 60, shortened(2))
    const warm = await stage.lastId(meeting.id)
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
        const cpu = cpuSeconds(server.pid)
        const said = total(await stage.inSlices(seconds, 0.2, (some) => crowd.pump(8, 60, some)))
        ours.push(said / seconds)
        const stored = await stage.expected(meeting.id, after)
        const told = await crowd.report({ 0: stored })
        // The lines that were in flight at the end of a turn cost CPU too.
        cpus.push(((cpuSeconds(server.pid) - cpu) / stored.count) * 1e6)
        p50s.push(told.p50)
        p99s.push(told.p99)
        lost += told.lost
        repeated += told.repeated
      }
      sql.release()
    })
    // Rows stored by one commit share a transaction id.
    const [{ perCommit }] = await stage.sql<[{ perCommit: number }]>`
      select count(*)::float8 / count(distinct xmin::text) "perCommit" from membership_meetingmessagelog
      where meeting_id = ${meeting.id} and id > ${warm}`
    return {
      figures: {
        'lines a commit': perCommit,
        'lines a second': median(ours),
        'lines a second, floor': median(floors),
        'lines a second, of the floor': median(ours.map((value, index) => value / (floors[index] ?? NaN))),
        'cpu µs a line': median(cpus),
        'p50 ms': median(p50s),
        'p99 ms': median(p99s),
      },
      goals: [],
      lost,
      repeated,
    }
  },
}
