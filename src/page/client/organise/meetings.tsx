import type { JSX } from 'preact'
import { voteKinds } from '../../../association/data.ts'
import { call, useLoaded } from './api.ts'
import { Fault } from './controls.tsx'
import { MeetingForm } from './meeting-form.tsx'
import { Standing, Visit } from './meeting-parts.tsx'
import { MinutesDownload } from './minutes-download.tsx'
import { goTo, type SectionProps } from './section.ts'
import { fitsTable } from './table-form.tsx'
import { t } from './texts.ts'
import { isUnnamedBoard, useKindTitle } from './board-name.ts'
import { t as seatText } from './seats/texts.ts'

/** What is not over comes first. */
export function Meetings({ ownGroup }: { ownGroup: number | null }): JSX.Element {
  const { data: meetings, fault } = useLoaded('/meetings')
  return (
    <>
      <h2>{t('meetings')}</h2>
      <Fault>{fault}</Fault>
      <MinutesDownload meetings={meetings ?? []} ownGroup={ownGroup} />
      <ul class="card rows entries">
        {meetings
          ?.toSorted((one, other) => Number(one.state === 'over') - Number(other.state === 'over'))
          .map((meeting) => (
            <li key={meeting.id}>
              <div>
                <a class="whole" href={`#${meeting.until ? 'vote' : 'meeting'}/${meeting.id}`} dir="auto">
                  {meeting.title}
                </a>
                <Standing meeting={meeting} />
              </div>
              {meeting.state === 'over' && meeting.hasMinutes && (
                <Visit meeting={meeting} to="minutes">
                  {t('minutes')}
                </Visit>
              )}
            </li>
          ))}
      </ul>
      {ownGroup !== null && (
        <p>
          <a href={`#group/${ownGroup}`}>{seatText('title')}</a>
        </p>
      )}
    </>
  )
}

export function Kinds({ association: { ownGroup } }: SectionProps): JSX.Element {
  const titleOf = useKindTitle()
  const board = useLoaded('/groups').data?.find(({ isBoard }) => isBoard)
  const kinds = voteKinds.filter((kind) => kind !== 'board' || ownGroup === null || ownGroup === board?.id)
  const places: Record<string, string> = {
    meeting: '#new',
    table: '#table',
    ...(board && isUnnamedBoard(board) && { board: '#board/vote' }),
  }
  return (
    <>
      <h2>{t('new.which')}</h2>
      <ul class="card rows entries">
        {[...kinds, 'meeting' as const, 'table' as const].map((kind) => (
          <li key={kind}>
            <div>
              <a class="whole" href={places[kind] ?? `#vote/new/${kind}`}>
                {titleOf(kind)}
              </a>
              <p class="hint">{t(`new.${kind}.about`)}</p>
            </div>
          </li>
        ))}
      </ul>
    </>
  )
}

/** `copyOf` is 0 for a meeting that is no copy. */
export function NewMeeting({
  association,
  onChange,
  copyOf,
}: SectionProps & { copyOf: number }): JSX.Element {
  const { data, fault } = useLoaded('earlier', async () => ({
    earlier: await call('GET', '/meetings'),
    groups: await call('GET', '/groups'),
    source: copyOf ? await call('GET', `/meetings/${copyOf}`) : null,
  }))
  const open = async (id: number): Promise<void> => {
    await onChange()
    goTo(`meeting/${id}`)
  }
  return (
    <>
      <div class="spread">
        <h2>{t('meeting.new')}</h2>
        {data && !data.source && data.groups.some(fitsTable) && <a href="#table">{t('meeting.toTable')}</a>}
      </div>
      {association.entitled > 0 ? (
        data ? (
          <MeetingForm
            association={association}
            meeting={null}
            source={data.source}
            earlier={data.earlier.filter(({ until }) => !until)}
            onSaved={open}
          />
        ) : (
          <Fault>{fault}</Fault>
        )
      ) : (
        <p>
          <a href="#members">{t('meeting.needsMembers')}</a>
        </p>
      )}
    </>
  )
}
