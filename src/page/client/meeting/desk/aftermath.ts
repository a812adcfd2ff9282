import { leadersIn, repeatOf, runOffOf, termsPut } from '../../../../meeting/voting/repeat.ts'
import type { QuestionResult } from '../../live/assembly/protocol.ts'
import type { Draft, Result } from '../../live/protocol.ts'
import { isChair, type State } from '../../live/state.ts'
import { isOutranked } from '../../ballot/outranked.ts'
import { itemWith } from './order.ts'
import { untilEnded, usualQuestion, withKind, withoutMode } from '../../forms/terms/terms.ts'
import { t } from '../../forms/terms/texts.ts'
import { namesOn } from '../../../../meeting/voting/marks.ts'
import { lacksTurnout, verdictOf } from '../../../../meeting/voting/verdict.ts'
import { mayBreakTie } from './who.ts'
import { shortened } from '../../../../edge/text/shortened.ts'

/** What a result leaves to do. */
export type Aftermath = {
  /** A tie that is not decided, and the answers for which this user can decide it. */
  tie: { by: 'chair' | 'lot'; among: number[] } | null
  runOff: Draft | null
  repeat: Draft | null
  /** Set if one answer has led a choice of rivals without the majority. `terms` put it to a yes or no, unless it resolves nothing. */
  leader?: { name: string; terms: Draft | null }
  /** The motion that elects the next in line to the seats that were declined. */
  runnersUp?: Draft & { bloc: string[] }
  /** `accepts` is undefined until the person has been asked. */
  elected: { name: string; accepts: boolean | undefined }[]
  /** The seats that nobody has won, or that somebody has declined. */
  emptySeats: number
  /** Whether it has decided anything, which would have to be annulled before a repeat. */
  hasDecided: boolean
}

const isOfQuestion = (result: Result): result is Result & QuestionResult => result.number !== undefined

function tieOf(
  state: State,
  { outcome, election, majority, roles, barred }: QuestionResult,
): Aftermath['tie'] {
  if (!outcome?.tied || outcome.tiebreak) return null
  const by = election || majority?.tie === 'lot' ? 'lot' : 'chair'
  const mayDecide = isChair(state) && (by === 'lot' || mayBreakTie(state, state.you?.id ?? 0, barred))
  const among =
    outcome.election?.runOff ?? (roles ?? []).flatMap((role, n) => (role === 'abstain' ? [] : [n]))
  return { by, among: mayDecide ? among : [] }
}

/** The form has only people as names. The answer that re-opens the nominations is added at the start. */
const forForm = (terms: Draft): Draft => ({ ...terms, answers: [...namesOn(terms)] })

function leaderOf({ agenda, limits }: State, { id, outcome }: Result, put: Draft): Pick<Aftermath, 'leader'> {
  if (put.purpose !== 'choice' || !outcome || outcome.carried || lacksTurnout(outcome)) return {}
  const [place, level] = leadersIn(outcome, 1)
  if (place === undefined || level !== undefined) return {}
  const { items, wordings, ...rest } = put
  const [name = '', text = ''] = [put.answers[place], wordings?.[place]]
  if (text === '') return { leader: { name, terms: null } }
  const rival = itemWith(agenda, items?.[place])
  const words = rival
    ? { item: rival.id, question: usualQuestion(rival) }
    : { text, question: shortened(text, limits.question) }
  return {
    leader: {
      name,
      terms: { ...withKind(rest, 'motion', undefined), ...words, purpose: 'motion', repeats: id },
    },
  }
}

export function aftermathOf(state: State, result: Result): Aftermath {
  if (!isOfQuestion(result))
    return { tie: null, runOff: null, repeat: null, elected: [], emptySeats: 0, hasDecided: false }
  const { id, question, answers, election, bloc } = result
  const outcome = result.annulled ? null : result.outcome
  const verdict = outcome && verdictOf(result, outcome)
  const { subjects: _, ...asked } = result
  const terms = termsPut(asked, untilEnded)
  const runOff = outcome && runOffOf(terms, id, outcome)
  const repeat = forForm(repeatOf(terms, id))
  const item = itemWith(state.agenda, result.item)
  const names =
    verdict?.type === 'bloc'
      ? verdict.elected
      : (outcome?.election?.elected ?? []).map((n) => answers[n] ?? '')
  const elected = names.map((name) => ({
    name,
    accepts: item?.candidates.find((one) => one.name === name)?.accepts,
  }))
  const seats = election?.seats ?? bloc?.length
  const seated = elected.filter(({ accepts }) => accepts !== false).length
  const next = item?.candidates.flatMap(({ name, isNext }) => (isNext ? [name] : [])) ?? []
  return {
    ...(seated < elected.length &&
      next.length > 0 && {
        runnersUp: {
          ...repeatOf(terms, id),
          question: t('usual.refill', { question, n: next.length }),
          bloc: next,
          manner: 'assent',
        },
      }),
    ...(outcome && leaderOf(state, result, terms)),
    tie: outcome && tieOf(state, result),
    runOff: runOff && { ...forForm(runOff), question: t('usual.runOff', { question }) },
    // Nobody has chosen how a declared election would be counted.
    repeat: result.declared && election ? withoutMode(repeat) : repeat,
    // An acceptance is recorded on an item.
    elected: item ? elected : [],
    emptySeats: outcome && seats && !isOutranked(result, state.agenda) ? seats - seated : 0,
    hasDecided:
      names.length > 0 || ['carried', 'assented', 'rejected', 'chosen'].includes(verdict?.type ?? ''),
  }
}
