import type { JSX } from 'preact'
import { useLayoutEffect, useRef, useState } from 'preact/hooks'
import type { MarksProps } from './paper-names.tsx'
import { detailTexts } from './detail-texts.ts'
import './ranked.css'

const directions = [
  ['up', -1, '↑'],
  ['down', 1, '↓'],
] as const

/** The ranked names of a ballot under review, best first. Each can be moved by one place. */
export function RankedOrder({ answers, marks, onMark }: Omit<MarksProps, 'name'>): JSX.Element {
  const [moved, setMoved] = useState<number | null>(null)
  const pressed = useRef<{ button: HTMLElement; top: number } | null>(null)
  const rankOf = (name: number): number => marks[name] ?? 0
  const order = [...marks.keys()].filter(rankOf).sort((one, other) => rankOf(one) - rankOf(other))
  // The button keeps the focus, and stays under the finger if the page can scroll that far.
  useLayoutEffect(() => {
    if (!pressed.current) return
    const { button, top } = pressed.current
    pressed.current = null
    scrollBy(0, button.getBoundingClientRect().top - top)
    button.focus()
  }, [marks])
  const move = (name: number, to: number, button: HTMLElement): void => {
    const other = order[to]
    if (other === undefined) return
    const swapped = order.with(order.indexOf(name), other).with(to, name)
    pressed.current = { button, top: button.getBoundingClientRect().top }
    setMoved(name)
    onMark(marks.map((_, one) => swapped.indexOf(one) + 1))
  }
  const labelOf = (name: number): string => `${rankOf(name)}. ${answers[name]}`
  return (
    <div class="ranked-order">
      {order.map((name, place) => (
        <div key={name}>
          <b dir="auto" translate={false}>
            {labelOf(name)}
          </b>
          <span>
            {directions.map(([direction, step, arrow]) => (
              <button
                key={direction}
                type="button"
                aria-label={detailTexts(`ranked.${direction}`, { name: answers[name] ?? '' })}
                aria-disabled={order[place + step] === undefined}
                onClick={({ currentTarget }) => move(name, place + step, currentTarget)}
              >
                {arrow}
              </button>
            ))}
          </span>
        </div>
      ))}
      <p class="hidden" role="status">
        {moved !== null && labelOf(moved)}
      </p>
    </div>
  )
}
