import type { Sql, TransactionSql } from 'postgres'
import { printable } from '../../edge/text/printable.ts'
import { FileError } from '../../edge/files/text-file.ts'
import type { Outcome } from '../../hub/door.ts'
import { askFirst, withAdvanceWarning, guardAllAdvance } from '../../meeting/api.ts'
import { commandLine } from '../../secretariat/activity/record.ts'
import { performAct } from '../activity/tell.ts'
import { onOwnDatabase, sayRefusal } from '../own-command.ts'
import { readSettings } from '../settings.ts'
import { touchedLines } from '../members/touched.ts'
import { todayIn } from '../list/dates.ts'
import { ListError } from '../list/remark.ts'
import { type Listed, roles } from '../list/types.ts'
import { planLines, remarkLine, twinLines } from '../members/report.ts'
import { importList, type PlannedImport, planOf, readMembers } from '../members/store.ts'
import { mailingNewLinks } from '../mail/queue.ts'
import { gapLines, readSite, requireFewGone } from '../members/site.ts'
import type { ImportRequest, RightsChange } from '../members/data.ts'
import { tooManyGone } from '../members/rights.ts'
import {
  clearImportNotices,
  leaveImportNotice,
  noteDoubtfulChanges,
  noteUndoneCorrections,
  setImportNotice,
} from '../members/import-notices.ts'
import { Refusal } from '../refusal.ts'
import { type Asked, flags, parse } from './flags.ts'
import { type Read, readFile } from './read-file.ts'

/** A row that is named counts before "all". */
function answersOf({ same, different }: Asked, members: readonly Listed[]): Record<string, boolean> {
  const answerTo = (row: string): boolean | null =>
    same.includes(row) ? true : different.includes(row) ? false : null
  return Object.fromEntries(
    members.flatMap(({ row }) => {
      const answer = answerTo(String(row)) ?? answerTo('all')
      return answer === null ? [] : [[row, answer]]
    }),
  )
}

const failureKind = ({ site }: Asked): 'siteFailed' | 'importFailed' => (site ? 'siteFailed' : 'importFailed')

/** A site has a limit of its own, which lets those go whose last day has passed. */
const excessOf = ({ site, maxGone }: Asked, rights: RightsChange): string | null =>
  site && maxGone === null ? null : tooManyGone(rights, maxGone, '-max-gone')

type Imported = PlannedImport &
  Readonly<{ isMade: boolean; undone: number[]; effect: Parameters<typeof withAdvanceWarning>[1] }>

async function storeList(
  tx: TransactionSql,
  asked: Asked,
  request: ImportRequest,
  today: string,
): Promise<Imported> {
  const { site } = asked
  const actor = site ? ({ type: 'siteImport', name: '' } as const) : commandLine
  const { result, effect } = await performAct(tx, { actor, act: 'imported' }, () =>
    guardAllAdvance(tx, asked.isAdvanceKnown, () =>
      site || asked.usesRemembered
        ? mailingNewLinks(tx, () => importList(tx, request))
        : importList(tx, request),
    ),
  )
  if (site && !asked.isGoneKnown) requireFewGone(result.plan, today)
  const excess = excessOf(asked, result.rights)
  if (excess)
    throw new Refusal(
      409,
      'tooManyGone',
      `nothing is imported: ${excess}; -dry-run names them, and -max-gone ${result.rights.dropped} lets them go`,
    )
  if (result.isMade) {
    await clearImportNotices(tx, failureKind(asked))
    await noteDoubtfulChanges(tx, result.plan)
  }
  return { ...result, effect, undone: await noteUndoneCorrections(tx) }
}

/** Imports, and tells the organisers if that fails. */
async function run(sql: Sql, asked: Asked): Promise<Outcome> {
  const tell = async (reason: string): Promise<void> => {
    if (!asked.isDryRun) await leaveImportNotice(sql, failureKind(asked), reason)
  }
  try {
    const { isMade, ...outcome }: ImportOutcome = await tryImport(sql, asked).catch(sayRefusal)
    // The lines before the last name members.
    if (!isMade) await tell(outcome.text.slice(outcome.text.lastIndexOf('\n') + 1))
    return outcome
  } catch (error) {
    // If the database is away, the first error is the one to report.
    await Promise.allSettled([tell('nothing is imported: the output of the command has the error')])
    throw error
  }
}

type ImportOutcome = Outcome & Readonly<{ isMade?: boolean }>

async function tryImport(sql: Sql, asked: Asked): Promise<ImportOutcome> {
  const { site } = asked
  const file = site ? 'the site' : printable(asked.file)
  try {
    const today = todayIn((await readSettings(sql)).zone)
    const {
      members,
      leftOut,
      lines,
      undecided,
      inDoubt,
      guessed = [],
      isPassedOver,
    }: Read = site
      ? { members: await readSite(site, today), lines: [], undecided: [], inDoubt: [] }
      : await readFile(sql, asked, today)
    if (undecided.length > 0) {
      const reason = `say how to read ${undecided.join('; ')}. Or import the list once on the page, and give -remembered`
      if (!asked.isDryRun) return { text: [...lines, `nothing is imported: ${reason}`].join('\n'), ok: false }
      lines.push(`note: The import would be refused: ${reason}.`)
    }
    const request = {
      members,
      leftOut,
      answers: answersOf(asked, members),
      keepsOthers: asked.keepsOthers,
      hasStableIds: site !== null,
    }
    const { plan, isMade, touched, effect, rights, undone }: Imported = asked.isDryRun
      ? { ...(await planOf(sql, request)), isMade: false, effect: null, undone: [] }
      : await sql.begin((tx) => storeList(tx, asked, request, today))
    if (isMade && !site) {
      const isMailed = asked.usesRemembered || isPassedOver
      if (isMailed) await setImportNotice(sql, 'importAsks', inDoubt)
      await setImportNotice(
        sql,
        'importGuessed',
        guessed.filter((one) => !isMailed || !inDoubt.includes(one)),
      )
    }
    const excess = excessOf(asked, rights)
    if (excess) lines.push(`note: The import would be refused: ${excess}.`)
    for (const line of twinLines(plan)) lines.push(`note: ${line}.`)
    for (const { before } of [...plan.changed, ...plan.gone])
      if (undone.includes(before.id))
        lines.push(`note: An organiser's correction of ${printable(before.name)} is undone.`)
    const gaps = site && isMade ? gapLines(await readMembers(sql)) : []
    const end = isMade
      ? 'the list is imported'
      : asked.isDryRun
        ? 'this is a dry run: nothing is changed'
        : 'nothing is imported: say who the doubtful are, with -same ROWS and -different ROWS (numbers with commas, or all)'
    const outcome = {
      text: [...lines, ...touchedLines(touched), ...planLines(plan), end, ...gaps].join('\n'),
      ok: (isMade && gaps.length === 0) || asked.isDryRun,
    }
    return { ...withAdvanceWarning(outcome, effect), isMade }
  } catch (error) {
    if (error instanceof FileError)
      return { text: `nothing is imported: ${file} ${error.message}`, ok: false }
    if (error instanceof ListError)
      return { text: `nothing is imported from ${file}: ${remarkLine(error.remark)}`, ok: false }
    return askFirst(error)
  }
}

export const importCommand = onOwnDatabase<Asked>({
  name: 'import',
  args: 'FILE',
  help: 'import a list of members (-dry-run)',
  manual: `Reads a list of members from an xlsx or CSV file, a voters.yaml or a bulleted list of accounts, or from standard input if FILE is -, and prints the columns that it used and who is new, changed, gone or doubtful. Those who are gone are no longer invited, unless -add is given. The import is whole or not at all; with -dry-run nothing is changed. While a row is doubtful nothing is imported: -same ROWS and -different ROWS say whether those rows are the members whom they resemble. Nor is anything imported while a status or a group is unknown, dates or weights can be read in two ways, or an unused column very likely decides votes: the command asks, and names the flags that answer. Other unused columns of dates, shares or few values are left out with a question, which -columns answers. One person in several rows is one member, but members who are stored already are never joined. With -remembered the columns and values are read as an organiser last chose on the page. Nothing is imported if more than a tenth of the members, and more than one, would lose their vote or be gone; -max-gone 20 or -max-gone 50% sets another limit. Organisers see on their first page if an import fails, or undoes a correction of theirs. A file that is not UTF-8 and has no byte order mark needs -encoding NAME, such as windows-1252. Nothing is imported if names are garbled, as when UTF-8 is read as windows-1252. What it has guessed can be corrected: -sheet NAME; -header ROW or -header none; -columns with a word for each column (skip, ${roles.join(', ')}); -dates dmy, mdy or ymd; -decimal comma or point; -votes and -no-vote with the statuses or groups that give a vote or none, and -left with those of people who have left, where the word empty stands for an empty cell, and a backslash goes before a value's own comma; -member ROWS and -no-member ROWS for rows that are members or not, and -no-member hidden for all that a workbook hides. With -site DBURL in place of FILE it reads the paid-up members of a pgeu-system database, whose user ids are their numbers and rows; an id that was imported before is the same member. It then has no -max-gone unless you give one, but imports nothing if there are none, or if more than a tenth are gone before their last day, unless -goneknown is given; and it exits with 1 after the import while a voter lacks an address or a day of joining.`,
  flags,
  parse,
  run,
})
