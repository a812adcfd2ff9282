// Stores which members look like one person and are two, as an organiser has said.
import type { ISql } from 'postgres'
import type { AreTwoPeople } from './twins.ts'

export async function readNamesakes(sql: ISql): Promise<AreTwoPeople> {
  const rows = await sql<{ pair: string }[]>`select member_id || ' ' || other_id pair from plenum.namesake`
  const pairs = new Set(rows.map(({ pair }) => pair))
  return (one, other) => pairs.has(`${one.id} ${other.id}`) || pairs.has(`${other.id} ${one.id}`)
}

export async function storeNamesakes(tx: ISql, member: number, others: readonly number[]): Promise<void> {
  await tx`
    insert into plenum.namesake (member_id, other_id) select ${member}, unnest(${others}::int[])
    on conflict do nothing`
}

/** Whoever differs from a record that is given up differs from the one that stays. */
export async function moveNamesakes(tx: ISql, from: number, to: number): Promise<void> {
  const others = await tx<{ id: number }[]>`
    delete from plenum.namesake where ${from} in (member_id, other_id)
    returning case when member_id = ${from} then other_id else member_id end id`
  await storeNamesakes(
    tx,
    to,
    others.flatMap(({ id }) => (id === to ? [] : id)),
  )
}
