import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import { test } from 'node:test'
import { closeCodeOf, disconnects } from '../meeting/model/disconnects.ts'
import { explain as ofChat } from './client/chat/refusal.ts'
import { goneWords } from './client/live/words.ts'
import { explain as ofPresence } from './client/presence/refusal.ts'
import { explain as ofSketch } from './client/sketch/faults.ts'
import { explain as ofTopics } from './client/topics/refusal.ts'
import { refusalTexts } from '../db/failure.ts'

// Every text that the doors send to our pages must be known to the page, unless they come with a code. These tests catch
// texts that are new in the server's code. `#` stands for a value that the code inserts into a text.

const src = new URL('../', import.meta.url)

const sourcesOf = (folder: string): string[] =>
  readdirSync(new URL(folder, src), { encoding: 'utf8', recursive: true })
    .filter((name) => name.endsWith('.ts') && !name.endsWith('.test.ts'))
    .map((name) => readFileSync(new URL(`${folder}/${name}`, src), 'utf8'))

const literal = String.raw`'((?:[^'\\\n]|\\.)*)'|${'`'}([^${'`'}]*)${'`'}`

/** Finds the first arguments of calls to `callee`: the string literals, and the other expressions. */
function argumentsOf(source: string, callee: string): { texts: string[]; others: string[] } {
  const calls = source.matchAll(
    new RegExp(`(?<![\\w.#]|function )${callee}\\(\\s*(?:${literal}|([^)]+))`, 'g'),
  )
  const [texts, others]: [string[], string[]] = [[], []]
  for (const [, plain, template, other] of calls)
    if (other !== undefined) others.push(other.trim())
    else texts.push((plain ?? template ?? '').replaceAll(/\$\{[^}]*\}|\d+/g, '#'))
  return { texts, others }
}

/** The string literals of a source file that are sentences. */
const sentencesOf = (source: string): string[] =>
  Array.from(source.matchAll(new RegExp(literal, 'g')), ([, plain, template]) => plain ?? template ?? '')
    .filter((text) => /^[A-Z][a-z]+ [^<>]+$/.test(text))
    .map((text) => text.replaceAll(/\$\{[^}]*\}|\d+/g, '#'))

function textsOf(folder: string, callee: string, known: readonly RegExp[]): string[] {
  const found = sourcesOf(folder).map((source) => argumentsOf(source, callee))
  // Texts that are not literals at the call site must be traced by hand, once.
  for (const other of found.flatMap(({ others }) => others))
    assert.ok(
      known.some((one) => one.test(other)),
      `${folder}: ${callee}(${other}: which texts are these?`,
    )
  return found.flatMap(({ texts }) => texts)
}

type Explain = (said: string) => string

function assertKnown(texts: readonly string[], explain: Explain): void {
  assert.ok(texts.length > 5, 'the texts of the code are found')
  const unknown = texts.filter((text) => explain(text) === explain('?').replace('?', () => text))
  assert.deepEqual(unknown, [], 'what the page does not know')
  assert.match(explain('what is new'), /: what is new$/)
}

test('the meeting page knows every reason why a meeting refuses a join', () => {
  for (const text of Object.values(disconnects)) assert.ok(goneWords(closeCodeOf(text)), text)
  assert.equal(goneWords(4999), null)
})

test('the chat page knows every refusal of the chat door', () => {
  const refusals = textsOf('chat', 'reject', [
    /^parsed\.issues\[0\]\.message$/, // the sentences of the query, below
    /^explainRefusal\(error$/,
  ])
  const query = sentencesOf(readFileSync(new URL('chat/query.ts', src), 'utf8')).flatMap((text) =>
    text.startsWith('Invalid #') ? ['after', 'limit'].map((name) => text.replace('#', name)) : [text],
  )
  assertKnown([...refusals, ...query, ...Object.values(refusalTexts)], ofChat)
})

test('the sketch page knows every fault of the document door', () => {
  const faults = textsOf('document', 'fault', [/^text: string/, /^explainRefusal\(error/])
  const coded = sourcesOf('document').flatMap((source) =>
    Array.from(source.matchAll(/type: 'fault', code: \d, text: '([^']+)'/g), ([, text = '']) => text),
  )
  assert.equal(coded.length, 4)
  assertKnown([...faults, ...coded, ...Object.values(refusalTexts)], ofSketch)
})

test('the topics page knows every reason why a pattern is refused', () => {
  // The quoted part of these texts is a pattern.
  const sources = ['pattern.ts', 'grants.ts'].map((name) =>
    readFileSync(new URL(`topic/${name}`, src), 'utf8').replaceAll(/\$\{(?:quoted\(text\)|name)\}/g, '"a.b"'),
  )
  const refusals = sources
    .flatMap((source) => argumentsOf(source, 'reject').texts)
    .filter((text) => !text.startsWith('Invalid prefix'))
  assertKnown(refusals, ofTopics)
})

test('the presence page knows every reason why a request is refused', () => {
  const refusals = ['client.ts', 'requests.ts', 'protocol.ts', 'routes.ts'].flatMap((name) => {
    const source = readFileSync(new URL(`presence/${name}`, src), 'utf8')
    return [...argumentsOf(source, 'reject').texts, ...(name === 'protocol.ts' ? sentencesOf(source) : [])]
  })
  const commands = readFileSync(new URL('presence/commands.ts', src), 'utf8')
  const [, errors = ''] = /type LinkError = (.*)/.exec(commands) ?? []
  const whys = Array.from(errors.matchAll(/'(\w+)'/g), ([, why = '']) => why)
  assert.equal(whys.length, 4)
  assertKnown([...refusals, ...whys], ofPresence)
})
