import type { ComponentChildren, JSX } from 'preact'
import { useLayoutEffect, useRef, useState } from 'preact/hooks'
import { amountHiddenIn, clipToFit, overflows } from './clip.ts'
import { Link } from './step.tsx'
import { t } from './texts.ts'

type ClippedProps = {
  lines: number
  /** Whether it takes more lines, as long as its page need not be scrolled. */
  usesRoom?: boolean
  /** What is shown in place of a text that does not fit. */
  excerpt?: ComponentChildren
  children: ComponentChildren
}

function scrollerOf({ parentElement: parent }: Element): Element {
  if (!parent) return document.documentElement
  return getComputedStyle(parent).overflowY === 'auto' ? parent : scrollerOf(parent)
}

/** The text that is being decided, cut until it is asked for, so that the answers stay in sight. It says how much it hides. */
export function ClippedText({ lines, usesRoom, excerpt, children }: ClippedProps): JSX.Element {
  const text = useRef<HTMLDivElement>(null)
  const [isWhole, showWhole] = useState(false)
  const [isExcerpt, showExcerpt] = useState(false)
  const [hidden, setHidden] = useState('')
  const [layout, setLayout] = useState({})
  const [words, setWords] = useState('')
  // Once somebody has begun to answer, the answers must not move under their finger.
  const isTouched = useRef(false)

  useLayoutEffect(() => setWords(text.current?.textContent ?? ''))

  useLayoutEffect(() => {
    const { current } = text
    if (!current || isWhole) return
    if (!usesRoom) current.style.setProperty('--lines', `${lines}`)
    else if (!isTouched.current) clipToFit(current, lines, () => !overflows(scrollerOf(current)))
    if (excerpt !== undefined && overflows(current)) showExcerpt(true)
    setHidden(amountHiddenIn(current))
  }, [layout, words, lines, isWhole, isExcerpt, hidden === ''])

  useLayoutEffect(() => {
    const step = text.current?.closest('.step')
    const observer = new ResizeObserver(() => requestAnimationFrame(() => setLayout({})))
    for (const one of [text.current, step]) if (one) observer.observe(one)
    const touch = (): void => void (isTouched.current = true)
    function resize(): void {
      isTouched.current = false
      setLayout({})
    }
    step?.addEventListener('click', touch)
    addEventListener('resize', resize)
    return () => {
      observer.disconnect()
      step?.removeEventListener('click', touch)
      removeEventListener('resize', resize)
    }
  }, [])

  // Beside many answers there is no room for a line of its own.
  const isTight = lines === 1 && !isWhole && !isExcerpt
  return (
    <div class={isTight ? 'step-text tight' : 'step-text'}>
      <div ref={text} class={isWhole ? '' : 'clipped'} dir="auto">
        {isExcerpt && !isWhole ? excerpt : children}
      </div>
      {isTight && hidden !== '' && <Link onPress={() => showWhole(true)}>{hidden}</Link>}
      {!isTight && (hidden !== '' || isExcerpt) && (
        <p class="text-rest">
          {!isWhole && hidden !== '' && <b>{hidden}</b>}{' '}
          <Link onPress={() => showWhole(!isWhole)}>{t(isWhole ? 'text.less' : 'text.more')}</Link>
        </p>
      )}
    </div>
  )
}
