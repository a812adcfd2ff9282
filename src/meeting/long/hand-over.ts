import type { ISql } from 'postgres'
import { askForMail } from '../../secretariat/post.ts'
import type { MemberId } from '../model/member.ts'

/** Mails their link to those who are put in charge of a vote that has opened. */
export async function tellOfHandOver(tx: ISql, meeting: number, chairs: MemberId[]): Promise<void> {
  if (chairs.length === 0) return
  const opened =
    await tx`select from plenum.long_vote where meeting_id = ${meeting} and opened_at is not null`
  if (opened.count > 0)
    await askForMail(tx, meeting, chairs, { kind: 'memo', item: 'in charge', text: 'inCharge' })
}
