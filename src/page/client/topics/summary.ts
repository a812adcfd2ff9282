const maxLength = 300

/** What Fedora's messages have around what they say: `msg` is that, `timestamp` when, in seconds since 1970. */
type Envelope = { msg: unknown; timestamp?: unknown }

const isEnvelope = (body: unknown): body is Envelope =>
  typeof body === 'object' && body !== null && 'msg' in body && 'topic' in body

/** A message in one line, `name: value` by `name: value`. What is cut away costs nothing. */
export function summaryOf(body: unknown): string {
  let text = ''
  const isFull = (): boolean => text.length > maxLength
  const write = (value: unknown, isWhole: boolean): void => {
    if (typeof value === 'string') text += value.slice(0, maxLength + 1).replaceAll(/\s+/g, ' ')
    else if (typeof value !== 'object' || value === null) text += String(value)
    else {
      const isList = Array.isArray(value)
      if (!isWhole) text += isList ? '[' : '{'
      let isFirst = true
      // Not Object.entries: a body may have a hundred thousand.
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

/** When a message was made, in milliseconds since 1970, as far as it says so. */
export function madeAt(body: unknown): number | null {
  const seconds = isEnvelope(body) ? body.timestamp : null
  return typeof seconds === 'number' && Math.abs(seconds) < 1e11 ? seconds * 1000 : null
}
