import type { JSX } from 'preact'
import type { Known } from '../../../../association/members/match.ts'
import { personLine } from '../../../../association/members/words.ts'
import { askInDialog } from '../../kit/ask.tsx'
import { call, type Refused, useLoaded } from '../api.ts'
import { Asking, Fault } from '../controls.tsx'
import { t } from './texts.ts'

const shownAtMost = 5
const tellingFields = ['joined', 'born', 'street', 'groups'] as const

function entryLine(member: Known): string {
  const details = tellingFields.flatMap((field) =>
    member[field] ? `${t(`role.${field}`)}: ${member[field]}` : [],
  )
  return [personLine(member), ...details].join(' · ')
}

/** Asks about each two members who look like one person. */
export function Twins({ onDone }: { onDone: (news: string) => Promise<void> }): JSX.Element {
  const { data, fault, reload } = useLoaded('/twins')
  if (!data?.count) return <Fault>{fault}</Fault>
  async function settle(method: 'POST' | 'DELETE', [first, second]: readonly [Known, Known]): Promise<void> {
    await call(method, `/twins/${first.id}/${second.id}`)
    await onDone(t(method === 'POST' ? 'twins.joined' : 'twins.toldApart', { name: first.name }))
    await reload()
  }
  return (
    <section class="stack" aria-label={t('twins.title')}>
      <h3>{t('twins.title')}</h3>
      <ul class="card rows entries needs twins">
        {data.first.slice(0, shownAtMost).map((pair) => (
          <li key={`${pair[0].id} ${pair[1].id}`}>
            <div>
              {pair.map((member) => (
                <p key={member.id} dir="auto">
                  {entryLine(member)}
                </p>
              ))}
            </div>
            <Asking
              label={t('twins.one')}
              title={pair[0].name}
              yes={t('twins.join')}
              onYes={() => settle('POST', pair)}
            >
              <p>{t('twins.oneAbout')}</p>
            </Asking>
            <Asking
              label={t('twins.two')}
              title={pair[0].name}
              yes={t('twins.keep')}
              onYes={() => settle('DELETE', pair)}
            >
              <p>{t('twins.twoAbout')}</p>
            </Asking>
          </li>
        ))}
      </ul>
      {data.count > shownAtMost && <p>{t('andMore', { count: data.count - shownAtMost })}</p>}
    </section>
  )
}

/** Asks whether a new member is another person than the one whom the server's refusal names. */
export const askIfAnotherPerson = ({ values }: Refused): Promise<boolean> =>
  askInDialog({
    title: t('twins.ask'),
    yes: t('twins.add'),
    no: t('cancel'),
    children: <p>{t('twins.askAbout', values)}</p>,
  })
