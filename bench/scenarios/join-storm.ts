import { readFile } from 'node:fs/promises'
import { cpuSeconds, median } from '../process.ts'
import type { Server } from '../rival.ts'
import type { Scenario } from '../scenario.ts'
import { sized } from '../size.ts'
import { bareGuests, guestsOf, type Stage } from '../stage.ts'

/** So many join another meeting first, while the server compiles its code. They stay, since leaving costs CPU too. */
const warmingJoins = sized(1000, 2)

/** Opens a meeting with only its chair in it. The returned function lets the others in at the same moment. */
async function prepare(stage: Stage, { pid, port }: Server, attendees: number) {
  const meeting = await stage.meeting(1 + attendees)
  await stage.record(meeting, 20)
  await stage.gather({ port }, { ...meeting, members: meeting.members.slice(0, 1) })
  const first = await stage.lastId(meeting.id)
  const crowd = stage.crowd({ port })
  return async () => {
    const before = cpuSeconds(pid)
    const { seconds, all } = await crowd.connect(guestsOf(meeting, first).slice(1), { atOnce: attendees })
    const cpu = cpuSeconds(pid) - before
    const told = await crowd.report({ 0: await stage.expected(meeting.id, first, attendees) })
    return { ...told, seconds, cpu, p50: median(all) }
  }
}

/** Plays a storm of its own, since logging the statements would slow down the one that is timed. */
async function countStatements(stage: Stage, attendees: number): Promise<number> {
  await stage.clear()
  // Only the server's statements are logged.
  const plenum = await stage.plenum({ env: { PGOPTIONS: '-c log_statement=all' } })
  const storm = await prepare(stage, plenum, attendees)
  const logged = async (): Promise<number> =>
    (await readFile(stage.logFile, 'utf8')).match(/LOG: {2}(?:execute|statement)/g)?.length ?? 0
  const before = await logged()
  await storm()
  return (await logged()) - before
}

export function joinStorm(size: number): Scenario {
  const attendees = sized(size, 5)
  return {
    name: `join-storm-${size}`,
    about: `${attendees} into one open meeting at the same moment; floor: bare accept and upgrade`,
    suitsPeers: true,
    async play(stage) {
      const floor = await stage.floor()
      await stage.crowd(floor.target).connect(bareGuests(warmingJoins), { atOnce: warmingJoins })
      const bare = stage.crowd(floor.target)
      const floorBefore = cpuSeconds(floor.pid)
      const { seconds: floorSeconds } = await bare.connect(bareGuests(attendees), { atOnce: attendees })
      const floorCpu = cpuSeconds(floor.pid) - floorBefore

      const server = await stage.server()
      const warmUp = await prepare(stage, server, warmingJoins)
      await warmUp()
      const storm = await prepare(stage, server, attendees)
      await stage.passTurn()
      const { seconds, cpu, p50, bytes, lost, repeated } = await storm()
      await stage.passTurn()
      const statements = stage.hasPeer ? null : await countStatements(stage, attendees)
      return {
        figures: {
          'seconds until the last': seconds,
          'seconds until the last, floor': floorSeconds,
          'seconds, of the floor': seconds / floorSeconds,
          'p50 ms to enter': p50,
          'cpu seconds': cpu,
          'cpu seconds, floor': floorCpu,
          'cpu, of the floor': cpu / floorCpu,
          'MB received': bytes / 2 ** 20,
          ...(statements !== null && { statements }),
        },
        goals:
          statements === null
            ? []
            : [{ name: 'statements a hundred joins', value: (statements / attendees) * 100, atMost: 10 }],
        lost,
        repeated,
      }
    },
  }
}
