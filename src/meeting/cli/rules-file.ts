import * as v from 'valibot'
import { decodeJson, lineOf } from '../../edge/files/json-file.ts'
import { nearest } from '../../edge/text/nearest.ts'
import { printable } from '../../edge/text/printable.ts'
import { readBytes } from '../../edge/files/read-file.ts'
import { FileError, kib, lineAt } from '../../edge/files/text-file.ts'
import { type Rules, RulesFields } from '../assembly/rules.ts'

const maxBytes = 64 * kib
const maxShown = 80

const share = 'a share of two whole numbers, such as [1, 2] for half or [15, 100] for 15%'
const ownQuorum = `${share}, or { "persons": 7 }`
const reachable = 'a share that can be reached: more than all is impossible, so set "atLeast" to true'

/** What a field takes, where the schema's own terms would not tell a person. */
const takes = new Map([
  ['need', share],
  ['quorumAtSecondCall', ownQuorum],
  ['firstCallDate', 'a date, such as "2026-03-01"'],
  ['days', 'the least and the most days, such as [14, 28]'],
  ['showAll', 'true, false, or a share such as { "need": [1, 10], "atLeast": true }'],
  ['preset', 'null, or a name of 1 to 50 characters'],
])
const types = new Map([
  ['boolean', 'true or false'],
  ['string', 'text in double quotes'],
  ['number', 'a number, without quotes'],
  ['Object', 'an object in { }'],
  ['Array', 'a list in [ ]'],
])

type Schema = Partial<{ entries: Record<string, Schema>; wrapped: Schema; value: Schema; expects: string }>

const unwrapped = (schema?: Schema): Schema | undefined =>
  schema?.wrapped ? unwrapped(schema.wrapped) : schema
const schemaAt = (path: readonly string[]): Schema | undefined =>
  path.reduce<Schema | undefined>(
    (schema, key) => unwrapped(schema)?.entries?.[key] ?? unwrapped(schema)?.value,
    RulesFields as Schema,
  )

const inWords = (expects: string): string =>
  expects
    .replace(/^\(|\)$/g, '')
    .split(' | ')
    .filter((one) => one !== 'undefined')
    .map((one) => types.get(one) ?? one)
    .join(' or ')

function expectedOf(
  { kind, type, expected, requirement }: v.BaseIssue<unknown>,
  path: readonly string[],
): string {
  const name = path.findLast((key) => !/^\d+$/.test(key)) ?? ''
  if (name === 'quorum' && path.length > 2) return ownQuorum
  const known = takes.get(name)
  if (known) return known
  if (type === 'check')
    return name === 'majorities' ? 'up to 20 majorities, one of them named "ordinary"' : reachable
  if (type === 'regex') return 'a name of 1 to 50 visible characters'
  if (type === 'min_value') return `${String(requirement)} at least`
  if (type === 'max_value') return `${String(requirement)} at most`
  if (type === 'max_length') return `a length of ${String(requirement)} at most`
  return kind === 'validation' ? 'a whole number' : inWords(schemaAt(path)?.expects ?? expected ?? '')
}

function explain(issue: v.BaseIssue<unknown>, text: string): string {
  const keys = issue.path?.map(({ key }) => key as string | number) ?? []
  const path = keys.map(String)
  if (path.length === 0) return 'is to hold one object, as "plenum rules MEETING" prints it'
  const field = `line ${lineOf(text, keys)}: ${printable(path.join('.').slice(0, maxShown))}`
  const siblings = Object.keys(unwrapped(schemaAt(path.slice(0, -1)))?.entries ?? {})
  const last = issue.path?.at(-1)
  if (issue.expected === 'never' && siblings.length > 0) {
    const meant = nearest(String(last?.key).slice(0, maxShown), siblings)
    return `has invalid rules: ${field} is no rule; ${meant ? `did you mean "${meant}"?` : `there may stand ${siblings.join(', ')}`}`
  }
  if (last?.value !== undefined) return `has invalid rules: ${field} takes ${expectedOf(issue, path)}`
  return `has invalid rules: ${field} is missing; it takes ${expectedOf({ ...issue, kind: 'schema', type: '' }, path)}`
}

/** Reads a file of rules. Throws `FileError`, whose message names the line, the field and what it takes. */
export function readRules(file: string): Rules {
  const { json, text } = decodeJson(readBytes(file, maxBytes), { maxBytes })
  // PostgreSQL cannot store it. The first alternative passes over an escaped backslash.
  const nul = Array.from(text.matchAll(/\\\\|\\u0000/g)).find(([found]) => found.length > 2)
  if (nul) throw new FileError('json', `has \\u0000 in line ${lineAt(text, nul.index)}: leave it out`)
  const parsed = v.safeParse(RulesFields, json, { abortEarly: true })
  if (parsed.success) return parsed.output
  throw new FileError('json', explain(parsed.issues[0], text))
}
