import type { ComponentChildren, JSX } from 'preact'
import { useLayoutEffect } from 'preact/hooks'
import { Background, Recommendation } from '../../ballot/background.tsx'
import { type Item, textBelow } from '../../live/assembly/items.ts'
import type { Floor } from '../../live/assembly/floor.ts'
import { currentResult, useKept } from '../../live/hooks.ts'
import { Papers } from '../papers.tsx'
import type { Result as Ended } from '../../live/protocol.ts'
import type { State } from '../../live/state.ts'
import { Result } from '../question/result.tsx'
import { Link, MainButton, Title } from '../../ballot/step.tsx'
import { shownTitle } from '../../ballot/shown-title.ts'
import { ItemWords, useDebated, usePassages } from './wording.tsx'
import { Before } from './before.tsx'
import { CandidacyLinks, candidacyOf, Candidates, takesNames } from './candidates.tsx'
import { DemandLinks } from './demand.tsx'
import { Closing } from './afterwards.tsx'
import { CallLink } from './details.tsx'
import { HandButton, hasFloor, requestsIn, Speaking } from './floor.tsx'
import { ItemLine, nameOf, SubItemList, takesAmendments, takesOwnNames } from '../../proceedings/items.tsx'
import { QuorumBadge } from '../../proceedings/quorum.tsx'
import { useGive } from '../../live/send.ts'
import type { Open } from './sheets.ts'
import { t } from '../../proceedings/texts.ts'
import { TimeLeft } from '../../proceedings/time-left.tsx'
import { Footer } from '../../ballot/footer.tsx'
import { amendedMotion, ancestorsOf } from '../../../../meeting/parts/agenda/tree.ts'
import { isTopicOf, titleOf } from '../../../../meeting/parts/agenda/standing/wording.ts'
import { AsMoved } from '../../proceedings/outcome.tsx'

type NowProps = { state: State; open: Open }

/** The current step, while no vote is under way. */
export function Now({ state, open }: NowProps): JSX.Element {
  const [closed, close] = useKept('closedResult', 0)
  const { meeting, floor } = state
  const item = useDebated(state.agenda).find((one) => one.state === 'now')
  const result = currentResult(state)
  const isSpeaker = hasFloor(state)
  // The floor hides an earlier result, but not that of a vote during the speech.
  const [earlier, setEarlier] = useKept('resultBeforeSpeech', 0)
  useLayoutEffect(() => {
    if (!isSpeaker) setEarlier(result?.id ?? 0)
  }, [isSpeaker, result?.id])
  const isTurn = isSpeaker && (!result || result.id === earlier || result.id === closed)
  useLayoutEffect(() => {
    if (document.getElementById('panel-now')?.hidden === false) window.scrollTo(0, 0)
  }, [meeting?.state, item?.id, result?.id, isTurn])
  if (meeting?.state === 'pending') return <Before state={state} open={open} />
  if (meeting?.state !== 'open') return <Closing state={state} />
  if (state.sitting?.isAdjourned)
    return (
      <section class="step">
        <Title>{t('sitting.adjourned')}</Title>
        <p>{t('sitting.later')}</p>
      </section>
    )
  if (floor && isTurn) return <Turn state={state} open={open} floor={floor} item={item} />
  if (result && result.id !== closed)
    return <Decided state={state} open={open} result={result} item={item} onClose={() => close(result.id)} />
  return <Debate state={state} open={open} item={item} />
}

const Wording = ({ agenda, item }: { agenda: readonly Item[]; item: Item | undefined }): JSX.Element | null =>
  item && textBelow(item).text !== '' ? (
    <p class="step-text" dir="auto">
      <ItemWords agenda={agenda} item={item} />
    </p>
  ) : null

/** While an amendment is debated, a further one is to its motion. */
function AmendLink({ state, open, item }: NowProps & { item: Item | undefined }): JSX.Element | null {
  const motion = item?.kind === 'amendment' ? state.agenda.find(({ id }) => id === item.parent) : item
  if (!motion || !takesAmendments(motion, state)) return null
  return <Link onPress={() => open({ type: 'amend', item: motion.id })}>{t('amend.title')}</Link>
}

const Turn = ({
  state,
  open,
  floor,
  item,
}: NowProps & { floor: Floor; item: Item | undefined }): JSX.Element => (
  <section class="step">
    <p class="step-over" dir="auto">
      {item && nameOf(item)}
    </p>
    <div class="step-middle">
      <Title>{t('floor.yours')}</Title>
      <p class="turn-clock">
        <TimeLeft floor={floor} />
      </p>
    </div>
    <DemandLinks state={state} />
    <Wording agenda={state.agenda} item={item} />
    <Footer class="step-foot">
      <p class="step-links">
        <AmendLink state={state} open={open} item={item} />
      </p>
      <HandButton state={state} floor={floor} />
    </Footer>
  </section>
)

type FootProps = NowProps & { links: ComponentChildren; button?: ComponentChildren }

/** Who speaks, the links, and the main button: all stay in sight below a long text. */
function Foot({ state, open, links, button }: FootProps): JSX.Element {
  const { floor } = state
  const requests = floor ? requestsIn(state, floor) : []
  return (
    <Footer class="step-foot">
      {floor && <Speaking floor={floor} />}
      <p class="step-links">
        {requests.length > 0 && (
          <Link onPress={() => open({ type: 'request' })}>
            {t(requests.length > 1 ? 'request.title' : `request.${requests[0] ?? 'order'}`)}
          </Link>
        )}
        {links}
        <CallLink state={state} />
      </p>
      {floor && <HandButton state={state} floor={floor} isSecond={Boolean(button)} />}
      {button}
    </Footer>
  )
}

type DecidedProps = NowProps & { result: Ended; item: Item | undefined; onClose: () => void }

function Decided({ state, open, result, item, onClose }: DecidedProps): JSX.Element {
  const voted = state.agenda.find(({ id }) => id === result.item)
  const { label = '', kind, original } = voted ?? {}
  const isAmended = kind === 'motion' && original !== undefined
  const [above] = result.items ? [] : ancestorsOf(state.agenda, voted)
  const hasTopic = above && voted && kind !== 'amendment' && isTopicOf(state.agenda, above, voted)
  return (
    <section class="step">
      <p class="step-over" dir="auto">
        {hasTopic && `${nameOf(above)} · `}
        {label === '' ? t('result') : t(isAmended ? 'result.ofAmended' : 'result.of', { label })}
      </p>
      <Title>{result.question}</Title>
      <Result result={result} agenda={state.agenda} />
      <DemandLinks state={state} shown={result.id} />
      <Foot state={state} open={open} links={item && <Link onPress={onClose}>{t('result.back')}</Link>} />
    </section>
  )
}

function Debate({ state, open, item }: NowProps & { item: Item | undefined }): JSX.Element {
  const give = useGive(state)
  const { agenda, assembly } = state
  const motion = agenda.find(({ id }) => id === amendedMotion(item)) ?? item
  const passages = usePassages(agenda)
  const hasNames = item !== undefined && takesOwnNames(agenda, item)
  const isNominating = hasNames && takesNames(item, state)
  const [above] = ancestorsOf(agenda, item)
  const next = agenda.find((one) => one.state === 'planned' && !one.proposed)
  const of = agenda.filter(({ parent, label }) => parent === null && label !== '').length
  const place = (one: Item): string =>
    motion && motion !== one
      ? t('item.amends', { label: one.label, title: titleOf(motion) })
      : above
        ? `${nameOf(above)} · ${one.label}`
        : t('item.place', { label: one.label, of })
  return (
    <section class="step">
      <p class="step-over">
        <span dir="auto">{item && place(item)}</span> {assembly && <QuorumBadge assembly={assembly} />}
      </p>
      <Title>{item ? shownTitle(item) : t('open.title')}</Title>
      {!item && next && <p dir="auto">{t('open.next', { item: shownTitle(next) })}</p>}
      {!item && <p class="hint">{t('open.more')}</p>}
      <Recommendation item={item} />
      <Wording agenda={state.agenda} item={item} />
      {item && <AsMoved item={item} />}
      {passages && <passages.OldAndNew motion={item} />}
      <Background text={item?.background} />
      <Papers state={state} item={item?.id ?? null} />
      {item && item.mover !== '' && <p class="hint">{t('item.mover', { name: item.mover })}</p>}
      {item?.seconder && <p class="hint">{t('item.seconder', { name: item.seconder })}</p>}
      {item?.outcome && <ItemLine agenda={agenda} item={item} />}
      <DemandLinks state={state} />
      {hasNames && (
        <>
          <h3>{item.seats === undefined ? t('names.title') : t('names.seats', { n: item.seats })}</h3>
          <Candidates item={item} state={state} />
        </>
      )}
      {item && <SubItemList agenda={agenda} item={item} />}
      {passages && item && <passages.AmendmentList agenda={agenda} item={item} />}
      <Foot
        state={state}
        open={open}
        links={
          <>
            <AmendLink state={state} open={open} item={item} />
            {isNominating && <CandidacyLinks item={item} state={state} open={open} offersStand={false} />}
          </>
        }
        button={
          isNominating &&
          !item.closed &&
          !candidacyOf(item, state) && (
            <MainButton
              label={t('names.stand')}
              onPress={give({ type: 'stand', item: item.id, accept: true })}
            />
          )
        }
      />
    </section>
  )
}
