// One form calls a committee's meeting. It begins with what the group's last one had.

import type { JSX } from 'preact'
import { useMemo, useState } from 'preact/hooks'
import type { GroupData, MeetingSummary, OpenItem, Person } from '../../../association/data.ts'
import { sortedByLastName } from '../../../meeting/model/last-name.ts'
import type { Rules } from '../../../meeting/assembly/data.ts'
import { usualRules } from '../../../meeting/voting/usual-rules.ts'
import { maxAtTable } from '../../../meeting/parts/hall/data.ts'
import { LimitedInput } from '../kit/limited.tsx'
import { leftOpenBy, meetingsUpTo, openItemTicks, type SkippedMatters } from './open-items.tsx'
import { addressOf, call, Refused, useAction, useLoaded } from './api.ts'
import { Fault, Field, Form } from './controls.tsx'
import { goTo, type SectionProps } from './section.ts'
import { t } from './texts.ts'
import { WhenField } from './when-field.tsx'
import { ownZone } from './zone-field.tsx'
import { type Joins, useTableAgenda } from './table-agenda.tsx'
import { wallNow } from '../kit/clock.ts'
import { useDraft } from '../kit/drafts/use-draft.ts'
import { sendOnce, useOwnDrafts } from './drafts.ts'
import type { Corrections } from '../forms/prepare/pasted-items.ts'
import { Tick } from '../forms/choice-fields.tsx'
import { pasteAgenda } from '../forms/prepare/pasted-html.ts'
import { WordsQuestion } from '../forms/prepare/pasted-ticks.tsx'
import { datedTitle } from './dated-title.ts'
import { chairsOfCopy } from './present-chair.ts'

export const fitsTable = ({ members }: GroupData): boolean =>
  members.length > 0 && members.length <= maxAtTable

/** `wanted` is a group's id, or 0 for the first that fits. The board is listed first. */
async function readPrecedent(wanted: number): Promise<Precedent | null> {
  const [all, people, meetings, unapproved] = await Promise.all([
    call('GET', '/groups'),
    call('GET', '/people'),
    call('GET', '/meetings'),
    call('GET', '/unapproved'),
  ])
  const groups = all.filter(fitsTable)
  const group = groups.find(({ id }) => id === wanted) ?? groups[0]
  if (!group) return null
  const own = meetings.filter((one) => one.group === group.id && !one.until)
  const last = own.find(({ unseen }) => !unseen.includes('rules'))
  const rules = last && (await call('GET', `/meetings/${last.id}/rules`))
  const members = people.filter(({ id }) => group.members.includes(id))
  const quorum = rules
    ? (rules.quorum?.persons ?? 0)
    : Math.floor(members.filter(({ hasVote }) => hasVote).length / 2) + 1
  return {
    groups,
    group,
    members,
    last,
    quorum: rules?.quorum?.need ? null : quorum,
    hasCastingVote: rules?.majorities['ordinary']?.tie === 'chair',
    majorities: (rules ?? usualRules).majorities,
    openItems: await call('GET', `/groups/${group.id}/open-items`),
    held: own.filter(({ state }) => state === 'over'),
    unapproved,
  }
}

/** `quorum` is null if the rules have a share, which stays as it is. */
type Precedent = Readonly<{
  groups: readonly GroupData[]
  group: GroupData
  members: readonly Person[]
  last: MeetingSummary | undefined
  quorum: number | null
  hasCastingVote: boolean
  majorities: Rules['majorities']
  openItems: readonly OpenItem[]
  /** The latest comes first. */
  held: readonly MeetingSummary[]
  unapproved: readonly MeetingSummary[]
}>

const formPrefix = 'table '

/** Without a group, it is that of the latest draft. */
export function NewTable({ group: asked, ...props }: SectionProps & { group: number }): JSX.Element {
  const drafts = useOwnDrafts()
  const group = useMemo(() => {
    const latest = drafts.list().find(({ form }) => form.startsWith(formPrefix))
    return asked || Number(latest?.form.slice(formPrefix.length) ?? 0)
  }, [asked])
  const [carriedTo, setCarriedTo] = useState(0)
  const { data, fault } = useLoaded(`table ${group}`, async () => ({ precedent: await readPrecedent(group) }))
  return (
    <>
      <h2>{t('new.table')}</h2>
      <Fault>{fault}</Fault>
      {data?.precedent && (
        <TableForm
          key={data.precedent.group.id}
          {...props}
          {...data.precedent}
          carriedTo={carriedTo}
          onCarry={setCarriedTo}
        />
      )}
      {data?.precedent === null && (
        <p>
          <a href="#members">{t('table.needsGroup', { max: maxAtTable })}</a>
        </p>
      )}
    </>
  )
}

/** `carriedTo` is the group to which the typed agenda has just gone along. That is no draft from last time. */
type FormProps = SectionProps & Precedent & { carriedTo: number; onCarry: (group: number) => void }

function TableForm({
  association,
  onChange,
  groups,
  group,
  members,
  last,
  quorum,
  hasCastingVote,
  majorities,
  held,
  unapproved,
  openItems,
  carriedTo,
  onCarry,
}: FormProps): JSX.Element {
  const action = useAction()
  const [asksWords, setAsksWords] = useState(false)
  const drafts = useOwnDrafts()
  const seats = useLoaded('/seats').data ?? []
  const [chair] = last ? chairsOfCopy(last, groups, seats) : []
  const first = {
    title: null as string | null,
    when: '',
    place: last?.place ?? '',
    chair: String(members.find(({ id }) => id === chair)?.id ?? ''),
    quorum: String(quorum),
    approves: true,
    castingVote: hasCastingVote,
    agenda: '',
    corrections: {} as Corrections,
    struck: [] as readonly string[],
    joins: {} as Joins,
    skipped: {} as SkippedMatters,
  }
  const draft = useDraft(drafts, formPrefix + group.id, first, (typed) => [typed.agenda])
  const { approves, castingVote, ...plan } = draft.values
  const earlier = meetingsUpTo(plan.when, held)
  const toApprove = unapproved.find(({ id }) => id === earlier[0]?.id)
  const { ticks, matters } = openItemTicks(leftOpenBy(earlier, openItems), draft.field('skipped'))
  const {
    agenda: pasted,
    preview,
    fields,
  } = useTableAgenda(
    {
      text: plan.agenda,
      struck: plan.struck,
      corrections: draft.field('corrections'),
      joins: draft.field('joins'),
    },
    approves ? toApprove?.title : undefined,
    openItems.filter(({ matter }) => matters.includes(matter)),
    { majorities, members },
  )
  const typed = (name: 'when' | 'place' | 'chair' | 'quorum' | 'agenda') => ({
    value: plan[name],
    onInput: ({ currentTarget: { value } }: { currentTarget: { value: string } }) =>
      draft.change({ [name]: value }),
  })

  const title = plan.title ?? datedTitle(group.name, plan.when, association.language)
  const zone = last?.zone ?? association.zone ?? ownZone()
  const today = new Date(wallNow()).toLocaleDateString('sv', { timeZone: zone })
  const isToTypeUp = plan.when !== '' && plan.when < today && !association.mailsOnly

  /** The agenda goes along, unless that group has a draft of its own. */
  function chooseGroup(id: string): void {
    const { agenda, corrections, struck } = plan
    if (!drafts.read(formPrefix + id)) {
      drafts.write(formPrefix + id, {
        changed: { agenda, corrections, struck, title: plan.title },
        base: {},
        words: agenda,
      })
      draft.end()
      onCarry(Number(id))
    }
    location.replace(`#table/${id}`)
  }

  async function save(): Promise<void> {
    if (!fields) throw new Refused('unclearAgenda')
    const meeting = {
      title,
      when: plan.when,
      zone,
      place: plan.place,
      call: '',
      chairs: [Number(plan.chair)],
      members: null,
      group: group.id,
      rulesOf: last?.id ?? null,
      table: {
        items: [],
        ...fields,
        quorum: quorum === null ? null : Number(plan.quorum),
        castingVote: castingVote === hasCastingVote ? null : castingVote,
        matters,
        minutesOf: approves ? toApprove?.id : null,
      },
    }
    const { id } = await sendOnce(draft, meeting, (body) => call('POST', '/meetings', body))
    draft.end()
    if (isToTypeUp) return location.assign(addressOf(`/meetings/${id}/visit?to=run`))
    await onChange()
    goTo(`meeting/${id}/invitations`)
  }

  return (
    <Form
      action={action}
      submit={t(isToTypeUp ? 'table.open' : 'meeting.create')}
      onSubmit={async () =>
        pasted.items.some(({ isUnsettled }) => isUnsettled) ? setAsksWords(true) : await save()
      }
      draft={carriedTo === group.id ? { ...draft, found: null } : draft}
    >
      <div class="pair">
        <Field label={t('meeting.who')}>
          <select value={group.id} onChange={({ currentTarget }) => chooseGroup(currentTarget.value)}>
            {groups.map((one) => (
              <option key={one.id} value={one.id}>{`${one.name} (${t.number(one.members.length)})`}</option>
            ))}
          </select>
        </Field>
        <WhenField isAtTable {...typed('when')} />
      </div>
      <Field label={t('meeting.title')}>
        <LimitedInput
          required
          limit={100}
          value={title}
          onInput={({ currentTarget }) => draft.change({ title: currentTarget.value })}
        />
      </Field>
      <div class="pair">
        <Field label={t('meeting.chairs')}>
          <select required {...typed('chair')}>
            <option value="">–</option>
            {sortedByLastName(members, t.language).map(({ id, name }) => (
              <option key={id} value={id}>
                {name}
              </option>
            ))}
          </select>
        </Field>
        <Field label={t('meeting.place')}>
          <LimitedInput limit={200} {...typed('place')} />
        </Field>
      </div>
      <Tick
        label={t('table.castingVote')}
        value={castingVote}
        onChange={(isOn) => draft.change({ castingVote: isOn })}
      />
      {toApprove && (
        <Tick
          label={t('table.approve', { title: toApprove.title })}
          value={approves}
          onChange={(isOn) => draft.change({ approves: isOn })}
        />
      )}
      {ticks}
      <Field label={t('table.agenda')}>
        <textarea
          rows={4}
          dir="auto"
          {...typed('agenda')}
          onPaste={(event) => pasteAgenda(event, draft.field('struck'))}
        />
      </Field>
      {preview}
      {asksWords && (
        <WordsQuestion agenda={pasted} onYes={() => action.run(save)} onClose={() => setAsksWords(false)} />
      )}
      {quorum !== null && (
        <Field label={t('table.quorum')} hint={last ? '' : t('table.majority')}>
          <input required class="short" type="number" min={0} max={members.length} {...typed('quorum')} />
        </Field>
      )}
    </Form>
  )
}
