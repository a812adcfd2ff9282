import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import type { MeetingData } from '../../../association/data.ts'
import { call, useLoaded } from './api.ts'
import { Fault } from './controls.tsx'
import { t } from './invitations/texts.ts'
import { saveWording, type Wording, WordingField } from './invitations/wording.tsx'
import { redatedText } from './redated-text.ts'

type MovedWording = Readonly<{ fields: JSX.Element | null; save: () => Promise<void> }>

const parts = ['opening', 'closing'] as const

/**
 * An invitation's own text often names the day, the hour and the place. So the form that moves a meeting shows that text,
 * with the new day in it, and saves both.
 */
export function useMovedWording(
  meeting: MeetingData | null,
  { when, place }: Pick<MeetingData, 'when' | 'place'>,
  language: string,
): MovedWording {
  const [typed, type] = useState<Partial<Wording>>({})
  const path = `/meetings/${meeting?.id ?? 0}/invitations` as const
  const { data, fault } = useLoaded(`wording ${path}`, async () =>
    meeting?.state === 'pending' ? await call('GET', path) : { wording: null },
  )
  const stored = data?.wording
  const isMoved = meeting !== null && (when !== meeting.when || place !== meeting.place)
  const shown = parts.filter((part) => stored?.[part])
  if (!isMoved || !stored || shown.length === 0)
    return { fields: isMoved ? <Fault>{fault}</Fault> : null, save: () => Promise.resolve() }
  const proposed = (part: keyof Wording): string => redatedText(stored[part], meeting.when, when, language)
  const values = { ...stored, opening: proposed('opening'), closing: proposed('closing'), ...typed }
  return {
    save: () => saveWording(path, { seen: stored, values }),
    fields: (
      <>
        <p class="caution">{t('wording.moved')}</p>
        {shown.map((part) => (
          <WordingField
            key={part}
            part={part}
            value={values[part]}
            onChange={(text) => type({ ...typed, [part]: text })}
          />
        ))}
      </>
    ),
  }
}
