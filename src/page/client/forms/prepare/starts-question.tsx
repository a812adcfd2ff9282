// A tick for each pasted line, in place of the preview's items.

import type { JSX } from 'preact'
import { useId, useLayoutEffect, useRef } from 'preact/hooks'
import { shown } from '../../../../meeting/parts/agenda/invitation/lines.ts'
import { t } from '../rules/texts.ts'
import type { PastedAgenda } from './pasted-agenda.ts'
import { isItem } from './pasted-lines.ts'

/** Without `hasButton`, the form's main button takes the answer. */
export function StartsQuestion({
  agenda,
  hasButton,
}: {
  agenda: PastedAgenda
  hasButton: boolean
}): JSX.Element {
  const { lines, items, starts } = agenda
  const id = useId()
  const group = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => {
    const first = group.current?.querySelector('input')
    // The form is not sent past this question.
    first?.setCustomValidity(hasButton ? t('paste.starts') : '')
    // The link that opens the question has just gone.
    if (document.activeElement === document.body) first?.focus({ preventScroll: true })
  }, [starts.rows[0]?.key])
  return (
    <div class="agenda-preview" role="group" aria-labelledby={id} ref={group}>
      <h3 id={id}>{t('paste.starts')}</h3>
      <p role="status" class="hint">
        {t(starts.hasDoubts ? 'paste.starts.unsure' : 'paste.starts.hint')}
      </p>
      <div class="line-ticks item-starts">
        {starts.rows.map((row) => {
          const { number } = row.source
          const holder = lines.find(({ end }) => end >= number)
          const isTicked = isItem(holder) && holder.line === number
          return (
            <label key={row.key} data-place={holder?.place}>
              <input type="checkbox" checked={isTicked} onChange={() => starts.tick(row)} />
              <bdi>
                {row.isDoubtful && !isTicked && starts.isRead ? (
                  <mark>{shown(row.source)}</mark>
                ) : (
                  shown(row.source)
                )}
              </bdi>
            </label>
          )
        })}
      </div>
      {hasButton && (
        <div class="row">
          <button type="button" disabled={items.length === 0} onClick={starts.answer}>
            {t('paste.starts.use', { n: items.length })}
          </button>
        </div>
      )}
    </div>
  )
}
