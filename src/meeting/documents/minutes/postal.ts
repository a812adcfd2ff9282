import type { MinutesPoll } from '../../minutes/facts.ts'
import type { HallSums } from '../../voting/data.ts'
import { countChoices } from '../../voting/method.ts'
import { minVoters } from '../../voting/secrecy.ts'
import { namelessOf, postalPapersIn } from '../../voting/totals.ts'
import type { MinutesTexts } from './wording.ts'

/** A question's postal ballots as a part of its outcome. As in the hall, the figures of a few are not printed. */
export function postalSums({ answers, decision, totals, tally }: MinutesPoll): HallSums | null {
  const asked = { answers, election: decision?.election }
  const papers = namelessOf(asked, totals?.post)
  if (papers.length === 0) return null
  const { yes, no, blank } = countChoices(asked, papers)
  const cast = papers.length
  const shown = (votes: number[]): (number | null)[] =>
    votes.map((one, n) => (tally?.[n] === null ? null : one))
  return {
    voters: cast,
    cast,
    tally: shown(yes),
    against: shown(no),
    blank,
    ...(cast < minVoters && { isHidden: true }),
  }
}

export function postalTexts(poll: MinutesPoll, t: MinutesTexts): string[] {
  const count = postalPapersIn(poll.totals?.post)
  const { invalid } = poll.totals?.post ?? {}
  return [
    ...(count > 0 ? [t('long.postalVotes', { count })] : []),
    ...(invalid ? [t('hall.invalid', { count: invalid })] : []),
    ...(count > 0 && count < minVoters ? [t('hall.hidden')] : []),
  ]
}
