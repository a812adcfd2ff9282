import type { MinutesFacts, MinutesItem } from '../../minutes/facts.ts'
import { acceptanceText, electedIn } from './acceptance.ts'
import { restatedVoteTexts } from './afterwards.ts'
import { announcementMarks } from './announced.ts'
import { isPutIn } from './joint.ts'
import { subItemsOf } from '../../parts/agenda/tree.ts'
import { motionsAbove, wholeOf } from '../../parts/agenda/standing/relations.ts'
import { withHeadings } from '../../parts/agenda/standing/wording.ts'
import { standingTexts } from './standing.ts'
import { proposedText } from '../../voting/words.ts'
import { type Block, type Decision, lines } from './block.ts'
import { verdictText } from './verdict.ts'
import { byItem, itemAsPut, standing, subjectOf, type Vote } from './votes.ts'
import { type MinutesTexts, reasonTexts } from './wording.ts'
import { hasVoidTitle, headingsAbove, isOnAmended } from './titles.ts'
import { noQuorumTexts } from './no-quorum.ts'
import { catalogue } from '../../../texts/catalogue.ts'
import outcomesInEnglish from '../../../texts/en/outcomes.json' with { type: 'json' }

const outcomeTexts = catalogue('outcomes', outcomesInEnglish)

export function decisions(facts: MinutesFacts, votes: readonly Vote[], t: MinutesTexts): Block[] {
  const rows = decisionRows(facts, votes, t).map((row) => ({ ...row, subject: row.name }))
  return rows.length === 0
    ? lines([t('noDecisions')])
    : [{ type: 'decisions', head: [t('numberColumn'), t('subject'), t('result')], rows }]
}

/** `verdict` is that of a row without a vote. `staysOpen` is the title of its item, if that was put off after the vote. */
type DecisionRow = Decision & {
  /** The subject with its headings. */
  name: string
  vote?: Vote
  item?: MinutesItem
  verdict?: 'postponed' | 'none'
  staysOpen?: string
}

/** The list of decisions, in the order of the agenda. An amendment is a step towards one, and stands under its item. */
export function decisionRows(facts: MinutesFacts, votes: readonly Vote[], t: MinutesTexts): DecisionRow[] {
  const { items, long } = facts
  const decided = byItem(standing(votes).filter((vote) => !isStep(vote)))
  return [...items, undefined].flatMap((item): DecisionRow[] => {
    const own: (DecisionRow & { vote: Vote })[] = (decided.get(item) ?? []).flatMap((vote) =>
      rowOf(facts, vote, votes, t).map((row) => ({ ...row, vote })),
    )
    if (long && item?.state === 'withdrawn') {
      const place = [t('long.question', { label: item.label })]
      const seats = long.nominations?.items.find((one) => one.item === item.id)?.emptySeats ?? 0
      return [
        {
          place,
          subject: item.title,
          name: item.title,
          wording: '',
          result: reasonTexts(t.language)('nobodyStood', { seats }),
        },
      ]
    }
    if (!item || item.isTask || item.label === '' || item.kind === 'amendment') return own
    const withoutVote = (verdict: 'postponed' | 'none', result: string): DecisionRow[] => [
      ...own,
      {
        item,
        verdict,
        place: placeOf(item, t),
        ...named(headingsAbove(facts, item, votes), item.title, t),
        wording: '',
        result,
      },
    ]
    const isClause = wholeOf(items, item) !== undefined
    if (!isPutOff(item))
      return isLeftUndecided(facts, item) && !isClause ? withoutVote('none', t('notDecided')) : own
    // The vote after which an item was put off is the same decision.
    const last = own.at(-1)
    if (last && (isAdopted(last.vote) || last.vote.poll.item !== null))
      return own.with(own.length - 1, {
        ...last,
        staysOpen: item.title,
        result: `${last.result} ${t('open.stays', { title: item.title })}`,
      })
    const goesWithMotion = isClause && own.length === 0 && motionsAbove(items, item).some(isPutOff)
    return goesWithMotion ? [] : withoutVote('postponed', t('postponed'))
  })
}

const isPutOff = ({ state, followUp }: MinutesItem): boolean =>
  state === 'postponed' || followUp?.status === 'open'

/** Whether its vote was stopped, or only its clauses were put. */
export const isLeftUndecided = ({ standings }: MinutesFacts, { id, state }: MinutesItem): boolean =>
  standings?.undecided.includes(id) === true && state !== 'withdrawn' && state !== 'postponed'

const named = (
  headings: readonly string[],
  subject: string,
  t: MinutesTexts,
): Pick<DecisionRow, 'subject' | 'name'> => ({
  subject,
  name: withHeadings(headings, subject, t.sign(':')),
})

/** A clause is a step too, and so is a round of an election that elected nobody, and was followed by another. */
export const isStep = ({ poll, item, repeatedIn, whole }: Vote): boolean =>
  (item?.kind === 'amendment' && poll.item !== null && poll.decision?.purpose !== 'side') ||
  whole !== undefined ||
  (repeatedIn !== undefined && poll.decision?.election !== undefined && electedIn(poll).length === 0)

const placeOf = (item: MinutesItem | undefined, t: MinutesTexts): string[] =>
  item?.label ? [t('item', { label: item.label })] : []

/** The words that a vote has decided on: those of a motion, or the wording that was chosen. */
export function decidedWords(vote: Vote, ifEmpty = ''): string {
  const { poll, item, isOnWhole, departures } = vote
  const { decision, standing } = poll
  if (decision?.wordings && decision.outcome?.carried)
    return decision.wordings[decision.outcome.winner ?? -1] ?? ''
  if (decision?.kind !== 'motion' || departures.includes('wordsUnknown')) return ''
  return isOnWhole && item?.kind === 'motion'
    ? decision.text || (standing?.text ?? item.text) || ifEmpty
    : (vote.wordsLeft ?? decision.text ?? '')
}

/** Whether a vote was carried and stands. A clause is adopted only as a part of its motion. */
export const isAdopted = ({ poll, repeatedIn, yieldsTo, whole }: Vote): boolean =>
  poll.decision?.outcome?.carried === true &&
  (repeatedIn ?? yieldsTo ?? whole) === undefined &&
  !poll.annulled

/** The amendments that stand as carried, and that a motion's last text lacks. */
export const amendmentsLackingIn = (
  { unconfirmed = [] }: MinutesItem,
  votes: readonly Vote[],
): MinutesItem[] =>
  votes
    .filter((vote) => vote.isOnWhole && isAdopted(vote))
    .flatMap(({ item }) => (item && unconfirmed.includes(item.id) ? item : []))

/** Minutes from before the seventh edition do not tell whether a text that was never put has all its amendments. */
export function amendedHeading(
  { edition = 0 }: MinutesFacts,
  motion: MinutesItem,
  votes: readonly Vote[],
): 'asAmended' | 'lastRecorded' {
  const wasPut = votes.some((vote) => isPutIn(vote, motion) || (vote.isOnWhole && vote.item === motion))
  return edition >= 7 || wasPut ? 'asAmended' : 'lastRecorded'
}

/** Whether a vote has carried what needs a second meeting. A side question on a motion has not. */
export function isFirstReading(vote: Vote): boolean {
  const { item, poll, isOnWhole, carriedItems } = vote
  if (carriedItems.length > 0 && itemsToReadAgain(vote).length === carriedItems.length) return true
  return (
    item?.followUp?.status === 'reading' &&
    isAdopted(vote) &&
    (isOnWhole || poll.decision?.wordings !== undefined)
  )
}

/** Those of a vote's several items that it has carried, and that need a second meeting. */
export const itemsToReadAgain = (vote: Vote): MinutesItem[] =>
  isAdopted(vote) ? vote.carriedItems.filter(({ followUp }) => followUp?.status === 'reading') : []

/** The words that a vote has resolved. */
export const adoptedText = (vote: Vote, ifEmpty = ''): string =>
  isAdopted(vote) && !isStep(vote) ? decidedWords(vote, ifEmpty) : ''

/** Whether a joint vote has put all that stands under a mere heading. */
const takesAllSubItems = (items: readonly MinutesItem[], vote: Vote): boolean =>
  vote.poll.decision?.items !== undefined &&
  proposedText(vote.item) === undefined &&
  subItemsOf(items, vote.poll.item).every((item) => isPutIn(vote, item))

function rowOf(facts: MinutesFacts, vote: Vote, votes: readonly Vote[], t: MinutesTexts): DecisionRow[] {
  const { items } = facts
  const { poll, number, repeatedIn, isWritten } = vote
  const { decision } = poll
  const item = vote.item && itemAsPut(vote, vote.item)
  const verdict = verdictText(poll, t, reasonTexts(t.language), vote)
  if (verdict === null) return []
  const question = subjectOf({ poll, item })
  const title = poll.item === null ? '' : (item?.title ?? '')
  // The title of a motion that has no text is all that was resolved.
  const adopted = adoptedText(vote, question === poll.question ? '' : question)
  // The public page has the subject alone, which could stand for the whole motion.
  const hasOwnWords = poll.item !== null && item?.kind === 'motion' && Boolean(poll.decision?.text)
  const isPartial =
    (question === title || hasOwnWords) &&
    poll.decision?.kind === 'motion' &&
    !vote.isOnWhole &&
    !poll.decision.purpose
  const subject =
    isPartial && !takesAllSubItems(items, vote) ? t('otherWords', { title: question }) : question
  const isUnderVoidTitle = poll.decision?.items && item && hasVoidTitle(facts, item, votes)
  const isNamed = isUnderVoidTitle || question.toLowerCase().includes(title.toLowerCase())
  const titleNow = vote.item?.title ?? ''
  // The title of a motion without a text may be a wording that these words have replaced.
  const isReworded =
    isOnAmended(vote, votes) ||
    (poll.decision?.purpose === 'motion' && item?.kind === 'motion' && item.text === '' && !hasOwnWords)
  const name = isNamed ? subject : t(isReworded ? 'reworded' : 'labelled', { label: titleNow, text: subject })
  const headings = item && poll.item !== null ? headingsAbove(facts, item, votes, vote) : []
  return [
    {
      place: isWritten
        ? [t('long.question', { label: item?.label ?? number })]
        : [t('vote', { number }), ...placeOf(item, t)],
      ...named(headings, name === title ? titleNow : name, t),
      wording: adopted && t('labelled', { label: t('resolved'), text: adopted }),
      result: [
        verdict,
        ...(decision
          ? noQuorumTexts(decision.census, decision.outcome, poll.voters, outcomeTexts(t.language))
          : []),
        ...acceptanceText(vote, t),
        ...(isFirstReading(vote)
          ? [t('open.reading')]
          : itemsToReadAgain(vote).map(({ label }) =>
              t('labelled', { label: t('item', { label }), text: t('open.reading') }),
            )),
        ...vote.putAgain
          .filter((again) => again.number !== repeatedIn)
          .map((again) =>
            t('labelled', {
              label: t('item', { label: again.item.label }),
              text: t('repeated', { number: again.number }),
            }),
          ),
        ...(repeatedIn === undefined ? [] : [t('repeated', { number: repeatedIn })]),
        ...standingTexts(vote, t),
        ...(isWritten ? [] : announcementMarks(facts, vote, t)),
        ...restatedVoteTexts(vote, t, 'member'),
      ].join(' '),
    },
  ]
}
