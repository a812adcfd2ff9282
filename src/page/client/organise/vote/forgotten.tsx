import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { type DeskData } from '../../../../meeting/long/data.ts'
import { call, common, Fault, Form, MemberForm, Refused, useAction, useLoaded, useRole } from '../hooks.ts'
import { askDesk } from './desk.ts'
import { OneMember } from './one-member.tsx'
import { ReasonField } from './reason-field.tsx'
import { t } from './texts.ts'

/** Puts a member on the voting list of a vote that has opened. They get a link first, and if need be become a member. */
export function Forgotten({ desk, onDone }: { desk: DeskData; onDone: () => Promise<void> }): JSX.Element {
  const { meeting, voters } = desk
  const { data: people, fault, reload } = useLoaded('/people')
  const role = useRole()
  const action = useAction(t)
  const [member, choose] = useState<number | null>(null)
  const [reason, setReason] = useState('')
  const [isNew, setNew] = useState(false)
  if (!people) return <Fault>{fault}</Fault>
  if (isNew)
    return (
      <MemberForm
        member={null}
        hasWeights={voters.some(({ weight }) => weight !== '1')}
        onCancel={() => setNew(false)}
        onDone={async (_news, id) => {
          await reload()
          choose(id ?? null)
          setNew(false)
        }}
      />
    )
  const add = async (): Promise<void> => {
    if (member === null) throw new Refused('nobodyChosen')
    await call('POST', `/meetings/${meeting}/invited`, { member })
    await askDesk(meeting, 'elector', { member, reason })
    await onDone()
  }
  const listed = new Set(voters.map(({ id }) => id))
  const others = people.filter(({ id }) => !listed.has(id))
  const back = (
    <a class="button" href={`#vote/${meeting}`}>
      {common('cancel')}
    </a>
  )
  return (
    <Form action={action} submit={t('add.submit')} onSubmit={add} beside={back}>
      {others.length > 0 ? (
        <OneMember label={t('add.who')} people={others} chosen={member} onChoose={choose} />
      ) : (
        <p>{t('add.nobody')}</p>
      )}
      {role !== 'groupOrganiser' && (
        <div class="row">
          <button type="button" onClick={() => setNew(true)}>
            {t('add.new')}
          </button>
        </div>
      )}
      <ReasonField label={t('add.reason')} hint={t('add.about')} value={reason} onChange={setReason} />
    </Form>
  )
}
