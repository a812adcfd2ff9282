import type { TransactionSql } from 'postgres'
import { closingLine, openingLine, pollLines } from '../minutes/fingerprints.ts'
import { type LineDraft, type SystemLine, systemLine } from '../model/lines.ts'
import type { Write } from '../model/writes.ts'
import { readHead } from './record.ts'
import { buildListTree } from './ballot-lists.ts'
import { readBasis, readFacts, readPoll } from './minutes-facts.ts'
import { threaded } from '../../db/threads/threaded.ts'
import { sendLongText } from '../../db/long-text.ts'

/** Whether an assembly's write decides something of which the record gets a fingerprint. */
export const isFingerprinted = ({ endPoll, assembly, state }: Write): boolean =>
  Boolean(endPoll ?? assembly?.outcome ?? assembly?.opening) || state?.to === 'finished'

/**
 * Stores a write's `changes`, and returns its lines with the fingerprints of what was stored, and the root of a
 * secret vote's list. They are committed together, so that there is no moment at which a decision could be changed
 * unnoticed.
 */
export async function withFingerprints<Changed>(
  tx: TransactionSql,
  meeting: number,
  { lines, endPoll, assembly, state }: Write,
  changes: () => Promise<Changed>,
): Promise<[LineDraft[], Changed]> {
  if (assembly?.outcome)
    await tx`
      update plenum.poll set superseded = superseded || jsonb_build_array(outcome)
      where id = ${assembly.outcome.poll} and standing is not null`
  const changed = await changes()
  await keepNames(tx, meeting)
  if (endPoll) await keepStanding(tx, endPoll.id)
  const basis = await readBasis(tx, meeting)
  if (!basis) return [lines, changed]
  const added = assembly?.opening ? [openingLine(basis)] : []
  for (const id of [assembly?.outcome?.poll, endPoll?.id]) {
    const poll = id === undefined ? null : await readPoll(tx, basis, id)
    if (poll?.ballots && poll.decision && id === endPoll?.id) {
      const { named } = await buildListTree(poll.ballots)
      added.push(systemLine('listRoot', { number: poll.decision.number, ...named }))
    }
    if (poll) added.push(...pollLines(basis, poll).slice(-1))
  }
  if (state?.to !== 'finished') return [[...lines, ...added], changed]
  added.push(...(await keepClosingFacts(tx, meeting)))
  // The record ends with the line that the meeting is finished.
  return [[...lines.slice(0, -1), ...added, ...lines.slice(-1)], changed]
}

/** The site may rename or delete a guest, whose name a fingerprint covers. The roll keeps its own names. */
async function keepNames(tx: TransactionSql, meeting: number): Promise<void> {
  await tx`
    insert into plenum.guest (meeting_id, member_id, name)
    select ${meeting}::bigint, s.member_id, coalesce((select fullname from membership_member where user_id = s.member_id), '')
    from (
      select member_id from plenum.attendance where meeting_id = ${meeting}
      union select member_id from plenum.check_in where meeting_id = ${meeting}
      union select unnest(array[principal_id, holder_id]) from plenum.mandate where meeting_id = ${meeting}
      except select member_id from plenum.roll where meeting_id = ${meeting}) s
    on conflict do nothing`
}

async function keepStanding(tx: TransactionSql, poll: number): Promise<void> {
  await tx`
    update plenum.poll o set standing = jsonb_build_object(
      'change', (select coalesce(max(id), 0) from plenum.roll_change where meeting_id = o.meeting_id),
      'mandates', array(select id from plenum.mandate where meeting_id = o.meeting_id and ended_at is null order by id),
      'during', (select min(id) from plenum.item where meeting_id = o.meeting_id and state = 'now' and o.item_id is null),
      'text', coalesce((select text from plenum.item where meeting_id = o.meeting_id and id = o.item_id), ''))
    where id = ${poll}`
}

/** Keeps the facts as they are at the end: members go on leaving, and the secretary writing, before they are signed. */
const keepClosingFacts = threaded(
  'keepClosingFacts',
  async (tx: TransactionSql, meeting: number): Promise<SystemLine[]> => {
    const found = await readHead(tx, meeting)
    const facts =
      found && (await readFacts(tx, (work) => work(), { ...found.head, finished: null, isClosing: true }))
    if (!facts) return []
    const { whole } = await sendLongText(tx, JSON.stringify(facts))
    await tx`update plenum.assembly set closing = ${whole} where meeting_id = ${meeting}`
    return [closingLine(facts)]
  },
)
