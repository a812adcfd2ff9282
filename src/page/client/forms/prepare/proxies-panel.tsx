import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { nameSearch } from '../../../../edge/text/search-text.ts'
import { holdsAll, isTooLateForProxy } from '../../../../meeting/voting/proxy-limits.ts'
import { AskDialog } from '../../kit/dialog.tsx'
import { Cross } from '../../kit/icons.tsx'
import type { Mandate } from '../../live/assembly/protocol.ts'
import { useTools } from '../../live/hooks.ts'
import type { State } from '../../live/state.ts'
import { ChosenMember } from './chosen-member.tsx'
import { Tick } from '../choice-fields.tsx'
import { TextField } from '../rules/fields.tsx'
import type { Named } from '../member-picker.tsx'
import { type Main, Panel, type PanelProps } from './panel.tsx'
import { voidUnder } from '../rules/rules.ts'
import { t } from '../rules/texts.ts'
import { useSend } from '../../live/send.ts'

const maxListed = 50

function isFull({ assembly, mandates }: State, holder: number | undefined): boolean {
  const held = mandates.filter((one) => one.holder === holder && !one.isResting)
  return assembly !== null && holdsAll(assembly.rules.mandates, held.length)
}

/** Whether an open meeting takes a proxy for this holder only as an exception. Only the server knows who has no vote. */
function needsWaiver(state: State, holder: number | undefined, wasRefused: boolean): boolean {
  const rules = state.assembly?.rules.mandates
  if (!rules || state.meeting?.state !== 'open') return false
  return wasRefused || isTooLateForProxy(rules, state.meeting.state) || isFull(state, holder)
}

/** The form for a proxy on paper. `record` is there once it is filled in. */
function useLetter(state: State): { form: JSX.Element; record: Main | null } {
  const [principal, setPrincipal] = useState<Named | null>(null)
  const [holder, setHolder] = useState<Named | null>(null)
  const [isForChair, setForChair] = useState(false)
  const [note, write] = useState('')
  const [sentFor, setSentFor] = useState<number | 'chair' | null>(null)
  const { send, isBusy } = useSend(state, () => {
    setSentFor(null)
    setPrincipal(null)
    setHolder(null)
    setForChair(false)
    write('')
  })
  const chosen = isForChair ? 'chair' : holder?.id
  const isException = needsWaiver(state, holder?.id, !isBusy && sentFor === chosen)
  const isChairFull = isFull(state, state.mandates.find((one) => one.toChair && !one.isResting)?.holder)
  const record =
    !principal || chosen === undefined
      ? null
      : {
          label: t('proxies.record'),
          disabled: isBusy || (isException && note.trim() === ''),
          onPress() {
            setSentFor(chosen)
            send({
              type: 'mandate',
              principal: principal.id,
              holder: chosen,
              note: note.trim(),
              ...(isException && { waiver: note.trim() }),
            })
          },
        }
  const canRecord = record !== null && !record.disabled
  const form = (
    <form
      class="prepare-body"
      aria-label={t('proxies.letter')}
      onSubmit={(event) => {
        event.preventDefault()
        if (canRecord) record.onPress()
      }}
    >
      <h3>{t('proxies.letter')}</h3>
      <ChosenMember
        state={state}
        label={t('proxies.principal')}
        chosen={principal}
        but={[holder?.id ?? null]}
        onChoose={setPrincipal}
      />
      {!isForChair && (
        <ChosenMember
          state={state}
          label={t('proxies.holder')}
          chosen={holder}
          but={[principal?.id ?? null]}
          onChoose={setHolder}
        />
      )}
      {!holder && (isForChair || !(isChairFull || isException)) && (
        <Tick label={t('proxies.toChair')} value={isForChair} onChange={setForChair} />
      )}
      <TextField
        label={t(isException ? 'proxies.waiver' : 'proxies.note')}
        placeholder={isException ? '' : t('proxies.noteExample')}
        value={note}
        limit={500}
        onChange={write}
      />
      {isException && <p class="hint">{t('proxies.waiverMore')}</p>}
      <button aria-disabled={!canRecord}>{t('proxies.record')}</button>
    </form>
  )
  return { form, record }
}

/** Why a proxy that the rules allow counts or not. Of a crowd the page does not know everybody who is here. */
function standingOf({ counts, principal, holder, isResting }: Mandate, { people, here }: State): string {
  if (isResting) return t('proxies.paused')
  if (counts) return t('proxies.counts')
  if (people.has(principal)) return t('proxies.inPerson')
  return here === 0 && !people.has(holder) ? t('proxies.waits') : t('proxies.rests')
}

export function ProxiesPanel({ state, onClose }: PanelProps): JSX.Element {
  const { client } = useTools()
  const { assembly, mandates } = state
  const [search, write] = useState('')
  const [ending, ask] = useState<Mandate | null>(null)
  const { form, record } = useLetter(state)
  const fits = nameSearch(search)
  const found = mandates.filter((one) => fits(`${one.principalName} ${one.holderName}`))
  const lost = new Set(assembly ? voidUnder(assembly.rules, mandates) : [])
  const isAllowed = assembly?.rules.mandates.allowed === true
  return (
    <Panel title={t('proxies')} onClose={onClose} {...(record && { instead: record })}>
      <p class="hint">{isAllowed ? t('proxies.more') : t('proxies.forbidden')}</p>
      <div class="prepare-columns">
        {(isAllowed || state.meeting?.state === 'open') && form}
        <div class="prepare-body">
          <h3>{t('proxies.given', { n: mandates.length })}</h3>
          {(mandates.length > maxListed || search !== '') && (
            <TextField label={t('pick.type')} value={search} onChange={write} />
          )}
          <ul class="rows prepare-list">
            {found.slice(0, maxListed).map((one) => (
              <li key={one.principal}>
                <div>
                  <p>{t('proxies.votesFor', { holder: one.holderName, principal: one.principalName })}</p>
                  {(one.isVoid && !one.isResting) || lost.has(one) ? (
                    <p class="fault">{t('proxies.void')}</p>
                  ) : (
                    <p class="hint">{standingOf(one, state)}</p>
                  )}
                </div>
                <button
                  type="button"
                  class="bare"
                  aria-label={t('proxies.endOf', { name: one.principalName })}
                  onClick={() => ask(one)}
                >
                  <Cross />
                </button>
              </li>
            ))}
          </ul>
          {found.length > maxListed && <p class="hint">{t('andMore', { n: found.length - maxListed })}</p>}
        </div>
      </div>
      {ending && (
        <AskDialog
          title={t('proxies.endOf', { name: ending.principalName })}
          yes={t('proxies.end')}
          no={t('cancel')}
          onYes={() => client.give({ type: 'mandate', principal: ending.principal, holder: null, note: '' })}
          onClose={() => ask(null)}
        >
          <p>{t('proxies.endMore', { name: ending.holderName })}</p>
        </AskDialog>
      )}
    </Panel>
  )
}
