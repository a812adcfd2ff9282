import { useMemo, useRef } from 'preact/hooks'
import { type Chunk, linesAfter, type Log } from '../../kit/talk/log.ts'
import type { State } from '../../live/state.ts'

/** Chunks never change, so each is filtered once, and the log does not draw it again. */
const filtered = new WeakMap<Chunk, Chunk>()

function spokenIn(chunk: Chunk): Chunk {
  const known = filtered.get(chunk)
  if (known) return known
  let isNewDay = false
  const lines = chunk.lines.flatMap((line) => {
    isNewDay ||= line.newDay
    if (line.kind !== 'said') return []
    const kept = { ...line, newDay: isNewDay }
    isNewDay = false
    return [kept]
  })
  const spoken = { key: chunk.key, lines }
  filtered.set(chunk, spoken)
  return spoken
}

function talkIn({ chunks, last }: Log): Log {
  const kept = chunks.map(spokenIn).filter(({ lines }) => lines.length > 0)
  return { chunks: kept, last, count: kept.reduce((sum, { lines }) => sum + lines.length, 0) }
}

/** The state as an assembly's talk shows it: what people say. The transcript has the rest. */
export function useTalk(state: State): State {
  const log = useMemo(() => talkIn(state.log), [state.log])
  const first = useRef(state.log.last)
  const { looking, seen, you } = state
  const unseen = useMemo(
    () =>
      looking ? 0 : linesAfter(log, seen ?? first.current).filter(({ from }) => from !== you?.id).length,
    [log, looking, seen],
  )
  return {
    ...state,
    log,
    unseen,
    refusals: state.refusals.filter(({ command }) => command?.type === 'message'),
  }
}
