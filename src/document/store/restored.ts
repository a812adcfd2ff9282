import type { ISql } from 'postgres'

/**
 * Gives every document a new number, and so a new generation: a client may hold bytes that the backup lacks.
 * Numbers go on from the clock's milliseconds, which passes those that were given after the backup was made.
 */
export async function renumberDocuments(tx: ISql): Promise<void> {
  await tx`
    select setval(numbers, greatest(nextval(numbers), (extract(epoch from now()) * 1000)::bigint))
    from pg_get_serial_sequence('plenum.document', 'number') numbers`
  await tx`
    with moved as (
      update plenum.document d set number = default from plenum.document before where before.id = d.id
      returning before.number was, d.number),
    parts as (update plenum.document_part set document = number from moved where document = was),
    keys as (update plenum.document_key set document = number from moved where document = was)
    update plenum.document_session set document = number from moved where document = was`
}
