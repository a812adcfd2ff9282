import type { MemberId } from './member.ts'

/** A line of the record as members read it; the fact and the frame have the same form. */
export type MessageData = {
  id: number
  time: string
  date: string
  from: number
  fromname: string
  color: string
  message: string
}

/** A line for the record; `sender` is null for system lines. */
export type LineDraft = { sender: MemberId | null; text: string }

/** The line from which pages take a teller's key. */
export const tellerKeyLine = (number: number, hash: string, name: string): LineDraft => ({
  sender: null,
  text: `Question ${number} is sealed with key ${hash} of ${name}`,
})

/**
 * Creates any other system line. Many begin with a name, which members choose themselves. A line that looked
 * like a teller's key would make all pages refuse the vote, and pages cannot tell the two apart, because both
 * end in arbitrary text.
 */
export const systemLine = (text: string): LineDraft => ({
  sender: null,
  text: /^Question \d+ is sealed with key /.test(text) ? `Member ${text}` : text,
})
