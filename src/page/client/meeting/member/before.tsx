import type { JSX } from 'preact'
import { wallNow } from '../../kit/clock.ts'
import { pagePath } from '../../live/addresses.ts'
import { isListedFor } from '../../live/assembly/items.ts'
import { Papers } from '../papers.tsx'
import { useTools } from '../../live/hooks.ts'
import type { State } from '../../live/state.ts'
import { MainButton, Title } from '../../ballot/step.tsx'
import { Details } from './details.tsx'
import { ItemList } from '../../proceedings/items.tsx'
import { canGiveProxy, givenBy, proxiesOf } from './proxies.tsx'
import { Quorum } from '../../proceedings/quorum.tsx'
import type { Open } from './sheets.ts'
import { t } from '../../proceedings/texts.ts'
import { Footer } from '../../ballot/footer.tsx'
import { usePart } from '../use-part.ts'
import { withoutZeroOffset } from '../../../../texts/zone-name.ts'

/** In the reader's own zone, as are the times in the talk. */
const dayAndTime: Intl.DateTimeFormatOptions = {
  weekday: 'short',
  day: 'numeric',
  month: 'short',
  hour: '2-digit',
  minute: '2-digit',
  timeZoneName: 'short',
}

/** This may be true for some hours too long. The page behind the link knows the very end. */
function mayVoteInAdvance({ assembly, details, isGuest, isVoteless }: State): boolean {
  const advance = assembly?.rules.advance
  const last = (details.begins ?? Infinity) - (advance?.days ?? 0) * 86_400_000
  return advance !== undefined && !isGuest && !isVoteless && wallNow() < last
}

/** The first screen, until the chair opens the meeting. */
export function Before({ state, open }: { state: State; open: Open }): JSX.Element {
  const { language } = useTools()
  const { you, assembly, agenda } = state
  const { begins } = state.details
  const isAhead = begins !== undefined && begins - wallNow() > 3_600_000
  const given = givenBy(state)
  const isRepresented = given !== undefined && !given.isVoid && !given.isResting
  const own = agenda.filter(({ proposed, mover }) => proposed && mover === you?.name)
  const hasOwnLines =
    state.isGuest || state.isVoteless || given !== undefined || proxiesOf(state).length + own.length > 0
  const { part: forms } = usePart('forms', isAhead || hasOwnLines)
  return (
    <section class="step">
      <p class="step-over">
        {begins === undefined
          ? t('before.over')
          : t('before.begins', {
              when: withoutZeroOffset(new Date(begins).toLocaleString(language, dayAndTime)),
            })}
      </p>
      <Title>{isRepresented ? t('proxy.stored') : t('youAre', { name: you?.name ?? '' })}</Title>
      {forms && <forms.Proxies state={state} />}
      {forms && <forms.OwnProposals items={own} />}
      <p>{t(isRepresented ? 'proxy.done' : isAhead ? 'before.ahead' : 'before.more')}</p>
      {forms && isAhead && <forms.WaysToMove state={state} open={open} />}
      {mayVoteInAdvance(state) && (
        <a class="choice" href={`${pagePath}/vote`}>
          {t('before.advance')}
        </a>
      )}
      <Details state={state} />
      <Papers state={state} />
      {assembly && !isAhead && !isRepresented && <Quorum assembly={assembly} />}
      {agenda.length > 0 && <h3>{t('tab.agenda')}</h3>}
      <ItemList items={agenda.filter((item) => isListedFor(item, you?.name))} />
      <Footer class="step-foot">
        {canGiveProxy(state) && (
          <MainButton look="other" label={t('proxy.title')} onPress={() => open({ type: 'proxy' })} />
        )}
      </Footer>
    </section>
  )
}
