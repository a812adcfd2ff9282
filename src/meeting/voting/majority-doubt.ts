// When a page asks which majority a motion needs. It changes no terms by itself, so stored items keep theirs.

import { guess, isLastBusiness, majorityOn, words } from './item-kinds.ts'

/** `majority` is the one that the answer yes gives. `above` asks whether it is part of the motion above. */
export type MajorityDoubt = Readonly<{ about: 'statutes' | 'dissolution' | 'above'; majority: string }>

const rules = words(
  'rules?|rulebook|bye?[- ]?laws?|constitution|(?:vereins|club)regeln|règles|reglas|~reglerna',
)
const closing = words(
  '(?:clos(?:e|ing|ure)|disband~|liquid~|schlie(?:ß|ss)~|ferm~|cerrar|cierre|läggas? ne[dr]|nedlägg~|avveckl~)' +
    "(?: \\p{L}{1,4}){0,3}[ ’'](?:club|association|society|charity|vereins?|asociación|föreningen|klubben)|" +
    '(?:club|association|society|charity|verein|föreningen|klubben)(?: \\p{L}{1,6}){0,2} (?:closed?|closure|disband~|geschlossen|läggs ne[dr])',
)

/** Null if the words leave no doubt, or the rules know only one majority. */
export function majorityDoubt(
  { kind, title, text }: Readonly<{ kind: string; title: string; text: string }>,
  majorities: object,
): MajorityDoubt | null {
  const { matter, isUnsure } = guess({ title, text })
  if (kind === 'election' || (!isUnsure && majorityOn(matter, majorities))) return null
  if (kind !== 'motion' && isLastBusiness(title)) return null
  const said = kind === 'motion' ? `${title}\n${text}` : title
  const isClosing = closing().test(said) || guess({ title: said }).matter === 'dissolution'
  if (!isUnsure && !matter && !isClosing && !rules().test(said)) return null
  const about = isClosing ? 'dissolution' : 'statutes'
  const majority =
    majorityOn(matter ?? about, majorities) ??
    Object.keys(majorities).find((name) => !['ordinary', 'persons', 'toBeElected'].includes(name))
  return majority ? { about, majority } : null
}
