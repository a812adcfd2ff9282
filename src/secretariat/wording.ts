import type { ISql } from 'postgres'
import type { Wording } from '../hub/wording.ts'

/** Returns the stored words, which cannot change until the transaction ends. */
export async function lockWording(tx: ISql, meeting: number): Promise<Wording> {
  await tx`insert into plenum.wording (meeting_id) values (${meeting}) on conflict do nothing`
  const [wording] = await tx<[Wording]>`
    select opening, closing, signature from plenum.wording where meeting_id = ${meeting} for update`
  return wording
}

/** An organiser types these words, or the desk takes them from a pasted invitation. Call `lockWording` first. */
export async function storeWording(
  tx: ISql,
  meeting: number,
  { opening, closing, signature }: Wording,
): Promise<void> {
  await tx`
    update plenum.wording set opening = ${opening}, closing = ${closing}, signature = ${signature} where meeting_id = ${meeting}`
}
