import { Fraction, MajorityFields } from '../src/meeting/assembly/rules.ts'

/** The parts of valibot's schemas and actions that the reference prints. */
type Schema = Readonly<{
  type: string
  expects?: string | null
  pipe?: readonly Schema[]
  wrapped?: Schema
  entries?: Record<string, Schema>
  item?: Schema
  items?: readonly Schema[]
  value?: Schema
  options?: unknown
  getter?: (input: unknown) => Schema
  default?: unknown
  fallback?: unknown
  requirement?: unknown
  message?: unknown
}>

/** Many fields have these types, so each is printed once and linked. */
const sharedTypes = new Map<Schema, string>([
  [Fraction, 'fraction'],
  [MajorityFields, 'majority'],
])

const checksOf = (schema: Schema): Schema[] => schema.pipe?.flatMap(checksOf) ?? [schema]

function boundsOf({ type, requirement, message }: Schema): { min?: number; max?: number } {
  if (type === 'non_empty') return { min: 1 }
  if (typeof requirement === 'number') {
    if (type.startsWith('min_')) return { min: requirement }
    return type.startsWith('max_') ? { max: requirement } : { min: requirement, max: requirement }
  }
  // atMost() keeps its limit only in its refusal.
  const [, most] = (typeof message === 'string' && /at most ([\d,]+) characters/.exec(message)) || []
  return most ? { max: Number(most.replaceAll(',', '')) } : {}
}

function rangeOf(checks: readonly Schema[]): string {
  const bounds = checks.map(boundsOf)
  const least = Math.max(...bounds.map(({ min = -Infinity }) => min))
  const most = Math.min(...bounds.map(({ max = Infinity }) => max))
  if (least === -Infinity && most === Infinity) return ''
  return `(${least === -Infinity ? '' : least}..${most === Infinity ? '' : most})`
}

function formatOf({ type, requirement }: Schema): string[] {
  if (type === 'iso_date') return ['a day in ISO 8601']
  if (type === 'iso_timestamp') return ['a time in ISO 8601, with its offset']
  return requirement instanceof RegExp ? [`matches \`${requirement.source}\``] : []
}

/** A pipe may check a list's length before its entries, so its last schema of a list is the exact one. */
function exactSchemaOf(schema: Schema): Schema {
  const last = schema.pipe?.findLast(({ type }) => type === 'array')
  return last ? exactSchemaOf(last) : schema
}

/** The forms that a value may have, apart from null. A lazy schema is asked for that of a list and of an object. */
function formsOf(schema: Schema): Schema[] {
  const { type, wrapped, getter, options } = exactSchemaOf(schema)
  if (wrapped) return formsOf(wrapped)
  if (getter) return [...new Set([getter([]), getter({})])].flatMap(formsOf)
  return type === 'union' || type === 'variant' ? (options as Schema[]).flatMap(formsOf) : [schema]
}

function describeForm(form: Schema): string {
  const { expects, type, item, items, value } = exactSchemaOf(form)
  const checks = checksOf(form)
  const isInteger = checks.some((check) => check.type === 'integer' || check.type === 'safe_integer')
  const name = isInteger ? 'integer' : (expects ?? type).replace(/[()]/g, '')
  const notes = [`\`${name}${rangeOf(checks)}\``, ...new Set(checks.flatMap(formatOf))]
  if (item) notes.push(`each ${describe(item)}`)
  if (value) notes.push(`each value ${describe(value)}`)
  if (items) notes.push(`of ${items.map((one) => `(${describe(one)})`).join(' and ')}`)
  return notes.join(', ')
}

/** A fallback of null only puts the refusal off, so it is no default. */
const defaultOf = (schema: Schema): unknown => schema.fallback ?? schema.default

function describe(schema: Schema): string {
  const forms = formsOf(schema).map((form) => {
    const name = sharedTypes.get(form)
    return name ? `a [${name}](#${name})` : describeForm(form)
  })
  if (/\bnull\b/.test(schema.expects ?? '')) forms.push('`null`')
  const usual = defaultOf(schema) === undefined ? '' : `; by default \`${JSON.stringify(defaultOf(schema))}\``
  return [...new Set(forms)].join('; or ') + usual
}

const indent = (line: string): string => `  ${line}`

function fieldsOfForm(form: Schema): string[] {
  const { item, value, entries = {} } = exactSchemaOf(form)
  const inner = item ?? value
  if (inner) return listFields(inner)
  return Object.entries(entries).flatMap(([name, entry]) => {
    const isOptional = ['optional', 'exact_optional', 'nullish'].includes(entry.type)
    const mark = isOptional || defaultOf(entry) !== undefined ? '?' : ''
    return [`- \`${name}${mark}\`: ${describe(entry)}`, ...listFields(entry).map(indent)]
  })
}

/** Returns the lines of a nested list in Markdown, with each field's type, limits and default. */
export function listFields(schema: Schema): string[] {
  const lists = formsOf(schema)
    .filter((form) => !sharedTypes.has(form))
    .map(fieldsOfForm)
    .filter((lines) => lines.length > 0)
  if (lists.length < 2) return lists.flat()
  return lists.flatMap((lines, index) => [index === 0 ? '- either' : '- or', ...lines.map(indent)])
}

export function describeSharedTypes(): string {
  const sections = Array.from(
    sharedTypes,
    ([schema, name]) => `### ${name}\n\n${fieldsOfForm(schema).join('\n') || describeForm(schema)}`,
  )
  return sections.join('\n\n')
}
