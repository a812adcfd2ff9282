import type { Sql } from 'postgres'
import { isMeetingId, onOff, UsageError } from '../../config/flag.ts'
import { printable } from '../../edge/text/printable.ts'
import { readBytes } from '../../edge/files/read-file.ts'
import { decodeText, FileError } from '../../edge/files/text-file.ts'
import type { DoorCommand, Outcome } from '../../hub/door.ts'
import { readFields } from '../../hub/json.ts'
import { isRejection } from '../../hub/rejection.ts'
import { commandLine, recordAct } from '../../secretariat/activity/record.ts'
import { appendItems, type Imported, replaceItems } from '../parts/agenda/import.ts'
import {
  type Doubt,
  type Invitation,
  maxInvitationBytes,
  maxInvitationLines,
  readInvitation,
} from '../parts/agenda/invitation/invitation.ts'
import { pairUp } from '../parts/agenda/invitation/replace.ts'
import { difference, itemOf, maxItems, nextItemId } from '../parts/agenda/items.ts'
import { ProposalFields } from '../parts/agenda/protocol.ts'
import { agendaStore } from '../parts/agenda/store.ts'
import { guess, majorityOn } from '../voting/item-kinds.ts'
import { draftFor } from '../voting/item-terms.ts'
import type { Agenda, Item } from '../parts/agenda/types.ts'
import type { Rules } from '../assembly/rules.ts'
import { findMeeting } from './operate.ts'
import { readAssembly } from '../store/assembly.ts'
import { holdMeetingWrites } from '../preparation/meeting-tables.ts'
import { guardAdvance } from '../preparation/advance/guard.ts'
import { advanceFlag, advanceKnownIn, askFirst, withAdvanceWarning } from '../preparation/advance/flag.ts'
import { isSameNumber, itemsOf, withGuesses } from '../parts/agenda/invitation/levels.ts'
import { outlineOf, type PlacedLine } from '../parts/agenda/invitation/outline.ts'

type Asked = {
  meeting: number
  file: string
  replace: boolean
  preview: boolean
  levels: boolean
  isKnown: boolean | null
}
type FoundItem = Imported & { line: number; number: string | number | null }
type Read = {
  invitation: Invitation
  outline: PlacedLine[]
  found: readonly FoundItem[]
  items: Imported[]
}

const failed = (text: string): Outcome => ({ text, ok: false })

function explain({ doubt, lines }: Doubt): string {
  switch (doubt) {
    case 'several':
      return `is ambiguous: the agenda may begin in line ${lines.join(' or ')}. Give a file with only the agenda, numbered from 1 to its end`
    case 'none':
      return 'has no items that are clearly an agenda. Put a line "Agenda" above them, and number them, one to a line'
    case 'source':
      return 'is the source of a document, a web page or an e-mail. Copy the text that it shows into a file'
    case 'long':
      return `has more than ${maxInvitationLines} lines`
  }
}

/** Returns the items of a file, or the end of a sentence about it. */
function readItems(file: string, levels: boolean): Read | string {
  let text
  try {
    text = decodeText(readBytes(file, maxInvitationBytes), { maxBytes: maxInvitationBytes })
  } catch (error) {
    if (error instanceof FileError) return error.message
    throw error
  }
  const invitation = readInvitation(text)
  if ('doubt' in invitation) return explain(invitation)
  // A script has no preview, and -replace would remove a sub-item that is read as text.
  const outline = outlineOf(text, invitation, { isForScript: levels })
  const found: readonly FoundItem[] = levels ? itemsOf(outline) : invitation.items
  if (found.length > maxItems) return `has ${found.length} items, and may have ${maxItems}`
  const items: Imported[] = []
  for (const item of withGuesses(found, { isForScript: true })) {
    const fields = readFields(ProposalFields, item)
    if (isRejection(fields)) return `has an item in line ${item.line} that cannot be taken: ${fields.text}`
    items.push({ ...fields, kind: item.kind, ...(item.level && { level: item.level }) })
  }
  return { invitation, outline, found, items }
}

const maxTextLines = 8
const maxWidth = 100
/** Text for a terminal, without the quotes. */
const bare = (text: string): string => printable(text).slice(1, -1).replaceAll('\\"', '"')

function textLines(text: string): string[] {
  const lines = text.split('\n').filter((line) => line.trim() !== '')
  const shown = lines
    .slice(0, maxTextLines)
    .map((line) => bare(line.length > maxWidth ? `${line.slice(0, maxWidth)} …` : line))
  return lines.length > maxTextLines ? [...shown, `(${lines.length - maxTextLines} more lines)`] : shown
}

/** The kind of an item and the majority that its vote begins with, unless it is a plain item or has a prepared vote. */
function kindLines(agenda: readonly Item[], item: Item | undefined, { majorities }: Rules): string[] {
  if (!item || draftFor(agenda, item, { majorities })) return []
  const { matter, isUnsure } = guess(item)
  const name = majorityOn(matter, majorities) ?? 'ordinary'
  const { need = [], atLeast } = majorities[name] ?? {}
  const said = [
    ...(item.kind === 'other' ? [] : [item.kind]),
    ...(item.kind === 'motion' ? [`${atLeast ? 'at least' : 'more than'} ${need.join('/')} (${name})`] : []),
    ...(isUnsure || (matter && name === 'ordinary')
      ? ['CHECK whether it changes the statutes or ends the association']
      : []),
  ]
  return said.length > 0 ? [`item ${item.label}: ${said.join('; ')}`] : []
}

/** Says what was understood, with the numbers that the items get, and what else changes. */
function describe(
  { invitation, outline, found, items }: Read,
  before: Agenda,
  after: Agenda,
  replace: boolean,
  rules: Rules,
): string {
  const { from, to, leftOut } = invitation
  const placed = replace ? pairUp(after, items) : after.slice(-items.length)
  const listed = placed.flatMap((item, at) => {
    const number = found[at]?.number ?? null
    const differs =
      number === null || isSameNumber(`${number}`, item?.label ?? '')
        ? ''
        : `  (but ${number} in the invitation)`
    return item
      ? [
          `${item.label.padStart(3)}  ${bare(item.title)}${differs}`,
          ...textLines(item.text).map((line) => `       ${line}`),
        ]
      : []
  })
  const isRepeated = !replace && pairUp(before, items).some((twin) => twin !== undefined)
  return [
    `read lines ${from} to ${to}${leftOut > 0 ? `; lines with other text, left out: ${leftOut}` : ''}`,
    ...listed,
    ...placed.flatMap((item) => kindLines(after, item, rules)),
    ...outline
      .filter(({ place, hasMarker }) => place === 'out' && hasMarker)
      .map(({ line, written }) => `left out, line ${line}: ${textLines(written).join(' ')}`),
    ...before.filter(({ id }) => !itemOf(after, id)).map(({ title }) => `removed: ${printable(title)}`),
    ...(isRepeated
      ? ['some of these titles are on the agenda twice: -replace makes the file the whole agenda']
      : []),
  ].join('\n')
}

async function run(sql: Sql, { meeting, file, replace, preview, levels, isKnown }: Asked): Promise<Outcome> {
  const read = readItems(file, levels)
  if (typeof read === 'string') return failed(`nothing is imported: ${printable(file)} ${read}`)
  return await sql.begin(async (tx): Promise<Outcome> => {
    // The lock makes the meeting's server write after this transaction, so that it sees the new items.
    await holdMeetingWrites(tx, meeting)
    const found = await findMeeting(tx, meeting)
    if (!found) return failed(`there is no meeting ${meeting} on the web: "plenum meetings" lists them`)
    if (found.isLong) return failed(`${meeting} is a vote without a meeting: it has questions, and no agenda`)
    const assembly = await readAssembly(tx, meeting)
    if (found.state !== 'pending')
      return failed(`meeting ${meeting} has been opened: its agenda is changed on its page`)
    if (!assembly) return failed(`meeting ${meeting} has no rules: "plenum rules" sets them`)
    const before: Agenda = assembly.parts?.agenda ?? []
    const firstId = nextItemId(assembly)
    const after = replace
      ? replaceItems(before, read.items, firstId)
      : appendItems(before, read.items, false, firstId)
    if (isRejection(after)) return failed(`nothing is imported: ${after.text}`)
    const aside = describe(read, before, after, replace, assembly.rules)
    if (preview) return { text: `${aside}\nthis is a preview: nothing is changed`, ok: true }
    const { effect } = await guardAdvance(tx, meeting, isKnown, () =>
      recordAct(tx, { actor: commandLine, act: 'prepared', meeting }, () =>
        agendaStore.write(tx, meeting, difference(before, after)),
      ),
    )
    const text = `items on the agenda of meeting ${meeting}: ${after.length}`
    return withAdvanceWarning({ text, ok: true, aside }, effect)
  })
}

/** Puts the items of an invitation on the agenda. */
export const agendaCommand: DoorCommand<Asked> = {
  name: 'agenda',
  args: 'MEETING FILE',
  help: 'import the agenda (-preview, -replace)',
  manual:
    "Finds the agenda in an invitation, which is plain text or Markdown, and adds its items to a meeting's agenda: the entries of its list with their sub-items, or its headings with the text under them. It shows them on standard error, each with the kind and the majority that its title suggests, and imports nothing if the text is ambiguous. With -levels sub-items become items of their own, and not their item's text. With -preview it only prints them. With -replace the file becomes the whole agenda: items with the same title keep what was prepared for them, proposals that wait for the chair stay, and all others are removed. The meeting must have rules and must not be open yet. A running server picks up the items within seconds.",
  flags: {
    replace: { ...onOff, help: 'make the file the whole agenda' },
    preview: { ...onOff, help: 'print the items, and change nothing' },
    levels: { ...onOff, help: 'make sub-items items of their own' },
    ...advanceFlag,
  },
  parse([meeting = '', file, ...rest], flags) {
    if (!isMeetingId(meeting) || !file || rest.length > 0)
      throw new UsageError(
        'agenda takes MEETING (its id) and a file with the invitation, and perhaps -preview and -replace',
      )
    return {
      meeting: Number(meeting),
      file,
      replace: flags['replace'] === true,
      preview: flags['preview'] === true,
      levels: flags['levels'] === true,
      isKnown: advanceKnownIn(flags),
    }
  },
  run: (sql, asked) => run(sql, asked).catch(askFirst),
}
