// What the facts say where a statement can say otherwise.

import type { MinutesFacts } from '../facts.ts'
import { presentIn } from '../presence.ts'
import { heldOf } from './held.ts'
import type { Subject } from './statements.ts'

function holdersOf({ officers, chairs, clerks = [] }: MinutesFacts, role: 'chair' | 'secretary'): string[] {
  if (role === 'chair') return chairs
  const appointed = officers.filter((one) => one.role === role).map(({ name }) => name)
  return appointed.length > 0 ? appointed : clerks
}

/** Returns a reader of the sealed values, in the form that statements have. */
export function sealedValues(facts: MinutesFacts): (subject: Subject) => string {
  const present = new Set<number | undefined>(presentIn(facts).map(({ id }) => id))
  const items = new Map(facts.items.map((item) => [item.id, item]))
  return ({ field, id, name = '', was = '' }) => {
    const item = id === undefined ? undefined : items.get(id)
    switch (field) {
      case 'day':
      case 'start':
      case 'end':
        return heldOf(facts)[field]
      case 'place':
        return facts.details?.place ?? ''
      case 'chair':
      case 'secretary':
        return holdersOf(facts, field).join(', ')
      case 'guests':
        return (facts.visitors ?? []).join('\n')
      case 'presence':
        if (present.has(id)) return 'present'
        return facts.apologies?.some((one) => one.id === id) ? 'apologies' : ''
      case 'name':
        return name
      case 'title':
      case 'task':
        return item?.title ?? ''
      case 'mover':
      case 'seconder':
        return item?.[field] ?? ''
      case 'owner':
      case 'due':
        return item?.followUp?.[field] ?? ''
      case 'note':
        return facts.timedNotes?.find((note) => note.id === id)?.text ?? ''
      case 'wording':
        return was
      case 'about':
      case 'nominee':
      case 'correction':
        return ''
    }
  }
}
