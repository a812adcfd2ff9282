import { setTimeout as wait } from 'node:timers/promises'
import type { AttendeeDeps } from '../src/meeting/cli/rehearsal/attendee.ts'
import { Figures } from '../src/meeting/cli/rehearsal/figures.ts'
import type { Front } from '../src/meeting/cli/rehearsal/front.ts'
import type { SampleMeeting, Seat } from './association.ts'
import { Player, type Script } from './player.ts'

const arrivalEveryMs = 400

const frontOf = (server: string): Front => ({
  socketUrl: (path) => server.replace(/^http/, 'ws') + path,
  async ask(path, body) {
    const response = await fetch(server + path, body === undefined ? {} : { method: 'POST', body })
    return { status: response.status, headers: {}, body: await response.text() }
  },
})

export const attendeeDeps = (meeting: number, server: string, signal: AbortSignal): AttendeeDeps => ({
  meeting,
  front: frontOf(server),
  signal,
  figures: new Figures(),
  isServed: () => true,
})

/**
 * Lets the sample members attend at the URL `server` until `signal` aborts. It resolves when the first is there. The
 * others arrive one by one once a person has come, and leave out the seats that people have opened.
 */
export async function seatMembers(
  meeting: SampleMeeting,
  { server, ...script }: Script & { server: string },
  signal: AbortSignal,
): Promise<void> {
  const deps = attendeeDeps(meeting.id, server, signal)
  const seen = new Set<number>()
  const arrive = async (seat: Seat): Promise<Player> => {
    const player = new Player(seat, meeting.seats, { ...deps, ...script }, (member) => seen.add(member))
    await player.join()
    return player
  }
  const [first, ...others] = meeting.seats.filter(({ person }) =>
    ['secretary', 'member'].includes(person.part),
  )
  if (!first) return
  const early = await arrive(first)
  // After a restart the server still lists those who were there, whether or not they come back.
  const wasUnderWay = seen.size > 1
  const letOthersIn = async (): Promise<void> => {
    while (seen.size < 2 && !early.isGone) await wait(arrivalEveryMs, undefined, { signal })
    for (const seat of others) {
      await wait(arrivalEveryMs, undefined, { signal })
      if (wasUnderWay || !seen.has(seat.memberId)) await arrive(seat)
    }
  }
  // It rejects only when the demo stops.
  letOthersIn().catch(() => undefined)
}
