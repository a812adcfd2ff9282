import { participants } from '../../access/caller.ts'
import { documentHeaders } from '../../edge/html/document.ts'
import { markup } from '../../edge/html/markup.ts'
import { printPage, printPolicyFor, sheet, sheetStyle } from '../../edge/html/print-page.ts'
import { ballotPaper, ballotStyle } from '../documents/ballot-paper.ts'
import { readSecretBallot } from '../store/secret-ballot.ts'
import { formTextsIn } from '../voting/form-texts.ts'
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
    const paper = ballotPaper({ association, questions: [{ ...ballot, heading }], footer }, f)
    const papers = Array.from({ length: papersFor(c.req.query('count')) }, () => paper)
    const page = printPage({
      language: f.language,
      title: f('ballot'),
      style,
      button: f('ballot.print'),
      advice: markup`<p>${f('ballot.cut')}</p>`,
      sheets: [sheet('ballots several', papers)],
    })
    return c.body(page, 200, { ...readerHeaders, ...documentHeaders(printPolicyFor(style)) })
  },
})
