import type { MinutesItem, TimedItemAct } from '../../minutes/facts.ts'
import type { NomineeAct } from '../../parts/agenda/data.ts'
import { electedIn } from './acceptance.ts'
import { type Block, lines } from './block.ts'
import type { Vote } from './votes.ts'
import type { MinutesTexts } from './wording.ts'

type Step = NomineeAct & Pick<TimedItemAct, 'at'>

/** The election that a nominee had won by then, on another item. */
const wonBefore = ({ name, at }: Step, others: readonly Vote[]): Vote | undefined =>
  others.findLast(
    ({ poll }) => Date.parse(poll.ended ?? '') <= Date.parse(at) && electedIn(poll).includes(name),
  )

/** Who has backed one nominee, and whether they left. The desk can correct a name that it typed, but not a member's own act. */
function storyOf(steps: readonly Step[], others: readonly Vote[], t: MinutesTexts): string[] {
  const lastProposed = steps.findLast(({ proposer }) => proposer)
  const proposers = steps.flatMap((step) =>
    step === lastProposed || step.proposer === step.by ? (step.proposer ?? []) : [],
  )
  const seconder = steps.findLast((step) => step.seconder)?.seconder
  const answers = steps.filter(({ type }) => type !== 'nominated')
  const leavings = answers.flatMap((step) => {
    const { type, by, isOwn } = step
    if (type !== 'declined' && type !== 'withdrew') return []
    const won = isOwn ? undefined : wonBefore(step, others)
    if (won) return [t('nominee.electedElsewhere', { title: won.item?.title ?? won.poll.question, name: by })]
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
export function listedNominees(item: MinutesItem, votes: readonly Vote[], t: MinutesTexts): Nominee[] {
  const steps = (item.acts ?? []).filter((act) => 'name' in act)
  const own = votes.filter((vote) => vote.item === item)
  const others = votes.filter((vote) => vote.item !== item)
  const stories = Array.from(new Set(steps.map(({ name }) => name)), (name) => ({
    name,
    story: storyOf(
      steps.filter((step) => step.name === name),
      others,
      t,
    ),
  }))
  const onBallot = new Set(own.flatMap(({ poll }) => poll.decision?.bloc ?? poll.answers))
  return stories.every(({ name, story }) => story.length === 0 && onBallot.has(name)) ? [] : stories
}

export function nominees(item: MinutesItem, votes: readonly Vote[], t: MinutesTexts): Block[] {
  return lines(
    listedNominees(item, votes, t).map(({ name, story }) =>
      t('labelled', { label: t('nominee.label'), text: [name, ...story].join(', ') }),
    ),
  )
}
