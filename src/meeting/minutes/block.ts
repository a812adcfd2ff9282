/** A document block, from which both the page and the plain text are rendered. */
export type Block =
  | { type: 'facts'; rows: (readonly [string, string])[] }
  /** What is wrong with the minutes. */
  | { type: 'warning'; texts: string[] }
  | { type: 'section'; title: string }
  /** An agenda item, or a question, which may belong to an item. `title` is user-supplied text. */
  | { type: 'item' | 'question'; number: string; title: string }
  /** `isResult` marks a question's outcome. */
  | { type: 'lines'; texts: string[]; isResult?: true }
  /** `isWide` marks columns of numbers, which must not be broken to fit a narrow screen. */
  | { type: 'table'; head: string[]; rows: string[][]; isWide?: true }
  /** A file beside the minutes, and the command that reads it. */
  | { type: 'download'; path: string; label: string; command: string }
  | { type: 'signatures'; roles: string[] }
