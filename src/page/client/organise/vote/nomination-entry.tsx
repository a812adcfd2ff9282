import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import {
  type DeskData,
  type EntryAct,
  entryActs,
  longLimits,
  type Named,
  type WrittenQuestion,
} from '../../../../meeting/long/data.ts'
import { LimitedText, words } from '../../ballot/participation.tsx'
import { MemberPicker } from '../../forms/member-picker.tsx'
import { List } from '../../forms/choice-fields.tsx'
import type { Roster } from '../../live/assembly/names.ts'
import { Asking, Field } from '../hooks.ts'
import { askDesk } from './desk.ts'
import { rosterOf } from './nominees.tsx'
import { t } from './texts.ts'
import { wallTimeOf } from './times.ts'

type Props = { desk: DeskData; question: WrittenQuestion; roster: Roster; reload: () => Promise<void> }

const blank = { nominee: null as Named | null, backer: null as Named | null, statement: '', reason: '' }

/** Enters a nomination, a second or an acceptance that came by mail, or takes one back. */
export function NominationEntry({
  desk,
  question: { item, nominees = [] },
  roster,
  reload,
}: Props): JSX.Element {
  const [act, setAct] = useState<EntryAct>('nominate')
  const [receivedOn, setDay] = useState(wallTimeOf(desk.now, desk.zone).slice(0, 10))
  const [entry, set] = useState(blank)
  const { nominee, backer, statement, reason } = entry
  const { isReceived, hasBacker } = entryActs[act]
  const acts = (Object.keys(entryActs) as EntryAct[]).filter(
    (one) => desk.terms.seconders || !one.endsWith('second'),
  )
  const change = (some: Partial<typeof blank>): void => set({ ...entry, ...some })
  const send = async (): Promise<void> => {
    if (!nominee) return
    await askDesk(desk.meeting, 'entry', {
      item,
      act,
      nominee,
      ...(hasBacker && { backer: backer?.member ?? undefined }),
      ...(isReceived ? { receivedOn } : { reason }),
      ...(act === 'accept' && statement !== '' && { statement }),
    })
    set(blank)
    await reload()
  }
  const person = (role: 'nominee' | 'backer', among: Roster): JSX.Element =>
    entry[role] ? (
      <p>
        {t(`entry.${role}`, { act })}: <b dir="auto">{entry[role].name}</b>{' '}
        <button type="button" class="link" onClick={() => change({ [role]: null })}>
          {t('entry.other')}
        </button>
      </p>
    ) : (
      <MemberPicker
        state={among}
        label={t(`entry.${role}`, { act })}
        onPick={({ id, name }) => change({ [role]: { member: id, name } })}
        {...(role === 'nominee' && { onName: (name: string) => change({ nominee: { member: null, name } }) })}
      />
    )
  return (
    <Asking
      label={t('entry')}
      title={t('entry')}
      yes={t('correct.yes')}
      isHarmless={isReceived}
      isIncomplete={!nominee || (hasBacker && !backer) || (isReceived ? receivedOn : reason.trim()) === ''}
      onYes={send}
    >
      <List
        id="entry-act"
        label={t('entry.act')}
        value={act}
        options={acts.map((one) => [one, t('entry.acts', { act: one })])}
        onChange={setAct}
      />
      {person('nominee', roster)}
      {!nominee && (act !== 'nominate' || desk.terms.needsProposer) && (
        <div class="prepare-chips">
          {nominees.map((one) => (
            <button key={one.member ?? one.name} type="button" onClick={() => change({ nominee: one })}>
              {one.name}
            </button>
          ))}
        </div>
      )}
      {hasBacker && person('backer', rosterOf(desk.voters))}
      {act === 'accept' && (
        <LimitedText
          label={words('statement')}
          text={statement}
          max={longLimits.statement}
          onType={(typed) => change({ statement: typed })}
        />
      )}
      {isReceived ? (
        <Field label={t('paper.day')}>
          <input
            type="date"
            value={receivedOn}
            onInput={({ currentTarget }) => setDay(currentTarget.value)}
          />
        </Field>
      ) : (
        <LimitedText
          label={t('abandon.reason')}
          text={reason}
          max={longLimits.reason}
          onType={(typed) => change({ reason: typed })}
        />
      )}
      <p class="hint">
        {t('entry.about')} {desk.secret?.setupCode && t('entry.signed')}
      </p>
    </Asking>
  )
}
