// What is left to do once an item's election is decided.

import type { Item } from '../../live/assembly/items.ts'

export type Winner = Readonly<{ item: Item; name: string }>

/** Those whom these items have elected, and whose answer is not recorded. */
export const unaskedWinners = (items: readonly Item[]): Winner[] =>
  items.flatMap((item) => {
    const { voted, outcome, candidates } = item
    const names = voted && outcome?.verdict === 'elected' ? outcome.names : []
    return names
      .filter((name) => candidates.find((one) => one.name === name)?.accepts === undefined)
      .map((name) => ({ item, name }))
  })
