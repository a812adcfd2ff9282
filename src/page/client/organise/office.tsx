import type { JSX } from 'preact'
import { useEffect } from 'preact/hooks'
import type { Overview } from '../../../association/data.ts'
import { Activity } from './activity.tsx'
import { AssociationForm } from './association-form.tsx'
import { type Place, Places } from './controls.tsx'
import { Decisions } from './decisions.tsx'
import { Home } from './home.tsx'
import { Needs } from './needs.tsx'
import { Meeting } from './meeting.tsx'
import { Kinds, Meetings, NewMeeting } from './meetings.tsx'
import { GroupForm } from './members/groups.tsx'
import { Members } from './members/index.tsx'
import { GroupPage } from './seats/group-page.tsx'
import { goTo, type SectionProps } from './section.ts'
import { Settings } from './settings.tsx'
import { NewTable } from './table-form.tsx'
import { t } from './texts.ts'
import { VotePart } from './vote-part.tsx'
import { Footer } from '../ballot/footer.tsx'
import { BoardPage } from './members/board.tsx'
import { LegalForm } from './legal.tsx'
import { Publishing } from './publishing.tsx'
import { LinksCaution } from './invitations/index.tsx'

const parents: Record<string, string> = {
  name: 'settings',
  board: 'members',
  group: 'members',
  activity: 'settings',
  legal: 'settings',
  publish: 'decisions',
}

/** What a new association has to do, in order. */
const stepsOf = ({ name, members }: Overview): Place[] => [
  { place: 'name', label: t('step.name'), isDone: name !== '' },
  { place: 'members', label: t('members'), isDone: members > 0 },
  { place: 'new', label: t('step.meeting') },
]

/** Three steps lead to the first meeting. Its own tabs lead on, and the page opens there until links have gone out. */
function locate(association: Overview, asked: string): { steps: Place[] | null; place: string } {
  const { role, hasInvited, hasVotes, firstMeeting, isPrepared } = association
  if (role !== 'administrator' || hasInvited || hasVotes || /^(vote|kinds|table|board\/vote)/.test(asked))
    return { steps: null, place: asked || 'home' }
  if (firstMeeting !== null)
    return { steps: null, place: asked || `meeting/${firstMeeting}${isPrepared ? '/invitations' : ''}` }
  const steps = stepsOf(association)
  return { steps, place: asked || (steps.find(({ isDone }) => !isDone)?.place ?? 'home') }
}

export function Sections({
  association,
  place: asked,
}: {
  association: Overview
  place: string
}): JSX.Element {
  const { steps, place } = locate(association, asked)
  const [section = ''] = place.split('/')
  const sections = (['home', 'meetings', 'decisions', 'members', 'settings'] as const)
    .filter((one) => one !== 'members' || association.role !== 'groupOrganiser')
    .map((one) => ({
      place: one,
      label: t(one === 'meetings' ? 'menu.meetings' : one),
    }))
  return steps ? (
    <Places label={t('steps')} look="steps" places={steps} current={section} />
  ) : (
    <Places
      label={t('sections')}
      look="sections"
      places={sections}
      current={sections.find((one) => one.place === (parents[section] ?? section))?.place ?? 'meetings'}
    />
  )
}

const fewMembers = 10

/** The section that a signed-in organiser has chosen. */
export function Office({
  place: asked,
  onMainNeed,
  ...props
}: SectionProps & { place: string; onMainNeed: (hasOne: boolean) => void }): JSX.Element {
  const { association } = props
  const { steps, place } = locate(association, asked)
  // A step stays in view when it is done: its result may have to be read.
  useEffect(() => {
    // An effect runs late, and a link may have been followed meanwhile.
    if (location.hash === '') location.replace(`#${place}`)
  }, [asked])
  const [section = '', id, tab = ''] = place.split('/')
  const hasLongList = section === 'members' && association.entitled > fewMembers
  const others = steps && (
    <p class="row others">
      <a href="#settings">{t('settings')}</a>
    </p>
  )
  return (
    <main class="stack" data-loading={t('loading')}>
      {/* Below a long list, nobody would find them. */}
      {hasLongList && others}
      {section === 'home' && <h2>{t('home')}</h2>}
      <Needs
        key={section}
        association={association}
        isHome={section === 'home'}
        place={place}
        onMainNeed={onMainNeed}
      />
      {section === 'name' ? (
        <>
          <h2>{t('welcome')}</h2>
          <p>{t('welcome.about')}</p>
          <LinksCaution url={association.url} />
          <AssociationForm
            {...props}
            isFirstStep
            submit={t('step.toMembers')}
            onSaved={() => goTo('members')}
          />
        </>
      ) : section === 'members' ? (
        <Members {...props}>
          {association.entitled > 0 && association.firstMeeting === null && (
            <Footer class="foot sticky">
              <a class="button main" href="#new">
                {t('step.toMeeting')}
              </a>
              <a class="link" href="#kinds">
                {t('step.toVote')}
              </a>
            </Footer>
          )}
        </Members>
      ) : section === 'board' ? (
        <BoardPage key={place} from={id ?? ''} isAfterElection={tab === 'elected'} />
      ) : section === 'group' && id !== 'new' && tab === '' ? (
        <GroupPage key={id} id={Number(id) || 0} />
      ) : section === 'group' ? (
        <GroupForm key={id} id={Number(id)} onDone={() => goTo(id === 'new' ? 'members' : `group/${id}`)} />
      ) : section === 'new' ? (
        <NewMeeting key={id} {...props} copyOf={Number(id) || 0} />
      ) : section === 'table' ? (
        <NewTable {...props} group={Number(id) || 0} />
      ) : section === 'kinds' ? (
        <Kinds {...props} />
      ) : section === 'meeting' ? (
        <Meeting key={id} {...props} id={Number(id) || 0} tab={tab} />
      ) : section === 'vote' ? (
        <VotePart {...props} id={id ?? 'new'} tab={tab} />
      ) : section === 'settings' ? (
        <Settings {...props} />
      ) : section === 'activity' ? (
        <Activity key={id} member={Number(id) || null} />
      ) : section === 'legal' ? (
        <LegalForm />
      ) : section === 'publish' ? (
        <Publishing key={id} meeting={Number(id) || 0} />
      ) : section === 'decisions' ? (
        <Decisions key={id} first={id ?? ''} />
      ) : section === 'home' ? (
        <Home mailsOnly={association.mailsOnly} />
      ) : (
        <Meetings ownGroup={association.ownGroup} />
      )}
      {!hasLongList && others}
    </main>
  )
}
