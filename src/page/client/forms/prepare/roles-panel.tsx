import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import type { Officer } from '../../live/assembly/protocol.ts'
import { useTools } from '../../live/hooks.ts'
import { Chip } from './chip.tsx'
import { Pills } from '../rules/fields.tsx'
import { MemberPicker, type Named } from '../member-picker.tsx'
import { Panel, type PanelProps } from './panel.tsx'
import { Section } from './section.tsx'
import { t } from '../rules/texts.ts'
import { AskDialog } from '../../kit/dialog.tsx'

const roles = ['secretary', 'teller', 'usher', 'checker', 'signer', 'chair'] as const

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
      <MemberPicker
        state={state}
        label={t(`role.${role}.who`)}
        isListed
        but={holders(role).map(({ user }) => user)}
        onPick={(person) =>
          role === 'chair' && chairs !== '' ? setNewChair(person) : appoint(person.id, role, true)
        }
      />
      {newChair && (
        <AskDialog
          title={t('roles.newChair', { name: newChair.name, names: chairs })}
          yes={t('roles.instead', { names: chairs })}
          no={t('roles.beside', { names: chairs })}
          isHarmless
          onYes={() => appoint(newChair.id, 'chair', true, true)}
          onNo={() => appoint(newChair.id, 'chair', true)}
          onClose={() => setNewChair(null)}
        >
          <p>{t('roles.handover')}</p>
        </AskDialog>
      )}
    </Panel>
  )
}
