import type { MinutesFacts, Substitution } from '../../minutes/facts.ts'
import { isDelegate } from '../../minutes/acts/substitutes.ts'
import { namingIn } from './namesakes.ts'
import type { Wording } from './wording.ts'

export const substitutionsIn = ({ rollChanges }: MinutesFacts): Substitution[] =>
  rollChanges.filter((change): change is Substitution => change.replaces !== undefined)

export function substitutionText(
  { id, name, replaces }: Substitution,
  facts: MinutesFacts,
  { t }: Pick<Wording, 't'>,
): string {
  const named = namingIn(facts)
  const isBack = id !== undefined && isDelegate(facts, id) && !isDelegate(facts, replaces.id)
  return t(isBack ? 'handedBack' : 'substituted', {
    name: named(name, id),
    delegate: named(replaces.name, replaces.id),
  })
}
