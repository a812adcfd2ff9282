import type { MinutesTexts } from './wording.ts'
import type { Vote } from './votes.ts'

/** Whether those whom a vote has elected accept, as far as they were asked. */
export function acceptanceText({ poll, item }: Vote, t: MinutesTexts): string[] {
  const elected = poll.decision?.outcome?.election?.elected.map((n) => poll.answers[n]) ?? []
  const asked = (item?.acceptances ?? []).filter(({ name }) => elected.includes(name))
  return [true, false].flatMap((answer) => {
    const names = asked.flatMap(({ name, accepts }) => (accepts === answer ? [name] : []))
    return names.length === 0 ? [] : [t(answer ? 'accepted' : 'notAccepted', { names: t.list(names) })]
  })
}
