import type { JSX } from 'preact'
import { useEffect, useMemo, useRef, useState } from 'preact/hooks'
import { wordingLimits } from '../../../../meeting/parts/agenda/data.ts'
import { maxInvitationBytes } from '../../../../meeting/parts/agenda/invitation/invitation.ts'
import { letterOf } from '../../../../meeting/parts/agenda/invitation/letter.ts'
import { keptItems } from '../../../../meeting/parts/agenda/invitation/replace.ts'
import { AskDialog } from '../../kit/dialog.tsx'
import { mayReplace as mayReplaceTexts } from '../../kit/reconcile.tsx'
import { changedFields, type FormFields, withBase } from '../../../../hub/base-stamps.ts'
import { Tick } from '../choice-fields.tsx'
import { TextField } from '../rules/fields.tsx'
import { AgendaPreview, OtherLines } from './agenda-preview.tsx'
import { bytesOf, maxCommandBytes, type PastedAgenda, usePastedAgenda } from './pasted-agenda.ts'
import { type Corrections, sentFields } from './pasted-items.ts'
import { Panel, type PanelProps } from './panel.tsx'
import { t } from '../rules/texts.ts'
import { useDraft } from '../../kit/drafts/use-draft.ts'
import { formName } from '../unsaved/form-names.ts'
import { useMeetingDrafts } from '../unsaved/meeting-drafts.ts'
import { useSendDraft } from '../unsaved/send-draft.tsx'
import { everyone } from '../../live/assembly/names.ts'
import { useSearch, useTools } from '../../live/hooks.ts'
import type { Refusal, State } from '../../live/state.ts'
import { AskForMembers } from '../member-picker.tsx'
import { pasteAgenda } from './pasted-html.ts'
import { mayBeName } from './pasted-names.ts'
import { WordsQuestion } from './pasted-ticks.tsx'

const maxNamed = 12
const parts = ['opening', 'closing', 'signature'] as const

const blank = {
  text: '',
  corrections: {} as Corrections,
  struck: [] as readonly string[],
  wantsReplace: false,
  keepsWording: true,
}

/** The words around the agenda, if there are any, and if they fit their limits and the frame. */
function wordingOf(text: string, { within, items }: PastedAgenda): ReturnType<typeof letterOf> | null {
  if (within.length === 0) return null
  const wording = letterOf(text, {
    from: Math.min(...within.map(({ line }) => line)),
    to: Math.max(...within.map(({ end }) => end)),
  })
  const fits =
    parts.every((part) => wording[part].length <= wordingLimits[part]) &&
    bytesOf(items, wording) <= maxCommandBytes
  return fits && parts.some((part) => wording[part] !== '') ? wording : null
}

/** The page knows only some of a long list of members, so it asks for one pasted name after another. Returns whether any is left. */
function useNameSearch({ items }: PastedAgenda, isListPartial: boolean): boolean {
  const { client } = useTools()
  const [sought, setSought] = useState<readonly string[]>([])
  const names = items.flatMap(({ naming, kind, title }) => [
    ...naming.names.map(({ written }) => written),
    ...(kind === 'election' && mayBeName(title) ? [title] : []),
  ])
  const next = isListPartial ? names.find((name) => name !== '' && !sought.includes(name)) : undefined
  useSearch(next ?? '', (name) => {
    client.askMembers(name)
    setSought((before) => [...before, name])
  })
  return next !== undefined
}

/** If a paste is refused because the invitation has words of its own, shows them and asks. */
function useQuestionOnWording({ refusals }: State, onYes: (replaced: FormFields) => void): void {
  const { client } = useTools()
  const refusal = refusals.find(({ code, command }) => code === 'textChanged' && command?.type === 'items')
  const agreed = useRef<FormFields>({})
  async function ask({ key, values = {} }: Refusal): Promise<void> {
    const theirs = parts
      .filter((part) => part in values)
      .map((part) => [t(`paste.${part}`), values[part]] as const)
    const isAgreed = await mayReplaceTexts(theirs, t('paste.hasWording'))
    client.dismissRefusal(key)
    if (!isAgreed) return
    agreed.current = { ...agreed.current, ...values }
    onYes(agreed.current)
  }
  useEffect(() => {
    if (refusal) void ask(refusal)
  }, [refusal?.key])
}

/** Adds typed items or those of a pasted invitation, after showing them. Until the opening they can replace the agenda. */
export function AddItems({ state, onClose }: PanelProps): JSX.Element {
  const { agenda } = state
  const draft = useDraft(useMeetingDrafts(), formName('newItems'), blank, (typed) => [typed.text])
  const [text, write] = draft.field('text')
  const [wantsReplace, setReplace] = draft.field('wantsReplace')
  const [keepsWording, setKeepsWording] = draft.field('keepsWording')
  const [isAsking, setAsking] = useState(false)
  const [asksWords, setAsksWords] = useState(false)
  const [isPasted, setPasted] = useState(false)
  const { send, isBusy } = useSendDraft(state, draft, onClose)
  const { majorities = {} } = state.assembly?.rules ?? {}
  const isPending = state.meeting?.state === 'pending'
  const mayReplace = isPending && agenda.some(({ proposed }) => !proposed)
  const replace = wantsReplace && mayReplace
  const members = useMemo(() => [...everyone(state).values()], [state.members, state.people])
  const pasted = usePastedAgenda(text, draft.field('corrections'), members, replace ? agenda : [])
  const { items, starts } = pasted
  const isSearching = useNameSearch(pasted, state.members.isPart)
  const offered = isPending && !starts.isOpen ? wordingOf(text, pasted) : null
  const wording = keepsWording ? offered : null
  const letter = new Set(Object.values(wording ?? {}).flatMap((part) => part.split('\n')))
  const inLetter = pasted.lines.filter(({ place, written }) => place === 'out' && letter.has(written))
  const kept = replace ? keptItems(agenda, items) : agenda
  const gone = agenda.filter((item) => !kept.includes(item))
  const first = replace ? 1 : Math.max(0, ...agenda.map(({ label }) => Number(label.split('.')[0]))) + 1
  const isUnread = !starts.isOpen && items.length > 2 && items.every(({ kind }) => kind === 'other')
  // A whole invitation would push its items out of sight.
  const isChecking = isPasted && (items.length > 1 || starts.isOpen) && pasted.fault === null
  // The desk does not show the invitation's words. It is told those that a letter would replace.
  const store = (replaced: FormFields = {}): void =>
    send({
      type: 'items',
      items: items.map(sentFields).map(({ majority, ...item }) => ({
        ...item,
        ...(majority && { draft: { question: '', majority, inherits: true } }),
      })),
      replace,
      ...(wording && { wording: withBase(changedFields({}, wording), replaced) }),
    })
  useQuestionOnWording(state, store)
  const storeOrAsk = (): void => (gone.length > 0 ? setAsking(true) : store())
  return (
    <Panel
      title={t(isChecking ? 'paste.check' : 'paste')}
      tools={
        isChecking && (
          <button type="button" class="link" onClick={() => setPasted(false)}>
            {t('paste.back')}
          </button>
        )
      }
      step={isChecking ? `check ${starts.isOpen}` : 'text'}
      draft={draft}
      onClose={onClose}
      save={
        starts.isOpen
          ? {
              label: t('paste.starts.use', { n: items.length }),
              disabled: items.length === 0,
              onPress: starts.answer,
            }
          : {
              label: replace ? t('paste.replace') : t('paste.add', { n: items.length }),
              disabled: isBusy || isSearching || pasted.fault !== null || items.length === 0,
              onPress: () =>
                items.some(({ isUnsettled }) => isUnsettled) ? setAsksWords(true) : storeOrAsk(),
            }
      }
    >
      <div hidden={isChecking}>
        <TextField
          label={t('paste.field')}
          placeholder={t('paste.example')}
          value={text}
          limit={maxInvitationBytes}
          rows={5}
          isFirst
          onChange={(typed) => {
            write(typed)
            if (text !== '') setPasted(false)
          }}
          onPaste={(event) => {
            setPasted(text === '')
            pasteAgenda(event, draft.field('struck'))
          }}
        />
      </div>
      {mayReplace && !starts.isOpen && (
        <Tick label={t('paste.instead')} value={replace} onChange={setReplace} />
      )}
      {isUnread && <p class="hint">{t('paste.unread')}</p>}
      <AskForMembers state={state} name="" />
      {isSearching && <p class="hint">{t('paste.searching')}</p>}
      <AgendaPreview
        agenda={pasted}
        first={first}
        takesStarts
        inLetter={inLetter}
        struck={draft.values.struck}
        majorities={majorities}
        fixedKindOf={({ twin }) => twin && t('paste.stays')}
      />
      {offered && <Tick label={t('paste.wording')} value={keepsWording} onChange={setKeepsWording} />}
      {inLetter.length > 0 && (
        <div class="agenda-preview">
          <OtherLines agenda={pasted} lines={inLetter} label={t('paste.inLetter')} />
        </div>
      )}
      {asksWords && <WordsQuestion agenda={pasted} onYes={storeOrAsk} onClose={() => setAsksWords(false)} />}
      {isAsking && (
        <AskDialog
          title={t('paste.replaceAsk')}
          yes={t('paste.replace')}
          no={t('cancel')}
          onYes={() => store()}
          onClose={() => setAsking(false)}
        >
          <p>{t('paste.removes')}</p>
          <ul>
            {gone.slice(0, maxNamed).map(({ id, title }) => (
              <li key={id} dir="auto">
                {title}
              </li>
            ))}
            {gone.length > maxNamed && <li>{t('andMore', { n: gone.length - maxNamed })}</li>}
          </ul>
        </AskDialog>
      )}
    </Panel>
  )
}
