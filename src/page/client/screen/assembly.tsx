import type { JSX } from 'preact'
import { type Item, type ShownWords } from '../live/assembly/items.ts'
import type { Assembly } from '../live/assembly/protocol.ts'
import { candidatesOf } from '../live/assembly/candidates.ts'
import { ItemList, SubItemList } from '../proceedings/items.tsx'
import { presenceOf, QuorumBadge } from '../proceedings/quorum.tsx'
import { t as ofMembers } from '../proceedings/texts.ts'
import type { Poll, Result } from '../live/protocol.ts'
import type { State } from '../live/state.ts'
import { Elected } from '../ballot/result-elected.tsx'
import { Points } from '../ballot/result-points.tsx'
import { Stages } from '../ballot/result-stages.tsx'
import { AnswerTallies } from '../ballot/result-tallies.tsx'
import { isUncounted } from '../../../meeting/voting/declaration.ts'
import { sharesHere, Thresholds } from '../ballot/shares.tsx'
import { SoFar } from '../ballot/standing.tsx'
import { Recommendation } from '../ballot/background.tsx'
import { wordingOf } from '../ballot/wording.tsx'
import { answersOf } from '../ballot/terms.ts'
import { termsLine } from '../ballot/terms-line.ts'
import { namesIn, reasonsOf, turnoutOf, untrueReasons, verdictOf } from '../ballot/verdict.ts'
import { Asked, Names } from './asked.tsx'
import { awaitsOnlyHall } from './hall-only.ts'
import { t } from './texts.ts'
import { reasonTexts, t as ofVotes } from '../ballot/texts.ts'
import { namesOn } from '../../../meeting/voting/marks.ts'
import { isByHand } from '../../../meeting/voting/parts.ts'
import { decidedWords, wordsBelow, wordsNow } from '../ballot/words.ts'
import { hasCrossedAnswer } from '../../../meeting/voting/answer-roles.ts'
import { shownTitle } from '../ballot/shown-title.ts'
import { changeTexts } from '../kit/change-texts.ts'
import { MarkedWhole } from '../kit/changes.tsx'
import { shortened } from '../../../edge/text/shortened.ts'
import { AsMoved, DecisionList } from '../proceedings/outcome.tsx'
import { useTimeUp } from '../ballot/time-up.ts'
import { lacksTurnout } from '../../../meeting/voting/verdict.ts'
import { QuorumNote } from '../ballot/decided.tsx'

/** The agenda before the opening and between items, or the decisions at the end. */
export function Overview({ state }: { state: State }): JSX.Element {
  const { agenda, meeting } = state
  const isOver = meeting?.state !== 'pending' && meeting?.state !== 'open'
  const items = agenda.filter(({ proposed, state }) => !proposed && state !== 'withdrawn')
  return (
    <section class="overview" aria-labelledby="question">
      <p class="eyebrow" role="status">
        {t(`standing.${meeting?.state ?? 'pending'}`)}
      </p>
      <Asked question={ofMembers(isOver ? 'end.decisions' : 'tab.agenda')} />
      {isOver ? <DecisionList state={state} /> : <ItemList items={items} />}
      {!isOver && <p class="ending">{t('takePart')}</p>}
    </section>
  )
}

/** `fit.ts` cuts a text that is too long, and fills the note. A motion that replaces a wording is shown against that. */
const Wording = ({ item }: { item: ShownWords & Pick<Item, 'presentWording'> }): JSX.Element | null =>
  item.text !== '' ? (
    <p class="wording" dir="auto">
      {item.kind === 'motion' && item.presentWording ? (
        <>
          <small>{changeTexts('oldAndNew')}</small>
          <span class="clipped">
            <MarkedWhole before={item.presentWording} after={item.text} />
          </span>
        </>
      ) : (
        <span class="clipped">{wordingOf(item)}</span>
      )}
      <small class="rest" />
    </p>
  ) : null

const standingFor = (item: Item): readonly string[] =>
  item.kind === 'election' ? candidatesOf(item).standing : []

/** Whether an item has more to show than its title. */
export const hasMatter = (item: Item): boolean => item.text !== '' || standingFor(item).length > 0

export function Debate({ agenda, item }: { agenda: readonly Item[]; item: Item }): JSX.Element {
  const candidates = standingFor(item)
  return (
    <section aria-labelledby="question">
      {item.mover !== '' && !item.places && (
        <p class="eyebrow">{ofMembers('item.mover', { name: item.mover })}</p>
      )}
      {candidates.length > 0 && <p class="eyebrow">{ofMembers('names.title')}</p>}
      <Asked question={shownTitle(item)} />
      <Recommendation item={item} />
      <Wording item={wordsNow(agenda, item)} />
      <AsMoved item={item} />
      <SubItemList agenda={agenda} item={item} />
      {candidates.length > 0 && <Names names={candidates} />}
    </section>
  )
}

function instructionFor(poll: Poll, isTimeUp: boolean): string {
  if (poll.manner) return ofVotes(`hall.${poll.manner}`)
  if (poll.phase === 'closed') return t('counting')
  if (poll.phase === 'papers') return t('papers')
  if (awaitsOnlyHall(poll)) return t(isByHand(poll) ? 'noPhone.hands' : 'noPhone.paper')
  return isTimeUp ? ofVotes('time.over') : t('voteNow')
}

/** With its changes marked, an amended motion would look like the amendment again. */
function withoutAmendments(marked: ShownWords): ShownWords {
  const { original: _, ...words } = marked
  return words
}

export function Vote({ state, poll }: { state: State; poll: Poll }): JSX.Element {
  const item = state.agenda.find(({ id }) => id === poll.item)
  const words = wordsBelow(poll, state.agenda)
  const isTimeUp = useTimeUp(state)
  const isAmended = item?.kind === 'motion' && item.original !== undefined && poll.purpose !== 'side'
  const isWhole = isAmended || (item?.kind === 'motion' && !poll.wordings && !poll.items)
  return (
    <section class="vote" aria-labelledby="question">
      <p class="eyebrow">
        {isAmended && `${t('asAmended')} · `}
        {termsLine(poll)}
      </p>
      <Asked question={poll.question} />
      <Wording item={isWhole ? withoutAmendments(words) : words} />
      {(poll.kind !== 'motion' || poll.bloc) && <Names names={poll.bloc ?? poll.answers} />}
      {hasCrossedAnswer(poll) && <Names names={answersOf(poll)} />}
      <SoFar state={state} poll={poll} />
      <p class="ending">{instructionFor(poll, isTimeUp)}</p>
    </section>
  )
}

/** A longer text would shrink the verdict, and push out the numbers. */
const maxDecidedText = 400

type DecidedProps = { result: Result; agenda: readonly Item[]; isDemanded: boolean }

/** Of a transferable vote it shows the last stage: members have them all on their pages. */
export function Decided({ result, agenda, isDemanded }: DecidedProps): JSX.Element {
  const { question, answers, bloc } = result
  const { outcome, tally } =
    result.annulled || isUncounted(result.outcome) ? { outcome: null, tally: null } : result
  const { word, isWon } = verdictOf(result, agenda)
  const counted = outcome?.election
  const ranked = counted?.ranked
  // A tie may be decided by lot instead.
  const runOff =
    counted && !ranked && !outcome.tied && !lacksTurnout(outcome) ? namesIn(result, counted.runOff) : ''
  return (
    <section class="decided" aria-labelledby="question">
      <Asked question={question} />
      {(isWon || runOff === '') && (
        <p class={`verdict${isWon ? '' : ' no'}${(counted ?? bloc) ? ' names' : ''}`} dir="auto">
          {word}
        </p>
      )}
      {runOff !== '' && (
        <p class="verdict no names" dir="auto">
          {t('runOff', { names: runOff })}
        </p>
      )}
      <QuorumNote result={result} agenda={agenda} />
      <Wording item={{ text: shortened(decidedWords(result, agenda), maxDecidedText) }} />
      <Thresholds outcome={outcome} />
      {tally && !counted && <AnswerTallies terms={result} tally={tally} outcome={outcome} />}
      {counted && !ranked && <Elected result={result} counted={counted} />}
      {ranked && <Points result={result} />}
      {ranked && <Stages answers={answers} count={ranked} people={namesOn(result).length} />}
      <p class="ending" dir="auto">
        {[
          ...(outcome ? [turnoutOf(outcome, result)] : []),
          ...reasonsOf(
            result,
            false,
            runOff === '' ? untrueReasons(result, agenda) : ['short', 'runOff', 'empty'],
          ),
          ...(isDemanded ? [reasonTexts('demanded')] : []),
        ].join(' ')}
      </p>
    </section>
  )
}

export function Attendance({ assembly }: { assembly: Assembly }): JSX.Element {
  const { advance } = assembly
  return (
    <p class="figure quorum">
      <span>{presenceOf(assembly)}</span>{' '}
      {advance && <span>· {ofMembers('quorum.advance', { n: advance })} </span>}
      {assembly.shares && <span>· {sharesHere(assembly)} </span>}
      <QuorumBadge assembly={assembly} />
    </p>
  )
}
