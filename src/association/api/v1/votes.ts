import type { TransactionSql } from 'postgres'
import * as v from 'valibot'
import type { Program } from '../../../access/caller.ts'
import { hashOf } from '../../../edge/tokens/secret.ts'
import { Refused } from '../../../meeting/api.ts'
import type { ActivityActor } from '../../../secretariat/activity/record.ts'
import { type MeetingOutline, readOutlines } from '../../outlines.ts'
import { Refusal } from '../../refusal.ts'
import { lockRoll } from '../../roll.ts'
import { check } from '../api.ts'
import { explaining } from './explain.ts'
import { OutlineFields, Whole } from './lists.ts'
import { type NewVote, NewVoteFields, sendNewVote, type SentVote } from './new-vote.ts'
import { described, programRoute } from './route.ts'

const KeyHeader = v.object({
  'idempotency-key': described(
    v.pipe(v.string(), v.regex(/^[ -~]{1,200}$/)),
    'Your own name for this vote, such as a UUID, in up to 200 ASCII characters.',
  ),
})

/** Keys are shared by all tokens, so a request stays safe to repeat after its token was replaced. */
async function sendOnce(
  tx: TransactionSql,
  key: string,
  vote: NewVote,
  actor: ActivityActor,
): Promise<SentVote & { isRepeated: boolean }> {
  // The same request on another node waits here, and then finds the row.
  await lockRoll(tx)
  // Parsing has put the fields into the order of the schema.
  const bodyHash = hashOf(JSON.stringify(vote))
  const [known] = await tx<(SentVote & { bodyHash: string })[]>`
    select meeting, mailed, body_hash "bodyHash" from plenum.api_request where key = ${key}`
  if (known && known.bodyHash !== bodyHash)
    throw new Refusal(
      409,
      'keyReused',
      `this Idempotency-Key has made vote ${known.meeting}, with another body`,
      { meeting: known.meeting },
    )
  if (known) return { ...known, isRepeated: true }
  const sent = await sendNewVote(tx, vote, actor)
  await tx`
    insert into plenum.api_request (key, body_hash, meeting, mailed) values (${key}, ${bodyHash}, ${sent.meeting}, ${sent.mailed})`
  return { ...sent, isRepeated: false }
}

/** Gives the meeting door's refusals the shape of all others. */
function rethrowAsRefusal(error: unknown): never {
  if (!(error instanceof Refused)) throw error
  const { code = 'invalid', text, values } = error.rejection
  throw new Refusal(error.status === 422 ? 400 : error.status, code, text, values)
}

const warningsOf = ({ isForAll }: MeetingOutline, { readsGroups }: Program): string[] =>
  isForAll || readsGroups ? [] : ["this token does not read groups' votes, so it will not see the result"]

export const newVoteRoute = programRoute({
  method: 'POST',
  path: '/api/v1/votes',
  operationId: 'sendVote',
  summary: 'Makes a vote without a meeting, and mails its invitations. It is safe to repeat.',
  allows: ['writingToken'],
  log: 'meetingAdded',
  headers: KeyHeader,
  body: NewVoteFields,
  answer: v.object({
    meeting: OutlineFields,
    mailed: described(Whole, 'The number of invitations that were queued.'),
    warnings: described(v.array(v.string()), 'What you may not have meant, in English.'),
    isRepeated: described(v.boolean(), 'An earlier request has made the vote.'),
  }),
  async handle({ c, program, transaction, actor, body }) {
    const { 'idempotency-key': key } = await explaining(KeyHeader, () => check(KeyHeader, c.req.header()))
    return await transaction(async (tx) => {
      const sent = await explaining(NewVoteFields, () =>
        sendOnce(tx, key, body, actor).catch(rethrowAsRefusal),
      )
      const [meeting] = await readOutlines(tx, [sent.meeting])
      if (!meeting)
        throw new Refusal(409, 'voteErased', 'the vote that this Idempotency-Key has made was erased')
      return { ...sent, meeting, warnings: warningsOf(meeting, program) }
    })
  },
})
