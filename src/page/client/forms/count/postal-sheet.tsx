// Plenum deletes the totals of postal papers that go into the ballot box. A recount then has only this sheet to meet.
import { type JSX, render } from 'preact'
import type { WrittenQuestion } from '../../../../meeting/long/data.ts'
import type { DeskPost } from '../../../../meeting/long/secret/data.ts'
import { PostalTotals } from './postal-entry.tsx'
import { t } from './texts.ts'

type Props = { title: string; post: DeskPost; questions: readonly WrittenQuestion[] }

/** It names no voter. */
const Sheet = ({ title, post, questions }: Props): JSX.Element => (
  <>
    <h1>{t('post.sheet.title')}</h1>
    <h2 dir="auto">{title}</h2>
    <p>{t('post.sheet.envelopes', { n: post.envelopes, name: post.entry?.by ?? '' })}</p>
    <PostalTotals post={post} questions={questions} />
    <p>{t('post.sheet.seal')}</p>
    <p class="signature">{t('post.sheet.signature')}</p>
    <p class="signature">{t('post.sheet.signature')}</p>
  </>
)

/** A phone's `print()` returns at once, so the sheet stays until the page is touched again. */
function printSheet(props: Props): void {
  const sheet = document.body.appendChild(document.createElement('div'))
  sheet.className = 'postal-sheet'
  render(<Sheet {...props} />, sheet)
  document.body.classList.add('prints-postal-sheet')
  const putAway = (): void => {
    sheet.remove()
    document.body.classList.remove('prints-postal-sheet')
  }
  addEventListener('click', putAway, { capture: true, once: true })
  window.print?.()
}

/** Offers the sheet, if confirming will delete the totals. */
export function PostalSheet(props: Props): JSX.Element | null {
  if (!props.post.goesIntoBox) return null
  return (
    <div class="postal-sheet-offer">
      <p>{t('post.sheet.about')}</p>
      {'print' in window && (
        <button type="button" onClick={() => printSheet(props)}>
          {t('post.sheet.print')}
        </button>
      )}
    </div>
  )
}
