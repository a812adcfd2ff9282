// What a chair's page knows, for tests of its rules without a browser.

import { presets } from '../../src/meeting/assembly/presets.ts'
import type { Item } from '../../src/page/client/live/assembly/items.ts'
import type { Outcome } from '../../src/page/client/live/assembly/protocol.ts'
import type { Result } from '../../src/page/client/live/protocol.ts'
import { firstState, type State } from '../../src/page/client/live/state.ts'

export const ada = { id: 1, name: 'Ada', color: '1' }
export const census = { entitled: 10, present: 6, represented: 0, needed: 5, quorate: true, call: 1 } as const
export const byChair = { base: 'decided', need: [1, 2], atLeast: false, tie: 'chair' }

export const item = (id: number, more: Partial<Item> = {}): Item => ({
  ...{ id, label: String(id), kind: 'other', parent: null, title: `Title ${id}`, text: '', mover: '' },
  ...{ proposed: false, state: 'planned', voted: false, amended: false, candidates: [] },
  ...more,
})
export const motion = (more: Partial<Item> = {}): Item =>
  item(1, { kind: 'motion', text: 'Pay 120 in May', ...more })
export const amendment = (id: number, text: string, more: Partial<Item> = {}): Item =>
  item(id, { kind: 'amendment', parent: 1, text, original: 'Pay 120 in May', ...more })
export const carried = { voted: true, state: 'done', outcome: { verdict: 'carried', names: [] } } as const
export const standing = (...names: string[]) => names.map((name) => ({ user: null, name, stands: true }))

export const stateOf = (agenda: Item[], more: Partial<State> = {}): State => ({
  ...firstState({ queue: [], refusals: [], seen: null, looking: true }),
  you: ada,
  people: new Map([[ada.id, ada]]),
  meeting: { id: 1, name: 'Assembly', state: 'open', admins: [ada.id] },
  assembly: { ...census, rules: presets.sv, forecast: false },
  agenda,
  ...more,
})

export const resultOf = (outcome: Partial<Outcome> | null, more: object = {}): Result =>
  ({
    ...{ id: 7, number: 1, question: 'Shall we?', answers: ['Yes', 'No'], roles: ['yes', 'no'], item: 1 },
    ...{
      kind: 'motion',
      mode: 'named',
      majority: byChair,
      barred: [],
      repeats: null,
      census,
      ending: 'voted',
    },
    ...{ tally: [3, 3], outcome: outcome && { carried: true, tied: false, tiebreak: null, ...outcome } },
    ...more,
  }) as Result

/** A motion under the first item. */
export const subMotion = (id: number, relation: Item['relation'], more: Partial<Item> = {}): Item =>
  item(id, { kind: 'motion', parent: 1, relation, text: `Text ${id}`, ...more })

export const rejected = { ...carried, outcome: { verdict: 'rejected', names: [] } } as const

/** These are for the second argument of `stateOf`. */
export const asMember = { you: { id: 2, name: 'Bo', color: '2' } }
export const inAssembly = (more: object) => ({ assembly: { ...stateOf([]).assembly, ...more } })

export const idsOf = (items: readonly Item[]): number[] => items.map(({ id }) => id)
