import { render } from 'preact'
import { useEffect, useLayoutEffect, useState } from 'preact/hooks'
import { steadyNow } from '../kit/clock.ts'
import { request } from '../kit/request.ts'
import { keepFocus } from '../kit/focus.ts'
import { Connection, Header } from '../kit/header.tsx'
import { Figures } from './figures.tsx'
import { ago } from './format.ts'
import { Meetings } from './meetings.tsx'
import { Nodes } from './nodes.tsx'
import { Recent } from './recent.tsx'
import type { StatusReport } from './report.ts'

const everyMs = 2000
const timeoutMs = 5000

/** The last report, its arrival time on the monotonic clock, and the time since which the server has been silent. */
type Known = { report: StatusReport | null; at: number; silentSince: number | null }

async function read(): Promise<StatusReport> {
  const answer = await request('status.json', {}, timeoutMs)
  if (!answer.ok) throw new Error(`the server answered ${answer.status}`)
  return (await answer.json()) as StatusReport
}

/** Polls every two seconds while the page is visible. */
function useStatus(): Known & { clock: number } {
  const [known, setKnown] = useState<Known>({ report: null, at: steadyNow(), silentSince: null })
  const [clock, setClock] = useState(steadyNow())
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined
    let asking = false
    const ask = async (): Promise<void> => {
      clearTimeout(timer)
      if (document.hidden || asking) return
      asking = true
      try {
        const report = await read()
        setKnown({ report, at: steadyNow(), silentSince: null })
      } catch {
        setKnown((before) => ({ ...before, silentSince: before.silentSince ?? steadyNow() }))
      }
      asking = false
      setClock(steadyNow())
      timer = setTimeout(() => void ask(), everyMs)
    }
    const turn = (): void => void ask()
    document.addEventListener('visibilitychange', turn)
    turn()
    return () => {
      document.removeEventListener('visibilitychange', turn)
      clearTimeout(timer)
    }
  }, [])
  return { ...known, clock }
}

function Page() {
  const { report, at, silentSince, clock } = useStatus()
  const silent = silentSince !== null
  const waits = report?.waitsFor ?? null
  const state = silent ? 'silent' : waits === null ? 'serving' : 'waiting'
  // The title changes together with the content.
  useLayoutEffect(() => {
    document.title = { silent: 'No answer – Plenum', serving: 'Plenum', waiting: 'Waiting – Plenum' }[state]
  }, [state])
  return (
    <>
      <Header title="Plenum">
        {!silent && (
          <span class={`pill${report && waits === null ? ' on' : ''}`}>
            {report === null
              ? 'Asking the server'
              : waits === null
                ? 'Serving the meetings'
                : `Not serving: ${waits}`}
          </span>
        )}
        <Connection words={silent ? 'The server does not answer' : ''} isWell={!silent}>
          {silent && (
            <span>
              {report
                ? `What is shown is ${ago(clock - at)} old. The page goes on asking.`
                : 'Nothing has come yet. The page goes on asking.'}
            </span>
          )}
        </Connection>
      </Header>
      {report && (
        <main class={silent ? 'stale' : ''}>
          <Figures report={report} />
          <Nodes nodes={report.nodes} />
          <Meetings meetings={report.meetings} serving={waits === null} />
          <Recent entries={report.recent} now={report.now} />
        </main>
      )}
    </>
  )
}

keepFocus()
const page = document.getElementById('page')
if (page) render(<Page />, page)
