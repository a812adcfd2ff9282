// A written vote is read or changed in one transaction, and each change answers with what is stored after it.

import type { ISql, TransactionSql } from 'postgres'
import type * as v from 'valibot'
import { type CallerOf, isOneOf, keyHolders, type MeetingCaller } from '../../access/caller.ts'
import { aboutOf, type Act, actOf, type Logging, recordAct } from '../../secretariat/activity/record.ts'
import { noteUse } from '../../secretariat/link-use.ts'
import { holdMeetingWrites } from '../preparation/meeting-tables.ts'
import type { Signer } from '../minutes/sign.ts'
import { readAdvanceVote } from '../long/advance/read.ts'
import { holdUnlessClosed, readVote, type Vote } from '../long/read.ts'
import type { KeyDeclaration } from './route.ts'
import { type VoteRoute, voteRoute } from './vote-route.ts'
import { tellOfLostVotes } from '../store/sent/lost-votes.ts'

/** What a caller sees of a vote. */
export type VoteView<Type extends MeetingCaller['type'], Data> = Readonly<{
  guard?: (tx: TransactionSql, vote: Vote, caller: CallerOf<Type>) => Promise<void>
  /** Runs around each change. */
  watch?: <Result>(
    tx: ISql,
    vote: Vote,
    caller: CallerOf<Type>,
    work: () => Promise<Result>,
  ) => Promise<Result>
  show: (tx: TransactionSql, vote: Vote, caller: CallerOf<Type>, search: string) => Promise<Data>
}>

export type VoteAct<Type extends MeetingCaller['type']> = Readonly<{
  tx: TransactionSql
  vote: Vote
  caller: CallerOf<Type>
  signer: Signer | null
  /** The time since the request arrived. */
  waitedMs: number
}>

/** Runs `work` in a transaction that has locked the vote. Resolves to null if there is no such vote. */
type WithVote<Type extends MeetingCaller['type']> = <Result>(
  work: (act: VoteAct<Type>) => Promise<Result>,
) => Promise<Result | null>

type Reading<Type extends MeetingCaller['type'], Path extends string, Data> = KeyDeclaration<Type, Path> &
  Readonly<{ view: VoteView<NoInfer<Type>, Data> }>

type Changing<Type extends MeetingCaller['type'], Body extends v.GenericSchema, More, Prepared> = Logging<
  v.InferOutput<Body>
> &
  Readonly<{
    body: Body
    /** Set if votes in advance have this route too. All else about a meeting is changed at its desk. */
    isInAdvanceToo?: true
    /** Set if it stores answers, and changes nothing of the vote itself. */
    isAnswer?: true
    /** Long work that `change` needs. It runs first, and holds the vote's lock only within `withVote`. */
    prepare?: (withVote: WithVote<Type>, sent: v.InferOutput<Body>) => Promise<Prepared>
    /** May return further fields of the answer. */
    change: (act: VoteAct<Type>, sent: v.InferOutput<Body>, prepared?: Prepared) => Promise<More>
  }>

/** The vote that can be cast in writing for this meeting, or null. */
const findVote = async (tx: TransactionSql, meeting: number): Promise<Vote | null> =>
  (await readVote(tx, meeting)) ?? (await readAdvanceVote(tx, meeting))

/** Does the work of a route that names an entry of the activity log. */
function logged<Result>(
  tx: ISql,
  caller: MeetingCaller,
  act: Act | null,
  sent: unknown,
  work: () => Promise<Result>,
): Promise<Result> {
  if (act === null || caller.type === 'sharedReader') return work()
  const actor = isOneOf(caller, keyHolders)
    ? ({ type: 'chair', name: caller.name, id: caller.id } as const)
    : ({ type: 'organiser', name: caller.name } as const)
  const { name } = (sent ?? {}) as { name?: string }
  return recordAct(tx, { actor, act, meeting: caller.meeting, name, ...aboutOf(sent) }, work, (id) =>
    tellOfLostVotes(tx, id),
  )
}

/** A view leaves a held result out, so these routes stay open while it is held. */
export function voteReading<Type extends MeetingCaller['type'], Path extends string, Data extends object>({
  view,
  ...declared
}: Reading<Type, Path, Data>): VoteRoute<'GET', Path, v.UndefinedSchema<undefined>, Data> {
  return voteRoute({
    ...declared,
    method: 'GET',
    whileHeld: 'open',
    handle: ({ c, transaction, caller }) =>
      transaction(async (tx) => {
        const vote = await findVote(tx, caller.meeting)
        if (!vote) return null
        await view.guard?.(tx, vote, caller)
        return await view.show(tx, vote, caller, c.req.query('search') ?? '')
      }),
  })
}

export function voteChange<
  Type extends MeetingCaller['type'],
  Path extends string,
  Body extends v.GenericSchema,
  Data extends object,
  More extends object | void,
  Prepared,
>({
  view,
  isInAdvanceToo,
  isAnswer,
  prepare,
  change,
  ...declared
}: Reading<Type, Path, Data> & Changing<Type, Body, More, Prepared>): VoteRoute<
  'POST',
  Path,
  Body,
  More extends object ? Data & More : Data
> {
  return voteRoute({
    ...declared,
    method: 'POST',
    whileHeld: 'open',
    countsByArrival: true,
    async handle({ transaction, caller, confirmCaller, signer, waitedMs, readBody }) {
      const { meeting } = caller
      const sent = await readBody()
      const withVote: WithVote<Type> = (work) =>
        transaction(async (tx) => {
          if (isAnswer) await holdUnlessClosed(tx, meeting)
          else await holdMeetingWrites(tx, meeting)
          await confirmCaller(tx)
          const vote = await findVote(tx, meeting)
          if (!vote || (vote.kind === 'advance' && !isInAdvanceToo)) return null
          await view.guard?.(tx, vote, caller)
          return await work({ tx, vote, caller, signer, waitedMs: waitedMs() })
        })
      const prepared = await prepare?.(withVote, sent)
      return await withVote(async (act) => {
        const { tx, vote } = act
        if (isOneOf(caller, keyHolders)) await noteUse(tx, meeting, caller.id)
        const work = (): Promise<More> => change({ ...act, waitedMs: waitedMs() }, sent, prepared)
        const more = await logged(tx, caller, actOf(declared, sent), sent, () =>
          view.watch ? view.watch(tx, vote, caller, work) : work(),
        )
        const changed = isAnswer ? null : await findVote(tx, meeting)
        const data = await view.show(tx, changed ?? vote, caller, '')
        return { ...data, ...more } as More extends object ? Data & More : Data
      })
    },
  })
}
