import type { TransactionSql } from 'postgres'
import { findDone, storeDone } from '../../secretariat/form-requests.ts'

type Work<Result> = (tx: TransactionSql) => Promise<Result>

/**
 * `makes`: its one transaction returns the `id` of such a row, and a repeat is answered with that id. Otherwise a repeat
 * gets `answer`, or `{}`.
 */
export type Once<Answer = unknown> = Readonly<{
  makes?: 'meeting' | 'member' | 'group' | 'paper'
  answer?: Answer
}>

/** A POST either acts once for a form's id, or says why a repeat does no harm. */
export type RepeatingOf<Verb, Answer> = Verb extends 'POST'
  ? Readonly<{ once: Once<Answer>; repeatable?: never } | { repeatable: string; once?: never }>
  : Readonly<{ once?: never; repeatable?: never }>

/** Ends the handler of a request that has acted before. */
export class Repeated extends Error {
  readonly answer: unknown

  constructor(answer: unknown) {
    super('the request has acted before')
    this.answer = answer
  }
}

/** Throws `Repeated` in place of doing the work a second time. `meeting` is the one in the request's path. */
export const actingOnce =
  <Result>(
    request: string,
    { makes, answer }: Once,
    meeting: number | null,
    work: Work<Result>,
  ): Work<Result> =>
  async (tx) => {
    const done = await findDone(tx, request)
    if (done) throw new Repeated(makes ? { id: done.made } : answer)
    const result = await work(tx)
    const made = makes ? (result as { id: number }).id : null
    await storeDone(tx, request, {
      made,
      meeting: makes === 'meeting' ? made : meeting,
      member: makes === 'member' ? made : null,
    })
    return result
  }
