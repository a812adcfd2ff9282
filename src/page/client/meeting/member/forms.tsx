import type { ComponentChildren, JSX } from 'preact'
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks'
import { asAmended } from '../../../../meeting/parts/agenda/standing/amended.ts'
import { Changes } from '../../kit/changes.tsx'
import type { Item } from '../../live/assembly/items.ts'
import type { RequestKind } from '../../live/assembly/floor.ts'
import { useTools, useKept } from '../../live/hooks.ts'
import type { Command } from '../../live/protocol.ts'
import type { State } from '../../live/state.ts'
import { Answers } from '../../ballot/paper-answers.tsx'
import { MainButton, Title } from '../../ballot/step.tsx'
import { requestsIn } from './floor.tsx'
import { nameOf } from '../../proceedings/items.tsx'
import { type Person, PersonPicker } from './person-picker.tsx'
import { useSend } from '../../live/send.ts'
import type { Sheet } from './sheets.ts'
import { t } from '../../proceedings/texts.ts'
import { Footer } from '../../ballot/footer.tsx'
import { canChooseProxy, Proxies, proxiesOf } from './proxies.tsx'
import { canMove, motionDeadline } from './motions.ts'
import { s } from './sheet-texts.ts'
import { fits, LimitedArea, LimitedInput } from '../../kit/limited.tsx'
import { textToAmend, wordingOf } from '../../../../meeting/parts/agenda/standing/wording.ts'

type FormProps = { state: State; onClose: () => void }

/** The form that the user has opened. What is typed in it is kept in the browser, as a vote may come at any time. */
export function Form({ sheet, ...props }: FormProps & { sheet: Sheet }): JSX.Element {
  if (!('item' in sheet)) {
    const Plain = { proxy: ProxyForm, motion: ProposalForm, propose: ProposalForm, request: RequestForm }[
      sheet.type
    ]
    return <Plain {...props} />
  }
  const item = props.state.agenda.find(({ id }) => id === sheet.item)
  if (!item) return <Frame {...props} title={s('item.gone')} label={t('close')} command={null} />
  return sheet.type === 'amend' ? (
    <AmendmentForm {...props} item={item} />
  ) : (
    <NominationForm {...props} item={item} />
  )
}

type FrameProps = FormProps & {
  over?: string
  title: string
  label: string
  /** Null until the form is complete. */
  command: Command | null
  onStored?: () => void
  children?: ComponentChildren
}

function Frame({ state, over, title, label, command, onStored, onClose, children }: FrameProps): JSX.Element {
  const { send, isBusy } = useSend(state, () => {
    onStored?.()
    onClose()
  })
  const section = useRef<HTMLElement>(null)
  useLayoutEffect(() => {
    const opener = document.activeElement
    section.current?.querySelector('h2')?.focus()
    return () =>
      void requestAnimationFrame(() => {
        if (opener instanceof HTMLElement && document.activeElement === document.body) opener.focus()
      })
  }, [])
  return (
    <section ref={section} class="step panel" aria-label={title}>
      {over !== undefined && (
        <p class="step-over" dir="auto">
          {over}
        </p>
      )}
      <Title>{title}</Title>
      {children}
      <Footer class="step-foot">
        <MainButton look="other" label={t('back')} onPress={onClose} />
        <MainButton label={label} onPress={isBusy ? null : command && (() => send(command))} />
      </Footer>
    </section>
  )
}

type FieldProps = {
  label: string
  value: string
  limit: number
  rows?: number
  onWrite: (value: string) => void
}

function Field({ label, value, limit, rows, onWrite }: FieldProps): JSX.Element {
  const common = {
    id: `field-${rows ?? 0}`,
    value,
    limit,
    autocomplete: 'off' as const,
    dir: 'auto' as const,
  }
  return (
    <div class="field">
      <label for={common.id}>{label}</label>
      {rows ? (
        <LimitedArea {...common} rows={rows} onInput={({ currentTarget }) => onWrite(currentTarget.value)} />
      ) : (
        <LimitedInput {...common} onInput={({ currentTarget }) => onWrite(currentTarget.value)} />
      )}
    </div>
  )
}

const maxTitle = 200
const maxText = 10_000

function ProposalForm(props: FormProps): JSX.Element {
  const type = props.state.meeting?.state === 'pending' && !props.state.isGuest ? 'motion' : 'propose'
  const { language } = useTools()
  const isLate = type === 'motion' && !canMove(props.state)
  const [title, setTitle] = useKept('proposal.title', '')
  const [text, setText] = useKept('proposal.text', '')
  const [background, setBackground] = useKept('proposal.background', '')
  // After the opening a member proposes only a topic, whose text takes what was typed as reasons.
  const words = type === 'motion' ? { text, background } : { text: `${text}\n\n${background}`.trim() }
  return (
    <Frame
      {...props}
      title={t(`${type}.title`)}
      label={s(`${type}.send`)}
      command={
        title.trim() === '' ||
        isLate ||
        !fits(title, maxTitle) ||
        !fits(text, maxText) ||
        !fits(background, maxText)
          ? null
          : { type, title, ...words }
      }
      onStored={() => [setTitle, setText, setBackground].forEach((set) => set(''))}
    >
      <p class="hint">
        {!isLate && s('propose.more')} {type === 'motion' && motionDeadline(props.state, language)}
      </p>
      <Field label={s('propose.name')} value={title} limit={maxTitle} onWrite={setTitle} />
      <Field label={s(`${type}.text`)} value={text} limit={maxText} rows={3} onWrite={setText} />
      {(type === 'motion' || background !== '') && (
        <Field
          label={s('motion.background')}
          value={background}
          limit={maxText}
          rows={2}
          onWrite={setBackground}
        />
      )}
    </Frame>
  )
}

function AmendmentForm({ item, ...props }: FormProps & { item: Item }): JSX.Element {
  const [draft, keep] = useKept<{ original: string; text: string } | null>(`amendment.${item.id}`, null)
  const original = wordingOf(item)
  const start = textToAmend(props.state.agenda, item)
  // Another amendment may have been carried since the draft was begun.
  const text = !draft
    ? start
    : draft.original === start
      ? draft.text
      : (asAmended(start, draft) ?? draft.text)
  const isChanged = [original, start].every((known) => known.trim() !== text.trim())
  return (
    <Frame
      {...props}
      over={nameOf(item)}
      title={t('amend.title')}
      label={s(isChanged ? 'amend.send' : 'amend.first')}
      command={isChanged ? { type: 'amend', item: item.id, text, original } : null}
      onStored={() => keep(null)}
    >
      <Field
        label={s('amend.field')}
        value={text}
        limit={maxText}
        rows={5}
        onWrite={(typed) => keep({ original: start, text: typed })}
      />
      {isChanged && (
        <>
          <h3>{s('amend.preview')}</h3>
          <p class="step-text" dir="auto">
            <Changes before={original} after={text} />
          </p>
          <p class="hint">{s('amend.more')}</p>
        </>
      )}
    </Frame>
  )
}

function RequestForm(props: FormProps): JSX.Element {
  const { floor } = props.state
  const [note, write] = useKept('request', '')
  const [wanted, choose] = useState<RequestKind>('order')
  const kinds = floor ? requestsIn(props.state, floor) : []
  const kind = kinds.includes(wanted) ? wanted : null
  return (
    <Frame
      {...props}
      title={t('request.title')}
      label={s('request.send')}
      command={kind && { type: 'raise', kind, note: note.trim() }}
      onStored={() => write('')}
    >
      <fieldset>
        <legend class="hidden">{t('request.title')}</legend>
        <Answers
          name="request"
          answers={kinds.map((one) => t(`request.${one}`))}
          chosen={kinds.indexOf(wanted)}
          onChoose={(index) => choose(kinds[index] ?? 'order')}
        />
      </fieldset>
      <Field label={s('request.note')} value={note} limit={maxTitle} onWrite={write} />
      {kind === 'order' && <p class="hint">{s('request.more')}</p>}
    </Frame>
  )
}

function ProxyForm(props: FormProps): JSX.Element {
  const { advance } = props.state.assembly?.rules ?? {}
  const [holder, choose] = useState<Person | 'chair' | null>(null)
  const isForChair = holder === 'chair'
  const { client } = useTools()
  const canGive = canChooseProxy(props.state)
  useEffect(() => {
    if (canGive) client.askMembers('', 'holders')
  }, [canGive])
  return (
    <Frame
      {...props}
      title={t('proxy.title')}
      label={
        isForChair
          ? s('proxy.sendToChair')
          : holder
            ? s('proxy.send', { name: holder.name })
            : s('pick.title')
      }
      command={holder && { type: 'delegate', holder: isForChair ? holder : holder.id }}
    >
      <Proxies state={props.state} />
      {canGive ? (
        <>
          <p class="hint">
            {s('proxy.more')} {props.state.meeting?.state === 'open' && s('proxy.leave')}{' '}
            {advance && s('proxy.advance', { advance: advance.byHolder ? advance.replacedBy : 'kept' })}
          </p>
          {!props.state.members.isChairFull && (
            <label class="pick">
              <input type="radio" name="person" checked={isForChair} onChange={() => choose('chair')} />
              {s('proxy.chair')}
            </label>
          )}
          <PersonPicker
            state={props.state}
            among="holders"
            but={[props.state.you?.id]}
            chosen={isForChair ? null : holder}
            onChoose={choose}
          />
        </>
      ) : (
        <p class="hint">{s(proxiesOf(props.state).length > 0 ? 'proxy.notPassedOn' : 'proxy.notNow')}</p>
      )}
    </Frame>
  )
}

function NominationForm({ item, ...props }: FormProps & { item: Item }): JSX.Element {
  const [nominee, choose] = useState<Person | null>(null)
  const named = [props.state.you?.id, ...item.candidates.map(({ user }) => user)]
  return (
    <Frame
      {...props}
      over={nameOf(item)}
      title={t('names.nominate')}
      label={nominee ? s('names.send', { name: nominee.name }) : s('pick.title')}
      command={nominee && { type: 'nominate', item: item.id, user: nominee.id }}
    >
      <PersonPicker state={props.state} among="nominees" but={named} chosen={nominee} onChoose={choose} />
    </Frame>
  )
}
