import type { JSX } from 'preact'
import { maxNames } from '../../../../meeting/voting/marks.ts'
import { useDraft } from '../../kit/drafts/use-draft.ts'
import type { Item } from '../../live/assembly/items.ts'
import { List } from '../choice-fields.tsx'
import { TextField } from '../rules/fields.tsx'
import { t } from '../rules/texts.ts'
import { deskRefusalText } from '../terms/refusals.ts'
import { t as ofDesk } from '../terms/texts.ts'
import { formName } from '../unsaved/form-names.ts'
import { useMeetingDrafts } from '../unsaved/meeting-drafts.ts'
import { useSendDraft } from '../unsaved/send-draft.tsx'
import { type Candidacy, CandidateList, candidatesAfter, commandOf, withCandidacy } from './candidates.tsx'
import { officesUnder, repeatedTitle } from '../../../../meeting/parts/agenda/offices.ts'
import { addingOffices, isBlank, type NewOffice, seatsOf } from './offices.ts'
import { Panel, type PanelProps } from './panel.tsx'

/** `candidacies` are the changes at the offices that are stored already, by item. */
type OfficeFields = {
  added: readonly NewOffice[]
  candidacies: Readonly<Record<number, readonly Candidacy[]>>
}

const blankOffice: NewOffice = { title: '', candidates: [] }

/** The table always ends in an empty row, so that another office takes no press. */
const withBlankRow = (offices: readonly NewOffice[]): NewOffice[] => [
  ...offices.slice(0, offices.findLastIndex((one) => !isBlank(one) || one.seats !== undefined) + 1),
  blankOffice,
]

type OfficesProps = PanelProps & { heading: Item; onSaved?: () => void }

/** One table for an item's offices, their seats and their candidates. */
export function OfficesForm({ state, heading, onClose, onSaved = onClose }: OfficesProps): JSX.Element {
  const draft = useDraft<OfficeFields>(
    useMeetingDrafts(),
    formName('offices', heading.id),
    { added: [blankOffice], candidacies: {} },
    ({ added = [] }) => added.map(({ title }) => title),
  )
  const { send, isBusy } = useSendDraft(state, draft, onSaved)
  const [added, setAdded] = draft.field('added')
  const [candidacies, setCandidacies] = draft.field('candidacies')
  const stored = officesUnder(state.agenda, heading)
  const open = stored.filter(
    ({ id, voted, state }) => (!voted && state !== 'done') || candidacies[id]?.length,
  )
  const repeated = repeatedTitle(stored, added)

  const changeRow = (row: number, change: (office: NewOffice) => Partial<NewOffice>): void =>
    setAdded((before) => withBlankRow(before.map((one, n) => (n === row ? { ...one, ...change(one) } : one))))
  function save(): void {
    const offices = added.filter((one) => !isBlank(one))
    const commands = [
      ...open.flatMap(({ id }) => (candidacies[id] ?? []).map((one) => commandOf(id, one))),
      ...(offices.length > 0 ? [addingOffices(heading, offices, state.assembly?.rules)] : []),
    ]
    if (commands.length > 0) return send(...commands)
    draft.end()
    onSaved()
  }
  return (
    <Panel
      title={t('offices.title', { label: heading.label, title: heading.title })}
      draft={draft}
      onClose={onClose}
      save={{ label: t('offices.save'), disabled: isBusy || repeated !== undefined, onPress: save }}
    >
      <ol class="rows prepare-offices">
        {open.map(({ id, label, title, seats = 1, candidates }) => (
          <li key={`stored ${id}`} aria-label={title}>
            <b dir="auto">{`${label} ${title}`}</b>
            <span class="hint">{t('offices.seats', { n: seats })}</span>
            <CandidateList
              state={state}
              mustPick
              candidates={candidatesAfter(state, candidates, candidacies[id] ?? [])}
              onChange={(one) =>
                setCandidacies((before) => ({ ...before, [id]: withCandidacy(before[id] ?? [], one) }))
              }
            />
          </li>
        ))}
        {added.map((office, row) => (
          <li key={row} aria-label={t('offices.office', { n: stored.length + row + 1 })}>
            <TextField
              label={t('offices.office', { n: stored.length + row + 1 })}
              value={office.title}
              isRequired={office.candidates.length > 0}
              isFirst={row === 0 && open.length === 0}
              onChange={(title) => changeRow(row, () => ({ title }))}
            />
            <List
              label={ofDesk('form.seats')}
              value={String(seatsOf(office))}
              options={Array.from({ length: maxNames }, (_, n) => [String(n + 1), t.number(n + 1)])}
              onChange={(seats) => changeRow(row, () => ({ seats: Number(seats) }))}
            />
            <CandidateList
              state={state}
              mustPick
              candidates={candidatesAfter(state, [], office.candidates)}
              onChange={(one) =>
                changeRow(row, ({ candidates }) => ({
                  candidates: withCandidacy(candidates, one).filter(({ leaves }) => !leaves),
                }))
              }
            />
          </li>
        ))}
      </ol>
      {repeated !== undefined && !isBusy && (
        <p class="fault" role="alert">
          {deskRefusalText({ code: 'officeTwice', values: { title: repeated } })}
        </p>
      )}
    </Panel>
  )
}
