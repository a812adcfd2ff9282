import { pause, request } from './request.ts'

/** What keeps a websocket from opening although the server answers: it refuses the page's origin, or the network blocks websockets. */
export type Obstacle = 'origin' | 'sockets'

type Finding = 'ready' | 'busy' | 'origin' | 'silent'

/** A healthy websocket opens sooner than this, and so causes no request. */
const patienceMs = 2000
/** The time limit of a request, and the time until the next while an answer may come at any moment. */
const soonMs = 3000
const laterMs = 10_000
/** After this many answers in a row without a websocket, the network is not merely slow. */
const blockedAfter = 4

/** Asks over HTTP what a websocket at `address` would meet. Browsers hide why one has failed. */
export async function askServer(address: string): Promise<Finding> {
  const headers = { 'x-page-origin': location.origin }
  const answer = await request(address.replace(/^ws/, 'http'), { headers }, soonMs).catch(() => null)
  if (!answer) return 'silent'
  if (answer.status === 204 && !answer.headers.has('retry-after')) return 'ready'
  return answer.status === 403 && (await answer.text()).includes('origin not allowed') ? 'origin' : 'busy'
}

type Lookout = {
  address: string
  /** Whether an earlier websocket was open. */
  wasOpen: boolean
  /** Whether there is still no open websocket, and one is wanted. */
  isWanted: () => boolean
  /** The server can be reached again. An attempt that began before may hang for minutes. */
  back: () => void
  found: (obstacle: Obstacle | null) => void
}

/**
 * Watches the way to the server while no websocket opens. Unlike attempts at a websocket, its requests can be given
 * up quickly without harm on a slow network, and browsers do not delay them after failures.
 */
export async function lookOut({ address, wasOpen, isWanted, back, found }: Lookout): Promise<void> {
  let wasAway = wasOpen
  let answers = 0
  await pause(patienceMs)
  while (isWanted()) {
    const soon = pause(soonMs)
    const finding = await askServer(address)
    if (!isWanted()) return
    if (finding === 'ready' && wasAway) back()
    wasAway = finding !== 'ready'
    answers = wasAway ? 0 : answers + 1
    const obstacle = finding === 'origin' ? 'origin' : answers >= blockedAfter ? 'sockets' : null
    found(obstacle)
    await (obstacle || finding === 'busy' ? pause(laterMs) : soon)
  }
}
