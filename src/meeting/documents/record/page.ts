import type { Brand } from '../../../edge/branding/brand.ts'
import { brandingStyle, documentHeader, noticeHeader } from '../../../edge/branding/branding.ts'
import { inlinePolicy } from '../../../edge/html/document.ts'
import { beginning, ending, saying } from '../../../edge/html/html.ts'
import { Markup, markup } from '../../../edge/html/markup.ts'
import { printScript } from '../../../edge/html/print-script.ts'
import { annulmentLine, censusLine, percent } from '../../voting/lines.ts'
import { resultLines } from '../../voting/result-lines.ts'
import type { Said } from '../../model/line-codes.ts'
import { baseName } from './file-name.ts'
import { clockOf, dayOf, type Formats, formatsOf, minuteOf, timeOf } from './formats.ts'
import { isUncounted } from '../../voting/declaration.ts'
import { lineWords } from './line-words.ts'
import type {
  MeetingRecord,
  Moment,
  RecordAttendee,
  RecordHead,
  RecordLine,
  RecordPoll,
} from '../../store/record.ts'
import { style } from './style.ts'
import { lineWordsIn, type Words } from './words.ts'
import { localIn } from '../../minutes/zone.ts'
import { answerLabel } from '../../voting/answer-roles.ts'
import { reasonTexts } from '../../voting/reason-texts.ts'
import { finalCensus } from '../../voting/verdict.ts'

export const styleFor = (brand: Brand | null): string => style + brandingStyle(brand)

/** The page's Content-Security-Policy: only its inline style and the print script. */
export const recordPolicy = (brand: Brand | null): string => inlinePolicy(styleFor(brand), printScript)

export type RecordReader = Readonly<{ mayAttend: boolean; isKeyShown: boolean }>

/** Streams a record as an HTML document, with the association's `brand` if there is one. */
export async function* recordPage(
  record: MeetingRecord,
  words: Words,
  brand: Brand | null,
  { mayAttend, isKeyShown }: RecordReader,
): AsyncGenerator<string> {
  const { head } = record
  const formats = formatsOf(words)
  // Browsers name a printed PDF after the title.
  yield beginning(words.language, `${baseName(head)} – ${words('record')}`, styleFor(brand))
  yield headerWithTools(brand, '', words('record'), tools(head, words, mayAttend))
  if (head.opened !== null) yield `${keyWarning(words, isKeyShown)}<script>${printScript}</script>\n`
  yield '<main>\n'
  yield facts(head, words, formats).text
  if (head.opened === null) {
    yield markup`<p class="none">${head.state === 'pending' ? words('notOpened') : words('neverOpened')}</p>\n`
      .text
  } else {
    yield* attendeeSection(record, words)
    yield* pollSection(record, words, formats)
    yield* lineSection(record, words, formats)
  }
  yield '</main>\n'
  yield ending
}

/** A notice page, shown instead of a record. */
export function notice(
  { language }: Words,
  [title, text]: readonly [string, string],
  brand: Brand | null,
): string {
  const body = markup`${noticeHeader(brand)}<main class="notice">\n${saying(title, text)}</main>\n`
  return beginning(language, title, styleFor(brand)) + body.text + ending
}

/** `kind` says what the document is. Its heading is the meeting's name. */
export const headerWithTools = (
  brand: Brand | null,
  association: string,
  kind: string,
  controls: Markup,
): string =>
  documentHeader(brand, {
    association,
    title: markup`<p>${kind}</p>`,
    beside: markup`<div class="tools">${controls}</div>`,
  }).text

/** For a browser without cookies. It stands below the print button, where people look for a way to pass a document on. */
export const keyWarning = (words: Words, isKeyShown: boolean): string =>
  isKeyShown ? markup`<aside class="key-warning">${words('keepAddress')}</aside>\n`.text : ''

/** The link back to the meeting and, once there is something to print, a print button. */
export const tools = ({ opened }: RecordHead, words: Words, mayAttend: boolean): Markup =>
  markup`${mayAttend ? markup`<a href="./">${words('back')}</a>` : null}${opened === null ? null : markup`<button type="button" id="print" hidden>${words('print')}</button>`}`

function facts(head: RecordHead, words: Words, formats: Formats): Markup {
  const { name, scheduled, opened, finished, final, asOf, timezone, lines, speakers } = head
  const fact = (
    term: string,
    value: Markup | string,
  ): Markup => markup`<div><dt>${term}</dt><dd>${value}</dd></div>
`
  const at = (moment: Moment): Markup => markup`<time datetime="${moment}">${formats.moment(moment)}</time>`
  const contents = markup`${words('lines', { n: lines })}<br>${words('speakers', { n: speakers })}`
  return markup`<h1 lang="" dir="auto">${name}</h1>
${opened === null || final ? null : markup`<p class="provisional">${words('notFinal', { asOf: formats.moment(asOf) })}</p>\n`}<dl>
${opened === null ? null : fact(words('opened'), at(opened))}${finished === null ? null : fact(words('finished'), at(finished))}${
    head.present === 0 ? null : fact(words('presentTitle'), presence(head, words))
  }${opened === null ? null : fact(words('contents'), contents)}${fact(words('scheduled'), at(scheduled))}${fact(words('timezone'), timezone)}</dl>
${opened === null ? null : downloads(words)}`
}

function presence({ present, byProxy }: RecordHead, words: Words): Markup {
  const members = words('members', { n: present })
  return markup`${members}${byProxy === 0 ? null : markup`<br>${words('byProxy', { n: byProxy })}`}`
}

const downloads = (words: Words): Markup => markup`<nav aria-label="${words('downloads')}"><ul>
<li><a href="record.csv" download>${words('linesTable')}</a></li>
<li><a href="record.polls.csv" download>${words('pollsTable')}</a></li>
<li><a href="record.json" download>${words('data')}</a></li>
</ul></nav>
`

/** A list with more names than this gets its own scroll area. */
const longList = 60

async function* attendeeSection(record: MeetingRecord, words: Words): AsyncGenerator<string> {
  const { present } = record.head
  if (present === 0) return
  const scrolls = new Markup(
    present > longList ? ' class="long" role="group" tabindex="0" aria-labelledby="present"' : '',
  )
  yield markup`<section aria-labelledby="present">\n<h2 id="present">${words('presentTitle')}</h2>\n<div${scrolls}><ul class="people">\n`
    .text
  for await (const attendees of record.attendees())
    yield attendees.map((attendee) => attendeeItem(attendee, words).text).join('')
  yield '</ul></div>\n</section>\n'
}

/** A message with a name in it, which keeps its markup. */
function naming(words: Words, key: 'proxy' | 'startedBy', name: Markup): Markup {
  const [before = '', after = ''] = words(key, { name: '\0' }).split('\0')
  return markup`${before}${name}${after}`
}

const attendeeItem = ({ name, proxy }: RecordAttendee, words: Words): Markup =>
  markup`<li>${name === null ? words('someone') : markup`<bdi lang="">${name}</bdi>`}${
    proxy === null
      ? null
      : markup` <span class="proxy">${naming(words, 'proxy', markup`<bdi lang="">${proxy}</bdi>`)}</span>`
  }</li>\n`

async function* pollSection(record: MeetingRecord, words: Words, formats: Formats): AsyncGenerator<string> {
  let number = 0
  for await (const polls of record.polls()) {
    if (number === 0)
      yield markup`<section aria-labelledby="polls">\n<h2 id="polls">${words('pollsTitle')}</h2>\n`.text
    for (const poll of polls) yield pollFigure(poll, ++number, words, formats).text
  }
  if (number > 0) yield '</section>\n'
}

function pollFigure(poll: RecordPoll, number: number, words: Words, formats: Formats): Markup {
  const present = poll.decision?.outcome?.electors ?? poll.present
  const { question, voters, by, opened, ended, ending } = poll
  const hasNoCount = isUncounted(poll.decision?.outcome)
  const tally = hasNoCount ? null : poll.tally
  // A count in the hall ends a vote although some there have cast none.
  const isEndingSaid = !hasNoCount && (ending !== 'voted' || voters >= (present ?? 0))
  // Show seconds if start and end are in the same minute.
  const [clock, moment] =
    ended !== null && minuteOf(ended) === minuteOf(opened)
      ? [clockOf, formats.exactMoment]
      : [timeOf, formats.moment]
  const from = moment(opened)
  const until = ended !== null && dayOf(ended) === dayOf(opened) ? clock(ended) : ended && moment(ended)
  return markup`<figure>
<figcaption><p class="number">${words('poll', { number: formats.number(poll.decision?.number ?? number) })}</p><h3 lang="" dir="auto">${question}</h3></figcaption>
${hasNoCount ? null : tally === null ? answerList(poll, words) : resultTable(poll, tally, words, formats)}<p class="${ending === 'aborted' ? 'aborted' : 'how'}">${isEndingSaid ? words(`endings.${ending ?? (tally === null ? 'hidden' : 'underWay')}`) : null}${
    tally === null
      ? null
      : ` ${present === null ? words('voters', { n: voters }) : words('votersOf', { n: voters, present })}`
  }</p>
${decisionOf(poll, words)}<p class="when">${until === null ? words('from', { opened: from }) : words('fromTo', { opened: from, ended: until })} ${naming(words, 'startedBy', markup`<bdi>${by.name ?? words('someone')}</bdi>`)}</p>
</figure>
`
}

/** The outcome of an assembly's question, worded as in the record's lines. */
function decisionOf({ decision, answers, annulled }: RecordPoll, words: Words): Markup | null {
  if (!decision?.outcome) return null
  const lines = [
    censusLine(finalCensus(decision.census, decision.outcome)),
    ...resultLines(decision, answers, decision.outcome),
  ]
  if (annulled) lines.push(annulmentLine(decision.number, annulled))
  return markup`<div class="decision">${lines.map((line) => systemLine(line, words))}</div>\n`
}

const answerList = (poll: RecordPoll, words: Words): Markup => markup`<ul class="answers" lang="">
${poll.answers.map((_, index) => markup`<li dir="auto">${answerIn(poll, index, words)}</li>\n`)}</ul>
`

/** The three usual answers are in the reader's language, as in the lines. */
function answerIn(
  { answers, decision }: Pick<RecordPoll, 'answers' | 'decision'>,
  index: number,
  { language }: Words,
): string {
  const t = lineWordsIn(language)
  const answer = answers[index] ?? ''
  const word = !decision?.election && t.has(`answer.${answer}`) ? t(`answer.${answer}`) : answer
  return answerLabel(word, decision?.roles?.[index], reasonTexts(language))
}

/** The bars are decorative: the cells hold the same information. */
function resultTable(
  { answers, ended, decision, voters }: RecordPoll,
  shown: readonly (number | null)[],
  words: Words,
  formats: Formats,
): Markup {
  const tally = shown.map((votes) => votes ?? 0)
  // An election ballot may mark several names.
  const all = decision?.election
    ? (decision.outcome?.of ?? voters)
    : tally.reduce((sum, votes) => sum + votes, 0)
  const maxVotes = Math.max(...tally)
  // Under an assembly's rules a plurality may not be enough, so no answer is highlighted.
  const leads = (votes: number): boolean => !decision && votes > 0 && votes === maxVotes
  const leading = ended === null ? null : tally.filter(leads).length > 1 ? words('tied') : words('most')
  const rows = answers.map((_, index) => {
    const votes = tally[index] ?? 0
    // A decision's own sentence stands below the table, and does not round up.
    const share = all === 0 ? 0 : decision ? percent(votes, all) / 100 : votes / all
    const mark = leads(votes) ? new Markup(' class="most"') : null
    const said = leads(votes) && leading !== null ? markup` <span class="leading">${leading}</span>` : null
    const [sum, part] = shown[index] === null ? ['–', '–'] : [formats.number(votes), formats.percent(share)]
    return markup`<tr${mark}><th scope="row"><span lang="" dir="auto">${answerIn({ answers, ...(decision && { decision }) }, index, words)}</span>${said}${bar(share)}</th><td>${sum}</td><td>${part}</td></tr>
`
  })
  return markup`<table>
<thead><tr><th scope="col">${words('answer')}</th><th scope="col">${words('votes')}</th><th scope="col">${words('share')}</th></tr></thead>
<tbody>
${rows}</tbody>
</table>
`
}

/** The width is an SVG attribute, because the Content-Security-Policy forbids style attributes. */
const bar = (share: number): Markup =>
  markup`<svg viewBox="0 0 1000 1" preserveAspectRatio="none" aria-hidden="true"><rect class="track" width="1000" height="1"/><rect class="bar-of" width="${Math.round(share * 1000)}" height="1"/></svg>`

async function* lineSection(record: MeetingRecord, words: Words, formats: Formats): AsyncGenerator<string> {
  let day = ''
  const zone = localIn(record.head.timezone) ? record.head.timezone : 'UTC'
  yield markup`<section aria-labelledby="proceedings">\n<h2 id="proceedings">${words('proceedings')}</h2>\n`
    .text
  for await (const lines of record.lines()) {
    const pieces: string[] = []
    for (const line of lines) {
      if (dayOf(line.time) !== day) {
        if (day !== '') pieces.push('</ol>\n')
        day = dayOf(line.time)
        pieces.push(
          markup`<h3><time datetime="${day}">${formats.day(line.time)}</time></h3>\n<ol lang="">\n`.text,
        )
      }
      pieces.push(lineItem(line, words, zone).text)
    }
    yield pieces.join('')
  }
  if (day !== '') yield '</ol>\n'
  yield '</section>\n'
}

function lineItem(line: RecordLine, words: Words, zone: string): Markup {
  const { id, time, member, text } = line
  const at = markup`<time datetime="${time}">${timeOf(time)}</time>`
  return member
    ? markup`<li id="line-${id}">${at}<p><b><bdi>${member.name}</bdi></b> <span dir="auto">${text}</span></p></li>\n`
    : markup`<li id="line-${id}" class="system">${at}${systemLine(line, words, zone)}</li>\n`
}

/** Renders a system line in the reader's language. The stored record is in English. */
function systemLine(
  line: Pick<RecordLine, 'text' | 'code' | 'values'>,
  { language }: Words,
  zone?: string,
): Markup {
  if (!line.code) return markup`<p dir="ltr" lang="en">${line.text}</p>`
  const pieces = lineWords(lineWordsIn(language), line as Said, zone)
  const shown = pieces.map((piece, index) => (index % 2 === 0 ? piece : markup`<bdi lang="">${piece}</bdi>`))
  return markup`<p dir="ltr" lang="${language}">${shown}</p>`
}
