import type { JSX } from 'preact'
import { detailTexts } from '../../ballot/detail-texts.ts'
import type { MeetingData } from '../../../../association/data.ts'
import type { DeskData } from '../../../../meeting/long/data.ts'
import { hasCastingRule, isLongPreset } from '../../../../meeting/long/presets.ts'
import { Asking, call, common, goTo, MoreMenu, Visit, NewBoard } from '../hooks.ts'
import type { SectionProps } from '../section.ts'
import { askDesk, refusalWords } from './desk.ts'
import { WithReason } from './with-reason.tsx'
import { AwaitsPost } from './postal/postal-count.tsx'
import { ProofFiles } from './proof-files.tsx'
import { Questions } from './questions.tsx'
import { ResultNotes } from './result-notes.tsx'
import { RunOff } from './run-off.tsx'
import { Sending } from './sending.tsx'
import { Tellers } from './tellers.tsx'
import { termsSentences } from './terms-fields.tsx'
import { usePresetTitle } from './preset-title.ts'
import { t } from './texts.ts'
import { DoubleEntries, Holds, Incidents, isSecondEntry, timesIn } from './incidents.tsx'
import { CountNow, Names, Turnout } from './turnout.tsx'
import { Comments } from './comments.tsx'
import { correctionsOf } from './corrections.tsx'
import { incidentWords } from '../../ballot/incidents.ts'
import { Untold } from './untold.tsx'
import { Vacancies } from '../../ballot/decided.tsx'
import { groupLimits } from '../../../../secretariat/group-data.ts'
import { eligibilitySentences } from '../../ballot/eligibility.ts'
import { Held, PlannedReports, Report } from './announcing.tsx'
import { phaseHas, wasSent } from '../../../../meeting/voting/phase-kinds.ts'
import { HandOver } from './hand-over.tsx'
import { words } from '../../ballot/participation.tsx'

export type VoteProps = SectionProps & { meeting: MeetingData; desk: DeskData; reload: () => Promise<void> }

/** Whether a restore has lost what the count needs. */
const isLost = ({ secret, areAnswersLost }: DeskData): boolean => Boolean(secret?.isKeyLost ?? areAnswersLost)

/** Where a vote stands, and what can be done now. */
export function Overview(props: VoteProps): JSX.Element {
  const { meeting, desk } = props
  const { phase, terms, nominationsUntil, secret, voters, actions } = desk
  const isAhead = phaseHas(phase, 'isUnopened')
  const isRunning = phaseHas(phase, 'isRunning')
  const isDraft = phaseHas(phase, 'isHidden')
  const isFinished = phaseHas(phase, 'isFinished')
  const isForKeys = phaseHas(phase, 'isScheduled') && secret?.stage === 'keys'
  const isKeyIdle = secret?.stage === 'voting'
  const tellers = secret && !secret.isKeyLost && !desk.results && !isFinished && (
    <Tellers {...props} secret={secret} />
  )
  const departed = desk.departed.filter(({ id }) => !isSecondEntry(desk.incidents, id))
  const titleOf = usePresetTitle()
  const facts = [
    [t('time.nominationsUntil'), nominationsUntil && timesIn(desk).end(nominationsUntil)],
    [t('preset'), isLongPreset(terms.preset) && titleOf(terms.preset)],
    [t('terms'), [termsSentences(terms), ...eligibilitySentences(terms)].join(' ')],
    [
      t('who'),
      [
        meeting.body,
        isAhead &&
          meeting.members &&
          (!meeting.body || voters.length <= groupLimits.board) &&
          t.list(voters.map(({ name }) => name)),
      ]
        .filter(Boolean)
        .join(': '),
    ],
    [t('chairs'), t.list(meeting.chairs.map(({ name }) => name))],
    [t('fact.text'), desk.text],
  ] as const
  return (
    <>
      <Obstacle desk={desk} />
      {isAhead && hasCastingRule(desk) && meeting.chairs.length !== 1 && (
        <p class="caution">{t('oneChair')}</p>
      )}
      {desk.presiding && !isFinished && (
        <p class="caution">{detailTexts('only.chair', { name: desk.presiding.name })}</p>
      )}
      {isAhead &&
        terms.turnout &&
        'persons' in terms.turnout &&
        terms.turnout.persons > desk.turnout.voters && (
          <p class="caution">{t('turnout.unreachable', { n: desk.turnout.voters })}</p>
        )}
      {isLost(desk) && (
        <section class="card stack">
          <p class="caution">{t(secret ? 'keyLost' : 'refused.answersLost')}</p>
          <div class="row">
            {actions.includes('calloff') && <StartingOver {...props} />}
            {actions.includes('abandon') && (
              <WithReason meeting={meeting.id} how="abandon" reload={props.reload} />
            )}
          </div>
        </section>
      )}
      {isRunning && !isLost(desk) && <Holds desk={desk} reload={props.reload} />}
      {Boolean(desk.results?.length) && <ResultNotes desk={desk} />}
      {actions.includes('announce') && <Held {...props} />}
      {isFinished && <RunOff {...props} />}
      {isFinished && <Minutes {...props} />}
      {isFinished && desk.calledOff !== null && (
        <div class="row">
          <StartingOver {...props} />
        </div>
      )}
      {phase === 'counting' && desk.calledOff === null && !secret?.tellers.length && !isLost(desk) && (
        <p role="status">{t('counting')}</p>
      )}
      {phaseHas(phase, 'isScheduled') && !desk.obstacle && (
        <p role="status">{t(isForKeys ? 'waiting.keys' : 'waiting')}</p>
      )}
      <DoubleEntries desk={desk} />
      {departed.length > 0 && (
        <p class="caution" dir="auto">
          {t('departed', { names: t.list(departed.map(({ name }) => name)) })}
        </p>
      )}
      {desk.latecomers.length > 0 && (
        <div class="caution">
          <Names lead={t('latecomers')} names={desk.latecomers.map(({ name }) => name)} />
          {actions.includes('newElector') && <a href={`#vote/${meeting.id}/add`}>{t('add')}</a>}
        </div>
      )}
      {desk.post && <AwaitsPost meeting={meeting.id} post={desk.post} />}
      {phase === 'collecting' && !desk.post && <Collecting {...props} />}
      {phaseHas(phase, 'awaitsCount') && (
        <Turnout desk={desk}>{desk.mayEnd && <CountNow {...props} />}</Turnout>
      )}
      <Untold desk={desk} />
      {isForKeys && tellers}
      {(isAhead || phaseHas(phase, 'takesAnswers')) && <Sending {...props} />}
      {!isForKeys && !isKeyIdle && tellers}
      <Questions {...props} />
      {isFinished && desk.results && desk.questions.some(({ election }) => election) && (
        <NewBoard key={desk.incidents.length} meeting={meeting.id} />
      )}
      <Vacancies vote={desk} />
      <PlannedReports desk={desk} />
      <div class="folds">
        <details open={isDraft}>
          <summary>{words('allTerms')}</summary>
          <dl class="facts">
            {facts.map(
              ([name, value]) =>
                value && (
                  <div key={name}>
                    <dt>{name}</dt>
                    <dd class="prose" dir="auto">
                      {value}
                    </dd>
                  </div>
                ),
            )}
          </dl>
          {isKeyIdle && tellers}
        </details>
        <Comments desk={desk} reload={props.reload} />
        <Incidents desk={desk} />
      </div>
    </>
  )
}

/** All that is seldom done to a vote. */
export function RareActs(props: VoteProps): JSX.Element {
  const { meeting, desk } = props
  const { phase, actions, questions, terms } = desk
  const isAhead = phaseHas(phase, 'isUnopened')
  const isDraft = phaseHas(phase, 'isHidden')
  const isFinished = phaseHas(phase, 'isFinished')
  // An invitation may have to name the report of an election before its result is there.
  const isReportable = isFinished
    ? desk.results !== null
    : Boolean(terms.holdDays) || questions.some(({ election }) => election)
  const formLink = (form: string, label: string): JSX.Element => (
    <a class="button" href={`#vote/${meeting.id}/${form}`}>
      {label}
    </a>
  )
  return (
    <MoreMenu>
      {actions.includes('plan') && !isDraft && formLink('change', common('meeting.change'))}
      {!isDraft && (
        <Visit meeting={meeting} to="vote">
          {t('preview')}
        </Visit>
      )}
      {actions.includes('paper') && formLink('paper', t('paper'))}
      {actions.includes('extension') && phaseHas(phase, 'takesAnswers') && formLink('extend', t('extend'))}
      {correctionsOf(desk).length > 0 && formLink('correct', t('correct'))}
      {!isAhead && <HandOver {...props} />}
      {!isDraft && !actions.includes('announce') && isReportable && <Report {...props} />}
      {!isLost(desk) && desk.calledOff === null && <StartingOver {...props} />}
      {(isAhead || isFinished) && <Erase {...props} />}
    </MoreMenu>
  )
}

function Collecting({ desk, reload }: VoteProps): JSX.Element {
  const { meeting, incidents, voters } = desk
  const wait = incidents.filter(({ type }) => type === 'collecting').at(-1)
  return (
    <section class="card stack">
      <p>{wait && incidentWords(wait, timesIn(desk), 'officer')}</p>
      <div class="row">
        <Asking
          label={t('collected')}
          title={t('collected')}
          yes={t('count')}
          onYes={() => askDesk(meeting, 'count', {}).then(reload)}
        >
          <p>{t('collected.about', { n: voters.filter(({ onPaper }) => onPaper.length > 0).length })}</p>
        </Asking>
      </div>
    </section>
  )
}

/** Calls the vote off, or else copies it to a new draft. */
function StartingOver({
  meeting: { state },
  desk: { meeting, turnout, actions },
  reload,
  onChange,
}: VoteProps): JSX.Element {
  const copy = async (): Promise<void> => {
    const { id } = await call('POST', `/meetings/${meeting}/copy`)
    await onChange()
    goTo(`vote/${id}/change`)
  }
  return actions.includes('calloff') ? (
    <WithReason meeting={meeting} how="calloff" reload={reload}>
      {state === 'open' && <p>{t('turnout', { n: turnout.voted, of: turnout.voters })}</p>}
    </WithReason>
  ) : (
    <Asking label={t('copy')} title={t('copy')} yes={t('copy')} isHarmless onYes={copy}>
      <p>{t('copy.about')}</p>
    </Asking>
  )
}

function Obstacle({ desk: { obstacle, questions } }: { desk: DeskData }): JSX.Element | null {
  if (!obstacle) return null
  const place = questions.findIndex(({ item }) => item === obstacle.values['item'])
  const values = { ...obstacle.values, ...(place >= 0 && { place }) }
  return <p class="caution">{t('obstacle', { why: refusalWords({ ...obstacle, values }) })}</p>
}

function Minutes({ meeting, desk: { secret, calledOff, results } }: VoteProps): JSX.Element {
  if (!results) return <p class="caution">{t('over.unopened', { reason: calledOff ?? '' })}</p>
  const ending =
    calledOff === null ? (secret?.stage === 'abandoned' ? 'over.abandoned' : 'over') : 'over.calledOff'
  return (
    <section class="card stack">
      <h3>{common('minutes')}</h3>
      <p>{t(ending)}</p>
      <div class="row">
        <Visit meeting={meeting} to="minutes" isMain>
          {common('minutes.open')}
        </Visit>
        {calledOff === null && (
          <a class="button" href={`#publish/${meeting.id}`}>
            {common('publish')}
          </a>
        )}
      </div>
      {secret && <ProofFiles meeting={meeting} hasProofs={secret.hasProofs} />}
    </section>
  )
}

function Erase({ meeting, desk, association, onChange }: VoteProps): JSX.Element | null {
  if (association.role !== 'administrator' && wasSent(desk)) return null
  const erase = async (): Promise<void> => {
    const path = `/meetings/${meeting.id}` as const
    await call('DELETE', phaseHas(desk.phase, 'isUnopened') ? `${path}?only=planned` : path)
    await onChange()
    goTo('')
  }
  return (
    <Asking
      key={desk.phase}
      label={t('erase')}
      title={common('erase.title', { name: meeting.title })}
      yes={common('erase.yes')}
      onYes={erase}
    >
      <p>{t(desk.results ? 'erase.held' : 'erase.planned')}</p>
      {meeting.hasMinutes && (
        <Visit meeting={meeting} to="minutes.json">
          {common('erase.keep')}
        </Visit>
      )}
    </Asking>
  )
}
