import type { Context } from 'hono'
import * as v from 'valibot'
import { deskUsers, participants } from '../../access/caller.ts'
import { documentHeaders } from '../../edge/html/document.ts'
import { markup } from '../../edge/html/markup.ts'
import { printPage, printPolicyFor, sheet, sheetStyle } from '../../edge/html/print-page.ts'
import { type Ballot, ballotPaper, ballotStyle } from '../documents/ballot-paper.ts'
import { readPreparedBallot } from '../store/prepared-ballot.ts'
import { readSecretBallot } from '../store/secret-ballot.ts'
import { formTextsIn } from '../voting/form-texts.ts'
import { maxNames } from '../voting/marks.ts'
import { allMethods } from '../voting/methods.ts'
import { readerHeaders } from './readers.ts'
import { keyRoute, languageOf } from './route.ts'

const style = sheetStyle + ballotStyle
/** A larger hall prints the page several times. */
const maxPapers = 200

/** Two papers stand side by side, so their number is even. */
function papersFor(count: string | undefined): number {
  const wanted = Math.min(Math.max(Number(count) || 1, 1), maxPapers)
  return 2 * Math.ceil(wanted / 2)
}

function printPapers(c: Context, ballot: Ballot, hint = ''): Response {
  const f = formTextsIn(languageOf(c))
  const paper = ballotPaper(ballot, f)
  const papers = Array.from({ length: papersFor(c.req.query('count')) }, () => paper)
  const page = printPage({
    language: f.language,
    title: f('ballot'),
    style,
    button: f('ballot.print'),
    advice: markup`<p>${f('ballot.cut')} ${hint}</p>`,
    sheets: [sheet('ballots several', papers)],
  })
  return c.body(page, 200, { ...readerHeaders, ...documentHeaders(printPolicyFor(style)) })
}

export const ballotPapersRoute = keyRoute({
  method: 'GET',
  path: 'ballot-papers/:poll{[0-9]{1,9}}',
  summary: 'Shows blank ballot papers of a secret vote, to be printed: `count` of them, up to 200.',
  allows: participants,
  unknown: 'There is no such secret vote',
  async handle({ c, sql, read, caller }): Promise<Response | null> {
    const ballot = await read(() => readSecretBallot(sql, caller.meeting, Number(c.req.param('poll'))))
    if (!ballot) return null
    const f = formTextsIn(languageOf(c))
    const { association, title, number, question, bloc } = ballot
    const heading = bloc.length > 0 ? `${question} (${f.list(bloc)})` : question
    const footer = `${title} · ${f('ballot.vote', { number })}`
    return printPapers(c, { association, questions: [{ ...ballot, heading }], footer })
  },
})

const wholeNumber = v.pipe(v.string(), v.regex(/^\d{1,9}$/), v.transform(Number))

/** Until an election is put, only the page knows the terms that it will propose. */
const PreparedFields = v.object({
  item: wholeNumber,
  method: v.optional(v.picklist(allMethods)),
  seats: v.optional(v.pipe(wholeNumber, v.minValue(1), v.maxValue(maxNames)), '1'),
  reopen: v.optional(v.literal('true')),
})

const leastBlanks = 2

export const preparedPapersRoute = keyRoute({
  method: 'GET',
  path: 'ballot-papers',
  summary:
    'Shows `count` ballot papers for an `item` that is not put yet. An election needs its `method`, `seats` and `reopen`.',
  allows: [...deskUsers, 'actingOrganiser', 'readingOrganiser'],
  unknown: 'There is no such item',
  async handle({ c, sql, read, caller }): Promise<Response | null> {
    const asked = v.safeParse(PreparedFields, c.req.query())
    if (!asked.success) return null
    const { item, method, seats, reopen } = asked.output
    const ballot = await read(() => readPreparedBallot(sql, caller.meeting, item))
    if (!ballot) return null
    const f = formTextsIn(languageOf(c))
    const { association, meeting: footer, question: heading, answers, roles, takesNames } = ballot
    const choices = method
      ? {
          answers: reopen ? [...answers, f('reopen')] : answers,
          election: { method, seats },
          blanks: takesNames ? Math.max(seats, leastBlanks) : 0,
        }
      : { answers: answers.length > 0 ? answers : [f('yes'), f('no'), f('abstain')], roles }
    return printPapers(c, { association, questions: [{ ...choices, heading }], footer }, f('ballot.again'))
  },
})
