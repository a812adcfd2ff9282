/** A document's jobs and the decisions about them. Pure functions: nothing is stored or sent here. */
import type { Decision } from '../hub/room-rules.ts'
import { Draft, type Permissions } from './draft.ts'
import {
  appendTypes,
  type Command,
  type Fault,
  fault,
  type Key,
  type TooLong,
  tooLongFault,
} from './protocol.ts'
import type { Fact, ErrorReply, View } from './view.ts'

/** The client that sent a command. */
export type Sender = {
  /** The client's current permissions. */
  readonly permissions: Permissions
  /** Releases the memory cost of a finished or dropped command. */
  answered: (cost: number) => void
}

/** `cost`: its memory use while it is queued, in bytes. */
export type CommandJob = Readonly<{
  type: 'command'
  subscriber: number
  sender: Sender
  command: Command | TooLong
  cost: number
}>

/** A subscriber has left: the keys tied to its connection are removed. */
export type LeaveJob = Readonly<{ type: 'leave'; subscriber: number }>

export type Job = CommandJob | LeaveJob

/** One atomic write: `data` to append, and keys to store. */
export type Write = Readonly<{
  appends: number
  data: Buffer
  keys: readonly Key[]
  /** The change in quota usage, if the document counts toward the quota. */
  quotaBytes: number
}>

export type Answer =
  /** The command's memory cost can be released. */
  | Readonly<{ type: 'answered'; job: CommandJob }>
  /** More keys remain to be removed. */
  | Readonly<{ type: 'leaving'; subscriber: number }>

/** The configured limits, and the remaining quota (`left`). */
export type Limits = Readonly<{ maxSize: number; maxTotal: number; left: number }>

export type DocumentDecision = Decision<Write, Fact, Answer>

const maxAtOnce = 250
const maxKeysAtOnce = 250
const costOfKey = 4096
const maxCostAtOnce = 1024 * 1024

/** How many jobs at the front can share a commit. */
export const batch = (jobs: readonly Job[]): number => Math.min(jobs.length, maxAtOnce)

/** Decides the jobs of one commit, stopping early once their cost exceeds the batch limit. */
export function decide(view: View, run: readonly Job[], limits: Limits): DocumentDecision {
  const draft = new Draft(view, limits)
  const answers: Answer[] = []
  let [taken, cost] = [0, 0]
  for (const job of run) {
    if (cost > maxCostAtOnce) break
    taken++
    if (job.type === 'command') {
      decideCommand(draft, job, limits)
      answers.push({ type: 'answered', job })
      cost += job.cost
    } else {
      const { count, more } = draft.leave(job.subscriber, maxKeysAtOnce)
      if (more) answers.push({ type: 'leaving', subscriber: job.subscriber })
      cost += count * costOfKey
    }
  }
  return { taken, write: writeOf(draft), facts: draft.facts, answers, fallbackFacts: null }
}

function writeOf(draft: Draft): Write | null {
  const parts = draft.facts.filter((fact) => fact.type === 'appended').map(({ data }) => data)
  const keys = draft.storedKeys()
  if (parts.length === 0 && keys.length === 0) return null
  const [first] = parts
  const data = first && parts.length === 1 ? first : Buffer.concat(parts)
  return { appends: parts.length, data, keys, quotaBytes: draft.quotaBytes }
}

function decideCommand(draft: Draft, { subscriber, sender, command }: CommandJob, limits: Limits): void {
  const { permissions } = sender
  const refuse = (refusal: ErrorReply): void =>
    void draft.facts.push({ type: 'refused', to: subscriber, refusal })
  const refuseAppend = (result: 'refused' | 'notPermitted', fault: Fault | null): void =>
    refuse({ fault, answer: { type: 'append', result, length: draft.length } })
  switch (command.type) {
    case 'append': {
      const outcome = draft.append(command, permissions, subscriber)
      if (outcome === 'tooLong') refuseAppend('refused', tooLargeFault(limits.maxSize))
      else if (outcome === 'full') refuseAppend('refused', fullFault(limits.maxTotal))
      else if (outcome !== 'accepted') refuseAppend(outcome, null)
      return
    }
    case 'setKey': {
      const outcome = draft.setKey(command, permissions, subscriber)
      if (outcome === 'set') return
      const fault = outcome === 'full' ? fullFault(limits.maxTotal) : null
      return refuse({ fault, answer: { type: 'setKey', request: command.request } })
    }
    case 'broadcast':
      draft.facts.push({ type: 'broadcast', by: subscriber, data: command.data })
      return
    case 'tooLong': {
      const fault = tooLongFault(command.limit)
      if (appendTypes.has(command.kind)) refuseAppend('refused', fault)
      else refuse({ fault, answer: null })
    }
  }
}

/** The facts that reject commands which the database permanently refused. `length`: the document's size in bytes. */
export function refusedBy(jobs: readonly Job[], fault: Fault, length: number): Fact[] {
  return jobs.flatMap((job): Fact[] => {
    if (job.type !== 'command') return []
    const { command, subscriber: to } = job
    const answer: ErrorReply['answer'] =
      command.type === 'append'
        ? { type: 'append', result: 'notPermitted', length }
        : command.type === 'setKey'
          ? { type: 'setKey', request: command.request }
          : null
    return [{ type: 'refused', to, refusal: { fault, answer } }]
  })
}

export const tooLargeFault = (maxSize: number): Fault =>
  fault(`a document of more than ${maxSize} bytes is not taken`)

/** Retrying does not help: somebody has to delete documents or raise the quota. */
export const fullFault = (maxTotal: number): Fault =>
  fault(
    `documents that were made without a token or JWT have ${maxTotal} bytes at most in all: no more is taken`,
  )
