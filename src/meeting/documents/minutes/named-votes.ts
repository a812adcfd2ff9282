import type { Choice } from '../../assembly/data.ts'
import { isRanked, rankingText } from '../../voting/ranks.ts'
import type { MinutesFacts, MinutesPoll } from '../../minutes/facts.ts'
import { hasHandsBesideVotes } from '../../minutes/hall-totals.ts'
import { type Block, lines } from './block.ts'
import { blankText } from './hall.ts'
import { namingIn } from './namesakes.ts'
import { answerText } from './verdict.ts'
import { voteHeading } from './vote.ts'
import type { Vote } from './votes.ts'
import type { MinutesTexts } from './wording.ts'

/** Lists who voted how. Printed under each vote, hundreds of names would bury the decisions. */
export const namedVotes = (votes: readonly Vote[], t: MinutesTexts, facts: MinutesFacts): Block[] =>
  votes.flatMap((vote) => {
    const named = groupsOf(vote.poll, t, facts).flatMap(([label, names]) =>
      names.length === 0 ? [] : [t('labelled', { label, text: names.join(', ') })],
    )
    return named.length === 0 ? [] : [voteHeading(vote, t), ...lines(named)]
  })

type Group = readonly [label: string, names: string[]]

export function groupsOf(poll: MinutesPoll, t: MinutesTexts, facts: MinutesFacts): Group[] {
  const [naming, { advanceVoters = [] }] = [namingIn(facts), facts]
  const { answers, votes, electors = [], decision, hall, advance } = poll
  if (!votes || (decision?.manner && !advance)) return []
  const [onPaper, inAdvance] = [new Set(hall?.voters), new Set(advance?.voters)]
  const weights = new Map(electors.map(({ id, weight }) => [id, weight]))
  const weighed = (own: string, id = 0, weight = weights.get(id)): string => {
    const name = naming(own, id)
    return weight === undefined ? name : `${name} [${t.number(weight)}]`
  }
  const voters = votes.map(({ id = 0, name: own, answer, by }) => {
    const way = inAdvance.has(id) ? 'advance.voter' : onPaper.has(id) && 'hall.voter'
    const name = way ? t(way, { name: weighed(own, id) }) : weighed(own, id)
    return { name: by === null ? name : t('byProxy', { what: name, name: by }), answer }
  })
  const who = (isOne: (choice: Choice) => boolean): string[] =>
    voters.flatMap(({ name, answer }) => (isOne(answer) ? [name] : []))
  const marked = (n: number, mark: number): string[] => who((one) => Array.isArray(one) && one[n] === mark)
  const lapsed = new Set(advance?.lapsed)
  const voted = new Set(votes.map(({ id }) => id))
  const others = decision?.manner ? [] : electors.filter(({ id }) => !voted.has(id))
  const isInTotals = ({ id }: { id: number }): boolean => hasHandsBesideVotes(poll) && onPaper.has(id)
  const namesOf = (people: typeof electors): string[] => people.map(({ id, name }) => weighed(name, id))
  const namesAbstainers = decision?.election?.method === 'each'
  const abstainedOn = (n: number): string[] =>
    who((one) => namesAbstainers && Array.isArray(one) && one[n] === 0 && one.some((mark) => mark !== 0))
  const groupsFor = (name: string, n: number): Group[] =>
    decision?.election
      ? [
          [t('forName', { name }), marked(n, 1)],
          [t('againstName', { name }), marked(n, -1)],
          [t('abstainedOn', { name }), abstainedOn(n)],
        ]
      : [[answerText(name, t), who((one) => one === n)]]
  return [
    ...(isRanked(decision?.election?.method) ? rankings(answers, voters) : answers.flatMap(groupsFor)),
    [blankText(poll, t), who((one) => Array.isArray(one) && one.every((mark) => mark === 0))],
    [t('hall.inTotals'), namesOf(others.filter(isInTotals))],
    [t('notVoted'), namesOf(others.filter((one) => !isInTotals(one)))],
    [
      t('advance.lapsedOf'),
      advanceVoters.flatMap(({ id, name, weight }) => (lapsed.has(id) ? [weighed(name, id, weight)] : [])),
    ],
  ]
}

function rankings(answers: readonly string[], voters: readonly { name: string; answer: Choice }[]): Group[] {
  const groups = new Map<string, string[]>()
  for (const { name, answer } of voters) {
    const ranking = typeof answer === 'number' ? '' : rankingText(answers, answer)
    if (ranking !== '' && !groups.get(ranking)?.push(name)) groups.set(ranking, [name])
  }
  return [...groups]
}
