import type { JSX } from 'preact'
import { useLayoutEffect, useRef, useState } from 'preact/hooks'
import type { Officer } from '../../live/assembly/protocol.ts'
import { useTools } from '../../live/hooks.ts'
import { Chip } from './chip.tsx'
import { Pills } from '../rules/fields.tsx'
import { MemberPicker, type Named } from '../member-picker.tsx'
import { Panel, type PanelProps } from './panel.tsx'
import { Section } from './section.tsx'
import { t } from '../rules/texts.ts'

const roles = ['secretary', 'teller', 'usher', 'checker', 'signer', 'chair'] as const

/** `name` is the new chair's, and `names` are those who have the role. */
type HandoverProps = Readonly<{
  name: string
  names: string
  onAnswer: (isInstead: boolean) => void
  onClose: () => void
}>

function InsteadOrBeside({ name, names, onAnswer, onClose }: HandoverProps): JSX.Element {
  const box = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => {
    box.current?.focus()
    box.current?.scrollIntoView({ block: 'center' })
  }, [])
  const question = t('roles.newChair', { name, names })
  function answer({ detail }: MouseEvent, isInstead: boolean): void {
    // The second click of a double click on the name is no answer.
    if (detail > 1) return
    onAnswer(isInstead)
    onClose()
  }
  return (
    <div class="doubt open" role="group" aria-label={question} tabIndex={-1} ref={box}>
      <p>
        <strong>{question}</strong> {t('roles.handover')}
      </p>
      <button type="button" onClick={(event) => answer(event, true)}>
        {t('roles.instead', { names })}
      </button>
      <button type="button" onClick={(event) => answer(event, false)}>
        {t('roles.beside', { names })}
      </button>
      <button type="button" class="link" onClick={onClose}>
        {t('cancel')}
      </button>
    </div>
  )
}

export function RolesPanel({ state, onClose }: PanelProps): JSX.Element {
  const { client } = useTools()
  const [role, choose] = useState<Officer['role']>('secretary')
  const [newChair, setNewChair] = useState<Named | null>(null)
  const holders = (of: Officer['role']): Officer[] => state.offices.filter((one) => one.role === of)
  const appoint = (user: number, to: Officer['role'], appointed: boolean, replacesOthers = false): void => {
    if (state.phase.type === 'in')
      client.give({ type: 'appoint', user, role: to, appointed, replacesOthers, keepsDesk: true })
  }
  const chairs = t.list(holders('chair').map(({ name }) => name))
  return (
    <Panel title={t('roles')} onClose={onClose}>
      <div aria-live="polite">
        {roles
          .filter((one) => holders(one).length > 0)
          .map((one) => (
            <Section key={one} title={t(`role.${one}`)}>
              <div class="prepare-chips">
                {holders(one).map(({ user, name }) => (
                  <Chip
                    key={user}
                    name={name}
                    label={t('roles.dismiss', { name, role: t(`role.${one}`) })}
                    onRemove={() => appoint(user, one, false)}
                  />
                ))}
              </div>
            </Section>
          ))}
      </div>
      <Pills
        label={t('roles.which')}
        isLabelHidden
        value={role}
        options={roles.map((one) => [one, t(`role.${one}`)])}
        onChange={choose}
      />
      <p class="hint">{t(`role.${role}.more`)}</p>
      {newChair && role === 'chair' ? (
        <InsteadOrBeside
          name={newChair.name}
          names={chairs}
          onAnswer={(isInstead) => appoint(newChair.id, 'chair', true, isInstead)}
          onClose={() => setNewChair(null)}
        />
      ) : (
        <MemberPicker
          state={state}
          label={t(`role.${role}.who`)}
          isListed
          but={holders(role).map(({ user }) => user)}
          onPick={(person) =>
            role === 'chair' && chairs !== '' ? setNewChair(person) : appoint(person.id, role, true)
          }
        />
      )}
    </Panel>
  )
}
