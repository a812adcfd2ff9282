// Parses the JSON of a file, and says where it is wrong. It has no I/O, and runs in browsers too.
import { findNodeAtLocation, type JSONPath, parseTree, printParseErrorCode, visit } from 'jsonc-parser'
import { countsFor, JsonExcess, parseJson } from '../text/json.ts'
import { decodeText, FileError, lineAt, type TextOptions } from './text-file.ts'

/** The deepest nesting of lists and objects in any file. */
export const maxDepth = 32

/** `text` is for `lineOf`. */
export type JsonFile = Readonly<{ json: unknown; text: string }>

/**
 * Decodes a file and parses it as JSON. Size and nesting are checked first.
 *
 * @throws FileError
 */
export function decodeJson(bytes: Uint8Array, limits: TextOptions): JsonFile {
  const text = decodeText(bytes, limits)
  try {
    return { json: parseJson(text, { depth: maxDepth, ...countsFor(limits.maxBytes) }), text }
  } catch (error) {
    if (error instanceof JsonExcess) {
      if (error.bound !== 'depth') throw new FileError('large', error.message)
      const line = lineAt(text, error.offset)
      throw new FileError('deep', `${error.message} in line ${line}`, line)
    }
    if (text.trim() === '') throw new FileError('json', 'is not JSON: it is empty')
    // The runtime's message differs between releases, and quotes the text, which may be secret.
    visit(
      text,
      { onError: (code, offset) => refuse(text, printParseErrorCode(code), offset) },
      { disallowComments: true },
    )
    throw new FileError('json', 'is not JSON')
  }
}

const faults: Readonly<Record<string, string>> = {
  InvalidSymbol:
    'has something that is no value: text stands in straight double quotes ("), and spaces are ordinary ones',
  PropertyNameExpected: 'lacks a name in double quotes, or a comma follows the last field',
  ValueExpected: 'lacks a value, or a comma follows the last one',
  ColonExpected: 'lacks a colon',
  CommaExpected: 'has a value that no comma parts from the one before',
  CloseBraceExpected: 'lacks a }',
  CloseBracketExpected: 'lacks a ]',
  EndOfFileExpected: 'goes on after the end',
  InvalidCommentToken: 'has a comment: leave it out',
  UnexpectedEndOfString: 'has a quote that is not closed',
  InvalidEscapeCharacter: 'has a single backslash: write two',
  InvalidUnicode: 'has a single backslash: write two',
  InvalidCharacter: 'has a tab or the like within quotes: write \\t',
}

function refuse(text: string, code: string, offset: number): never {
  const line = lineAt(text.trimEnd(), offset)
  throw new FileError('json', `is not JSON: line ${line} ${faults[code] ?? 'has a malformed number'}`, line)
}

/** The line of the field at `path` in valid JSON; for a missing field, that of the object that lacks it. */
export function lineOf(text: string, path: JSONPath): number {
  const root = parseTree(text)
  const field = root && findNodeAtLocation(root, path)
  return field ? lineAt(text, field.offset) : lineOf(text, path.slice(0, -1))
}
