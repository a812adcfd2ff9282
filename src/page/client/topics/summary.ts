import { digitsOf } from './exact-json.ts'

const maxLength = 300

/** The envelope of Fedora's messages. `msg` is the payload, and `timestamp` is in Unix seconds. */
type Envelope = { msg: unknown; timestamp?: unknown }

const isEnvelope = (body: unknown): body is Envelope =>
  typeof body === 'object' && body !== null && 'msg' in body && 'topic' in body

/** Summarizes a message as one line of `name: value` pairs. The truncated rest is never visited. */
export function summaryOf(body: unknown): string {
  let text = ''
  const isFull = (): boolean => text.length > maxLength
  const write = (value: unknown, isWhole: boolean): void => {
    if (typeof value === 'string')
      text += (digitsOf(value) ?? value).slice(0, maxLength + 1).replaceAll(/\s+/g, ' ')
    else if (typeof value !== 'object' || value === null) text += String(value)
    else {
      const isList = Array.isArray(value)
      if (!isWhole) text += isList ? '[' : '{'
      let isFirst = true
      // Object.entries would be slow: a body may have a hundred thousand keys.
      for (const name in value) {
        if (isFull()) return
        if (!isFirst) text += ', '
        if (!isList) text += `${name.slice(0, maxLength)}: `
        write((value as Record<string, unknown>)[name], false)
        isFirst = false
      }
      if (!isWhole) text += isList ? ']' : '}'
    }
  }
  write(isEnvelope(body) ? body.msg : body, true)
  return isFull() ? `${text.slice(0, maxLength).trimEnd()} …` : text
}

/** Returns a message's own timestamp in Unix milliseconds, if it has one. */
export function madeAt(body: unknown): number | null {
  const seconds = Number(digitsOf(isEnvelope(body) ? body.timestamp : null) ?? Number.NaN)
  return Math.abs(seconds) < 1e11 ? seconds * 1000 : null
}
