import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import type { MeetingData } from '../../../association/data.ts'
import type { ShownField } from '../kit/reconcile.tsx'
import { call, useLoaded } from './api.ts'
import { Fault } from './controls.tsx'
import { t } from './invitations/texts.ts'
import { WordingField } from './invitations/wording.tsx'
import { redatedText } from './redated-text.ts'

const parts = ['opening', 'closing'] as const

type Part = (typeof parts)[number]
type Words = Record<Part, string>
type MovedWording = Readonly<{ fields: JSX.Element | null; seen: Words; values: Words }>

export const describeWords = ({ opening, closing }: Words): Record<Part, ShownField> => ({
  opening: [t('wording.opening'), opening],
  closing: [t('wording.closing'), closing],
})

/**
 * An invitation's own text often names the day, the hour and the place. So the form that moves a meeting shows that text,
 * with the new day in it, and saves both in one request.
 */
export function useMovedWording(
  meeting: MeetingData | null,
  { when, place }: Pick<MeetingData, 'when' | 'place'>,
  language: string,
): MovedWording {
  const [typed, type] = useState<Record<'seen' | 'values', Partial<Words>>>({ seen: {}, values: {} })
  const path = `/meetings/${meeting?.id ?? 0}/invitations` as const
  const { data, fault } = useLoaded(`wording ${path}`, async () =>
    meeting?.state === 'pending' ? await call('GET', path) : { wording: null },
  )
  const { opening = '', closing = '' } = data?.wording ?? {}
  const stored = { opening, closing }
  const isMoved = meeting !== null && (when !== meeting.when || place !== meeting.place)
  const shown = parts.filter((part) => stored[part])
  if (!isMoved || shown.length === 0)
    return { fields: isMoved ? <Fault>{fault}</Fault> : null, seen: stored, values: stored }
  const proposed = (part: Part): string => redatedText(stored[part], meeting.when, when, language)
  const values = { opening: proposed('opening'), closing: proposed('closing'), ...typed.values }
  const change = (part: Part, text: string): void =>
    type({ seen: { [part]: stored[part], ...typed.seen }, values: { ...typed.values, [part]: text } })
  return {
    seen: { ...stored, ...typed.seen },
    values,
    fields: (
      <>
        <p class="caution">{t('wording.moved')}</p>
        {shown.map((part) => (
          <WordingField key={part} part={part} value={values[part]} onChange={(text) => change(part, text)} />
        ))}
      </>
    ),
  }
}
