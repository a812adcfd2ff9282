import type { JSX } from 'preact'
import { useMemo, useState } from 'preact/hooks'
import { wordingLimits } from '../../../../meeting/parts/agenda/data.ts'
import {
  type Invitation,
  maxInvitationBytes,
  readInvitation,
} from '../../../../meeting/parts/agenda/invitation/invitation.ts'
import { guess, type Kind, majorityOn } from '../../../../meeting/voting/item-kinds.ts'
import { letterOf } from '../../../../meeting/parts/agenda/invitation/letter.ts'
import { keptItems, pairUp } from '../../../../meeting/parts/agenda/invitation/replace.ts'
import { AskDialog } from '../../kit/dialog.tsx'
import { List, TextField, Tick } from '../rules/fields.tsx'
import { kinds } from './kinds.ts'
import { byOffice } from './offices.ts'
import { Panel, type PanelProps, useSend } from './panel.tsx'
import { majorityName, shareName } from '../rules/rules-words.ts'
import { t } from '../rules/texts.ts'
import { labelsOf, withGuesses, withLevels } from '../../../../meeting/parts/agenda/invitation/levels.ts'
import type { Invited } from '../../../../meeting/parts/agenda/invitation/items.ts'
import { maxLevels, parentIndexes } from '../../../../meeting/parts/agenda/tree.ts'

/** The items travel in one frame, and a larger one ends the connection. */
const maxCommandBytes = 60_000
const maxNamed = 12

/** The items of a typed or pasted text, or a sentence that says why there are none. */
function understand(text: string): Invitation | string {
  if (text.length >= maxInvitationBytes) return t('paste.tooMuch')
  const read = readInvitation(text)
  if (!('doubt' in read))
    return new Blob([JSON.stringify(read.items)]).size > maxCommandBytes ? t('paste.tooMuch') : read
  if (read.doubt === 'several')
    return t('paste.several', { starts: read.starts.map((text) => t('quoted', { text })).join(', ') })
  return read.doubt === 'long' ? t('paste.tooMuch') : t('paste.none')
}

/** The words around the agenda, if there are any, and if they fit their limits and the frame. */
function wordingOf(text: string, read: Invitation): ReturnType<typeof letterOf> | null {
  const wording = letterOf(text, read)
  const parts = ['opening', 'closing', 'signature'] as const
  const fits =
    parts.every((part) => wording[part].length <= wordingLimits[part]) &&
    new Blob([JSON.stringify([read.items, wording])]).size <= maxCommandBytes
  return fits && parts.some((part) => wording[part] !== '') ? wording : null
}

/** What somebody has chosen for an item, in place of what was guessed. */
type Corrected = Readonly<{ kind?: Kind; majority?: string }>

/** An item's kind and majority. `isOwn`: the majority is not the one that its title suggests, and so has to be stored. */
function planOf(
  { kind, matter, isUnsure }: ReturnType<typeof guess>,
  majorities: object,
  corrected: Corrected = {},
): { kind: Kind; majority: string; isOwn: boolean; isUnsure: boolean } {
  const suggested = majorityOn(matter, majorities) ?? 'ordinary'
  const { majority = suggested } = corrected
  const isDoubtful = isUnsure || (matter !== null && suggested === 'ordinary')
  return {
    ...{ kind: corrected.kind ?? kind, majority, isOwn: majority !== suggested },
    isUnsure: isDoubtful && corrected.majority === undefined,
  }
}

/** Adds typed items or those of a pasted invitation, after showing them. Until the opening they can replace the agenda. */
export function AddItems({ state, onClose }: PanelProps): JSX.Element {
  const { agenda } = state
  const [text, write] = useState('')
  const [corrected, correct] = useState<ReadonlyMap<string, Corrected>>(new Map())
  const [wantsReplace, setReplace] = useState(false)
  const [isByOffice, setByOffice] = useState(true)
  const [keepsLevels, setKeepsLevels] = useState(true)
  const [keepsWording, setKeepsWording] = useState(true)
  const [isAsking, setAsking] = useState(false)
  const { send, isBusy } = useSend(state, onClose)
  const read = useMemo(() => (text.trim() === '' ? '' : understand(text)), [text])
  const { items: invited = [], leftOut = 0 } = typeof read === 'string' ? {} : read
  const isPending = state.meeting?.state === 'pending'
  const offered = useMemo(
    () => (typeof read === 'string' || !isPending ? null : wordingOf(text, read)),
    [read, isPending],
  )
  const wording = keepsWording ? offered : null
  const apart = invited.flatMap(byOffice)
  const levelled = useMemo(() => (typeof read === 'string' ? [] : withLevels(text, read)), [read])
  const items = invited.flatMap((item, at): Invited[] => {
    const offices = byOffice(item)
    const own = levelled.filter(({ line }) => line >= item.line && line < (invited[at + 1]?.line ?? Infinity))
    const level = (keepsLevels && own[0]?.level) || 1
    if (offices.length === 1) return keepsLevels ? own : [{ ...item, level }]
    if (!isByOffice) return [{ ...item, level }]
    const heading = keepsLevels && level < maxLevels ? [{ ...item, text: '', level }] : []
    return [...heading, ...offices.map((office) => ({ ...office, level: level + heading.length }))]
  })
  const mayReplace = isPending && agenda.some(({ proposed }) => !proposed)
  const replace = wantsReplace && mayReplace
  const twins = replace ? pairUp(agenda, items) : []
  const kept = replace ? keptItems(agenda, items) : agenda
  const gone = agenda.filter((item) => !kept.includes(item))
  const first = replace ? 1 : Math.max(0, ...agenda.map(({ label }) => Number(label.split('.')[0]))) + 1
  const labels = labelsOf(items, first)
  const { majorities = {} } = state.assembly?.rules ?? {}
  // Sub-items of different items often have the same title.
  const parents = parentIndexes(items)
  const keyAt = (at: number): string => (at === -1 ? '' : `${keyAt(parents[at] ?? -1)}\n${items[at]?.title}`)
  const planned = withGuesses(items).map((item, at) => ({
    ...item,
    ...planOf(item, majorities, corrected.get(keyAt(at))),
  }))
  const choose = (at: number, chosen: Corrected): void =>
    correct(new Map(corrected).set(keyAt(at), { ...corrected.get(keyAt(at)), ...chosen }))
  const isUnread = items.length > 2 && items.every((item) => guess(item).kind === 'other')
  const store = (): void =>
    send({
      type: 'items',
      items: planned.map(({ title, text, kind, level = 1, majority, isOwn }) => ({
        ...{ title, text, kind, level },
        ...(kind === 'motion' && isOwn && { draft: { question: '', majority } }),
      })),
      replace,
      ...(wording && { wording }),
    })
  const found = t('paste.found', { n: items.length })
  return (
    <Panel
      title={t('paste')}
      onClose={onClose}
      save={{
        label: replace ? t('paste.replace') : t('paste.add', { n: items.length }),
        disabled: isBusy || items.length === 0,
        onPress: () => (gone.length > 0 ? setAsking(true) : store()),
      }}
    >
      <div class="prepare-columns">
        <div class="prepare-body">
          <TextField
            label={t('paste.field')}
            placeholder={t('paste.example')}
            value={text}
            limit={maxInvitationBytes}
            rows={12}
            isFirst
            onChange={write}
          />
          {apart.length > invited.length && (
            <Tick label={t('paste.byOffice')} value={isByOffice} onChange={setByOffice} />
          )}
          {(apart.length > invited.length || levelled.some(({ level }) => level > 1)) && (
            <Tick label={t('paste.levels')} value={keepsLevels} onChange={setKeepsLevels} />
          )}
          {offered && <Tick label={t('paste.wording')} value={keepsWording} onChange={setKeepsWording} />}
          {mayReplace && <Tick label={t('paste.instead')} value={replace} onChange={setReplace} />}
        </div>
        <div>
          <p role="status" class={typeof read === 'string' && read !== '' ? 'fault' : 'hint'}>
            {typeof read === 'string' ? read || t('paste.more') : found}{' '}
            {leftOut > 0 && !wording && t('paste.leftOut')} {isUnread && t('paste.unread')}
          </p>
          {items.length > 0 && (
            <ol class="prepare-found" aria-label={found}>
              {planned.map(({ title, text, number, kind, majority, isUnsure }, at) => (
                <li key={at}>
                  <span class="hint">{labels[at]}</span>
                  <div>
                    <bdi>{title}</bdi>
                    {number !== null && String(number) !== labels[at]?.split('.')[0] && (
                      <span class="hint"> {t('paste.otherNumber', { number })}</span>
                    )}
                    {text !== '' && (
                      <p class="hint" dir="auto">
                        {text}
                      </p>
                    )}
                  </div>
                  {twins[at] ? (
                    <span class="hint">{t('paste.stays')}</span>
                  ) : (
                    <List
                      label={t('item.kindOf', { title })}
                      isLabelHidden
                      value={kind}
                      options={kinds.map((kind) => [kind, t(`kind.${kind}`)])}
                      onChange={(kind) => choose(at, { kind })}
                    />
                  )}
                  {!twins[at] && isUnsure && <p class="prepare-found-more fault">{t('paste.unsure')}</p>}
                  {!twins[at] && kind === 'motion' && (
                    <div class="prepare-found-more">
                      <List
                        label={t('paste.majorityOf', { title })}
                        isLabelHidden
                        value={majority}
                        options={Object.entries(majorities).map(([name, one]) => [
                          name,
                          `${majorityName(name)}: ${shareName(one)}`,
                        ])}
                        onChange={(majority) => choose(at, { majority })}
                      />
                    </div>
                  )}
                </li>
              ))}
            </ol>
          )}
        </div>
      </div>
      {isAsking && (
        <AskDialog
          title={t('paste.replaceAsk')}
          yes={t('paste.replace')}
          no={t('cancel')}
          onYes={store}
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
