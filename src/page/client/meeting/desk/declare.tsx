import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import type { Declaration } from '../../../../meeting/voting/data.ts'
import { fitsQuestion, maxDeclaredWords, resultsFor } from '../../../../meeting/voting/declaration.ts'
import { namesOn } from '../../../../meeting/voting/marks.ts'
import { Text } from '../../forms/terms/fields.tsx'
import { t } from '../../forms/terms/texts.ts'
import { AskDialog } from '../../kit/dialog.tsx'
import { excess } from '../../live/prepared.ts'
import type { Command, Draft } from '../../live/protocol.ts'
import { isUnderWay, type State } from '../../live/state.ts'
import { declarationOf } from './agreement.ts'
import { itemWith } from './order.ts'
import { Wording } from './heading.tsx'

type DeclareProps = {
  state: State
  terms: Draft
  look: string
  isHeld: boolean
  onDeclare: (command: Command) => void
}

/** Asks for the outcome of a question with these terms. What was entered stays, in case the server refuses it. */
export function DeclareButton({ state, terms, look, isHeld, onDeclare }: DeclareProps): JSX.Element {
  const [isAsking, setAsking] = useState(false)
  const [picked, pick] = useState<readonly string[]>([])
  const [words, write] = useState('')
  const isMotion = terms.kind === 'motion'
  const isAmendment = itemWith(state.agenda, terms.item)?.kind === 'amendment'
  const results = resultsFor(terms).filter((one) => one !== 'accepted' || isAmendment)
  const options = isMotion
    ? results.map((value) => ({ value, label: t('declare.result', { result: value }) }))
    : namesOn(terms).map((value) => ({ value, label: value }))
  const result = results.find((one) => !isMotion || picked.includes(one))
  const winners = terms.answers.flatMap((name, index) => (picked.includes(name) ? [index] : []))
  const declared: Declaration | undefined = result && {
    result,
    ...(!isMotion && { winners }),
    ...(words.trim() !== '' && { words }),
  }
  const seats = terms.election?.seats ?? 1
  const toggled = (value: string): string[] =>
    picked.includes(value) ? picked.filter((one) => one !== value) : [...picked, value]
  const isOff = isHeld || state.phase.type !== 'in' || isUnderWay(state, 'newpoll')
  return (
    <>
      <button type="button" class={look} aria-disabled={isOff} onClick={() => setAsking(!isOff)}>
        {t('do.declare')}
      </button>
      {isAsking && (
        <AskDialog
          title={terms.question}
          yes={t(terms.anyway ? 'declare.short' : 'declare.yes')}
          no={t('do.back')}
          isHarmless={!terms.anyway}
          isIncomplete={isOff || !declared || !fitsQuestion(declared, terms)}
          onYes={() => declared && onDeclare(declarationOf(terms, declared))}
          onClose={() => setAsking(false)}
        >
          {terms.text && terms.text !== terms.question && <Wording item={{ text: terms.text }} />}
          <fieldset>
            <legend>{terms.election ? t('declare.elected', { n: seats }) : t('declare.outcome')}</legend>
            {options.map(({ value, label }) => (
              <label key={value} class="choice">
                <input
                  type={seats > 1 ? 'checkbox' : 'radio'}
                  name="declared"
                  checked={picked.includes(value)}
                  onChange={() => pick(seats > 1 ? toggled(value) : [value])}
                />
                <bdi>{label}</bdi>
              </label>
            ))}
          </fieldset>
          <Text
            id="declared-words"
            label={t(result === 'disposed' ? 'declare.how' : 'declare.words')}
            value={words}
            fault={excess(words, maxDeclaredWords) > 0 ? t('fault.long', { max: maxDeclaredWords }) : null}
            onWrite={write}
          />
          <p class="hint">{t('declare.more')}</p>
        </AskDialog>
      )}
    </>
  )
}
