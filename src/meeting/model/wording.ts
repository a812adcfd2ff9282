// The English of a line or a refusal is a template. `{name}` stands for a text, `{name:form}` for another kind of
// value. Pages use this file too.

/** An entry of a list: a name, a holder with their principal, or a holder with a number of votes. */
export type Listed = string | { name: string; for: string } | { name: string; votes: number }

type Forms = {
  n: number
  /** Written with one decimal. */
  percent: number
  /** Shares, or heads beside them: digits with a point, as a text. */
  decimal: string
  /** Written with its noun: "1 vote". */
  votes: number
  /** The number of an agenda item, such as 6.1. */
  label: string
  /** A key's hash, or a digest. */
  hex: string
  list: readonly Listed[]
}

export type Form = keyof Forms | 'text' | 'phrase'
export type Values = Readonly<Record<string, Forms[keyof Forms]>>

/** For each name of a value with the form `phrase`, the English of what it can be. */
export type Phrases = Readonly<Record<string, Readonly<Record<string, string>>>>

type Places<Template> = Template extends `${string}{${infer Place}}${infer Rest}`
  ? Place | Places<Rest>
  : never

/** The values that a template needs. */
export type ValuesOf<Template, Known extends Phrases = Phrases> = {
  readonly [
    Place in Places<Template> as Place extends `${infer Name}:${string}` ? Name : Place
  ]: Place extends `${infer Name}:phrase`
    ? keyof Known[Name] & string
    : Place extends `${string}:${infer Written extends keyof Forms}`
      ? Forms[Written]
      : string
}

/** A place in a template, and the words that follow it. */
export type Place = Readonly<{ name: string; form: Form; after: string }>
export type Template = Readonly<{ begin: string; places: readonly Place[] }>

const parsed = new Map<string, Template>()

export function templateOf(english: string): Template {
  const known = parsed.get(english)
  if (known) return known
  const [begin = '', ...rest] = english.split('{')
  const places = rest.map((piece): Place => {
    const [name = '', form = 'text'] = piece.slice(0, piece.indexOf('}')).split(':')
    return { name, form: form as Form, after: piece.slice(piece.indexOf('}') + 1) }
  })
  parsed.set(english, { begin, places })
  return { begin, places }
}

export const listedText = (one: Listed): string =>
  typeof one === 'string' ? one : 'for' in one ? `${one.name} (for ${one.for})` : `${one.name} ${one.votes}`

function written({ name, form }: Place, value: unknown, phrases: Phrases): string {
  if (form === 'list') return (value as Listed[]).map(listedText).join(', ')
  if (form === 'percent') return (value as number).toFixed(1)
  if (form === 'votes') return value === 1 ? '1 vote' : `${value as number} votes`
  return form === 'phrase' ? (phrases[name]?.[value as string] ?? '') : String(value)
}

export function fill(english: string, values: Values, phrases: Phrases = {}): string {
  const { begin, places } = templateOf(english)
  return places.reduce(
    (text, place) => text + written(place, values[place.name], phrases) + place.after,
    begin,
  )
}

const isText = (value: unknown): value is string => typeof value === 'string'

function isListed(one: unknown): boolean {
  if (typeof one !== 'object' || one === null) return isText(one)
  return (
    'name' in one &&
    isText(one.name) &&
    ('for' in one ? isText(one.for) : 'votes' in one && typeof one.votes === 'number')
  )
}

function isOfForm({ name, form }: Place, value: unknown, phrases: Phrases): boolean {
  if (form === 'list') return Array.isArray(value) && value.every(isListed)
  if (form === 'n' || form === 'votes') return typeof value === 'number'
  if (form === 'decimal') return isText(value) && /^\d+(\.\d+)?$/.test(value)
  if (form === 'percent') return typeof value === 'number' && Number(value.toFixed(1)) === value
  return isText(value) && (form !== 'phrase' || Object.hasOwn(phrases[name] ?? {}, value))
}

/** Whether these are the template's values, each of its form, and no others. */
export function fits(english: string, values: unknown, phrases: Phrases = {}): values is Values {
  if (typeof values !== 'object' || values === null) return false
  const { places } = templateOf(english)
  return (
    Object.keys(values).length === places.length &&
    places.every((place) => isOfForm(place, (values as Values)[place.name], phrases))
  )
}
