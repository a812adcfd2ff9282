// The boxes in which a question is answered on paper, and the ballot paper of a secret vote.
import { type Markup, markup } from '../../edge/html/markup.ts'
import type { Election, Role } from '../assembly/data.ts'
import { answerLabel } from '../voting/answer-roles.ts'
import type { formTextsIn } from '../voting/form-texts.ts'
import { isRanked } from '../voting/ranks.ts'
import { reasonTexts } from '../voting/reason-texts.ts'

type FormTexts = ReturnType<typeof formTextsIn>

// A page without margins has no room for the browser's headers and footers, whose page number would mark a paper.
export const ballotStyle = `
.boxes { display: flex; flex-wrap: wrap; gap: 1mm 3mm; }
.names { display: grid; gap: 2mm; }
.boxes span { display: flex; align-items: center; gap: 1.2mm; }
.boxes i { flex: none; width: 4.5mm; height: 4.5mm; border: .3mm solid #000; }
.ranks .boxes i { width: 9mm; height: 6mm; }
@page ballots { margin: 0; }
.ballots { page: ballots; }
.ballot { padding: 15mm 12mm; font-size: 12pt; box-decoration-break: clone; }
.ballot header { padding-bottom: 2mm; border-bottom: .5mm solid #000; font-weight: 700; }
.ballot h2 { margin-top: .9em; font-size: 1.5em; line-height: 1.2; }
.ballot h3 { font-size: 1.08em; }
.ballot section { display: grid; gap: 1.5mm; padding-top: 1.4em; }
.ballot section + section { break-inside: avoid; }
.ballot section > .boxes { display: grid; gap: 2mm; }
.ballot .names > div { break-inside: avoid; }
.ballot .boxes { column-gap: 6mm; }
.ballot .boxes span { gap: 2.5mm; }
.ballot .boxes i { min-width: 6mm; height: 6mm; }
.ballot bdi:empty { display: block; width: 60mm; height: 7mm; border-bottom: .2mm solid #000; margin-bottom: 1mm; }
.ballot small { font-size: .92em; }
.ballot footer { padding-top: 1.6em; font-size: .8em; }
.ballots.several { display: grid; grid-template-columns: 1fr 1fr; }
.several .ballot { padding: 8mm 10mm; border: dashed #888; border-width: 0 0 .2mm; font-size: 9.5pt; break-inside: avoid; }
.several .ballot:nth-child(odd) { border-right-width: .2mm; }
@media print { .ballots.several { width: auto; } }
`

/** A motion without `answers` has the words for, against and abstain. */
export type PaperChoices = Readonly<{
  answers?: readonly string[] | undefined
  roles?: readonly Role[] | null | undefined
  election?: Election | null | undefined
  /** The number of lines on which voters can write those who are nominated later. */
  blanks?: number
}>

/** The three usual answers of a motion are stored in English. */
const usualAnswers = new Map<string, Role>([
  ['Yes', 'yes'],
  ['No', 'no'],
  ['Abstain', 'abstain'],
])

const boxes = (labels: readonly string[]): Markup =>
  markup`<div class="boxes">${labels.map((label) => markup`<span><i></i><bdi>${label}</bdi></span>`)}</div>`

function howToMark({ method, seats }: Election, f: FormTexts): string {
  return [
    ...(seats > 1 ? [f('seats', { n: seats })] : []),
    f('howTo', { method: method === 'limited' && seats === 1 ? 'single' : method, seats }),
    ...(isRanked(method) && method !== 'borda' ? [f('howTo.unranked')] : []),
  ].join(' ')
}

function answerOnPaper(answer: string, role: Role | undefined, f: FormTexts): string {
  const usual = usualAnswers.get(answer)
  return answerLabel(usual ? f(usual) : answer, role, reasonTexts(f.language))
}

/** `byRoles`: a motion has the words for, against and abstain, whatever its own answers are. */
export function choiceBoxes(choices: PaperChoices, f: FormTexts, byRoles = false): Markup {
  const usual = [f('for'), f('against'), f('abstain')]
  const { answers = usual, election, roles, blanks = 0 } = choices
  if (!election)
    return boxes(
      byRoles && roles
        ? roles.map((role) => usual[['yes', 'no'].indexOf(role)] ?? f('abstain'))
        : answers.map((answer, n) => answerOnPaper(answer, roles?.[n], f)),
    )
  const { method, withdrawn = [] } = election
  const names = [...answers, ...Array<string>(blanks).fill('')]
    .map((name, n) => (withdrawn.includes(n) ? f('withdrawn', { name }) : name))
    .map((name) => (method === 'each' ? markup`<div><bdi>${name}</bdi>${boxes(usual)}</div>` : boxes([name])))
  return markup`<div class="names ${isRanked(method) ? 'ranks' : ''}"><small>${howToMark(election, f)}</small>${names}</div>`
}

/** It is given nothing about a voter, nor the time of printing, so that all papers of a vote are alike. */
export type Ballot = Readonly<{
  association: string
  questions: readonly (PaperChoices & Readonly<{ heading: string }>)[]
  /** Says which vote the paper belongs to. */
  footer: string
}>

export function ballotPaper({ association, questions, footer }: Ballot, f: FormTexts): Markup {
  const sections = questions.map((question) => {
    const hint = question.election ? null : markup`<small>${f('howTo.answer')}</small>`
    return markup`<section><h3 dir="auto">${question.heading}</h3>${hint}${choiceBoxes(question, f)}</section>`
  })
  const head = association === '' ? null : markup`<header dir="auto">${association}</header>`
  return markup`<article class="ballot">${head}<h2>${f('ballot')}</h2>${sections}<footer dir="auto">${footer}</footer></article>\n`
}
