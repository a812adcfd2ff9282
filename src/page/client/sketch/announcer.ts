import type { Entry } from './entries.ts'
import type { Names } from './painter.ts'
import { t } from './texts.ts'

/** Other people's strokes are collected for this long before they are announced. */
const gatherMs = 2000

/** Tells people who do not see the sheet what happens on it. */
export function createAnnouncer(): {
  say: (words: string) => void
  tell: (news: readonly Entry[]) => void
  /** Sets the names that may be announced, by author id. */
  useNames: (names: Names) => void
} {
  const place = document.createElement('div')
  place.className = 'hidden'
  place.setAttribute('role', 'status')
  document.body.append(place)
  let gathered: Entry[] = []
  let names: Names = new Map()
  let timer: ReturnType<typeof setTimeout> | undefined
  const count = (type: Entry['type']): number => gathered.filter((entry) => entry.type === type).length
  const wordsForStrokes = (strokes: number): string => {
    const drawn = gathered.filter(({ type }) => type === 'stroke')
    const who = new Set(drawn.map(({ by }) => names.get(by)))
    const known = Array.from(who).filter((name) => name !== undefined)
    return known.length === who.size ? t('newsBy', { strokes, names: t.list(known) }) : t('news', { strokes })
  }
  const tellGathered = (): void => {
    const strokes = count('stroke')
    place.textContent = [
      strokes > 0 ? wordsForStrokes(strokes) : '',
      count('undo') > 0 ? t('othersUndid') : '',
      count('redo') > 0 ? t('othersRedid') : '',
      count('clear') > 0 ? t('othersCleared') : '',
    ]
      .filter((words) => words !== '')
      .join('. ')
    gathered = []
    timer = undefined
  }
  return {
    say: (words) => {
      place.textContent = words
    },
    tell: (news) => {
      if (news.length === 0) return
      gathered.push(...news)
      timer ??= setTimeout(tellGathered, gatherMs)
    },
    useNames: (known) => {
      names = known
    },
  }
}
