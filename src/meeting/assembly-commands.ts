import { readFile } from 'node:fs/promises'
import type { Sql } from 'postgres'
import { UsageError } from '../config/flag.ts'
import { codeOf } from '../db/pool.ts'
import { printable } from '../edge/printable.ts'
import type { DoorCommand, Outcome } from '../hub/door.ts'
import { isRejection } from '../hub/rejection.ts'
import { findMeeting, findMembers, type MemberName } from './operate.ts'
import { readAssembly, storeMandate, storeRules } from './store/assembly.ts'
import { mandateRefusal } from './assembly/mandate.ts'
import { presets } from './assembly/presets.ts'
import { isEntitled, rollOf } from './assembly/roll.ts'
import { parseRules, type Rules } from './assembly/rules.ts'
import { rollState } from './assembly/schema.ts'

const operator = 0
const presetNames = Object.keys(presets).join(', ')
const failed = (text: string): Outcome => ({ text, ok: false })

type Asked = { meeting: number; from: string | null }

/** Loads rules from a preset or a file. Returns an error message on failure. */
async function rulesFrom(from: string): Promise<Rules | string> {
  const preset = new Map(Object.entries(presets)).get(from)
  if (preset) return preset
  let text: string
  try {
    text = await readFile(from, 'utf8')
  } catch (error) {
    const why = error instanceof Error ? error.message : ''
    return `${printable(from)} is no preset (${presetNames}), and as a file it cannot be read: ${why}`
  }
  try {
    const rules = parseRules(JSON.parse(text))
    return isRejection(rules) ? `${printable(from)}: ${rules.text}` : rules
  } catch {
    return `${printable(from)} is no JSON`
  }
}

async function runRules(sql: Sql, { meeting, from }: Asked): Promise<Outcome> {
  const found = await findMeeting(sql, meeting)
  if (!found) return failed(`there is no meeting ${meeting} on the web: "plenum meetings" lists them`)
  if (from === null) {
    const assembly = await readAssembly(sql, meeting)
    if (assembly) return { text: JSON.stringify(assembly.rules, null, 2), ok: true }
    return failed(`meeting ${meeting} has no rules; presets are ${presetNames}`)
  }
  if (found.state !== 'pending')
    return failed(`meeting ${meeting} has been opened: its rules cannot be changed`)
  const rules = await rulesFrom(from)
  if (typeof rules === 'string') return failed(rules)
  let isStored: boolean
  try {
    isStored = await sql.begin(async (tx) => {
      // Check now that the roll can be computed, rather than fail when the meeting opens.
      await tx`select from plenum.entitled(${meeting}::bigint)`
      return await storeRules(tx, meeting, rules, operator)
    })
  } catch (error) {
    if (error instanceof Error && codeOf(error) === rollState) return failed(printable(error.message))
    throw error
  }
  if (!isStored) return failed(`the roll of meeting ${meeting} is fixed: its rules cannot be changed`)
  return { text: `meeting ${meeting} decides by these rules: ${rules.preset ?? printable(from)}`, ok: true }
}

type Given = { meeting: number; principal: MemberName; holder: MemberName | null; note: string }

async function runMandate(sql: Sql, { meeting, principal, holder, note }: Given): Promise<Outcome> {
  const found = await findMeeting(sql, meeting)
  const assembly = found && (await readAssembly(sql, meeting))
  if (!found || !assembly) return failed(`meeting ${meeting} has no rules: "plenum rules" sets them`)
  const one = async (member: MemberName): Promise<{ id: number; name: string } | null> => {
    const candidates = await findMembers(sql, meeting, member)
    return candidates.length === 1 ? (candidates[0] ?? null) : null
  }
  const giver = await one(principal)
  if (!giver)
    return failed(`"${printable(String(principal))}" is not one member with a key of meeting ${meeting}`)
  const write = { principal: giver.id, source: 'operator', note, by: operator } as const
  if (holder === null) {
    await sql.begin((tx) => storeMandate(tx, meeting, { ...write, holder }, false))
    return { text: `nobody holds the vote of ${printable(giver.name)}`, ok: true }
  }
  const taker = await one(holder)
  if (!taker)
    return failed(`"${printable(String(holder))}" is not one member with a key of meeting ${meeting}`)
  const roll = assembly.roll && rollOf(assembly.roll)
  const stranger = roll && [giver, taker].find(({ id }) => !isEntitled(roll, id))
  if (stranger) return failed(`${printable(stranger.name)} is not on the roll`)
  const mandates = new Map(assembly.mandates.map((mandate) => [mandate.principal, mandate]))
  const refused = mandateRefusal(assembly.rules.mandates, mandates, {
    ...{ principal: giver.id, holder: taker.id, holderName: taker.name },
  })
  if (refused) return failed(printable(refused.text))
  const isLate = found.state === 'open' && assembly.rules.mandates.until === 'opening'
  if (isLate || found.state === 'finished' || found.state === 'closed')
    return failed('it is too late to give a proxy')
  await sql.begin((tx) => storeMandate(tx, meeting, { ...write, holder: taker.id }, false))
  return { text: `${printable(taker.name)} holds the vote of ${printable(giver.name)}`, ok: true }
}

const idOf = (text = ''): number => (/^\d{1,15}$/.test(text) ? Number(text) : 0)
const memberOf = (text: string): MemberName => idOf(text) || text

const rulesCommand: DoorCommand<Asked> = {
  name: 'rules',
  args: 'MEETING [FILE|PRESET]',
  help: "print or set a meeting's decision rules",
  manual: `Prints a meeting's decision rules as JSON, or sets them before the meeting is opened, from a file or from one of the presets ${presetNames}. A running server picks them up within seconds.`,
  parse([meeting, from = null, ...rest]) {
    const id = idOf(meeting)
    if (id === 0 || rest.length > 0)
      throw new UsageError(`rules takes MEETING (its id) and a file, or one of ${presetNames}`)
    return { meeting: id, from }
  },
  run: runRules,
}

const mandateCommand: DoorCommand<Given> = {
  name: 'mandate',
  args: 'MEETING MEMBER HOLDER|none [NOTE]',
  help: "record that a member's vote is held by another member",
  manual:
    'Records that a member has given their vote to another member, for example by letter, or, with none, that they have taken it back. Specify each member by user id, or by name as a single argument.',
  parse([meeting, principal, holder, ...note]) {
    const id = idOf(meeting)
    if (id === 0 || !principal || !holder)
      throw new UsageError('mandate takes MEETING, the MEMBER whose vote it is, and HOLDER or none')
    return {
      meeting: id,
      principal: memberOf(principal),
      holder: holder === 'none' ? null : memberOf(holder),
      note: note.join(' '),
    }
  },
  run: runMandate,
}

/** The operator's commands for assemblies. */
export const assemblyCommands: readonly DoorCommand[] = [rulesCommand, mandateCommand]
