// The ticks of the preview: which lines of a motion are voted on, and whether pasted names are taken.

import type { JSX } from 'preact'
import { useLayoutEffect, useRef, useState } from 'preact/hooks'
import { AskDialog } from '../../kit/dialog.tsx'
import { Tick } from '../choice-fields.tsx'
import { t } from '../rules/texts.ts'
import type { PastedAgenda } from './pasted-agenda.ts'
import type { PastedItem } from './pasted-items.ts'
import { isClear, type PastedName } from './pasted-names.ts'

type TickProps = Readonly<{ agenda: PastedAgenda; item: PastedItem }>

export function LineTicks({ agenda, item, isAsked }: TickProps & { isAsked?: boolean }): JSX.Element {
  const { motionLines: lines, title } = item
  const isLacking = isAsked && !lines.some(({ isTicked }) => isTicked)
  const ticks = Object.fromEntries(lines.map(({ key, isTicked }) => [key, isTicked]))
  return (
    <div class="line-ticks" role="group" aria-label={title}>
      {!isAsked && <p class="hint">{t('paste.tick')}</p>}
      {lines.map(({ key, words, isTicked }) => (
        <label key={key}>
          <input
            type="checkbox"
            checked={isTicked}
            aria-invalid={isLacking}
            onChange={() => agenda.correct(item.key, { ticks: { ...ticks, [key]: !isTicked } })}
          />
          <bdi>{words}</bdi>
        </label>
      ))}
      {isLacking && <p class="fault">{t('paste.tickOne')}</p>}
    </div>
  )
}

type QuestionProps = Readonly<{ agenda: PastedAgenda; onYes: () => void; onClose: () => void }>

/** Asks about the motions whose labels leave their wording open. They stay in it while they are ticked. */
export function WordsQuestion({ agenda, ...answers }: QuestionProps): JSX.Element {
  const [asked] = useState(agenda.items.flatMap(({ key, isUnsettled }) => (isUnsettled ? key : [])))
  const lead = useRef<HTMLParagraphElement>(null)
  // A long dialog would open at its buttons.
  useLayoutEffect(() => {
    lead.current?.closest('dialog')?.querySelector('input')?.focus()
    lead.current?.closest('dialog')?.scrollTo(0, 0)
  }, [])
  return (
    <AskDialog title={t('paste.ask.title')} yes={t('paste.ticked')} no={t('cancel')} isHarmless {...answers}>
      <p ref={lead}>{t('paste.tick')}</p>
      {agenda.items
        .filter(({ key }) => asked.includes(key))
        .map((item) => (
          <LineTicks key={item.key} {...{ agenda, item }} isAsked />
        ))}
    </AskDialog>
  )
}

function namesText({ naming, kind, twin }: PastedItem): string {
  const nameOf = ({ members }: PastedName): string => members[0]?.name ?? ''
  if (kind !== 'election')
    return naming.names.map((one) => t('paste.backer', { role: one.role, name: nameOf(one) })).join(' · ')
  const standing = twin?.candidates.flatMap(({ name, stands }) => (stands ? name : [])) ?? []
  const names = [...new Set([...standing, ...naming.names.map(nameOf)])]
  return t('paste.candidates', { n: names.length, names: t.list(names) })
}

export function NamesTick({ agenda, item }: TickProps): JSX.Element | null {
  const { naming, key } = item
  if (naming.names.length === 0) return null
  if (isClear(naming))
    return (
      <Tick
        label={namesText(item)}
        value={item.takesNames}
        onChange={(takesNames) => agenda.correct(key, { takesNames })}
      />
    )
  const faults = naming.names.flatMap(({ written, members: { length } }) =>
    length === 1 ? [] : t('paste.unclearName', { name: written, n: length }),
  )
  return <p class="hint">{[...faults, t('paste.names')].join(' ')}</p>
}
