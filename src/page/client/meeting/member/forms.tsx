import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import type { Item } from '../../live/assembly/items.ts'
import type { RequestKind } from '../../live/assembly/floor.ts'
import { useTools, useKept } from '../../live/hooks.ts'
import { Answers } from '../../ballot/paper-answers.tsx'
import { requestsIn } from './floor.tsx'
import { nameOf } from '../../proceedings/items.tsx'
import { type Person, PersonPicker } from './person-picker.tsx'
import type { Sheet } from './sheets.ts'
import { t } from '../../proceedings/texts.ts'
import { canChooseProxy, proxiesOf } from './proxies.tsx'
import { Proxies } from './proxy-lines.tsx'
import { canMove, motionDeadline } from './motions.ts'
import { s } from './sheet-texts.ts'
import { fits } from '../../kit/limited.tsx'
import { AmendmentForm, MotionPicker } from './amendment-form.tsx'
import { Field, type FormProps, Frame } from './form-frame.tsx'
import { maxWords } from '../../../../meeting/voting/words.ts'

/** The form that the user has opened. What is typed in it is kept in the browser, as a vote may come at any time. */
export function Form({ sheet, ...props }: FormProps & { sheet: Sheet }): JSX.Element {
  if (!('item' in sheet)) {
    const Plain = {
      proxy: ProxyForm,
      motion: ProposalForm,
      propose: ProposalForm,
      request: RequestForm,
      amendAny: MotionPicker,
    }[sheet.type]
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

const maxTitle = 200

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
      title={s(`${type}.title`)}
      label={s(`${type}.send`)}
      command={
        title.trim() === '' ||
        isLate ||
        !fits(title, maxTitle) ||
        !fits(text, maxWords) ||
        !fits(background, maxWords)
          ? null
          : { type, title, ...words }
      }
      onStored={() => [setTitle, setText, setBackground].forEach((set) => set(''))}
    >
      <p class="hint">
        {!isLate && s('propose.more')} {type === 'motion' && motionDeadline(props.state, language)}
      </p>
      <Field label={s('propose.name')} value={title} limit={maxTitle} onWrite={setTitle} />
      <Field label={s(`${type}.text`)} value={text} limit={maxWords} rows={3} onWrite={setText} />
      {(type === 'motion' || background !== '') && (
        <Field
          label={s('motion.background')}
          value={background}
          limit={maxWords}
          rows={2}
          onWrite={setBackground}
        />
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
