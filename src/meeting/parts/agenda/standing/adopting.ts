// Pages import this file, so it must import nothing server-only.

import { isShortFor } from '../../../../edge/text/shortened.ts'
import { onOneLine } from './titles.ts'
import { titleOf } from './wording.ts'

type Asked = Readonly<{
  purpose?: string | undefined
  kind?: string | undefined
  question: string
  answers: readonly string[]
  roles?: readonly string[] | null | undefined
  items?: readonly number[] | undefined
}>

/**
 * The answer that adopts a motion, if its question is neither its title nor its words. "Do you follow the advice to
 * reject it?" would otherwise adopt it by a Yes that nobody meant so.
 */
export function adoptingAnswer(asked: Asked, motion: Parameters<typeof titleOf>[0]): string | undefined {
  const { purpose, kind, question, answers, roles, items } = asked
  if (purpose !== 'motion' || kind !== 'motion' || items || motion.kind !== 'motion') return undefined
  const isOwn = [titleOf(motion), motion.title, motion.text].some((words) =>
    isShortFor(question, onOneLine(words)),
  )
  return isOwn ? undefined : answers[roles?.indexOf('yes') ?? 0]
}
