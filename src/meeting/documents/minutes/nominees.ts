import type { MinutesItem } from '../../minutes/facts.ts'
import type { NomineeAct } from '../../parts/agenda/data.ts'
import { type Block, lines } from './block.ts'
import type { Vote } from './votes.ts'
import type { MinutesTexts } from './wording.ts'

/** Who has backed one nominee, and whether they left. The desk can correct a name that it typed, but not a member's own act. */
function storyOf(steps: readonly NomineeAct[], t: MinutesTexts): string[] {
  const lastProposed = steps.findLast(({ proposer }) => proposer)
  const proposers = steps.flatMap((step) =>
    step === lastProposed || step.proposer === step.by ? (step.proposer ?? []) : [],
  )
  const seconder = steps.findLast((step) => step.seconder)?.seconder
  const answers = steps.filter(({ type }) => type !== 'nominated')
  const leavings = answers.flatMap(({ type, by, isOwn }) => {
    if (type !== 'declined' && type !== 'withdrew') return []
    const answer = t(`nominee.${type}`)
    return [isOwn ? answer : t('nominee.recorded', { answer, name: by })]
  })
  return [
    ...(proposers.length > 0 ? [t('nominee.proposer', { name: t.list([...new Set(proposers)]) })] : []),
    ...(seconder ? [t('nominee.seconder', { name: seconder })] : []),
    ...leavings,
    ...(leavings.length > 0 && answers.at(-1)?.type === 'stood' ? [t('nominee.returned')] : []),
  ]
}

type Nominee = Readonly<{ name: string; story: string[] }>

/** All nominees of an election in a meeting, unless its ballot already says all that is known of them. */
export function listedNominees(
  { acts = [] }: MinutesItem,
  votes: readonly Vote[],
  t: MinutesTexts,
): Nominee[] {
  const steps = acts.filter((act) => 'name' in act)
  const stories = Array.from(new Set(steps.map(({ name }) => name)), (name) => ({
    name,
    story: storyOf(
      steps.filter((step) => step.name === name),
      t,
    ),
  }))
  const onBallot = new Set(votes.flatMap(({ poll }) => poll.decision?.bloc ?? poll.answers))
  return stories.every(({ name, story }) => story.length === 0 && onBallot.has(name)) ? [] : stories
}

export function nominees(item: MinutesItem, votes: readonly Vote[], t: MinutesTexts): Block[] {
  return lines(
    listedNominees(item, votes, t).map(({ name, story }) =>
      t('labelled', { label: t('nominee.label'), text: [name, ...story].join(', ') }),
    ),
  )
}
