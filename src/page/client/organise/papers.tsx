import type { JSX } from 'preact'
import { useRef } from 'preact/hooks'
import { maxPaperMegabytes, type MeetingData } from '../../../association/data.ts'
import { call, Refused, useAction } from './api.ts'
import { Asking, Fault } from './controls.tsx'
import { t } from './texts.ts'

const megabyte = 1024 * 1024

export function Papers({
  meeting,
  onChange,
}: {
  meeting: MeetingData
  onChange: () => Promise<void>
}): JSX.Element {
  const { agenda, papers } = meeting
  const action = useAction()
  const chooser = useRef<HTMLInputElement>(null)
  const path = `/meetings/${meeting.id}/papers`
  const add = async (files: readonly File[]): Promise<void> => {
    for (const file of files) {
      if (file.size > maxPaperMegabytes * megabyte)
        throw new Refused('tooLarge', { megabytes: maxPaperMegabytes })
      await call('POST', `${path}?${new URLSearchParams({ name: file.name.slice(-200) })}`, file)
      await onChange()
    }
  }
  const change = (method: string, id: number, body?: unknown): Promise<unknown> =>
    call(method, `${path}/${id}`, body).finally(() => void onChange())
  return (
    <section class="stack">
      <h3 class="hidden">{t('papers')}</h3>
      <p>{t(meeting.until ? 'papers.aboutVote' : 'papers.about', { megabytes: maxPaperMegabytes })}</p>
      <div class="row">
        <button
          type="button"
          class="main"
          aria-disabled={action.isBusy}
          aria-busy={action.isBusy}
          onClick={() => action.isBusy || chooser.current?.click()}
        >
          {t(action.isBusy ? 'busy' : 'papers.add')}
        </button>
        <Fault>{action.fault}</Fault>
      </div>
      <input
        ref={chooser}
        hidden
        multiple
        type="file"
        accept=".pdf,application/pdf"
        onChange={({ currentTarget }) => {
          const files = [...(currentTarget.files ?? [])]
          currentTarget.value = ''
          action.run(() => add(files))
        }}
      />
      <ul class="rows">
        {papers.map(({ id, item, name, bytes }) => (
          <li key={id} class="paper">
            <p>
              <bdi>{name}</bdi> <span class="hint">{t('papers.size', { n: Math.ceil(bytes / 1024) })}</span>
            </p>
            <select
              aria-label={t('papers.itemOf', { name })}
              value={agenda.find((one) => one.id === item)?.id ?? ''}
              onChange={({ currentTarget: { value } }) =>
                action.run(() => change('PUT', id, { item: Number(value) || null }))
              }
            >
              <option value="">{t(meeting.until ? 'papers.wholeVote' : 'papers.whole')}</option>
              {agenda.map((one) => (
                <option key={one.id} value={one.id}>
                  {`${one.label} ${one.title}`}
                </option>
              ))}
            </select>
            <Asking
              label={t('remove')}
              title={t('remove.title', { name })}
              yes={t('remove')}
              onYes={() => change('DELETE', id)}
            >
              <p>{t('papers.removing')}</p>
            </Asking>
          </li>
        ))}
      </ul>
    </section>
  )
}
