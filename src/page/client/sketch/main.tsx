import { type JSX, render } from 'preact'
import { useEffect, useLayoutEffect, useMemo, useState } from 'preact/hooks'
import { obstacleText } from '../kit/door-errors.ts'
import { keepFocus } from '../kit/focus.ts'
import { Connection, Header } from '../kit/header.tsx'
import { keepInTab, keptInTab, replaceAddress } from '../kit/tab.ts'
import { createAnnouncer } from './announcer.ts'
import { Board, type Pen } from './board.tsx'
import { cleanName, pictureOf, type Stroke, widths } from './entries.ts'
import { explain } from './faults.ts'
import { NamesView } from './names-view.tsx'
import { type Names, paletteOf } from './painter.ts'
import { measureNames, pngOf, saveFile, svgOf } from './picture-file.ts'
import { type Sketch, SketchClient } from './client.ts'
import { t } from './texts.ts'
import { type Format, Tools } from './tools.tsx'

keepFocus()
const page = document.getElementById('page')

/** A random name. A sketch's name has 120 bits, so that it cannot be guessed. */
const randomName = (bytes: number): string =>
  Array.from(crypto.getRandomValues(new Uint8Array(bytes)), (byte) =>
    byte.toString(16).padStart(2, '0'),
  ).join('')

/** Returns the sketch named in the address, if any. The fragment is not sent to the server. */
function givenName(): string {
  const given = new URLSearchParams(location.search).get('document')
  if (given !== null) return given
  const written = location.hash.slice(1)
  try {
    return decodeURIComponent(written)
  } catch {
    // A % that is not a valid escape is literal.
    return written
  }
}

function sketchName(): string {
  const given = givenName()
  if (given !== '') return given
  const fresh = randomName(15)
  if (!replaceAddress(`#${fresh}`)) location.hash = fresh
  return fresh
}

/** This tab's author id. It survives a reload, so that one's own strokes can still be undone. */
function ownName(): string {
  const kept = keptInTab('sketch: who')
  if (kept !== null) return kept
  const name = randomName(6)
  keepInTab('sketch: who', name)
  return name
}

const name = sketchName()
const by = ownName()
const announcer = createAnnouncer()
const noNames: Names = new Map()
const namesKept = 'sketch: show names'

function App({ sketch, client }: { sketch: Sketch; client: SketchClient }): JSX.Element {
  const [pen, setPen] = useState<Pen>({ color: 0, width: widths[1] })
  const { entries, pending, phase } = sketch
  const picture = useMemo(() => pictureOf([...entries, ...pending]), [entries, pending])
  const summary =
    picture.strokes.length === 0
      ? t('nothing')
      : t('summary', { strokes: picture.strokes.length, people: picture.people })
  const target = picture.undoable.get(by)
  const again = picture.redoable.get(by)
  const [showsNames, setShowsNames] = useState(keptInTab(namesKept) !== null)
  const names = showsNames ? picture.names : noNames
  const [saveFailed, setSaveFailed] = useState(false)
  const mayDraw = sketch.closed === null && phase !== 'gone' && phase !== 'denied' && phase !== 'refused'
  const undo = (): void => {
    if (target === undefined || !mayDraw) return
    client.add({ type: 'undo', id: randomName(6), by, target })
    announcer.say(t('undone'))
  }
  const redo = (): void => {
    if (again === undefined || !mayDraw) return
    client.add({ type: 'redo', id: randomName(6), by, target: again })
    announcer.say(t('redone'))
  }
  const clear = (): void => {
    if (picture.strokes.length === 0 || !mayDraw) return
    client.add({ type: 'clear', id: randomName(6), by })
    announcer.say(t('cleared'))
  }
  const draw = (stroke: Pick<Stroke, 'color' | 'width' | 'points'>): void =>
    client.add({ ...stroke, type: 'stroke', id: randomName(6), by })
  const rename = (given: string): void => {
    const name = cleanName(given)
    if (name !== (picture.names.get(by) ?? '')) client.add({ type: 'name', id: randomName(6), by, name })
    announcer.say(name === '' ? t('named.none') : t('named.as', { name }))
  }
  const save = async (format: Format): Promise<void> => {
    const file = `${t('title')} ${isoDate(new Date())}.${format}`
    const title = `${t('title')}, ${isoDate(new Date())}: ${summary}`
    const shown = { title, names, strokes: picture.strokes, palette: paletteOf(document.body, 'ink') }
    const blob =
      format === 'png'
        ? await pngOf(shown)
        : new Blob([svgOf(shown, measureNames(shown.palette))], { type: 'image/svg+xml' })
    setSaveFailed(blob === null)
    if (!blob) return
    saveFile(blob, file)
    announcer.say(t('saved', { file }))
  }
  useEffect(() => announcer.useNames(names), [names])
  // A layout effect runs before the next key event, so that holding Ctrl+Z undoes step after step.
  useLayoutEffect(() => {
    const pressed = (event: KeyboardEvent): void => {
      const key = event.key.toLowerCase()
      if ((key !== 'z' && key !== 'y') || event.altKey || !(event.ctrlKey || event.metaKey)) return
      // A text field has its own undo history.
      if (event.target instanceof HTMLInputElement && event.target.type === 'text' && !event.target.readOnly)
        return
      event.preventDefault()
      if (key === 'y' || event.shiftKey) redo()
      else undo()
    }
    window.addEventListener('keydown', pressed)
    return () => window.removeEventListener('keydown', pressed)
  })
  return (
    <div class={`page ${phase}`}>
      <Header title={t('title')}>
        <State sketch={sketch} client={client} />
      </Header>
      <main>
        <div class="room">
          <Board
            pen={pen}
            strokes={picture.strokes}
            names={names}
            others={sketch.others}
            mayDraw={mayDraw}
            summary={summary}
            onPoint={(at) => client.point(at)}
            onStroke={draw}
            say={announcer.say}
          />
        </div>
        <div class="side">
          <p role="alert" class="fault">
            {sketch.stepRefused ? t('stepRefused') : sketch.fault !== null && explain(sketch.fault)}
          </p>
          <Tools
            pen={pen}
            onPen={setPen}
            undo={target !== undefined && mayDraw ? undo : null}
            redo={again !== undefined && mayDraw ? redo : null}
            clear={picture.strokes.length > 0 && mayDraw ? clear : null}
            save={picture.strokes.length > 0 ? (format) => void save(format) : null}
          />
          {saveFailed && (
            <p role="alert" class="fault">
              {t('notSaved')}
            </p>
          )}
          <p id="summary">{summary}</p>
          <NamesView
            picture={picture}
            own={mayDraw ? (picture.names.get(by) ?? '') : null}
            isShown={showsNames}
            onShow={(show) => {
              keepInTab(namesKept, show ? 'yes' : null)
              setShowsNames(show)
            }}
            onName={rename}
          />
          <p id="keys" class="hint">
            {t('keys')}
          </p>
          <Share />
        </div>
      </main>
    </div>
  )
}

/** Formats the local date as 2026-11-29, so that files sort by it. */
const isoDate = (date: Date): string =>
  [
    date.getFullYear(),
    String(date.getMonth() + 1).padStart(2, '0'),
    String(date.getDate()).padStart(2, '0'),
  ].join('-')

function State({ sketch, client }: { sketch: Sketch; client: SketchClient }): JSX.Element {
  const { phase, others, pending, closed } = sketch
  const here = new Set([by, ...Array.from(others.values(), (other) => other.by)]).size
  const mayRetry = phase === 'waiting' || phase === 'refused'
  const isOver = phase === 'gone' || phase === 'denied' || closed === 'full'
  const words = {
    connecting: t('connecting'),
    in: closed === null ? t('connected', { here }) : t(closed),
    waiting: sketch.obstacle ? obstacleText(sketch.obstacle) : t('lost'),
    gone: t('gone'),
    denied: t('denied'),
    refused: t('notOpened'),
  }[phase]
  const unsent = mayRetry && pending.length > 0 ? ` ${t('unsent', { steps: pending.length })}.` : ''
  return (
    <Connection
      words={words + unsent}
      isWell={phase === 'connecting' || (phase === 'in' && closed === null)}
      isShown
      isForGood={phase !== 'waiting'}
    >
      {mayRetry && (
        <button type="button" class="link" onClick={() => client.retryNow()}>
          {t('tryNow')}
        </button>
      )}
      {isOver && <a href={location.pathname}>{t('another')}</a>}
    </Connection>
  )
}

function Share(): JSX.Element {
  const [address, setAddress] = useState<HTMLInputElement | null>(null)
  const copy = async (): Promise<void> => {
    address?.select()
    // The clipboard API requires TLS. Without it the user can copy the selection by hand.
    await navigator.clipboard?.writeText(location.href)
    if (navigator.clipboard) announcer.say(t('copied'))
  }
  return (
    <div class="share">
      <label for="address">{t('share')}</label>
      <div class="row">
        <input id="address" readOnly value={location.href} ref={setAddress} />
        <button type="button" onClick={() => void copy().catch(() => undefined)}>
          {t('copy')}
        </button>
      </div>
      <p class="hint">
        {t('intro')} <a href={location.pathname}>{t('another')}</a>
      </p>
    </div>
  )
}

document.documentElement.lang = t.language
document.title = t('title')
window.addEventListener('hashchange', () => {
  if (givenName() !== name) location.reload()
})
if (page) {
  const keptName = `sketch: unsent of ${name}`
  const draftStorage = {
    read: () => keptInTab(keptName),
    write: (lines: string | null) => keepInTab(keptName, lines),
  }
  const given = { page: new URL(location.href), id: name, by, draftStorage }
  const client = new SketchClient(given, (sketch, news) => {
    render(<App sketch={sketch} client={client} />, page)
    announcer.tell(news)
  })
  client.start()
}
