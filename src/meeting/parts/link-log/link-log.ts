import { withoutDirections } from '../../../hub/text.ts'
import type { Change } from '../../model/change.ts'
import type { LineValues } from '../../model/line-codes.ts'
import { type SystemLine, systemLine } from '../../model/lines.ts'
import { changeIn, type Part } from '../../model/part.ts'
import type { Meeting } from '../../model/view.ts'
import type { Entry } from './types.ts'

export function lineOf({ at, action, member, members, organiser }: Entry): SystemLine {
  const values = {
    at,
    actor: organiser === null ? 'command' : 'organiser',
    by: withoutDirections(organiser ?? 'plenum'),
    deed: action as LineValues<'organised'>['deed'],
  } as const
  if (member !== null) return systemLine('organisedOne', { ...values, name: withoutDirections(member) })
  return members === null
    ? systemLine('organised', values)
    : systemLine('organisedMany', { ...values, members })
}

/** The change that puts new entries into the record, or null. Those from before the opening have waited for it. */
export function followLinkLog({ state, assembly }: Meeting, entries: readonly Entry[] = []): Change | null {
  if (state !== 'open' || !assembly) return null
  const unsaid = entries.filter(({ id }) => id > assembly.parts.linkLog)
  const upTo = unsaid.at(-1)?.id
  return upTo === undefined
    ? null
    : changeIn('linkLog', unsaid.map(lineOf), upTo, { type: 'linkLogSaid', upTo })
}

/** What organisers do to a meeting's links, its chairs and the list of those invited. A site has no such log. */
export const linkLog: Part<'linkLog'> = {
  commands: {},
  decide: (_meeting, _by, command): never => command,
  build: (upTo = 0) => upTo,
  pack: (upTo) => upTo,
  apply({ assembly }, fact) {
    if (fact.type === 'part' && fact.part === 'linkLog') assembly.parts.linkLog = fact.fact.upTo
  },
  tell: () => [],
  greet: () => () => [],
}
