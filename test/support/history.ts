import { isDeepStrictEqual } from 'node:util'
import type { PollResult } from './meeting-client.ts'

/** A command's outcome as the client knows it; `unknown` if it was never answered. */
export type Outcome = 'done' | 'refused' | 'unknown'

/** One member's observations and actions in a meeting. */
export interface MemberHistory {
  member: number
  name: string
  /** The lines that the member sent, in order. No text was sent twice. */
  said: readonly { text: string; outcome: Outcome }[]
  /** The votes, in the order sent. */
  votes: readonly { poll: number; answer: number; outcome: Outcome }[]
  /** The ids of the lines that the member was shown, in order, starting after `first`. */
  first: number
  shown: readonly number[]
  /** The poll results that the member received. */
  endings: readonly PollResult[]
  /** Whether the member never left, and has received everything. */
  isHere: boolean
}

/** A meeting as its members saw it and as it is stored. */
export interface History {
  members: readonly MemberHistory[]
  record: readonly { id: number; sender: number | null; text: string }[]
  /** No question was asked twice. */
  polls: readonly {
    id: number
    question: string
    ending: string | null
    votes: readonly (readonly [member: number, answer: number])[]
  }[]
}

/**
 * Returns the violations of docs/promises.md in a history. There must be none, whatever happened to servers, databases
 * and networks.
 */
export function faultsOf(history: History): string[] {
  return [
    ...history.members.flatMap((member) => [
      ...faultsOfLines(member, history),
      ...faultsOfShown(member, history),
      ...faultsOfVotes(member, history),
      ...faultsOfDisconnected(member, history),
      ...(member.isHere ? faultsOfPresence(member, history) : []),
    ]),
    ...faultsOfEndings(history),
    ...history.polls.flatMap(({ question }, n) =>
      history.polls.findIndex((poll) => poll.question === question) < n ? [`asked twice: ${question}`] : [],
    ),
  ]
}

/** Acknowledged lines are stored once, refused ones never, and others at most once, all in the order sent. */
function faultsOfLines({ member, name, said }: MemberHistory, { record }: History): string[] {
  const own = record.filter(({ sender }) => sender === member).map(({ text }) => text)
  const count = new Map<string, number>()
  for (const text of own) count.set(text, (count.get(text) ?? 0) + 1)
  const places = new Map(said.map(({ text }, place) => [text, place]))
  const known = own.filter((text) => places.has(text))
  return [
    ...said.flatMap(({ text, outcome }) => {
      const times = count.get(text) ?? 0
      if (times > 1) return [`${name}: stored ${times} times: ${text}`]
      if (outcome === 'done' && times === 0) return [`${name}: acknowledged, and not stored: ${text}`]
      return outcome === 'refused' && times === 1 ? [`${name}: refused, and stored: ${text}`] : []
    }),
    ...own.filter((text) => !places.has(text)).map((text) => `${name}: never said: ${text}`),
    ...known.flatMap((text, n) =>
      (places.get(text) ?? 0) < (places.get(known[n - 1] ?? text) ?? 0)
        ? [`${name}: stored after what was said later: ${text}`]
        : [],
    ),
  ]
}

/** A member sees the record without gaps or duplicates, and all of it if they are still present. */
function faultsOfShown({ name, first, shown, isHere }: MemberHistory, { record }: History): string[] {
  const ids = record.map(({ id }) => id).filter((id) => id > first)
  const place = shown.findIndex((id, n) => id !== ids[n])
  if (place !== -1)
    return [`${name}: shown line ${shown[place]} where the record has ${ids[place] ?? 'none'}`]
  return isHere && shown.length < ids.length
    ? [`${name}: not shown the last ${ids.length - shown.length} lines`]
    : []
}

/** The vote that counts is the last one that was acknowledged, or one that was cast after it. */
function faultsOfVotes({ member, name, votes }: MemberHistory, { polls }: History): string[] {
  return polls.flatMap((poll) => {
    const cast = votes.filter((vote) => vote.poll === poll.id && vote.outcome !== 'refused')
    const last = cast.findLastIndex(({ outcome }) => outcome === 'done')
    const stored = poll.votes.find(([voter]) => voter === member)?.[1]
    const allowed: (number | undefined)[] = cast.slice(Math.max(0, last)).map(({ answer }) => answer)
    if (last === -1) allowed.push(undefined)
    return allowed.includes(stored)
      ? []
      : [`${name}: in poll ${poll.id} answer ${stored} counts, not ${allowed.join(' or ')}`]
  })
}

/** A member whom an admin disconnected neither speaks nor votes until they rejoin. */
function faultsOfDisconnected({ member, name }: MemberHistory, { record }: History): string[] {
  const comings = ['joined', 're-joined'].map((coming) => `Member ${name} ${coming} the meeting`)
  let isOut = false
  return record.flatMap(({ sender, text }) => {
    if (sender === null && text.startsWith(`User ${name} has been disconnected by `)) isOut = true
    if (sender === null && comings.includes(text)) isOut = false
    const isVote = [`${name} voted `, `${name} changed their vote `].some((words) => text.startsWith(words))
    const isTheirs = sender === member || (sender === null && isVote)
    return isOut && isTheirs ? [`${name}: was disconnected, and stored: ${text}`] : []
  })
}

/** A member who was present throughout is never recorded as leaving or rejoining. */
function faultsOfPresence({ name }: MemberHistory, { record }: History): string[] {
  const moves = ['left', 're-joined'].map((move) => `Member ${name} ${move} the meeting`)
  return record.flatMap(({ sender, text }) =>
    sender === null && moves.includes(text) ? [`${name}: was there all the time: ${text}`] : [],
  )
}

/** A poll ends once, and with the same result for everybody. */
function faultsOfEndings({ members, polls }: History): string[] {
  const told = new Map<number, { name: string; result: PollResult }>()
  return members.flatMap(({ name, endings }) =>
    endings.flatMap((result) => {
      const { id, ending } = result
      const stored = polls.find((poll) => poll.id === id)?.ending
      const before = told.get(id) ?? { name, result }
      told.set(id, before)
      if (ending !== stored) return [`${name}: poll ${id} has ended by ${ending}, stored is ${stored}`]
      return isDeepStrictEqual(before.result, result)
        ? []
        : [`${name}: poll ${id} has ended otherwise than for ${before.name}`]
    }),
  )
}
