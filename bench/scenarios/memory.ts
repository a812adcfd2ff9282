import { setTimeout as wait } from 'node:timers/promises'
import { residentBytes } from '../process.ts'
import type { Scenario } from '../scenario.ts'
import { sized } from '../size.ts'
import { bareGuests, guestsOf, targetOf } from '../stage.ts'

const attendees = sized(1000, 5)

export const memory: Scenario = {
  name: 'memory',
  about:
    'what the operating system shows for each of 1,000 who join at once; nobody asks for garbage to be collected',
  async play(stage) {
    const meeting = await stage.meeting(attendees)
    const [floor, plenum] = [await stage.floor(), await stage.plenum()]
    const growthOf = (pid: number): (() => number) => {
      const empty = residentBytes(pid)
      return () => (residentBytes(pid) - empty) / attendees / 1024
    }
    const [bare, ours] = [growthOf(floor.pid), growthOf(plenum.pid)]
    await stage.crowd(floor.target).connect(bareGuests(attendees), { atOnce: attendees })
    const crowd = stage.crowd(targetOf(plenum))
    await crowd.connect(guestsOf(meeting), { atOnce: attendees })
    const [atOnce, bareAtOnce] = [ours(), bare()]
    await wait(sized(60_000, 0))
    const [later, bareLater] = [ours(), bare()]
    const { lost, repeated } = await crowd.report({ 0: await stage.expected(meeting.id, 0) })
    return {
      figures: {
        'KiB at once': atOnce,
        'KiB at once, floor': bareAtOnce,
        'at once, of the floor': atOnce / bareAtOnce,
        'KiB a minute later': later,
        'KiB a minute later, floor': bareLater,
        'a minute later, of the floor': later / bareLater,
      },
      goals: [],
      lost,
      repeated,
    }
  },
}
