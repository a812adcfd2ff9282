// Nobody scrolls the big screen, so it shrinks what it shows, and says what it still leaves out.

import type { RefObject } from 'preact'
import { useEffect, useLayoutEffect } from 'preact/hooks'
import { amountHiddenIn, clipToFit } from '../ballot/clip.ts'
import { t } from './texts.ts'

/** These sizes are percentages. A hall cannot read a text below `legible`, so that is cut instead. */
const legible = 64
const smallest = 40
const shrinkBy = 2

const leastLines = 3

function fit(stage: HTMLElement): void {
  const fits = (): boolean =>
    stage.scrollHeight <= stage.clientHeight && stage.scrollWidth <= stage.clientWidth
  function shrink(from: number, to: number): boolean {
    for (let scale = from; scale >= to; scale -= shrinkBy) {
      stage.style.setProperty('--fit', String(scale / 100))
      if (fits()) return true
    }
    return false
  }
  const text = stage.querySelector<HTMLElement>('.clipped')
  const say = (amount: string): void =>
    text?.nextElementSibling?.replaceChildren(amount && t('rest', { amount }))

  delete stage.dataset['more']
  text?.style.removeProperty('--lines')
  say('')
  if (shrink(100, legible)) return
  if (text) {
    // The note needs its line before the others are counted.
    say('…')
    clipToFit(text, leastLines, fits)
  }
  if (!shrink(legible, smallest)) stage.dataset['more'] = t('below')
  if (text) say(amountHiddenIn(text))
}

/** Fits an element's content into it, whenever `what` changes. */
export function useFit(element: RefObject<HTMLElement | null>, what: readonly unknown[]): void {
  function refit(): void {
    if (element.current) fit(element.current)
  }
  useLayoutEffect(refit, what)
  useEffect(() => {
    window.addEventListener('resize', refit)
    return () => window.removeEventListener('resize', refit)
  }, [])
}
