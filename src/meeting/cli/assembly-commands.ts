import type { Sql } from 'postgres'
import { UsageError } from '../../config/flag.ts'
import { codeOf } from '../../db/pool.ts'
import { printable } from '../../edge/text/printable.ts'
import { FileError } from '../../edge/files/text-file.ts'
import type { DoorCommand, Outcome } from '../../hub/door.ts'
import { commandLine, recordAct } from '../../secretariat/activity/record.ts'
import { chooseMember, matching, type MemberName, takeName } from '../model/member-names.ts'
import { mandatesOf } from '../model/by-holder.ts'
import { type Candidate, findMeeting, listMembers } from './operate.ts'
import { readRules } from './rules-file.ts'
import { readAssembly, storeMandate, storeRules } from '../store/assembly.ts'
import { mandateRefusal } from '../voting/mandate.ts'
import { presets } from '../assembly/presets.ts'
import { isEntitled, rollOf } from '../voting/roll.ts'
import type { Rules } from '../assembly/rules.ts'
import { rollState } from '../model/assembly.ts'
import { guardAdvance } from '../preparation/advance/guard.ts'
import { advanceFlag, advanceKnownIn, askFirst, withAdvanceWarning } from '../preparation/advance/flag.ts'

const operator = 0
const presetNames = Object.keys(presets).join(', ')
const failed = (text: string): Outcome => ({ text, ok: false })

type Asked = { meeting: number; from: string | null; isKnown: boolean | null }

/** Loads rules from a preset or a file. Returns an error message on failure. */
function rulesFrom(from: string): Rules | string {
  const preset = new Map(Object.entries(presets)).get(from)
  if (preset) return { secretVotes: true, ...preset }
  try {
    return readRules(from)
  } catch (error) {
    if (!(error instanceof FileError)) throw error
    const other = error.fault === 'unreadable' ? `is no preset (${presetNames}), and as a file it ` : ''
    return `${printable(from)} ${other}${error.message}`
  }
}

async function runRules(sql: Sql, { meeting, from, isKnown }: Asked): Promise<Outcome> {
  const found = await findMeeting(sql, meeting)
  if (!found) return failed(`there is no meeting ${meeting} on the web: "plenum meetings" lists them`)
  if (from === null) {
    const assembly = await readAssembly(sql, meeting)
    if (assembly) return { text: JSON.stringify(assembly.rules, null, 2), ok: true }
    return failed(`meeting ${meeting} has no rules; presets are ${presetNames}`)
  }
  if (found.state !== 'pending')
    return failed(`meeting ${meeting} has been opened: its rules cannot be changed`)
  const rules = rulesFrom(from)
  if (typeof rules === 'string') return failed(rules)
  try {
    const { result: isStored, effect } = await sql.begin(async (tx) => {
      // Check now that the roll can be computed, rather than fail when the meeting opens.
      await tx`select from plenum.entitled(${meeting}::bigint)`
      return await guardAdvance(tx, meeting, isKnown, () =>
        recordAct(tx, { actor: commandLine, act: 'prepared', meeting }, () =>
          storeRules(tx, meeting, rules, operator),
        ),
      )
    })
    if (!isStored) return failed(`the roll of meeting ${meeting} is fixed: its rules cannot be changed`)
    const text = `meeting ${meeting} decides by these rules: ${rules.preset ?? printable(from)}`
    return withAdvanceWarning({ text, ok: true }, effect)
  } catch (error) {
    if (error instanceof Error && codeOf(error) === rollState) return failed(printable(error.message))
    return askFirst(error)
  }
}

type Given = { meeting: number; words: readonly string[] }
type Parties = { principal: MemberName; holder: MemberName | null; note: string }

/** Each name is one argument. Only if that does not name two members are names taken to be several arguments. */
function partiesOf(members: readonly Candidate[], words: readonly string[]): Parties {
  const parties = (principal: string, holder: string, note: readonly string[]): Parties => ({
    principal: memberOf(principal),
    holder: holder === 'none' ? null : memberOf(holder),
    note: note.join(' '),
  })
  const [first = '', second = '', ...note] = words
  const quoted = parties(first, second, note)
  const [givers, takers] = [first, second].map((one) => matching(members, memberOf(one)))
  const isClear = givers?.length === 1 && takers?.length === 1 && givers[0] !== takers[0]
  if (isClear || note.length === 0 || quoted.holder === null) return quoted
  const [principal, rest] = takeName(members, words)
  return rest.length === 0 ? quoted : parties(principal, ...takeName(members, rest))
}

async function runMandate(sql: Sql, { meeting, words }: Given): Promise<Outcome> {
  const found = await findMeeting(sql, meeting)
  const assembly = found && (await readAssembly(sql, meeting))
  if (!found || !assembly) return failed(`meeting ${meeting} has no rules: "plenum rules" sets them`)
  if (found.isLong) return failed(`${meeting} is a vote without a meeting: members cast their own votes`)
  const members = await listMembers(sql, meeting)
  const { principal, holder, note } = partiesOf(members, words)
  const giver = chooseMember(members, principal, meeting)
  if (typeof giver === 'string') return failed(giver)
  const write = { principal: giver.id, source: 'operator', note, by: operator } as const
  if (holder === null) {
    await sql.begin((tx) =>
      recordAct(tx, { actor: commandLine, act: 'prepared', meeting }, () =>
        storeMandate(tx, meeting, { ...write, holder }, false),
      ),
    )
    return { text: `nobody holds the vote of ${printable(giver.name)}`, ok: true }
  }
  const taker = chooseMember(members, holder, meeting)
  if (typeof taker === 'string') return failed(taker)
  if (taker === giver)
    return failed(
      `both names are those of ${printable(giver.name)}, and a vote cannot be passed on to oneself`,
    )
  const roll = assembly.roll && rollOf(assembly.roll)
  const parties = assembly.rules.mandates.guests ? [giver] : [giver, taker]
  const stranger = roll && parties.find(({ id }) => !isEntitled(roll, id))
  if (stranger) return failed(`${printable(stranger.name)} is not on the roll`)
  const mandates = mandatesOf(assembly.mandates.filter(({ isResting }) => !isResting))
  const refused = mandateRefusal(assembly.rules.mandates, mandates, {
    ...{ principal: giver.id, holder: taker.id, holderName: taker.name },
  })
  if (refused) return failed(printable(refused.text))
  const isLate = found.state === 'open' && assembly.rules.mandates.until === 'opening'
  if (isLate || found.state === 'finished' || found.state === 'closed')
    return failed('it is too late to give a proxy')
  await sql.begin((tx) =>
    recordAct(tx, { actor: commandLine, act: 'prepared', meeting }, () =>
      storeMandate(tx, meeting, { ...write, holder: taker.id }, false),
    ),
  )
  return { text: `${printable(taker.name)} holds the vote of ${printable(giver.name)}`, ok: true }
}

const idOf = (text = ''): number => (/^\d{1,15}$/.test(text) ? Number(text) : 0)
const memberOf = (text: string): MemberName => idOf(text) || text

const rulesCommand: DoorCommand<Asked> = {
  name: 'rules',
  args: 'MEETING [FILE|PRESET]',
  help: "print or set a meeting's decision rules",
  manual: `Prints a meeting's decision rules as JSON, or sets them before the meeting is opened, from a file or from one of the presets ${presetNames}. A running server picks them up within seconds.`,
  flags: advanceFlag,
  parse([meeting, from = null, ...rest], flags) {
    const id = idOf(meeting)
    if (id === 0 || rest.length > 0)
      throw new UsageError(`rules takes MEETING (its id) and a file, or one of ${presetNames}`)
    return { meeting: id, from, isKnown: advanceKnownIn(flags) }
  },
  run: runRules,
}

const mandateCommand: DoorCommand<Given> = {
  name: 'mandate',
  args: 'MEETING MEMBER HOLDER|none [NOTE]',
  help: "record that a member's vote is held by another member",
  manual:
    'Records that a member has given their vote to another member, for example by letter, or, with none, that they have taken it back. Specify each member by user id, or by name; accents may be left out.',
  parse([meeting, principal, holder, ...note]) {
    const id = idOf(meeting)
    if (id === 0 || !principal || !holder)
      throw new UsageError('mandate takes MEETING, the MEMBER whose vote it is, and HOLDER or none')
    return { meeting: id, words: [principal, holder, ...note] }
  },
  run: runMandate,
}

/** The operator's commands for assemblies. */
export const assemblyCommands: readonly DoorCommand[] = [rulesCommand, mandateCommand]
