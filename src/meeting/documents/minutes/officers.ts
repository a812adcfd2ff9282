import type { MinutesFacts } from '../../minutes/facts.ts'
import type { Role } from '../../parts/office/data.ts'
import type { Fact } from './block.ts'
import { spanText } from './times.ts'
import type { Wording } from './wording.ts'

/** Names who held an office, with their times unless they held it throughout. */
function holdersOf({ offices, officers, opened }: MinutesFacts, role: Role, { t, times }: Wording): string[] {
  const terms = offices ?? officers.map((one) => ({ ...one, from: opened, to: null }))
  return terms
    .filter((term) => term.role === role)
    .map(({ name, from, to }) =>
      to === null && (!offices || Date.parse(from) < Date.parse(opened))
        ? name
        : `${name} (${spanText(times, from, to, t('untilEnd'))})`,
    )
}

/** Those who had a role whenever nobody was appointed or elected to it. */
function holdersByDefault({ chairs, clerks = [], offices, officers }: MinutesFacts, role: Role): string[] {
  if (role === 'secretary') return officers.some((one) => one.role === role) ? [] : clerks
  if (role !== 'chair') return []
  return chairs.filter((name) => !(offices ?? officers).some((one) => one.role === role && one.name === name))
}

/** The rows of the head that name the meeting's officers. A clerk is always among them. */
export function officerFacts(facts: MinutesFacts, wording: Wording): Fact[] {
  const { t } = wording
  const row = (role: Role): Fact => [
    t(`role.${role}`),
    [...holdersByDefault(facts, role), ...holdersOf(facts, role, wording)].join(', '),
  ]
  const secretaries = [...holdersByDefault(facts, 'secretary'), ...signingAs(facts, 'secretary')]
  const others = (facts.clerks ?? []).filter((name) => !secretaries.includes(name))
  return [
    row('chair'),
    row('secretary'),
    [t('clerks'), others.join(', ')],
    row('teller'),
    row('usher'),
    row('checker'),
  ]
}

/** Those who had a role at the end, as far as that is known. */
export function signingAs(facts: MinutesFacts, role: Role): string[] {
  const holders = facts.officers.filter((one) => one.role === role).map(({ name }) => name)
  if (holders.length > 0) return holders
  if (role === 'chair' && facts.chairs.length === 1) return facts.chairs
  const others = holdersByDefault(facts, role)
  return role === 'chair' && others.length > 1 ? [] : others.slice(-1)
}
