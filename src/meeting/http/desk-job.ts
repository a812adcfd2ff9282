import type { TransactionSql } from 'postgres'
import { threaded } from '../../db/threads/threaded.ts'
import type { DeskData } from '../long/data.ts'
import type { Vote } from '../long/read.ts'
import { showDesk } from '../long/show.ts'
import { passOnFields, writeFields } from './written-fields.ts'

const writeDesk = threaded('writeDesk', async (tx: TransactionSql, vote: Vote) => {
  const { voters, unlisted, turnout, ...others } = await showDesk(tx, vote)
  return { others, lists: writeFields({ voters, unlisted, turnout }) }
})

/** What officers are sent of a vote. Only they can read its `voters`, `unlisted` and `turnout`. */
export async function answerDesk(tx: TransactionSql, vote: Vote): Promise<DeskData> {
  const { others, lists } = await writeDesk(tx, vote)
  return { ...others, ...passOnFields(lists) }
}
