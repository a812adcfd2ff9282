// Computes each quorum of the minutes again, and compares it with what the record told members.

import { type Bound, boundOf, millionths, reaches } from '../../counting/shares.ts'
import type { Census, Rules } from '../assembly/data.ts'
import { systemLine } from '../model/lines.ts'
import { countedIn, isQuorate } from '../voting/census.ts'
import { rulesOfClass } from '../voting/franchise.ts'
import { hasSharesQuorum, quorumFor, quorumOf, sharesCounted } from '../voting/needed.ts'
import type { MinutesFacts, MinutesPoll } from './facts.ts'
import { canonical } from './hashes.ts'
import { postedLine } from './words.ts'

const verdicts = String.raw`(?:at least (?<needed>\d+) are needed: there is (?:a|no) quorum|(?:second call: )?no quorum is needed|the quorum of the opening holds)`
const counted = String.raw`(?<here>\d+) of (?<entitled>\d+) \([\d.]+ %\)`
/** Whole lines are matched, because other system lines begin or end with what members write. */
const censusLines = [
  new RegExp(
    String.raw`^Present or represented: ${counted}, (?<represented>\d+) of them represented; ${verdicts}$`,
  ),
  new RegExp(
    String.raw`^Present: ${counted}; represented, and not counted: (?<represented>\d+); ${verdicts}$`,
  ),
  new RegExp(
    String.raw`^For the quorum: ${counted}; present: \d+, represented: (?<represented>\d+), by votes in advance: (?<advance>\d+); ${verdicts}$`,
  ),
  /^For the quorum count (?<here>\d+) of (?<entitled>\d+) members, with (?<shares>[\d.]+) of (?<all>[\d.]+) shares; shares needed: (?:more than|at least) [\d.]+, members needed: (?<needed>\d+); (?:there is (?:a|no) quorum|the quorum of the opening holds)$/,
]

type Stated = Partial<
  Record<'here' | 'entitled' | 'represented' | 'advance' | 'needed' | 'shares' | 'all', string>
>

function statedIn(line = ''): (Stated & { quorate: boolean }) | null {
  const stated = censusLines.map((form) => form.exec(line)?.groups).find(Boolean)
  return stated ? { ...stated, quorate: !line.endsWith('there is no quorum') } : null
}

/** The index of the line with which a question was put. Its census follows, and then its terms. */
export function startOf(poll: MinutesPoll, texts: readonly string[]): number | null {
  const [posted, terms] = [postedLine(poll), `Question ${poll.decision?.number} `]
  const start = texts.findIndex(
    (text, n) =>
      text === posted &&
      statedIn(texts[n + 1]) !== null &&
      texts[n + (texts[n + 2]?.endsWith(' put this question without a quorum') ? 3 : 2)]?.startsWith(terms),
  )
  return start < 0 ? null : start
}

/** The meeting's own quorum with these people; null if the census does not ask for what the rules ask for. */
function underRules(rules: Rules, { shares: stated, ...census }: Census): Census | null {
  const bound = boundIn(rules, stated?.entitled)
  if (census.call !== rules.call || (census.presentAlone === true) !== (rules.quorum?.represented === false))
    return null
  const hasBase =
    rules.quorumBase === 'members' ? (census.members ?? -1) >= census.entitled : census.members === undefined
  if (!hasBase || ((census.advance ?? stated?.advance) && !rules.advance?.quorum) || (!stated && bound))
    return null
  const shares = stated && {
    shares: {
      entitled: stated.entitled,
      present: stated.present,
      represented: stated.represented,
      ...(stated.advance && { advance: stated.advance }),
      ...(bound && { quorum: bound }),
    },
  }
  const own = { ...census, ...shares, needed: quorumOf(rules, census.members ?? census.entitled) }
  return { ...own, quorate: isQuorate(own) }
}

/** What the meeting's quorum asks of `all` shares; null if it counts none. */
function boundIn({ quorum, call }: Rules, all = '0'): Bound | null {
  const { by, need, atLeast = true } = quorum ?? {}
  return by === 'shares' && need && call === 1 ? boundOf(millionths(all), need, atLeast) : null
}

const isSameQuorum = (one: Census, other: Census): boolean =>
  one.quorate === other.quorate &&
  one.needed === other.needed &&
  canonical(one.shares?.quorum ?? null) === canonical(other.shares?.quorum ?? null)

export function isOpeningRight({ rules, opening, roll, long, voteless = 0 }: MinutesFacts): boolean {
  if (!opening) return true
  if (long) return opening.entitled === roll?.size && opening.present + opening.represented === 0
  const own = underRules(rules, opening)
  return (
    own !== null &&
    isSameQuorum(own, opening) &&
    (opening.members ?? opening.entitled + voteless) === opening.entitled + voteless
  )
}

function isStated(census: Census, line: string | undefined): boolean {
  const { here, entitled, represented, advance, needed, shares, all, quorate } = statedIn(line) ?? {}
  const own = census.shares
  return (
    quorate === census.quorate &&
    Number(here) === countedIn(census) &&
    Number(entitled) === census.entitled &&
    Number(represented ?? census.represented) === census.represented &&
    (shares !== undefined || Number(advance ?? 0) === (census.advance ?? 0)) &&
    Number(needed ?? census.needed) === census.needed &&
    (shares === undefined || (millionths(shares) === sharesCounted(census) && all === own?.entitled))
  )
}

/** Whether the census counts nobody but those who could vote, were barred or in the chair, or had a holder who was barred or gave way to a vote in advance. */
function hasPeople(
  { mandates, rules, advanceVoters = [] }: MinutesFacts,
  { decision, electors, standing }: MinutesPoll,
  counted: Census,
): boolean {
  if (!decision || !electors || !standing) return true
  const { census, barred } = decision
  const unheld = mandates.filter(({ holder }) => barred.includes(holder)).length
  const { presiding } = census
  const kept = rules.advance?.byHolder === false ? (census.advanceVotes?.held ?? 0) : 0
  const inClass = census.class && new Set(census.class.members)
  return (
    census.entitled === (inClass?.size ?? standing.roll.size) &&
    census.entitled <= standing.roll.size &&
    (!presiding || rules.castingVoteOnly === true) &&
    electors.every(({ id }) => id !== presiding?.member && inClass?.has(id) !== false) &&
    (counted.advance ?? 0) <= advanceVoters.length &&
    counted.present + counted.represented <=
      electors.length + barred.length + unheld + kept + (presiding ? 1 : 0)
  )
}

/** All members are those of the opening, and at most those more whom a chair has put on the roll. */
function hasMembers({ opening, rollChanges }: MinutesFacts, { members }: Census): boolean {
  if (members === undefined) return true
  const added = members - (opening?.members ?? Infinity)
  return added >= 0 && added <= rollChanges.filter(({ isEntitled }) => isEntitled).length
}

/** Whether a final attendance has everybody who could vote in the meeting, and those who had gone cast no vote there. */
function leavesOutOnly(
  { attendance }: MinutesFacts,
  { electors = [], advance, votes }: MinutesPoll,
  { present, represented, advance: byAdvance = 0 }: Census,
  gone: readonly number[],
): boolean {
  const inAdvance = new Set<number | undefined>(advance?.voters)
  const attended = new Set(attendance.map(({ id }) => id))
  const voters = new Set(votes?.flatMap(({ id, by }) => (by === null && !inAdvance.has(id) ? id : [])))
  return (
    present + represented + byAdvance >= electors.length - inAdvance.size &&
    gone.every((id) => attended.has(id) && !voters.has(id))
  )
}

/** `start` is the index of the line with which the question was put, and `end` that after its result. */
export function isQuorumRight(
  facts: MinutesFacts,
  poll: MinutesPoll,
  texts: readonly string[],
  { start, end }: Readonly<{ start: number; end: number }>,
): boolean {
  if (!poll.decision) return true
  const { census, outcome, number } = poll.decision
  if (!followsRules(facts, poll.decision, census, texts, start + 1) || !hasMembers(facts, census))
    return false
  const namesGone = (text: string): boolean =>
    text.startsWith(`Question ${number}: had gone before it, and take no part: `)
  const stated = texts.findIndex(
    (text, n) => n > start && n < end && namesGone(texts[n - 1] ?? '') && statedIn(text) !== null,
  )
  if (!outcome?.attendance) return stated < 0 && hasPeople(facts, poll, census)
  const { census: final, gone } = outcome.attendance
  return (
    stated >= 0 &&
    final.entitled === census.entitled &&
    final.members === census.members &&
    followsRules(facts, poll.decision, final, texts, stated) &&
    hasPeople(facts, poll, final) &&
    leavesOutOnly(facts, poll, final, gone)
  )
}

/** Whether a census of a question is that of the line at `position`, and has the quorum that the rules give it. */
function followsRules(
  facts: MinutesFacts,
  { census: { class: only }, majority }: Required<MinutesPoll>['decision'],
  census: Census,
  texts: readonly string[],
  position: number,
): boolean {
  const rules = only ? rulesOfClass(facts.rules, census.entitled) : facts.rules
  const own = underRules(rules, census)
  if (!own || !isStated(census, texts[position])) return false
  const follows = (quorate: boolean): boolean =>
    (!hasSharesQuorum(majority) || own.shares !== undefined) &&
    isSameQuorum({ ...own, ...quorumFor(majority, { ...own, quorate }, countedIn(own)) }, census)
  // A question that needs more than the meeting says "no quorum" although the meeting has one.
  const hadQuorum = (line: string): boolean => {
    const stated = statedIn(line)
    if (!stated) return false
    const usual = quorumOf(rules, facts.opening?.members ?? Number(stated.entitled))
    const bound = boundIn(rules, stated.all)
    const hasShares = stated.shares !== undefined && (!bound || reaches(millionths(stated.shares), bound))
    return stated.quorate || (Number(stated.here) >= usual && (Number(stated.needed) > usual || hasShares))
  }
  const lapse = texts.lastIndexOf(systemLine('quorumLapsed').text, position)
  return (
    follows(own.quorate) ||
    (rules.quorum?.at === 'opening' && texts.slice(lapse + 1, position).some(hadQuorum) && follows(true))
  )
}
