// Finds the open votes whose pages offer "Count now". Whether one does depends on who asks, so no total is given away.

import type { ISql } from 'postgres'
import { listSmallVotes, mayEndNow, readVote, type SmallVote } from '../../meeting/api.ts'
import { mailedOrganisers } from '../../secretariat/memos.ts'
import type { Need } from './data.ts'

/** The need, if each of these organisers may count the vote. */
async function needOf(
  sql: ISql,
  { meeting, title }: SmallVote,
  readers: readonly { name: string }[],
): Promise<Need[]> {
  const vote = await readVote(sql, meeting)
  for (const { name } of readers)
    if (!vote || !(await mayEndNow(sql, vote, { type: 'actingOrganiser', name }))) return []
  return [{ kind: 'countable', meeting, occurrence: '', values: { title } }]
}

export async function findCountable(sql: ISql, organiser: { name: string }): Promise<Need[]> {
  const needs: Need[] = []
  for (const vote of await listSmallVotes(sql)) needs.push(...(await needOf(sql, vote, [organiser])))
  return needs
}

/**
 * Returns a function that finds those to be mailed. It waits until a vote is quiet, as the last voters may end it by
 * themselves, and counts it once for each stamp.
 */
export function watchCountable(sql: ISql): () => Promise<Need[]> {
  let known = new Map<string, Need[]>()
  return async () => {
    const found = new Map<string, Need[]>()
    for (const vote of (await listSmallVotes(sql)).filter(({ isQuiet }) => isQuiet)) {
      const readers = await sql<{ name: string }[]>`select name from ${mailedOrganisers(sql, vote.meeting)}`
      const key = JSON.stringify([vote.stamp, readers])
      found.set(key, known.get(key) ?? (await needOf(sql, vote, readers)))
    }
    known = found
    return [...found.values()].flat()
  }
}
