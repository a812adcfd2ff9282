import type { JSX } from 'preact'
import type { MeetingData, MeetingSummary } from '../../../association/data.ts'
import { LimitedInput } from '../kit/limited.tsx'
import { call, useAction, useLoaded } from './api.ts'
import { Fault, Field, Form } from './controls.tsx'
import { namesWith, PeopleField } from './people-field.tsx'
import type { SectionProps } from './section.ts'
import { t } from './texts.ts'
import { timeOf } from './when.ts'
import { WhenField } from './when-field.tsx'
import { ownZone, ZoneField, zoneName } from './zone-field.tsx'
import { countLeftOut, LostVoteBox } from './lost-vote-box.tsx'
import { type Who, WhoField, whoWords } from './who-field.tsx'
import { saveChanges } from './save-changes.ts'
import { useDraft } from '../kit/drafts/use-draft.ts'
import { sendOnce, useOwnDrafts } from './drafts.ts'
import { useCopiedApprovals } from './copied-approvals.tsx'
import { redatedTitle } from './dated-title.ts'
import { useCopiedMotions } from './copied-motions.tsx'
import { chairsOfCopy } from './present-chair.ts'
import { describeWords, useMovedWording } from './moved-wording.tsx'

type Props = Pick<SectionProps, 'association'> & {
  /** Null for a new one. */
  meeting: MeetingData | null
  /** The meeting that a new one is a copy of. */
  source?: MeetingData | null
  /** The meetings from which a new one can be copied. */
  earlier?: readonly MeetingSummary[]
  onSaved: (id: number) => Promise<void>
}

/** A group's members follow the group, so nobody changes them here. */
const withoutGroupMembers = <Plan extends Who>(plan: Plan): Plan =>
  plan.group ? { ...plan, members: null } : plan

export function MeetingForm({ association, meeting, source, earlier = [], onSaved }: Props): JSX.Element {
  const { data: people, fault } = useLoaded('/people')
  const groups = useLoaded('/groups').data ?? []
  const seats = useLoaded('/seats').data ?? []
  const action = useAction()
  const chairsFor = (copied: MeetingSummary): number[] => chairsOfCopy(copied, groups, seats)
  const known = meeting ?? source
  const { title = '', place = '', zone = association.zone ?? ownZone() } = known ?? {}
  const first = {
    ...{ title, when: meeting?.when ?? '', zone, place, call: known?.call ?? '', copyOf: source?.id ?? null },
    chairs: meeting?.chairs.map(({ id }) => id) ?? (source ? chairsFor(source) : []),
    members: known?.members ?? null,
    group: known?.group ?? association.ownGroup,
    keepsRules: true,
  }
  const form = meeting ? `meeting ${meeting.id}` : `new meeting ${source?.id ?? 0}`
  const draft = useDraft(useOwnDrafts(), form, first, (typed) => [typed.title, typed.place])
  const { seen, change } = draft
  const { keepsRules, ...plan } = draft.values
  const { ticks, approves } = useCopiedApprovals(plan)
  const motions = useCopiedMotions(plan.copyOf)
  const wording = useMovedWording(meeting, plan, association.language)
  if (!people) return <Fault>{fault}</Fault>
  const checked = earlier.filter(({ unseen }) => !unseen.includes('rules'))
  // A committee's quorum is no start for a meeting of anybody else.
  const last =
    checked.find(({ group }) => group !== null && group === plan.group) ??
    checked.find(({ body }) => body === null)
  const rulesOf = plan.copyOf ?? (keepsRules && last ? last.id : null)
  const typed = (name: 'title' | 'place' | 'call') => ({
    value: plan[name],
    onInput: ({ currentTarget }: { currentTarget: HTMLInputElement }) =>
      change({ [name]: currentTarget.value }),
  })
  const earlierWith = (id: number | null): MeetingSummary | undefined => earlier.find((one) => one.id === id)
  const titleOn = (
    day: string,
    former: Pick<MeetingSummary, 'title' | 'when'> | undefined = known ?? earlierWith(plan.copyOf),
  ): string => (former ? redatedTitle(former, day, association.language) : '')
  const isTitleUntouched = [title, titleOn(plan.when)].includes(plan.title)
  const move = (when: string): void => change({ when, ...(isTitleUntouched && { title: titleOn(when) }) })
  /** A copy fills in what is still empty. */
  const startFrom = (choice: string): void => {
    const copied = earlierWith(Number(choice))
    change({
      copyOf: copied?.id ?? null,
      keepsRules: choice === 'last',
      ...(copied && {
        title: plan.title || titleOn(plan.when, copied),
        place: plan.place || copied.place,
        call: plan.call || copied.call,
        chairs: plan.chairs.length > 0 ? plan.chairs : chairsFor(copied),
      }),
    })
  }
  const guests = (meeting?.guests ?? []).map(({ id, name }) => ({ id, name, number: t('guests.one') }))
  const save = async (): Promise<void> => {
    // The chairs of a copied meeting may have left since, or have been its guests.
    const made = { ...plan, rulesOf, chairs: plan.chairs.filter((id) => people.some((one) => one.id === id)) }
    if (!meeting) {
      const leavesOut = await motions.readLeftOut()
      const { id } = await sendOnce(draft, { ...made, approves, leavesOut }, (body) =>
        call('POST', '/meetings', body),
      )
      draft.end()
      return await onSaved(id)
    }
    const { copyOf: _, ...values } = withoutGroupMembers(plan)
    await saveChanges({
      seen: { ...withoutGroupMembers(seen), ...wording.seen },
      values: { ...values, ...wording.values },
      together: ['group', 'members'],
      describe: (theirs) => ({
        title: [t('meeting.title'), theirs.title],
        when: [t('meeting.when'), timeOf(theirs)],
        zone: [t('zone'), theirs.zone],
        place: [t('meeting.place'), theirs.place],
        call: [t('meeting.call'), theirs.call],
        chairs: [t('meeting.chairs'), namesWith(theirs.chairs, [...guests, ...people])],
        group: [t('meeting.who'), whoWords(theirs, people, groups)],
        members: [t('meeting.who'), whoWords(theirs, people, groups)],
        ...describeWords(theirs),
      }),
      send: (changes) => call('PUT', `/meetings/${meeting.id}`, changes),
    })
    draft.end()
    await onSaved(meeting.id)
  }
  const zoneField = <ZoneField zone={plan.zone} onChange={(zone) => change({ zone })} />
  const isOpen = meeting?.state === 'open'
  return (
    <Form
      above={meeting && <LostVoteBox meeting={meeting.id} n={countLeftOut(people, seen, plan)} />}
      action={action}
      submit={meeting ? t('save') : t('meeting.create')}
      onSubmit={save}
      isPinned={Boolean(meeting)}
      draft={draft}
    >
      {isOpen ? (
        <p class="hint">{t('refused.opened')}</p>
      ) : (
        <div class="pair">
          <Field label={t('meeting.title')}>
            <LimitedInput required limit={100} placeholder={t('meeting.titleExample')} {...typed('title')} />
          </Field>
          <WhenField value={plan.when} onInput={({ currentTarget }) => move(currentTarget.value)} />
        </div>
      )}
      {wording.fields}
      {earlier.length > 0 && (
        <Field label={t('meeting.copy')} hint={t('meeting.copyHint')}>
          <select
            value={plan.copyOf ?? (rulesOf ? 'last' : '')}
            onChange={({ currentTarget }) => startFrom(currentTarget.value)}
          >
            {last && <option value="last">{t('meeting.rulesOf', { title: last.title })}</option>}
            <option value="">{t('meeting.fresh')}</option>
            {earlier.map(({ id, title, when }) => (
              <option key={id} value={id}>
                {t('meeting.copyOf', { title, day: when.slice(0, 10) })}
              </option>
            ))}
          </select>
        </Field>
      )}
      {ticks}
      {motions.ticks}
      <PeopleField
        isForFew
        label={t('meeting.chairs')}
        people={[...guests, ...people]}
        chosen={plan.chairs}
        onChange={(chairs) => change({ chairs: [...chairs] })}
      />
      <div class="pair">
        <Field label={t('meeting.place')}>
          <LimitedInput limit={200} {...typed('place')} />
        </Field>
        <Field label={t('meeting.call')}>
          <LimitedInput type="url" limit={2000} placeholder="https://" {...typed('call')} />
        </Field>
      </div>
      {!isOpen && (
        <>
          {first.zone === association.zone ? (
            <details>
              <summary>{t('zone.is', { zone: zoneName(plan.zone) })}</summary>
              {zoneField}
            </details>
          ) : (
            zoneField
          )}
          <WhoField
            label={t('meeting.who')}
            listLabel={t('meeting.members')}
            people={people}
            groups={groups}
            who={plan}
            onChange={change}
          />
        </>
      )}
    </Form>
  )
}
