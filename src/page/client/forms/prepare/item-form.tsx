import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { shownTitle } from '../../ballot/shown-title.ts'
import { BoxAhead } from '../box-ahead.tsx'
import { Changes, MarkedWhole } from '../../kit/changes.tsx'
import { AskDialog } from '../../kit/dialog.tsx'
import { type Item, takesSubItems } from '../../live/assembly/items.ts'
import { proposedTerms } from '../terms/contested.ts'
import { TermsForm } from '../terms/terms-form.tsx'
import { termsOf, termsSettingOf } from '../terms/terms.ts'
import { useTools } from '../../live/hooks.ts'
import type { Draft } from '../../live/protocol.ts'
import { isChair, type State } from '../../live/state.ts'
import { type Candidacy, CandidateList, candidatesAfter, commandOf, withCandidacy } from './candidates.tsx'
import { List, Tick } from '../choice-fields.tsx'
import { Pills, TextField } from '../rules/fields.tsx'
import { hasVote, kinds } from './kinds.ts'
import { Panel, type PanelProps } from './panel.tsx'
import { t } from '../rules/texts.ts'
import { t as ofDesk } from '../terms/texts.ts'
import { SubItemList } from '../../proceedings/items.tsx'
import { ParentField, RelationField, SubItemForm } from './sub-item-form.tsx'
import { keepingRelations, recastFields } from './placing.ts'
import { allClausesOf, clausesOf } from '../../../../meeting/parts/agenda/standing/relations.ts'
import { hasFailed, wordingOf } from '../../../../meeting/parts/agenda/standing/wording.ts'
import { ownDraft } from './own-draft.ts'
import { draftFor } from '../../../../meeting/voting/item-terms.ts'
import { useSend } from '../../live/send.ts'
import { useDraft } from '../../kit/drafts/use-draft.ts'
import { formName } from '../unsaved/form-names.ts'
import { useMeetingDrafts } from '../unsaved/meeting-drafts.ts'
import { useSendDraft } from '../unsaved/send-draft.tsx'
import { stateChange, titleAfterEdit } from './item-changes.ts'
import { type Changed, reconcileItem } from './reconcile-item.ts'
import { PrintBallots } from './print-ballots.tsx'
import { RecommendationFields } from './recommendation.tsx'
import { maxWords } from '../../../../meeting/voting/words.ts'
import { officesUnder } from '../../../../meeting/parts/agenda/offices.ts'
import { isHeadingOfOffices } from './offices.ts'
import { OfficesForm } from './offices-form.tsx'
import { itemStampOf } from '../../../../meeting/parts/agenda/item-stamp.ts'
import { editedAgainstKept, withKeptTerms } from '../terms/next-terms.ts'

type ItemProps = PanelProps & { item: Item }
type ItemFields = Changed & { candidacies: readonly Candidacy[]; isRewritten: boolean }

/** All words of a motion and its clauses, titles included, for a person to make one text of. */
function withClausesWritten(agenda: readonly Item[], motion: Item): string {
  const lines = allClausesOf(agenda, motion)
    .filter((clause) => !hasFailed(clause))
    .map(({ title, text }) => [...new Set([title, text])].filter(Boolean).join(': '))
  return [wordingOf(motion), ...lines].join('\n')
}

/** Takes the item off the agenda, or puts it back. */
function Fate({ state, item, onClose }: ItemProps): JSX.Element {
  const { send, isBusy } = useSend(state, onClose)
  const [isAsking, setAsking] = useState(false)
  const button = (label: string, onPress: () => void): JSX.Element => (
    <button type="button" class="link" aria-disabled={isBusy} onClick={() => !isBusy && onPress()}>
      {label}
    </button>
  )
  const become = (next: 'planned' | 'postponed' | 'withdrawn') => () =>
    send({ type: 'item', ...stateChange(item, next) })
  const isPending = state.meeting?.state === 'pending'
  const isOff = item.state === 'withdrawn' || item.state === 'postponed'
  return (
    <>
      {isOff && button(t('item.back'), become('planned'))}
      {!isOff && !isPending && button(t('item.postpone'), become('postponed'))}
      {!isOff && !isPending && button(t('item.withdraw'), become('withdrawn'))}
      {isPending && button(t('item.delete'), () => setAsking(true))}
      {isAsking && (
        <AskDialog
          title={t('item.deleteAsk', { title: item.title })}
          yes={t('item.delete')}
          no={t('cancel')}
          onYes={() => send({ type: 'removeitem', item: item.id })}
          onClose={() => setAsking(false)}
        >
          <p>{t('item.deleteMore')}</p>
        </AskDialog>
      )}
    </>
  )
}

type PlaceProps = {
  state: State
  item: Item
  before: number | null | undefined
  onChange: (before: number | null) => void
}

function Place({ state, item, before, onChange }: PlaceProps): JSX.Element {
  const like = state.agenda.filter(
    ({ parent, label, id }) => id === item.id || (parent === item.parent && label !== ''),
  )
  const next = like[like.findIndex(({ id }) => id === item.id) + 1]?.id ?? null
  return (
    <List
      label={t('item.place')}
      value={String((before === undefined ? next : before) ?? '')}
      options={[
        ...like
          .filter(({ id }) => id !== item.id)
          .map(({ id, label, title }) => [String(id), t('item.before', { label, title })] as const),
        ['', t('item.last')],
      ]}
      onChange={(chosen) => onChange(chosen === '' ? null : Number(chosen))}
    />
  )
}

/** The words that a motion would replace. Few motions have any, so the field is folded until it is filled. */
function PresentWording({ item, onChange }: { item: Item; onChange: (more: Changed) => void }): JSX.Element {
  const { text, presentWording = '' } = item
  const [wasFilled] = useState(presentWording !== '')
  return (
    <details open={wasFilled}>
      <summary>{t('item.replacesWording')}</summary>
      <TextField
        label={t('item.presentWording')}
        value={presentWording}
        limit={maxWords}
        rows={3}
        onChange={(typed) => onChange({ presentWording: typed })}
      />
      {presentWording !== '' && text !== '' && (
        <p class="step-text">
          <MarkedWhole before={presentWording} after={text} />
        </p>
      )}
    </details>
  )
}

/** Whoever looks here for a secret ballot need not leave the form to allow it. */
function AllowSecret({ state }: { state: State }): JSX.Element | null {
  const { client } = useTools()
  const { assembly } = state
  if (!assembly?.forecast || assembly.rules.secretVotes || !isChair(state)) return null
  return (
    <button
      type="button"
      class="link"
      onClick={() => client.give({ type: 'rules', rules: { secretVotes: true }, base: {} })}
    >
      {t('secret.allow')}
    </button>
  )
}

/** Everything about one item, saved or cancelled as a whole. Only what was touched is sent. */
export function ItemForm({ state, item: known, onClose }: ItemProps): JSX.Element {
  const drafts = useMeetingDrafts()
  const form = useDraft<ItemFields>(
    drafts,
    // After a vote only the place can be changed. Words that were typed before it stay in their own draft.
    known.voted ? `place ${known.id}` : formName('item', known.id),
    { ...known, candidacies: [], isRewritten: false },
    ({ title, text, background, presentWording }) =>
      title || text || background || presentWording
        ? [title, text, background, presentWording]
        : [known.title],
  )
  const { candidacies = [], isRewritten = false, ...changed } = form.changed
  // As they are typed: the stored form fills in a question that is empty.
  const [typed, setTyped] = useState<Draft | null>(null)
  const [adding, setAdding] = useState(() =>
    (['subItem', 'offices'] as const).find((one) => drafts.read(formName(one, known.id)) !== null),
  )
  const removal = useSend(state, onClose)
  // The clauses go only once the text that replaces them is stored.
  const { send, isBusy } = useSendDraft(state, form, () =>
    isRewritten
      ? removal.send(...clauses.map((one) => ({ type: 'removeitem', item: one.id }) as const))
      : onClose(),
  )
  const item: Item = {
    ...known,
    ...changed,
    candidates: candidatesAfter(state, known.candidates, candidacies),
  }
  const { id, kind, original } = item
  const change = (more: Changed): void => {
    form.change(more)
    setTyped(null)
  }
  function writeText(text: string): void {
    const next = titleAfterEdit(known, text)
    const isTitleTyped = item.title !== titleAfterEdit(known, item.text)
    change(isTitleTyped || next === item.title ? { text } : { text, title: next })
  }
  // What is inherited depends on the item's place and kind, which this form can change.
  const { draft: own = known.draft ? ownDraft(termsOf(known, state), known, state) : null } = changed
  const draft = draftFor(state.agenda, { ...item, draft: own }, termsSettingOf(state))
  const recast = (more: Changed): void => change({ ...more, ...recastFields(state.agenda, item, more) })
  const clauses = state.meeting?.state === 'pending' ? clausesOf(state.agenda, known) : []
  const prepared = termsOf({ ...item, draft }, state)
  const terms = changed.draft ? (typed ?? prepared) : withKeptTerms(state, known, prepared)
  const isElection = kind === 'election' && item.state !== 'done'
  const hasTerms = hasVote(item) && !isHeadingOfOffices(state.agenda, item)
  const isRewordedLate =
    state.meeting?.state === 'open' && kind === 'motion' && known.text !== '' && item.text !== known.text
  const store = async (): Promise<void> => {
    const merged = await reconcileItem(changed, { seen: form.seen, known, item }, state)
    if (!merged) return
    send(
      ...(kind === 'motion' ? keepingRelations(state, known) : []),
      {
        type: 'item',
        item: id,
        ...merged,
        ...(merged.text !== undefined && { itemStamp: itemStampOf(known) }),
        ...(changed.draft && editedAgainstKept(state, known, terms)),
      },
      ...(isElection ? candidacies.map((one) => commandOf(id, one)) : []),
    )
  }
  const place = (
    <Place {...{ state, item }} before={changed.before} onChange={(before) => change({ before })} />
  )
  const name = known.places ? shownTitle(known) : known.title
  const title = known.label === '' ? name : t('item.named', { label: known.label, title: name })
  // Saving a text would confirm it, without the amendment that was carried.
  const isTextHeld = known.amended && changed.text !== undefined
  const save = { label: t('item.save'), disabled: isBusy || isTextHeld, onPress: () => void store() }
  const subItems = takesSubItems(state.agenda, known) && (
    <div>
      <SubItemList agenda={state.agenda} item={known} />
      <button type="button" class="link" onClick={() => setAdding('subItem')}>
        {ofDesk('do.addSubItem')}
      </button>
    </div>
  )
  function closeForGood(): void {
    form.end()
    onClose()
  }
  const back = (): void => setAdding(undefined)
  const isUntouched = Object.keys(form.changed).length === 0
  if (adding === 'subItem') return <SubItemForm state={state} parent={{ ...known, draft }} onClose={back} />
  if (adding === 'offices')
    return (
      <OfficesForm
        state={state}
        heading={{ ...known, draft }}
        onClose={back}
        onSaved={isUntouched ? onClose : back}
      />
    )
  if (known.voted)
    return (
      <Panel {...{ title, onClose, save }} draft={form}>
        <p class="hint">{t('item.isVoted')}</p>
        {place}
        {subItems}
      </Panel>
    )
  return (
    <Panel
      {...{ title, onClose, save }}
      draft={form}
      tools={
        <>
          {' '}
          <PrintBallots
            {...{ state, item }}
            terms={proposedTerms(terms, item, state)}
            isSaved={isUntouched}
          />
          <Fate state={state} item={known} onClose={closeForGood} />
        </>
      }
    >
      <div class="prepare-columns of-item">
        <div class="prepare-body">
          <TextField
            label={t('item.title')}
            value={item.title}
            isRequired
            onChange={(title) => change({ title })}
          />
          {kind !== 'amendment' && (
            <Pills
              label={t('item.kind')}
              isLabelHidden
              value={kind}
              options={kinds.map((one) => [one, t(`kind.${one}`)])}
              onChange={(chosen) => recast({ kind: chosen })}
            />
          )}
          {(isElection || officesUnder(state.agenda, known).length > 0) &&
            takesSubItems(state.agenda, known) && (
              <div>
                <button type="button" onClick={() => setAdding('offices')}>
                  {ofDesk('do.offices')}
                </button>
              </div>
            )}
          <TextField
            label={kind === 'motion' ? t('item.motionText') : t('item.text')}
            value={item.text}
            limit={maxWords}
            rows={kind === 'election' ? 2 : 3}
            isFirst
            onChange={writeText}
          />
          {clauses.length > 0 && (
            <Tick
              label={t('item.oneText')}
              value={isRewritten}
              onChange={(isOn) => {
                form.change({ isRewritten: isOn })
                change({ text: isOn ? withClausesWritten(state.agenda, item) : known.text })
              }}
            />
          )}
          {isTextHeld && (
            <p class="fault" role="alert">
              {t('item.textHeld')}
            </p>
          )}
          {isRewordedLate && <BoxAhead lead="always.words" when="changed" />}
          {original !== undefined && (
            <p class="step-text">
              <Changes
                before={original}
                after={item.text}
                numbers={kind === 'amendment' ? item.numbers : undefined}
              />
            </p>
          )}
          {(kind === 'motion' || item.background !== undefined) && (
            <TextField
              label={t('item.background')}
              value={item.background ?? ''}
              limit={maxWords}
              rows={2}
              onChange={(background) => change({ background })}
            />
          )}
          <div class="pair">
            {isElection ? (
              <CandidateList
                state={state}
                candidates={item.candidates}
                mustPick
                onChange={(one) => form.change({ candidacies: withCandidacy(candidacies, one) })}
              />
            ) : (
              <TextField label={t('item.mover')} value={item.mover} onChange={(mover) => change({ mover })} />
            )}
            {(kind === 'motion' || kind === 'amendment') && (
              <TextField
                label={t('item.seconder')}
                value={item.seconder ?? ''}
                onChange={(seconder) => change({ seconder })}
              />
            )}
          </div>
          <div class="pair">
            {place}
            {kind !== 'amendment' && state.meeting?.state === 'pending' && (
              <ParentField
                agenda={state.agenda}
                item={item}
                onChange={(parent) => recast({ parent, before: null })}
              />
            )}
          </div>
          <RelationField agenda={state.agenda} item={item} onChange={(relation) => recast({ relation })} />
          {subItems}
        </div>
        <div class="prepare-body" role="group" aria-label={t('item.vote')}>
          {!hasVote({ kind, draft: null }) && (
            <Tick
              label={t('item.hasVote')}
              value={hasVote(item)}
              onChange={(isOn) => change({ draft: isOn ? ownDraft(terms, item, state) : null })}
            />
          )}
          {hasTerms && (
            <TermsForm
              id={`item-${id}`}
              {...{ state, item, terms }}
              proposed={proposedTerms(terms, item, state)}
              onChange={(next) => {
                form.change({ draft: ownDraft(next, item, state) })
                setTyped(next)
              }}
            />
          )}
          {hasTerms && <AllowSecret state={state} />}
          {(kind === 'motion' || kind === 'amendment') && (
            <RecommendationFields item={item} onChange={change} />
          )}
          {kind === 'motion' && <PresentWording item={item} onChange={change} />}
        </div>
      </div>
    </Panel>
  )
}
