import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { AskDialog } from '../../kit/dialog.tsx'
import { isDrawn, shuffled } from '../../live/assembly/candidates.ts'
import { itemStampOf } from '../../../../meeting/parts/agenda/item-stamp.ts'
import { randomId } from '../../kit/id.ts'
import { itemWith } from './order.ts'
import { useTools } from '../../live/hooks.ts'
import type { Command } from '../../live/protocol.ts'
import { isUnderWay, type State } from '../../live/state.ts'
import { ActionBox } from './action-box.tsx'
import type { Action } from './actions.ts'
import { DeclareButton } from './declare.tsx'
import type { Local } from './phase.ts'
import { t } from '../../forms/terms/texts.ts'
import { namesOn } from '../../../../meeting/voting/marks.ts'
import { Tick } from '../../forms/choice-fields.tsx'
import { Text } from '../../forms/terms/fields.tsx'
import { excess } from '../../live/prepared.ts'
import { maxReason } from '../../../../meeting/parts/agenda/data.ts'
import { ReportButton } from './report.tsx'
import { Skipped } from './skipped.tsx'
import { withRivals } from './joint.ts'
import { minutesAddress } from '../../live/addresses.ts'
import { leadToMajority, showMajority } from '../../forms/terms/majority-question.tsx'

export type Change = (changes: Partial<Local>) => void

/** The order of names is drawn at the last moment, so that the chair cannot draw until it suits. */
function withDrawnOrder(command: Command, { assembly }: State): Command {
  const isFirstBallot =
    command.type === 'newpoll' && command.election && !command.repeats && !command.declared
  if (!isFirstBallot || !isDrawn(assembly?.rules)) return command
  const names = namesOn(command)
  return { ...command, answers: [...shuffled(names), ...command.answers.slice(names.length)] }
}

/** Even an empty `gone` says that the chair has found everybody else present, so it is null unless the names were shown. */
function withGone(command: Command, gone: readonly number[] | null): Command {
  if (command.type === 'gone' || !('gone' in command)) return command
  const { gone: _, ...unasked } = command
  return gone ? { ...command, gone } : unasked
}

/** A question, or the confirmation of a text, holds only for its item as the desk shows it. */
function withItemStamp(command: Command, { agenda }: State): Command {
  if (command.type !== 'newpoll' && !(command.type === 'item' && command.text !== undefined)) return command
  const item = itemWith(agenda, command.item)
  return item ? { ...command, itemStamp: itemStampOf(item) } : command
}

type ButtonProps = {
  action: Action
  state: State
  onChange: Change
  look: string
  /** Whether it cannot be pressed just now. */
  isHeld?: boolean
}

/** Does an action, after its question if it has one. */
export function ActionButton({ action, state, onChange, look, isHeld = false }: ButtonProps): JSX.Element {
  const { client } = useTools()
  const { says, values = {}, give, set, opens, ask, mayStand } = action
  const [stands, letStand] = useState(false)
  const annuls = stands ? undefined : action.annuls
  const [reason, setReason] = useState('')
  const [gone, setGone] = useState<readonly number[]>([])
  const [isAsking, setAsking] = useState(false)
  // A question must not outlive the action that it is about, such as the end of a vote that has ended by itself.
  useEffect(() => {
    setAsking(false)
    setReason('')
    setGone([])
    letStand(false)
  }, [says, ask?.title, JSON.stringify([give, action.annuls])])
  function press(commands: readonly Command[]): void {
    const id = randomId()
    for (const command of commands.flatMap((one) => withRivals(one, state)))
      client.give(withItemStamp(command, state), randomId(), id)
  }
  if (action.reports) return <ReportButton item={action.reports} look={look} />
  if (action.declares)
    return (
      <DeclareButton
        key={action.declares.item}
        {...{ state, look, isHeld }}
        terms={action.declares}
        onDeclare={(command) => press([command])}
      />
    )
  if (opens)
    return (
      <a class="big main" href={minutesAddress}>
        {t('do.minutes')}
      </a>
    )
  // Notes are saved with `item` all the time, which must not hold up a button.
  const isBusy = give?.some(({ type }) => type !== 'item' && isUnderWay(state, type))
  const isOff = isHeld || isBusy || ((give ?? annuls) ? state.phase.type !== 'in' : !set)
  const isTooLong = excess(reason, maxReason) > 0
  const perform = (): void => {
    const commands = (give ?? []).map((one) => withGone(withDrawnOrder(one, state), ask?.skips ? gone : null))
    press(annuls ? [{ type: 'annul', ...annuls, reason }, ...commands] : commands)
    if (set) onChange(set)
    if (says === 'do.chooseMajority') showMajority()
    else if (action.asksMajority) leadToMajority()
  }
  return (
    <>
      <button
        type="button"
        class={look}
        aria-disabled={isOff}
        aria-busy={isBusy && state.phase.type === 'in'}
        // The second half of a double click, or a key that is held, would press what the button says next.
        onKeyDown={(event) => event.repeat && event.key === 'Enter' && event.preventDefault()}
        onClick={({ detail }) => {
          if (isOff || detail > 1) return
          if (ask) setAsking(true)
          else perform()
        }}
      >
        <span>{t(says, values)}</span>
      </button>
      {ask && isAsking && (
        <AskDialog
          title={t(stands ? says : ask.title, values)}
          yes={t(stands ? says : ask.yes, values)}
          no={t('do.back')}
          isHarmless={stands || look.includes('main')}
          isIncomplete={annuls !== undefined && (reason.trim() === '' || isTooLong)}
          onYes={perform}
          onClose={() => {
            setAsking(false)
            setGone([])
          }}
        >
          {!stands && <p>{t(ask.more, values)}</p>}
          {ask.also && <p dir="auto">{ask.also}</p>}
          {ask.skips !== undefined && (
            <Skipped state={state} persons={ask.skips} gone={gone} onChange={setGone} />
          )}
          <ActionBox {...{ action, state, stands }} />
          {annuls && (
            <Text
              id="annul-reason"
              label={t('ask.reason')}
              value={reason}
              fault={isTooLong ? t('fault.long', { max: maxReason }) : null}
              onWrite={setReason}
            />
          )}
          {mayStand && <Tick value={stands} onChange={letStand} label={t('ask.stands')} />}
        </AskDialog>
      )}
    </>
  )
}

type GiveProps = {
  state: State
  command: Command
  says: string
  label?: string
  look?: string
  isHeld?: boolean
}

/** A small button that gives one command. `label` is for screen readers, where `says` needs its row to make sense. */
export function GiveButton({
  state,
  command,
  says,
  label,
  look = 'slim',
  isHeld = false,
}: GiveProps): JSX.Element {
  const { client } = useTools()
  const isOff = isHeld || state.phase.type !== 'in'
  return (
    <button
      type="button"
      class={look}
      aria-label={label}
      aria-disabled={isOff}
      // The row goes with the first click, and the second would hit the next one.
      onClick={({ detail }) => !isOff && detail < 2 && client.give(command)}
    >
      {says}
    </button>
  )
}
