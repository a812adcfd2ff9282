import type { JSX } from 'preact'
import { shownTitle } from '../../ballot/shown-title.ts'
import { Background, Recommendation } from '../../ballot/background.tsx'
import { Changes, OldAndNew } from '../../kit/changes.tsx'
import { type Item, withText } from '../../live/assembly/items.ts'
import { Papers } from '../papers.tsx'
import type { State } from '../../live/state.ts'
import { termsLine } from '../question/index.ts'
import { Standing } from './standing.tsx'
import { type Change, GiveButton } from './buttons.tsx'
import { rowsFor, Text } from '../../forms/terms/fields.tsx'
import { Heading, Warning, Wording } from './heading.tsx'
import { itemWith, mayBeHeading, nameOf, openAmendments } from './order.ts'
import type { Amending, Phase } from './phase.ts'
import { proposedTerms } from '../../forms/terms/contested.ts'
import { nextTerms } from './chosen.ts'
import { t } from '../../forms/terms/texts.ts'
import { amendedMotion, ancestorsOf } from '../../../../meeting/parts/agenda/tree.ts'
import { wordsNow } from '../../ballot/words.ts'
import { SubItemList } from '../../proceedings/items.tsx'
import { SameParagraph } from '../../proceedings/same-paragraph.tsx'
import { titleOf, wordingOf } from '../../../../meeting/parts/agenda/standing/wording.ts'
import { AsMoved, OutcomeWords } from '../../proceedings/outcome.tsx'
import { ChangedSinceSent } from './approval.tsx'
import { isLeftToChair } from '../../forms/terms/asked-majority.ts'
import { t as ofVotes } from '../../ballot/texts.ts'
import { officesUnder } from '../../../../meeting/parts/agenda/offices.ts'

type ItemProps = { state: State; item: Item }

/** Which item this is, and the terms of its vote. */
export function ItemHeading({ state, item }: ItemProps): JSX.Element {
  const { label, kind, draft, voted, original, proposed } = item
  const motion = itemWith(state.agenda, amendedMotion(item))
  const [above] = motion ? [] : ancestorsOf(state.agenda, item)
  const terms = proposedTerms(nextTerms(state, item), item, state)
  const isToPut =
    !voted &&
    !(kind === 'election' && officesUnder(state.agenda, item).length > 0) &&
    (Boolean(draft) || (kind !== 'report' && kind !== 'other'))
  const barred = terms.barred?.length ?? 0
  const over = [
    above !== undefined && nameOf(above),
    motion
      ? t('item.amends', { item: nameOf(motion) })
      : proposed
        ? t('item.proposal')
        : t('item.label', { label }),
    item.state !== 'now' && t('item.notNow'),
    kind === 'motion' && (original ?? item.text) !== item.text && t('item.asAmended'),
    isToPut &&
      (!terms.majority && isLeftToChair(state, item)
        ? ofVotes(`mode.${terms.manner ?? terms.mode ?? 'named'}`)
        : termsLine(terms, state.assembly?.rules)),
    isToPut && barred > 0 && t('item.barred', { n: barred }),
  ]
  return <Heading over={over} title={shownTitle(item)} />
}

/** `subItems` take the place of the plain list of those. */
export function ItemStep({
  state,
  item,
  subItems,
}: ItemProps & { subItems: JSX.Element | null }): JSX.Element {
  const { mover, outcome, voted } = item
  const amendments = voted ? [] : openAmendments(state.agenda, item)
  return (
    <>
      <ItemHeading state={state} item={item} />
      <Recommendation item={item} />
      <Wording item={wordsNow(state.agenda, item)} />
      <SameParagraph agenda={state.agenda} item={item} />
      <AsMoved item={item} />
      <OldAndNew motion={item} />
      <Background text={item.background} />
      <Papers state={state} item={item.id} />
      {item.approves !== undefined && <ChangedSinceSent item={item} />}
      {mover !== '' && <p class="hint">{t('item.mover', { name: mover })}</p>}
      {item.seconder && <p class="hint">{t('item.seconder', { name: item.seconder })}</p>}
      {(outcome ?? (item.state !== 'now' && item.state !== 'planned')) && (
        <p dir="auto">
          <Standing item={item} /> {t.list(outcome?.names ?? [])}{' '}
          {outcome?.words && <OutcomeWords item={item} />}
        </p>
      )}
      {mayBeHeading(state.agenda, item) && <Warning>{t('item.mayBeHeading')}</Warning>}
      {subItems ?? <SubItemList agenda={state.agenda} item={item} />}
      {amendments.length > 0 && <h3>{t('item.amendments', { n: amendments.length })}</h3>}
      {amendments.length > 1 && <p class="hint">{t('item.order')}</p>}
      <ul class="rows desk-rows">
        {amendments.map((amendment) => (
          <Amendment key={amendment.id} state={state} item={amendment} isAlone={amendments.length === 1} />
        ))}
      </ul>
    </>
  )
}

function Amendment({ state, item, isAlone }: ItemProps & { isAlone: boolean }): JSX.Element {
  const { id, mover, proposed } = item
  const title = shownTitle(item)
  const drop = t(proposed ? 'item.decline' : 'do.withdraw')
  return (
    <li>
      <span dir="auto">
        <b>{nameOf(item)}</b>{' '}
        {mover !== '' && !item.places && <small>{t('item.mover', { name: mover })}</small>}
        <SameParagraph agenda={state.agenda} item={item} />
      </span>
      {!isAlone && (
        <GiveButton
          state={state}
          command={{ type: 'goto', item: id }}
          says={t('item.first')}
          label={`${t('item.first')}: ${title}`}
        />
      )}
      <GiveButton
        state={state}
        command={{ type: 'item', item: id, state: 'withdrawn' }}
        says={drop}
        label={`${drop}: ${title}`}
      />
    </li>
  )
}

const Marked = ({ item, after }: { item: Item; after: string }): JSX.Element | null =>
  wordingOf(item) === after.trim() ? null : (
    <p class="step-text">
      <Changes before={wordingOf(item)} after={after} numbers={item.numbers} />
    </p>
  )

type AmendingProps = { item: Item; amending: Amending; onChange: Change }

/** The desk takes down an amendment that was moved aloud. */
export function AmendingStep({ item, amending, onChange }: AmendingProps): JSX.Element {
  const { text } = amending
  return (
    <>
      <Heading over={[nameOf(item)]} title={t('amending.title')} />
      <Text
        id="amending-text"
        label={t('amending.text')}
        rows={rowsFor(wordingOf(item))}
        value={text}
        onWrite={(typed) => onChange({ amending: { ...amending, text: typed } })}
      />
      <Marked item={item} after={text} />
      <div class="pair">
        {(['mover', 'seconder'] as const).map((field) => (
          <Text
            key={field}
            id={`amending-${field}`}
            label={t(`amending.${field}`)}
            value={amending[field] ?? ''}
            onWrite={(typed) => onChange({ amending: { ...amending, [field]: typed } })}
          />
        ))}
      </div>
    </>
  )
}

type AmendedProps = Extract<Phase, { type: 'amended' }> & { onChange: Change }

/** A motion's new text, for the chair to confirm. */
export function AmendedStep({ item, text, toWord, onChange }: AmendedProps): JSX.Element {
  return (
    <>
      <Heading
        over={[t('item.label', { label: item.label }), t('amended.over')]}
        title={titleOf(withText(item, text))}
      />
      {toWord.map((amendment) => (
        <Warning key={amendment.id}>
          <p>{t('amended.byHand', { item: nameOf(amendment) })}</p>
          <Wording item={amendment} />
        </Warning>
      ))}
      <Marked item={item} after={text} />
      <Text
        id="amended-text"
        label={t('amended.text')}
        rows={rowsFor(text)}
        value={text}
        onWrite={(wording) => onChange({ wording })}
      />
    </>
  )
}
