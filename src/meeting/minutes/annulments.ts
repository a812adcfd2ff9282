import { printable } from '../../edge/text/printable.ts'
import type { MinutesFacts } from './facts.ts'

/** What the record contradicts about which questions are annulled. `texts` are its system lines. */
export function faultsOfAnnulments({ polls, finished }: MinutesFacts, texts: readonly string[]): string[] {
  const reasons = new Map(
    texts.flatMap((text, n) => {
      const [, number] = /^Question (\d+) is annulled$/.exec(text) ?? []
      return number ? [[Number(number), texts[n + 1]] as const] : []
    }),
  )
  return polls.flatMap(({ question, decision, annulled }) => {
    const number = Number(decision?.number)
    const told = annulled?.replacedBy
      ? `Question ${number} is replaced by the count of question ${annulled.replacedBy}`
      : annulled && `Reason for annulling question ${number}, given by ${annulled.by}: ${annulled.reason}`
    // The sealed record of a meeting under way may end before an annulment.
    const isRight = reasons.has(number)
      ? annulled && told === reasons.get(number)
      : !annulled || finished === null
    return isRight
      ? []
      : [`${printable(question)}: whether and why it is annulled is not what the record says`]
  })
}
