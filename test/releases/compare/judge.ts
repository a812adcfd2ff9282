// Finds the rule for each difference of a meeting, and describes the meeting for whoever has to look into it.

import { type Answers, type Difference, differencesOf } from './answers.ts'
import type { Script } from './generator.ts'
import { ItemHistory, type Moment, momentsOf } from './history.ts'

/** A difference with its circumstances. Only that of a step has a `moment`. */
export type Case = Difference &
  Readonly<{
    kind: 'step' | 'item' | 'decision' | 'minutes'
    item: ItemHistory
    moment: Moment | undefined
    answers: Readonly<{ was: Answers; now: Answers }>
  }>

/** `allows` has to ask for both the form of the difference and its cause at that item. */
export type Rule = Readonly<{ name: string; reason: string; allows: (found: Case) => boolean }>

export type Finding = Difference & Readonly<{ rule: Rule | undefined }>

export function judge(script: Script, answers: Case['answers'], rules: readonly Rule[]): Finding[] {
  const moments = momentsOf(script, answers.was, answers.now)
  return differencesOf(answers.was, answers.now).map((difference) => {
    const [word, title] = difference.entry.split(' ')
    const kind = (word === 'listed' || word === 'result' ? 'decision' : word) as Case['kind']
    const moment = moments.find(({ entry }) => entry === difference.entry)
    const id = moment
      ? (moment.step.command ?? moment.step).item
      : moments.at(-1).agenda.find((item) => item.title === title)?.id
    const found = { ...difference, kind, item: new ItemHistory(id, moments), moment, answers }
    return { ...difference, rule: rules.find(({ allows }) => allows(found)) }
  })
}

const shown = (value: unknown): string =>
  JSON.stringify(value)?.replaceAll(/(,?)"(\w+)":/g, (_, comma, name) => `${comma && ', '}${name}: `) ??
  'nothing'

/** Each step is followed by the release's replies, if it refused anything. */
export function describeMeeting({ seed, steps }: Script, was: Answers, findings: readonly Finding[]): string {
  const stepLines = steps.map((step, place) => {
    const refusals = was[`step ${place + 1}`].replies.filter((reply) => reply !== 'done')
    return [`  ${place + 1}. ${shown(step.type === 'give' ? step.command : step)}`, ...refusals].join(' => ')
  })
  const findingLines = findings.map(
    ({ rule, entry, field, was, now }) =>
      `  ${rule ? `allowed (${rule.name})` : 'NOT ALLOWED'}: ${entry}${field && `, ${field}`}: ${shown(was)} became ${shown(now)}`,
  )
  const repeat = `To repeat it: npm run test:release -- --compare --seed ${seed}`
  return [`Seed ${seed}:`, ...stepLines, 'Differences:', ...findingLines, repeat].join('\n')
}
