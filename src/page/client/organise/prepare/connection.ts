import { useEffect, useState } from 'preact/hooks'
import { socketAddress } from '../../kit/prefix.ts'
import { readersTag } from '../../kit/language.ts'
import { request } from '../../kit/request.ts'
import { localDay } from '../../kit/talk/log.ts'
import { openVault } from '../../kit/vault.ts'
import { MeetingClient } from '../../live/client.ts'
import type { Tools } from '../../live/hooks.ts'
import type { State } from '../../live/state.ts'
import { call, explain } from '../hooks.ts'

type Connected = Readonly<{ tools: Tools; state: State }>

/** `again` asks for a new pass. Until that is let in, `connected` stays as it was, so that an open form keeps what was typed. */
type Connection = Readonly<{ connected: Connected | null; fault: string | null; again: () => void }>

/** Has the server exchange a pass for its handle, as for a link that is opened. Returns the path for links. */
async function exchangeForHandle(path: string): Promise<string> {
  const { url } = await request(path, { method: 'HEAD', headers: { accept: 'application/xhtml+xml' } })
  return new URL(url).pathname
}

/** `pass` is the address of the meeting's page below the server's root, which a proxy may have put below a prefix. */
async function toolsFor(meeting: number, pass: string): Promise<Tools> {
  const path = new URL(`.${pass}`, location.href).pathname
  const address = socketAddress(path)
  const vault = openVault(`preparing ${meeting}`)
  return {
    path: await exchangeForHandle(path),
    language: readersTag(),
    // Unsent commands end with their pass, so they are not stored. The checklist's ticks are kept for the meeting.
    client: new MeetingClient(address, { ...vault, write: () => undefined }, localDay),
    vault,
  }
}

/** Connects to a meeting under the organiser's own name, which pushes nobody out and counts for no quorum. */
export function useConnection(meeting: number): Connection {
  const [attempt, setAttempt] = useState(0)
  const [connected, setConnected] = useState<Connected | null>(null)
  const [fault, setFault] = useState<string | null>(null)
  useEffect(() => {
    let isWanted = true
    let stop: (() => void) | undefined
    function connect(tools: Tools): void {
      if (!isWanted) return
      tools.client.watch((state) => {
        if (isWanted)
          setConnected((before) => (before?.state.wasIn && !state.wasIn ? before : { tools, state }))
      })
      stop = tools.client.start()
    }
    setFault(null)
    call('POST', `/meetings/${meeting}/pass?to=prepare`)
      .then(({ path }) => toolsFor(meeting, path))
      .then(connect, (error: unknown) => setFault(explain(error)))
    return () => {
      isWanted = false
      stop?.()
    }
  }, [meeting, attempt])
  return { connected, fault, again: () => setAttempt(attempt + 1) }
}
