import { englishOf, type LineCode, type LineValues, type Said } from './line-codes.ts'
import type { MemberId } from './member.ts'
import { type Listed, listedText, type Values } from './wording.ts'

/** A line of the record as members read it; the fact and the frame of `plenum.v1` have the same form. */
export type MessageData = {
  id: number
  time: string
  date: string
  from: number
  fromname: string
  color: string
  message: string
  /** Both are absent from a member's line, and from a system line that this version does not know. */
  code?: LineCode
  values?: Values
}

export type SystemLine = Said & { sender: null; text: string }

/** A line for the record. */
export type LineDraft = SystemLine | { sender: MemberId; text: string; code?: never; values?: never }

export function systemLine<Code extends LineCode>(
  code: Code,
  ...[values]: keyof LineValues<Code> extends never ? [] : [LineValues<Code>]
): SystemLine {
  const said = { code, values: values ?? {} } as Said
  return { sender: null, text: englishOf(said), ...said }
}

const maxLine = 10_000

/** Lists `people` in as many lines as keep each no longer than a member's message. */
export function listLines(
  people: readonly Listed[],
  lineOf: (people: readonly Listed[]) => SystemLine,
): SystemLine[] {
  const room = maxLine - lineOf([]).text.length
  const groups: Listed[][] = []
  let used = Infinity
  for (const one of people) {
    const { length } = listedText(one)
    used += ', '.length + length
    if (used > room) {
      groups.push([])
      used = length
    }
    groups.at(-1)?.push(one)
  }
  return groups.map(lineOf)
}
