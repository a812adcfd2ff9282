// Reads a project's voters.yaml. It takes the parser's events and builds no values, so `no` and `0123` stay as written.
import type { Event } from 'js-yaml'
import { limits, ListError } from './remark.ts'
import type { Sheet } from './types.ts'
import type * as yamlParser from './yaml-parser.ts'

export type YamlParser = typeof yamlParser

const votersKey = 'eligible_voters'
const maxDepth = 20

export function isYaml(beginning: string): boolean {
  const start = beginning.replace(/#.*/g, '')
  if (new RegExp(`^ *["']?${votersKey}["']? *:`, 'm').test(start)) return true
  return /^\s*(?:---\s+)?[a-z_]+:\s/.test(start) && /^ *[a-z_]+:\s+- /m.test(start)
}

/** The parser holds all its events at once, so the marks that can begin a value are counted first. */
function checkValueCount(text: string): void {
  const marks = /[,:[{]|[-?.]\s/g
  for (let count = 0; marks.test(text); count++)
    if (count > 2 * limits.members) throw new ListError('tooMany', { most: limits.members })
}

function parse(text: string, { parseEvents, YAMLException }: YamlParser): Event[] {
  checkValueCount(text)
  try {
    return parseEvents(text, { maxDepth })
  } catch (error) {
    if (!(error instanceof YAMLException)) throw error
    throw new ListError('brokenYaml', { row: (error.mark?.line ?? 0) + 1 })
  }
}

type YamlNode = Readonly<{ event: Event; children: YamlNode[] }>

/** The top node of each document. */
function buildTrees(events: readonly Event[], { EVENT_ID }: YamlParser): YamlNode[] {
  const documents: YamlNode[] = []
  const open = [documents]
  for (const event of events) {
    if (event.type === EVENT_ID.POP) {
      open.pop()
      continue
    }
    const children: YamlNode[] = []
    open.at(-1)?.push({ event, children })
    if (event.type !== EVENT_ID.SCALAR && event.type !== EVENT_ID.ALIAS) open.push(children)
  }
  return documents.flatMap(({ children }) => children)
}

/** Another key counts only if it is alone. Beside others its list may be that of the election's officers. */
function findVoters(text: string, parser: YamlParser): YamlNode[] {
  const { EVENT_ID, getScalarValue } = parser
  const keysAndValues = buildTrees(parse(text, parser), parser).flatMap(({ children }) => children)
  const isVotersKey = (key: Event | undefined): boolean =>
    key?.type === EVENT_ID.SCALAR && (keysAndValues.length === 2 || getScalarValue(text, key) === votersKey)
  const [list, rival] = keysAndValues.filter(
    (_, at) => at % 2 === 1 && isVotersKey(keysAndValues[at - 1]?.event),
  )
  if (rival || list?.event.type !== EVENT_ID.SEQUENCE) throw new ListError('noVotersKey', { key: votersKey })
  return list.children
}

/** Where a node begins in the text, or -1 for an empty one. */
function offsetOf(event: Event): number {
  if ('valueStart' in event) return event.valueStart
  if ('start' in event) return event.start
  return 'anchorStart' in event ? event.anchorStart : -1
}

/**
 * Each account gets the row of its line, or the next free one.
 *
 * @throws ListError
 */
export function sheetOfYaml(text: string, parser: YamlParser): Sheet {
  const rows: string[][] = []
  const emptyRow: string[] = []
  let row = 1
  let scanned = 0
  for (const { event } of findVoters(text, parser)) {
    for (const offset = offsetOf(event); scanned < offset; scanned++) if (text[scanned] === '\n') row++
    // An entry that is indented too far continues the one above it, and both voters would be lost.
    if (event.type !== parser.EVENT_ID.SCALAR || text.slice(event.valueStart, event.valueEnd).includes('\n'))
      throw new ListError('notOneAccount', { row })
    while (rows.length < row - 1) rows.push(emptyRow)
    rows.push([parser.getScalarValue(text, event)])
  }
  return { name: '', rows, delimiter: '\t', accountList: { start: 0, asides: new Map(), isGuess: false } }
}
