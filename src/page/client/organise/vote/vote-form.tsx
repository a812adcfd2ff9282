import type { JSX } from 'preact'
import { useEffect, useMemo } from 'preact/hooks'
import type { Paper } from '../../../../association/data.ts'
import type { WrittenQuestion } from '../../../../meeting/long/data.ts'
import { BoxAhead } from '../../forms/box-ahead.tsx'
import { countLeftOut, LostVoteBox } from '../lost-vote-box.tsx'
import {
  hasCastingRule,
  isLongPreset,
  longPresetNames,
  longPresets,
} from '../../../../meeting/long/presets.ts'
import { LimitedInput } from '../../kit/limited.tsx'
import { openVault } from '../../kit/vault.ts'
import {
  common,
  Fault,
  Field,
  Form,
  goTo,
  PeopleField,
  useAction,
  useLoaded,
  WhoField,
  ZoneField,
} from '../hooks.ts'
import { useAttachments } from './attachments.tsx'
import {
  type Edited,
  hasNominations,
  maxTitle,
  offersOneOffice,
  titleFrom,
  withPreset,
  withQuestions,
  withTerms,
} from './edited.ts'
import { NominationTerms } from './nomination-terms.tsx'
import { rosterOf } from './nominees.tsx'
import { OneOfficeTerm } from './one-office-term.tsx'
import { QuestionFields } from './question-fields.tsx'
import { countOffline, countsUnequalShares, withoutProposals, withProposals } from './secrecy.ts'
import { PostHint, SecrecyAndPost, SecrecyFields } from './secrecy-fields.tsx'
import { keySentence, namesOf, periodSentences } from './sentences.ts'
import { storeVote, withOthersChanges } from './store.ts'
import { bold, Term, unfold } from './term.tsx'
import { RulesFields, TermsFields, termsSentences } from './terms-fields.tsx'
import { presetText, t } from './texts.ts'
import { eveningAfter, wallNow } from './times.ts'
import type { Group } from '../../../../secretariat/group-data.ts'
import { EligibilityFields } from './eligibility-fields.tsx'
import { useGroupTerms } from './group-terms.ts'
import { usePresetTitle } from './preset-title.ts'
import { useVoteDraft, voteFormName } from './vote-draft.ts'

type Props = {
  organiser: number
  first: Edited
  stored?: readonly WrittenQuestion[]
  papers?: readonly Paper[]
  isForTellers?: boolean
  isSent?: boolean
  /** How a new vote of this group would begin. */
  startFor?: (group: number) => Promise<Edited>
  onSaved: (id: number) => Promise<void>
}

type FieldsProps = { edited: Edited; onChange: (edited: Edited) => void }

/** The one form of a vote without a meeting. The browser keeps what is typed until it is saved or cancelled. */
export function VoteForm({
  organiser,
  first,
  stored = [],
  papers = [],
  isForTellers = false,
  isSent = false,
  startFor,
  onSaved,
}: Props): JSX.Element {
  const { data: people, fault } = useLoaded('/people')
  const groups = useLoaded('/groups').data ?? []
  const board = groups.find(({ isBoard }) => isBoard)
  const action = useAction(t)
  const attachments = useAttachments(papers)
  const { draft, entered, update, moveTo } = useVoteDraft(first, people ?? [])
  const body = groups.find(({ id }) => id === entered.group)
  const { members } = body ?? entered
  const voters = useMemo(() => {
    const chosen = members && new Set(members)
    return (people ?? []).filter(({ id }) => chosen?.has(id) ?? true)
  }, [people, members])
  const roster = useMemo(() => rosterOf(voters, groups), [voters, groups])
  useEffect(() => {
    if (first.id === null) document.querySelector<HTMLElement>('[id$=-question]')?.focus()
  }, [people === null])
  useGroupTerms(entered, first, startFor, update)
  if (!people) return <Fault>{fault}</Fault>
  const entitled = voters.filter(({ hasVote }) => hasVote)
  const edited = withProposals(entered, entitled)
  const { terms, rules } = edited
  const hasShares = countsUnequalShares(edited, entitled)
  const offline = terms.names === 'secret' ? countOffline(entitled) : 0
  const apart = offline > 0 ? (['byPost'] as const) : []
  const onChange = (changed: Edited): void => update(() => withoutProposals(changed, edited, entered))
  const change = (some: Partial<Edited>): void => onChange({ ...edited, ...some })
  // If the questions are refused, neither the next attempt nor a reload may make a second vote.
  const remember = (id: number): void => {
    moveTo(id)
    history.replaceState(history.state, '', `#vote/${id}/change`)
  }
  const save = async (): Promise<void> => {
    const merged = await withOthersChanges(edited, people, groups)
    if (!merged) return
    const id = await storeVote(merged, draft, (known) => {
      if (edited.id === null) remember(known)
      return attachments.store(known)
    })
    draft.drafts.write(voteFormName({ id }), null)
    if (first.id === null) openVault(`organiser ${organiser}`).write('chairs', edited.chairs)
    await onSaved(id)
  }
  const cancel = (): void => {
    draft.end()
    goTo(edited.id === null ? '' : `vote/${edited.id}`)
  }
  const beside = (
    <>
      <button type="button" onClick={cancel}>
        {common('cancel')}
      </button>
      <SecrecyAndPost edited={edited} offline={offline} hasShares={hasShares} onChange={onChange} />
    </>
  )
  const fields = { edited, onChange }
  const typed = (name: 'title' | 'text') => ({
    value: edited[name],
    onInput: (event: { currentTarget: { value: string } }) => change({ [name]: event.currentTarget.value }),
  })
  const title = (
    <Field label={common('meeting.title')}>
      <LimitedInput limit={maxTitle} dir="auto" placeholder={titleFrom(edited)} {...typed('title')} />
    </Field>
  )
  const text = (
    <Field label={t('text')}>
      <textarea rows={2} dir="auto" {...typed('text')} />
    </Field>
  )
  const n = entitled.length
  const who = body
    ? `${body.name} (${t.number(n)})`
    : members
      ? t('who.chosen', { n })
      : common('meeting.all', { n })
  const hasChairs = edited.chairs.length > 0
  const inCharge = hasChairs
    ? t('said.chairs', { names: namesOf(edited.chairs, people), n: edited.chairs.length })
    : t('fault.chairs')
  const law = isLongPreset(terms.preset) && longPresets[terms.preset].source && `${presetText(terms.preset)}.`
  const boxes = isSent && (
    <>
      {JSON.stringify(edited.questions) !== JSON.stringify(first.questions) && (
        <BoxAhead lead="always.words" when="changed" />
      )}
      <LostVoteBox n={countLeftOut(people, first, edited)} />
    </>
  )
  return (
    <Form
      above={boxes}
      action={action}
      submit={first.id === null ? t(hasNominations(edited) ? 'next.nominations' : 'next') : common('save')}
      onSubmit={save}
      isPinned={first.id !== null}
      beside={beside}
      draft={draft}
    >
      <QuestionFields
        edited={edited}
        roster={roster}
        voters={voters}
        stored={stored}
        whole={{ title, text, files: attachments.list }}
        onChange={(questions) => onChange(withQuestions(edited, questions))}
      />
      {offersOneOffice(edited) && (
        <OneOfficeTerm terms={terms} onChange={(changed) => change({ terms: changed })} />
      )}
      {hasNominations(edited) && (
        <NominationTerms terms={terms} onChange={(changed) => change({ terms: changed })} />
      )}
      <Term name="voters" says={periodSentences(edited, who)} isOpen={voters.length === 0}>
        <WhoField
          label={t('who')}
          listLabel={t('who.some')}
          people={people}
          groups={groups}
          who={edited}
          countsVoters
          onChange={change}
        />
        <TimeFields {...fields} />
        <details onInvalidCapture={unfold}>
          <summary>{t('eligibility')}</summary>
          <div class="stack">
            <EligibilityFields {...fields} groups={groups} />
          </div>
        </details>
      </Term>
      <Term
        name="terms"
        says={[
          bold(t(`said.${terms.names}`)),
          keySentence(edited, people),
          law,
          termsSentences(terms, ['names', 'oneOffice', ...apart]),
        ]}
        isOpen={isForTellers}
      >
        <PresetField {...fields} board={board} />
        {isLongPreset(terms.preset) && (
          <p class="hint">
            {longPresets[terms.preset].source &&
              t('preset.source', { source: longPresets[terms.preset].source ?? '' })}{' '}
            {presetText(`${terms.preset}.leavesOut`)} {t('preset.noAdvice')}
          </p>
        )}
        <SecrecyFields {...fields} people={voters} isForTellers={isForTellers} />
        <TermsFields
          hidden={[...apart, ...(hasShares ? [] : (['sharesMayTell'] as const))]}
          terms={terms}
          onChange={(changed) => change({ terms: changed })}
        />
        <details onInvalidCapture={unfold}>
          <summary>{t('rules')}</summary>
          <RulesFields
            rules={rules}
            terms={edited.terms}
            onChange={(changed) => change({ rules: changed })}
          />
        </details>
      </Term>
      <Term
        name="chairs"
        says={[
          inCharge,
          hasCastingRule(edited) && t(terms.names === 'shown' ? 'said.casting' : 'said.noCasting'),
        ]}
        isOpen={!hasChairs}
      >
        <PeopleField
          isForFew
          label={t('chairs')}
          people={people}
          chosen={edited.chairs}
          onChange={(chairs) => change({ chairs })}
        />
        {members && edited.chairs.some((id) => !members.includes(id)) && (
          <p class="hint">{t('chairs.noVote')}</p>
        )}
      </Term>
      {offline > 0 && <PostHint edited={edited} offline={offline} hasShares={hasShares} />}
    </Form>
  )
}

function PresetField({ edited, board, onChange }: FieldsProps & { board: Group | undefined }): JSX.Element {
  const titleOf = usePresetTitle()
  // One association's own election is offered only where its rules are in use.
  const offered = longPresetNames.filter(
    (one) => one !== 'pgeu' || [edited.rules.preset, edited.terms.preset].includes(one),
  )
  return (
    <Field label={t('preset')}>
      <select
        value={edited.terms.preset ?? ''}
        onChange={({ currentTarget: { value } }) =>
          onChange(
            isLongPreset(value)
              ? withPreset({ ...edited, isSecrecyProposed: false }, value, board)
              : { ...edited, terms: withTerms(edited.terms, { endsWhenDecided: false }) },
          )
        }
      >
        <option value="">{t('preset.none')}</option>
        {offered.map((one) => (
          <option key={one} value={one}>
            {titleOf(one)}
          </option>
        ))}
      </select>
    </Field>
  )
}

function TimeFields({ edited, onChange }: FieldsProps): JSX.Element {
  const { when, zone } = edited
  const time = (field: 'when' | 'until' | 'nominationsUntil'): JSX.Element => (
    <Field label={t(`time.${field}`)}>
      <input
        required
        type="datetime-local"
        max="2999-12-31T23:59"
        value={edited[field] ?? ''}
        onInput={({ currentTarget }) => onChange({ ...edited, [field]: currentTarget.value })}
      />
    </Field>
  )
  return (
    <>
      {!(hasNominations(edited) && when !== null) && (
        <label class="choice">
          <input
            type="checkbox"
            checked={when === null}
            onChange={() =>
              onChange({ ...edited, when: when === null ? eveningAfter(wallNow(zone), 1) : null })
            }
          />
          {t('time.atOnce')}
        </label>
      )}
      <div class="pair">
        {hasNominations(edited) && time('nominationsUntil')}
        {when !== null && time('when')}
        {time('until')}
        <ZoneField zone={zone} onChange={(chosen) => onChange({ ...edited, zone: chosen })} />
      </div>
    </>
  )
}
