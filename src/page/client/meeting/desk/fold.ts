import type { Action, Actions } from './actions.ts'

/** Besides the main button. */
const maxInView = 3

/** The usual next steps. Any act that is not named here stands under "More". */
const usualActs: ReadonlySet<Action['says']> = new Set([
  ...(['do.next', 'do.nextAmendment', 'do.toMotion', 'do.toEnd', 'do.backTo'] as const),
  ...(['do.amend', 'do.confirm', 'do.question', 'do.skipElection', 'do.takeUp'] as const),
  ...([
    'do.reopenNominations',
    'do.accept',
    'do.acceptAndNext',
    'do.begin',
    'do.runnerUp',
    'do.runOff',
    'do.refill',
  ] as const),
  ...([
    'do.extend',
    'do.abort',
    'do.giveUp',
    'do.repeat',
    'do.putAnew',
    'do.reopen',
    'do.holdCount',
  ] as const),
])

/** Divides a step's links into those in view and those under "More". */
export function foldLinks({ beside, apart, links }: Actions): { inView: Action[]; folded: Action[] } {
  const inView = links
    .filter(({ says }) => usualActs.has(says))
    .slice(0, maxInView - [beside, apart].filter(Boolean).length)
  return { inView, folded: links.filter((link) => !inView.includes(link)) }
}
