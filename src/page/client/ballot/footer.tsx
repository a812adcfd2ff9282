import type { ComponentChildren, JSX } from 'preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import english from '../../../texts/en/foot.json' with { type: 'json' }
import { catalogue } from '../kit/texts.ts'

const t = catalogue(english)

/** So many pixels may be covered unnoticed, as they are only padding. */
const slack = 16

/** Null if the footer hides nothing. Otherwise the number of names or answers that it hides of one list, or else 0. */
function hiddenBy(foot: HTMLElement): number | null {
  const { top, height } = foot.getBoundingClientRect()
  if (height === 0 || getComputedStyle(foot).position !== 'sticky') return null
  const isHidden = (one: Element): boolean => one.getBoundingClientRect().bottom > top + slack
  const siblings = Array.from(foot.parentElement?.children ?? [])
  const covered = siblings.slice(0, siblings.indexOf(foot)).filter(isHidden)
  if (covered.length === 0) return null
  const rows = covered
    .flatMap((one) => Array.from(one.querySelectorAll('.picks > .pick, .yes-no')))
    .filter(isHidden)
  return rows[0]?.parentElement === rows.at(-1)?.parentElement ? rows.length : 0
}

type FooterProps = { class: string; hidden?: boolean; children: ComponentChildren }

/** A footer that stays at the bottom of the window. It looks like the end of the page, so it says when it is not. */
export function Footer({ children, ...attributes }: FooterProps): JSX.Element {
  const foot = useRef<HTMLDivElement>(null)
  const [below, setBelow] = useState<number | null>(null)
  const measure = (): void => setBelow(foot.current && hiddenBy(foot.current))
  useEffect(measure)
  useEffect(() => {
    const observer = new ResizeObserver(measure)
    for (const one of [document.body, foot.current?.parentElement]) if (one) observer.observe(one)
    for (const type of ['scroll', 'resize']) addEventListener(type, measure, true)
    return () => {
      observer.disconnect()
      for (const type of ['scroll', 'resize']) removeEventListener(type, measure, true)
    }
  }, [])
  const scrollOn = (): void => {
    let box = foot.current?.parentElement
    while (box && !(box.scrollHeight > box.clientHeight && getComputedStyle(box).overflowY === 'auto'))
      box = box.parentElement
    const scrolled = box ?? window
    scrolled.scrollBy(0, (box?.clientHeight ?? innerHeight) / 2)
  }
  return (
    <div {...attributes} ref={foot} data-covers={below === null ? undefined : ''}>
      {/* Keyboards and screen readers pass through everything on their way to the footer. */}
      {below !== null && (
        <span class="more-below" aria-hidden="true" onClick={scrollOn}>
          {t('below', { n: below })}
        </span>
      )}
      {children}
    </div>
  )
}
