import type { JSX } from 'preact'
import { useRef, useState } from 'preact/hooks'
import { maxPaperMegabytes, type MeetingData } from '../../../association/data.ts'
import { AskDialog } from '../kit/dialog.tsx'
import { addressOf, call, explain, inNewTab, Refused, useAction } from './api.ts'
import { Asking, Fault } from './controls.tsx'
import { t } from './texts.ts'
import { phaseHas } from '../../../meeting/voting/phase-kinds.ts'

const megabyte = 1024 * 1024

export function requirePaperSize(file: File): void {
  if (file.size > maxPaperMegabytes * megabyte)
    throw new Refused('tooLarge', { megabytes: maxPaperMegabytes })
}

export async function addPaper(meeting: number, file: File, item = ''): Promise<{ id: number }> {
  requirePaperSize(file)
  const query = new URLSearchParams({ name: file.name.slice(-200), ...(item && { item }) })
  return await call('POST', `/meetings/${meeting}/papers?${query}`, file)
}

type ChooserProps = {
  look: string
  label: string
  isBusy?: boolean
  isSingle?: boolean
  onChoose: (files: File[]) => void
}

export function PaperChooser({ look, label, isBusy = false, isSingle, onChoose }: ChooserProps): JSX.Element {
  const chooser = useRef<HTMLInputElement>(null)
  const take = ({ currentTarget }: { currentTarget: HTMLInputElement }): void => {
    if (currentTarget.files?.length) onChoose([...currentTarget.files])
    currentTarget.value = ''
  }
  const open = (): void => {
    if (!isBusy) chooser.current?.click()
  }
  return (
    <>
      <button type="button" class={look} aria-disabled={isBusy} aria-busy={isBusy} onClick={open}>
        {isBusy ? t('busy') : label}
      </button>
      <input
        ref={chooser}
        hidden
        multiple={!isSingle}
        type="file"
        accept=".pdf,application/pdf"
        onChange={take}
      />
    </>
  )
}

export function Papers({
  meeting,
  onChange,
}: {
  meeting: MeetingData
  onChange: () => Promise<void>
}): JSX.Element {
  const { agenda, papers, state, phase } = meeting
  const hasEnded =
    state === 'over' || (phase !== null && !phaseHas(phase, 'isUnopened') && !phaseHas(phase, 'takesAnswers'))
  const isFixed = hasEnded || state === 'open'
  /** Files that are added after the opening wait for a yes. Their item cannot be chosen afterwards. */
  const [late, setLate] = useState<{ files: File[]; item: string } | null>(null)
  const lateNames = t.list(late?.files.map(({ name }) => name) ?? [])
  const whole = t(meeting.until ? 'papers.wholeVote' : 'papers.whole')
  const places = new Map([
    ['', whole],
    ...agenda.map(({ id, label, title }) => [String(id), `${label} ${title}`] as const),
  ])
  const options = (): JSX.Element[] =>
    Array.from(places, ([id, text]) => (
      <option key={id} value={id}>
        {text}
      </option>
    ))
  const action = useAction()
  const path = `/meetings/${meeting.id}/papers` as const
  const add = async (files: readonly File[], item = ''): Promise<void> => {
    const faults: string[] = []
    for (const file of files)
      await addPaper(meeting.id, file, item).then(onChange, (error: unknown) => {
        const fault = explain(error)
        faults.push(fault.includes(file.name) ? fault : `${file.name}: ${fault}`)
      })
    if (faults.length > 0) throw new Refused('worded', {}, faults.join(' '))
  }
  const change = (sent: Promise<void>): Promise<void> => sent.finally(() => void onChange())
  return (
    <section class="stack">
      <h3 class="hidden">{t('papers')}</h3>
      <p>{t(meeting.until ? 'papers.aboutVote' : 'papers.about', { megabytes: maxPaperMegabytes })}</p>
      {isFixed && <p>{t(hasEnded ? 'refused.papersClosed' : 'refused.papersFixed')}</p>}
      <div class="row">
        {!hasEnded && (
          <PaperChooser
            look="main"
            label={t('papers.add')}
            isBusy={action.isBusy}
            onChoose={(files) => (isFixed ? setLate({ files, item: '' }) : action.run(() => add(files)))}
          />
        )}
        <Fault>{action.fault}</Fault>
      </div>
      {late && (
        <AskDialog
          title={t('papers.late', { names: lateNames })}
          yes={t('papers.lateYes')}
          no={t('cancel')}
          onYes={() => action.run(() => add(late.files, late.item))}
          onClose={() => setLate(null)}
        >
          <p>{t('papers.lateMinutes')}</p>
          {meeting.until && <p>{t('papers.lateVote')}</p>}
          <select
            aria-label={t('papers.itemOf', { name: lateNames })}
            value={late.item}
            onChange={({ currentTarget }) => setLate({ ...late, item: currentTarget.value })}
          >
            {options()}
          </select>
        </AskDialog>
      )}
      <ul class="rows">
        {papers.map(({ id, item, name, bytes, isFiledLater }) => (
          <li key={id} class="paper">
            <p>
              <a href={addressOf(`/meetings/${meeting.id}/visit?to=papers/${id}`)} {...inNewTab}>
                <bdi>{name}</bdi>
              </a>{' '}
              <span class="hint">
                {t('papers.size', { n: Math.ceil(bytes / 1024) })}
                {isFiledLater && `, ${t('papers.filedLater')}`}
              </span>
            </p>
            {isFixed ? (
              <p class="hint">{places.get(String(item)) ?? whole}</p>
            ) : (
              <>
                <select
                  aria-label={t('papers.itemOf', { name })}
                  value={agenda.find((one) => one.id === item)?.id ?? ''}
                  onChange={({ currentTarget: { value } }) =>
                    action.run(() => change(call('PUT', `${path}/${id}`, { item: Number(value) || null })))
                  }
                >
                  {options()}
                </select>
                <Asking
                  label={t('remove')}
                  title={t('remove.title', { name })}
                  yes={t('remove')}
                  onYes={() => change(call('DELETE', `${path}/${id}`))}
                >
                  <p>{t('papers.removing')}</p>
                </Asking>
              </>
            )}
          </li>
        ))}
      </ul>
    </section>
  )
}
