// Long lists in an answer are written as JSON by the thread that has read them, and the server passes that text on.

declare const fieldsType: unique symbol

/** The JSON of an object with these fields, of which there is at least one. */
export type WrittenFields<Fields> = string & Readonly<{ [fieldsType]?: Fields }>

const written = Symbol('written fields')

export const writeFields = <Fields extends object>(fields: Fields): WrittenFields<Fields> =>
  JSON.stringify(fields)

/** Spread this into an answer that has other fields too. Its client gets these fields, but the server cannot read them. */
export const passOnFields = <Fields>(json: WrittenFields<Fields>): Fields => ({ [written]: json }) as Fields

export function writeAnswer(answer: object): string {
  const json = JSON.stringify(answer)
  return written in answer ? `${json.slice(0, -1)},${(answer[written] as string).slice(1)}` : json
}
