import { isDeepStrictEqual } from 'node:util'
import { readFields } from '../../../hub/json.ts'
import type { Change } from '../../model/change.ts'
import type { Fact } from '../../model/facts.ts'
import { systemLine } from '../../model/lines.ts'
import { changeIn, type Part } from '../../model/part.ts'
import { type Details, noDetails } from './data.ts'
import { ConvenedFields, DetailsFields } from './protocol.ts'
import { refuse } from '../../model/rejections.ts'
import { erasesUnseen } from '../../../hub/base-stamps.ts'

const isOver = refuse('detailsFixed')
const notOpen = refuse('notOpen')

/** The chair's statement goes with the opening, and so does typing up. */
const isUnopened = (fact: Fact): boolean => fact.type === 'assembly' && fact.fact.type === 'unopened'

const eventOf = (details: Details) => ({ type: 'details', data: details }) as const

/** The change that takes over what somebody else has stored, or null if it is known. */
export const followDetails = (known: Details = noDetails, stored: Details = noDetails): Change | null =>
  isDeepStrictEqual(known, stored)
    ? null
    : changeIn('details', [], undefined, { type: 'detailsChanged', details: stored })

/** Whose meeting it is, of what kind, and where it is held. */
export const details: Part<'details'> = {
  commands: {
    details: { for: 'secretary', read: (json) => readFields(DetailsFields, json) },
    convened: { for: 'chair', read: (json) => readFields(ConvenedFields, json) },
  },
  decide({ assembly, state }, { name }, given) {
    if (state === 'finished' || state === 'closed') return isOver
    const known = assembly.parts.details
    if ('convened' in given) {
      if (state !== 'open') return notOpen
      const fact = { type: 'detailsChanged', details: { ...known, ...given } } as const
      return changeIn('details', [systemLine('convened', { name })], { ...given, by: name }, fact)
    }
    const { base, ...fields } = given
    if (erasesUnseen(fields, known, base)) return refuse('textChanged')
    const { register, seen, unseen = [], ...rest } = { ...known, ...fields }
    const left = unseen.filter((one) => one !== seen)
    const after = { ...rest, ...(register && { register }), ...(left.length > 0 && { unseen: left }) }
    if (isDeepStrictEqual(known, after)) return changeIn('details', [])
    return changeIn('details', [], fields, { type: 'detailsChanged', details: after })
  },
  build: (stored) => stored ?? noDetails,
  pack: (state) => state,
  apply(meeting, fact) {
    if (isUnopened(fact)) {
      const { convened: _, typedUpBy: __, ...others } = meeting.assembly.parts.details
      meeting.assembly.parts.details = others
    }
    if (fact.type !== 'part' || fact.part !== 'details') return
    meeting.assembly.parts.details = fact.fact.details
    meeting.assembly.revision = ++meeting.revision
  },
  tell: ({ assembly }, fact) =>
    isUnopened(fact) || (fact.type === 'part' && fact.part === 'details')
      ? [{ to: 'everyone', event: eventOf(assembly.parts.details) }]
      : [],
  greet({ assembly }) {
    const known = assembly.parts.details
    const told = isDeepStrictEqual(known, noDetails) ? [] : [eventOf(known)]
    return () => told
  },
}
