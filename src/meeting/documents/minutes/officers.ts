import type { MinutesFacts } from '../../minutes/facts.ts'
import type { Role } from '../../parts/office/data.ts'
import type { Fact } from './block.ts'
import { spanText } from './times.ts'
import type { MinutesTexts, Wording } from './wording.ts'

/** Names who held an office, with their times unless they held it throughout. `isBrief` gives times only where an office changed hands. */
function holdersOf(facts: MinutesFacts, role: Role, { t, times }: Wording, isBrief: boolean): string[] {
  const { offices, officers, opened } = facts
  const terms = offices ?? officers.map((one) => ({ ...one, from: opened, to: null }))
  const isTimeless =
    isBrief &&
    holdersByDefault(facts, role).length === 0 &&
    terms.every((term) => term.role !== role || term.to === null)
  const own = terms.filter((term) => term.role === role)
  if (times.areOfTyping && !isTimeless)
    return [
      ...new Set(
        own.map(({ name, to }) => (to === null && own.length === 1 ? name : `${name} (${t('stay.part')})`)),
      ),
    ]
  return own.map(({ name, from, to }) =>
    to === null && (isTimeless || !offices || Date.parse(from) < Date.parse(opened))
      ? name
      : `${name} (${spanText(times, from, to, t('untilEnd'))})`,
  )
}

/** Whether a motion was put before anybody was appointed to take the minutes. */
function hasLateSecretary(facts: MinutesFacts): boolean {
  const first = facts.offices?.find(({ role }) => role === 'secretary')
  if (!first) return false
  return facts.polls.some(
    ({ decision, opened }) =>
      decision?.kind === 'motion' && !decision.bloc && Date.parse(opened) < Date.parse(first.from),
  )
}

/** Those who had a role whenever nobody was appointed or elected to it. */
function holdersByDefault(facts: MinutesFacts, role: Role): string[] {
  const { chairs, clerks = [], offices, officers } = facts
  if (role === 'secretary') {
    const appointed = officers.filter((one) => one.role === role).map(({ name }) => name)
    return appointed.length === 0 || hasLateSecretary(facts)
      ? clerks.filter((name) => !appointed.includes(name))
      : []
  }
  if (role !== 'chair') return []
  return chairs.filter((name) => !(offices ?? officers).some((one) => one.role === role && one.name === name))
}

/** The meeting's officers by role, in the order of the head. A clerk is always among them. */
export function officersOf(
  facts: MinutesFacts,
  wording: Wording,
  isBrief = false,
): [role: Role | 'clerk', names: string[]][] {
  const row = (role: Role): [Role, string[]] => [
    role,
    [...holdersByDefault(facts, role), ...holdersOf(facts, role, wording, isBrief)],
  ]
  const secretaries = [...holdersByDefault(facts, 'secretary'), ...signingAs(facts, 'secretary')]
  const others = (facts.clerks ?? []).filter((name) => !secretaries.includes(name))
  return [row('chair'), row('secretary'), ['clerk', others], row('teller'), row('usher'), row('checker')]
}

export const roleLabel = (role: Role | 'clerk', t: MinutesTexts): string =>
  t(role === 'clerk' ? 'clerks' : `role.${role}`)

export const officerFacts = (facts: MinutesFacts, wording: Wording): Fact[] =>
  officersOf(facts, wording).map(([role, names]) => [roleLabel(role, wording.t), names.join(', ')])

/** Those who had a role at the end, as far as that is known. */
export function signingAs(facts: MinutesFacts, role: Role): string[] {
  const holders = facts.officers.filter((one) => one.role === role).map(({ name }) => name)
  if (holders.length > 0) return holders
  if (role === 'chair' && facts.chairs.length === 1) return facts.chairs
  const others = holdersByDefault(facts, role)
  return role === 'chair' && others.length > 1 ? [] : others.slice(-1)
}
