import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import type { MeetingData } from '../../../../association/data.ts'
import { Asking, Fault, PeopleField, useLoaded } from '../hooks.ts'
import { changeNotice } from './change-notice.ts'
import { t } from './texts.ts'

function ChairsField(props: {
  chosen: readonly number[]
  onChange: (chairs: readonly number[]) => void
}): JSX.Element {
  const { data: people, fault } = useLoaded('/people')
  return people ? (
    <PeopleField isForFew label={t('chairs')} people={people} {...props} />
  ) : (
    <Fault>{fault}</Fault>
  )
}

/** Puts others in charge of a vote that has opened, or is over. */
export function HandOver({
  meeting,
  reload,
}: {
  meeting: MeetingData
  reload: () => Promise<void>
}): JSX.Element {
  const [chairs, setChairs] = useState<readonly number[]>([])
  const { id, title } = meeting
  const store = async (): Promise<void> => {
    await changeNotice(id, { chairs })
    await reload()
  }
  return (
    <Asking
      label={t('handOver')}
      title={title}
      yes={t('handOver')}
      isHarmless
      isIncomplete={chairs.length === 0}
      onYes={store}
    >
      <p>{t('handOver.about')}</p>
      <ChairsField chosen={chairs} onChange={setChairs} />
    </Asking>
  )
}
