// An open page counts as attendance: it makes the quorum, and sets aside its member's proxy or vote in advance.
import { useLayoutEffect } from 'preact/hooks'
import { arrivingMs } from '../../../../meeting/model/arriving.ts'
import { wallNow } from '../../kit/clock.ts'
import { useTools } from '../../live/hooks.ts'
import { isAttending } from '../../live/state.ts'
import { givenBy } from './proxies.tsx'
import { s } from './sheet-texts.ts'

const idleWithProxyMs = 5 * 60_000
const signsOfUse = ['click', 'touchstart', 'keydown', 'wheel']

/**
 * Leaves the meeting if the page lies unused after a visit: a look long before the start, or appointing a proxy before
 * the opening. It goes by the wall clock, which also runs while the device sleeps.
 */
export function LeaveIfForgotten(): null {
  const { client } = useTools()
  useLayoutEffect(() => {
    let usedAt = wallNow()
    let isVisit = false
    const look = (): void => {
      const { state } = client
      if (state.meeting?.state === 'pending')
        isVisit ||=
          (state.details.begins ?? 0) - usedAt > arrivingMs ||
          state.queue.some(({ command }) => command.type === 'delegate')
      if (
        isVisit &&
        isAttending(state) &&
        wallNow() - usedAt > (givenBy(state) ? idleWithProxyMs : arrivingMs)
      )
        client.leave([s('unused'), s('unused.more')])
    }
    const use = (): void => {
      usedAt = wallNow()
      if (client.state.meeting?.state === 'open') isVisit = false
    }
    const timer = setInterval(look, 10_000)
    client.onSending = look
    for (const sign of signsOfUse) addEventListener(sign, use, { capture: true, passive: true })
    return () => {
      clearInterval(timer)
      client.onSending = undefined
      for (const sign of signsOfUse) removeEventListener(sign, use, true)
    }
  }, [])
  return null
}
