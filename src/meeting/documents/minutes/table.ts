import { byteOrderMark, row } from '../../../edge/files/csv.ts'
import { plainTime } from '../record/table.ts'
import type { Minutes, MinutesFacts, MinutesPoll } from '../../minutes/facts.ts'
import { presentIn } from '../../minutes/presence.ts'
import { staysAsStated } from '../../minutes/sittings.ts'
import { seatHolders } from '../../voting/seats.ts'
import { printedFacts } from '../../minutes/printed.ts'
import { declaredReason } from '../../voting/declaration.ts'
import { correctedWordingTexts } from './afterwards.ts'
import { votesOf } from './votes.ts'
import { crossedReasons } from '../../voting/answer-roles.ts'
import { reasonText } from '../../voting/reason-words.ts'
import { standingTexts } from './standing.ts'
import { minutesTexts, reasonTexts } from './wording.ts'

/** The attendance as CSV (docs/clients/record.md), with a row for each stay. */
export const attendanceTable = (facts: MinutesFacts): string =>
  [
    byteOrderMark + row('member', 'name', 'entitled', 'came', 'left', 'proxy'),
    ...presentIn(facts).flatMap((one) =>
      staysAsStated(facts, one).map(({ came, went, via }) =>
        row(
          one.id,
          one.name,
          one.isEntitled ? 'yes' : 'no',
          plainTime(came),
          went ? plainTime(went) : '',
          via ?? '',
        ),
      ),
    ),
  ].join('')

const hasShares = ({ polls }: MinutesFacts): boolean =>
  polls.some(({ decision }) => decision?.outcome?.shares)

const spoiltIn = ({ hall, totals }: MinutesPoll): number => (hall ?? totals?.post)?.invalid ?? 0

const hasSpoilt = ({ polls }: MinutesFacts): boolean => polls.some((poll) => spoiltIn(poll) > 0)

const yesOrNo = (isSo: boolean | null = null): string => (isSo === null ? '' : isSo ? 'yes' : 'no')

/**
 * Returns the questions as CSV, with one row per answer. In an election `carried` and `needed` are about that row's
 * candidate; in a ranked one `votes` are first preferences. `warning` is empty unless the minutes are not valid.
 * `shares` follows it only if a question was counted by shares, and `spoilt` only if a ballot paper was spoilt.
 * The released columns count such a paper in `not_voted`, and not in `void`.
 */
export const questionTable = ({ facts, notes, wrong }: Minutes): string =>
  [
    byteOrderMark +
      row(
        ...[
          'number',
          'question',
          'kind',
          'mode',
          'ended',
          'carried',
          'needed',
          'electors',
          'answer',
          'votes',
        ],
        ...['elected', 'against', 'blank', 'void', 'not_voted', 'warning'],
        ...(hasShares(facts) ? ['shares'] : []),
        ...(hasSpoilt(facts) ? ['spoilt'] : []),
      ),
    ...votesOf(printedFacts({ facts, notes })).flatMap((vote) => {
      const { poll, passings } = vote
      const { question, answers, tally, ended, decision, present, annulled } = poll
      const { number = '', kind = 'plain', mode = 'named', outcome } = decision ?? {}
      const { election, declared } = outcome ?? {}
      const counted = declared ? null : outcome
      const { blank = '', notVoted = '' } = counted ?? {}
      const reasons = declared ? [declaredReason(declared)] : crossedReasons({ ...decision, answers })
      const warnings = reasons.map((one) => reasonText(one, reasonTexts('en')))
      if (vote.whole) warnings.push(...standingTexts(vote, minutesTexts('en')))
      warnings.push(...correctedWordingTexts(vote, minutesTexts('en'), 'member'))
      return answers.map((answer, n) => {
        const count = election?.counts[n]
        const isElected = (election?.elected ?? declared?.winners)?.includes(n)
        const later = passings.some(({ name }) => name === answer)
          ? 'passed over'
          : seatHolders([], passings).includes(answer) && 'successor'
        return row(
          ...[
            number,
            question,
            kind,
            mode,
            ended ? plainTime(ended) : '',
            annulled ? 'annulled' : yesOrNo(isElected ?? outcome?.carried),
          ],
          ...[
            election?.ranked || decision?.majority?.by === 'shares'
              ? ''
              : ((election ? count : counted)?.needed ?? ''),
            outcome?.electors ?? present ?? '',
            answer,
            outcome?.assent ? '' : (tally?.[n] ?? ''),
          ],
          ...[
            annulled ? '' : later || (election?.drawn.includes(n) ? 'by lot' : yesOrNo(isElected)),
            count?.no ?? '',
            blank,
          ],
          ...[
            counted ? (counted.unread ?? 0) : '',
            notVoted,
            wrong.length > 0 ? 'These minutes are not valid' : warnings.join(' '),
            ...(hasShares(facts) ? [outcome?.shares?.tally[n] ?? ''] : []),
            ...(hasSpoilt(facts) ? [counted ? spoiltIn(poll) : ''] : []),
          ],
        )
      })
    }),
  ].join('')
