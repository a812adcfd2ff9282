import type { JSX } from 'preact'
import { useId, useState } from 'preact/hooks'
import type { Rules } from '../../live/assembly/protocol.ts'
import { majorityName } from '../rules/rules-words.ts'
import { inFull, type MajorityAnswer, optionFor } from './asked-majority.ts'
import { shareOf } from './majority-field.tsx'
import './terms-form.css'
import { t } from './texts.ts'

type QuestionProps = Readonly<{
  rules: Rules
  options: readonly MajorityAnswer[]
  answer: MajorityAnswer | null | undefined
  prepared?: MajorityAnswer | null
  onAnswer: (answer: MajorityAnswer) => void
}>

const firstUnanswered = (): HTMLElement | null =>
  document.querySelector('.majority-question:not(:has(:checked))')

export function showMajority(): void {
  requestAnimationFrame(() => {
    firstUnanswered()?.focus({ preventScroll: true })
    firstUnanswered()?.scrollIntoView({ block: 'nearest' })
  })
}

/** What a button outside a form does while the answer is missing. The question may appear only with that press. */
export function leadToMajority(): void {
  requestAnimationFrame(() => firstUnanswered()?.querySelector('input')?.checkValidity())
}

function wordsFor(rules: Rules, option: MajorityAnswer): { name: string; share?: string } {
  if (typeof option !== 'string') return { name: shareOf(option) }
  const majority = inFull(rules, option)
  if (!majority) return { name: t('majority.unknown', { name: option }) }
  const isArticle24 = option === 'ordinary' && 'article25' in rules.majorities
  return { name: isArticle24 ? t('majority.article24') : majorityName(option), share: shareOf(majority) }
}

/** The one question on a motion's majority, for desk, table and votes without a meeting. */
export function MajorityQuestion({ rules, options, answer, prepared, onAnswer }: QuestionProps): JSX.Element {
  const id = useId()
  const [isUrged, urge] = useState(false)
  const chosen = optionFor(rules, options, answer)
  function remind(event: Event): void {
    // The browser's own reminder would cover the second option, and leave the question out of view.
    event.preventDefault()
    urge(true)
    showMajority()
  }
  return (
    <fieldset class="majority-question" tabIndex={-1}>
      <legend>{t('majority.which')}</legend>
      {options.map((option, n) => {
        const { name, share } = wordsFor(rules, option)
        return (
          <label key={n} class="choice">
            <input
              type="radio"
              name={id}
              required
              onInvalid={remind}
              // An answer can appear under the second click of a double click.
              onClick={(event) => event.detail > 1 && event.preventDefault()}
              checked={option === chosen}
              onChange={() => onAnswer(option)}
            />
            <span>
              <b>
                <bdi>{name}</bdi>{' '}
                {option === optionFor(rules, options, prepared) && (
                  <span class="tag">{t('majority.prepared')}</span>
                )}
              </b>{' '}
              <span class="hint">{share}</span>
            </span>
          </label>
        )
      })}
      {isUrged && !chosen && (
        <p class="fault" role="alert">
          {t('wait.majority')}
        </p>
      )}
    </fieldset>
  )
}
