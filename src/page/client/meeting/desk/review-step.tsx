import type { JSX } from 'preact'
import type { Item } from '../../live/assembly/items.ts'
import { isDrawn } from '../../live/assembly/candidates.ts'
import { PlainHttp } from '../prepare/index.ts'
import type { State } from '../../live/state.ts'
import { Bloc, PaperPreview } from '../question/index.ts'
import { type Change, GiveButton } from './buttons.tsx'
import { Tick } from '../../forms/choice-fields.tsx'
import { Warning } from './heading.tsx'
import { itemNow, nameOf } from './order.ts'
import type { Review } from './phase.ts'
import type { Together } from '../../forms/terms/terms.ts'
import { isSecretAgain, reviewed } from './review.ts'
import { TermsForm } from '../../forms/terms/terms-form.tsx'
import { withMode } from '../../forms/terms/terms.ts'
import { t } from '../../forms/terms/texts.ts'
import { FewOnPaper } from './hall.tsx'
import { needsSentence } from '../../ballot/terms.ts'
import { wordsBelow } from '../../ballot/words.ts'
import { MotionWords, RivalWordings } from './words-fields.tsx'
import { withItems } from './joint.ts'
import { JointTicks } from './joint-ticks.tsx'
import { MajorityCheck } from './majority-check.tsx'
import { awaitsAnswer, isAsked } from '../../forms/terms/asked-majority.ts'
import { shutsOutCall, termsSentence } from './terms-sentence.ts'

type ReviewProps = { state: State; item: Item | undefined; review: Review; onChange: Change }

/** The last look before a vote: its terms, the ballot as members get it, and whatever speaks against starting. */
export function ReviewStep({ state, item, review, onChange }: ReviewProps): JSX.Element {
  const { terms, proposed, asksEach, ...found } = reviewed(state, review)
  const { short, silent, isUnopposed, unfilled, amendments, lacksTeller, few, uncontested, together } = found
  const rules = state.assembly?.rules
  const words = { state, item, review, terms, onChange: (changed: Review) => onChange({ review: changed }) }
  const ticks = (
    <JointTicks
      state={state}
      terms={terms}
      onChange={(ids) => words.onChange({ ...review, terms: withItems(state, review.terms, ids) })}
    />
  )
  const onPaper: Review = { ...review, terms: { ...withMode(review.terms, 'named'), manner: 'paper' } }
  const toPaper = (
    <button type="button" onClick={() => onChange({ review: onPaper })}>
      {t('manner.paper')}
    </button>
  )
  const question = (
    <MajorityCheck {...{ state, terms }} onAnswer={(majority) => words.onChange({ ...review, majority })} />
  )
  const now = itemNow(state.agenda)
  const hasNames = Boolean(terms.election ?? terms.bloc) && terms.answers.length > 0
  return (
    <>
      <h2 class="step-over" dir="auto">
        {item
          ? t('review.of', { item: nameOf(item) })
          : now
            ? t('review.side', { item: nameOf(now) })
            : t('review.title')}
      </h2>
      {short && (
        <Warning>
          {t(short.here < short.needed ? 'review.short' : 'review.shortOfShares', short)}{' '}
          {state.asleep?.lost && <b>{t('asleep.absent')}</b>}
        </Warning>
      )}
      {item && silent.length > 0 && (
        <Warning>
          <p>{t('review.silent', { n: silent.length })}</p>
          <p class="row">
            {silent.map(({ user, name }) => (
              <GiveButton
                key={name}
                state={state}
                command={{
                  type: 'stand',
                  item: item.id,
                  accept: true,
                  ...(user === null ? { name } : { user }),
                }}
                says={t('review.accepted', { name })}
              />
            ))}
          </p>
        </Warning>
      )}
      {amendments.length > 0 && <Warning>{t('review.amendments', { n: amendments.length })}</Warning>}
      {unfilled > 0 && <Warning>{t('review.unfilled', { n: unfilled })}</Warning>}
      {few && (
        <FewOnPaper
          names={few.names}
          areAgreed={review.fewAgree === true}
          onAgree={(fewAgree) => onChange({ review: { ...review, fewAgree } })}
        />
      )}
      {shutsOutCall(state, terms) && <Warning>{t('review.shutsOutCall')}</Warning>}
      {isSecretAgain(state, terms) && <Warning>{t('review.secretAgain')}</Warning>}
      {found.lacksDevices && (
        <Warning>
          <p>{t(state.asleep?.lost ? 'review.fewAwake' : 'review.fewDevices')}</p>
          {toPaper}
        </Warning>
      )}
      {terms.mode === 'secret' && <PlainHttp>{!found.lacksDevices && toPaper}</PlainHttp>}
      {lacksTeller && <Warning>{t('review.teller')}</Warning>}
      {(uncontested > 1 || together) && (
        <Ways
          names={uncontested}
          chosen={together}
          onChoose={(way) => onChange({ review: { ...review, together: way } })}
        />
      )}
      <div class="desk-review">
        <TermsForm
          id="review"
          state={state}
          item={item}
          terms={review.terms}
          majorityQuestion={isAsked(state, terms) ? question : undefined}
          summary={isAsked(state, terms) || hasNames ? termsSentence(state, terms) : undefined}
          proposed={proposed}
          isEach={(isUnopposed && asksEach) || together !== undefined}
          together={together}
          words={
            terms.items
              ? { belowQuestion: ticks, belowAnswers: <></> }
              : { belowQuestion: <MotionWords {...words} />, belowAnswers: <RivalWordings {...words} /> }
          }
          onChange={(changed, isMethodChosen) =>
            onChange({ review: { ...review, terms: changed, ...(isMethodChosen && { asksEach: false }) } })
          }
        >
          {isUnopposed && (
            <Tick
              value={asksEach}
              onChange={(asksEach) => onChange({ review: { ...review, asksEach } })}
              label={t('review.unopposed')}
            />
          )}
        </TermsForm>
        <section aria-labelledby="review-paper">
          {terms.manner && <Bloc terms={terms} />}
          {terms.manner && terms.kind !== 'plain' ? (
            <p id="review-paper" class="step-text">
              {t('review.manner', { manner: terms.manner })}
            </p>
          ) : (
            <>
              <h3 id="review-paper">{t('review.paper')}</h3>
              <PaperPreview
                isMajorityOpen={awaitsAnswer(state, terms)}
                terms={terms}
                rules={rules}
                words={wordsBelow(terms, state.agenda)}
              />
              {terms.election && <p class="hint">{needsSentence(terms, rules)}</p>}
            </>
          )}
          {terms.election && !terms.repeats && isDrawn(rules) && <p class="hint">{t('review.drawn')}</p>}
        </section>
      </div>
    </>
  )
}

type WaysProps = {
  names: number
  chosen: Together | undefined
  onChoose: (way: Together | undefined) => void
}

/** The ways to hold an election in which there is a seat for each name. Only a runner-up or a repeat comes as an acclamation. */
function Ways({ names, chosen, onChoose }: WaysProps): JSX.Element {
  const ways = [
    undefined,
    ...(names > 1 ? (['bloc'] as const) : []),
    ...(chosen === 'acclamation' ? [chosen] : []),
  ]
  return (
    <fieldset class="terms-modes">
      <legend class="hidden">{t('way.title')}</legend>
      {ways.map((way) => (
        <label key={way ?? ''}>
          <input type="radio" name="review-way" checked={way === chosen} onChange={() => onChoose(way)} />
          {way ? t(way === 'bloc' ? 'way.bloc' : 'manner.assent') : t('way.apart', { n: names })}
        </label>
      ))}
    </fieldset>
  )
}
