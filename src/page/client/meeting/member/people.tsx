import type { ComponentChildren, JSX } from 'preact'
import { recordAddress } from '../../live/addresses.ts'
import type { State } from '../../live/state.ts'
import { Link, Title } from '../../ballot/step.tsx'
import { canGiveProxy } from './proxies.tsx'
import { Proxies } from './proxy-lines.tsx'
import { Quorum } from '../../proceedings/quorum.tsx'
import { LegalLinks } from '../../kit/legal-links.tsx'
import type { Open } from './sheets.ts'
import { t } from '../../proceedings/texts.ts'
import { Footer } from '../../ballot/footer.tsx'
import { HelpLink } from '../../kit/help.tsx'
import { s } from './sheet-texts.ts'
import { PeopleView } from '../people-view.tsx'
import { OwnLink } from '../own-link.tsx'

type PeopleProps = {
  state: State
  open: Open
  settings: ComponentChildren
  /** The main button, if there is one. */
  instead: ComponentChildren
}

const noAdmins: readonly number[] = []

/** The user with their proxies and settings, the attendance, and who has a role. */
export function People({ state, open, settings, instead }: PeopleProps): JSX.Element {
  const { you, assembly, offices, meeting, people, here, present } = state
  return (
    <section class="step">
      <Title>{t('youAre', { name: you?.name ?? '' })}</Title>
      <Proxies state={state} />
      <p class="step-links">
        {canGiveProxy(state) && <Link onPress={() => open({ type: 'proxy' })}>{t('proxy.title')}</Link>}
        {meeting?.state !== 'pending' && (
          <a class="link" href={recordAddress} target="_blank" rel="opener">
            {s('transcript')}
          </a>
        )}
        <HelpLink to="member/taking-part" />
      </p>
      <div class="settings">
        {settings}
        <OwnLink />
      </div>
      <LegalLinks />
      <h3>{s('people.here')}</h3>
      {assembly && <Quorum assembly={assembly} />}
      {offices.length > 0 && (
        <ul class="entries" aria-label={s('people.roles')}>
          {offices.map(({ name, role }, index) => (
            <li key={index} class="spread">
              <bdi>{name}</bdi> <span class="badge plain">{s(`role.${role}`)}</span>
            </li>
          ))}
        </ul>
      )}
      <PeopleView
        people={people}
        here={here}
        present={present}
        admins={meeting?.admins ?? noAdmins}
        you={you?.id ?? null}
        voted={null}
        onRemove={null}
      />
      {instead && <Footer class="step-foot">{instead}</Footer>}
    </section>
  )
}
