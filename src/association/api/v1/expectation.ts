// What a request has to look like. The OpenAPI document and the refusals both say it from here.

import { type JsonSchema, toJsonSchema } from '@valibot/to-json-schema'
import type * as v from 'valibot'

/** Says what a check that is a function asks for. A key is the path of a field, with 0 for any entry of a list. */
export type FieldNotes = Readonly<Record<string, JsonSchema>>

const isSchema = (part: unknown): part is JsonSchema => typeof part === 'object' && part !== null
const optionsOf = (schema: JsonSchema): JsonSchema[] =>
  schema.anyOf?.filter(isSchema).flatMap(optionsOf) ?? [schema]

function partOf({ items, prefixItems, properties = {} }: JsonSchema, key: string): unknown {
  if (/^\d+$/.test(key)) return prefixItems?.[Number(key)] ?? items
  return Object.hasOwn(properties, key) && properties[key]
}

function findField(
  schema: JsonSchema | undefined,
  [key, ...rest]: readonly string[],
): JsonSchema | undefined {
  if (!schema || key === undefined) return schema
  return findField(
    optionsOf(schema)
      .map((option) => partOf(option, key))
      .find(isSchema),
    rest,
  )
}

export function jsonSchemaOf(fields: v.GenericSchema, notes: FieldNotes = {}): JsonSchema {
  const { $schema: _dialect, ...schema } = toJsonSchema(fields, {
    target: 'draft-2020-12',
    typeMode: 'input',
    errorMode: 'ignore',
  })
  for (const [path, { description, ...limits }] of Object.entries(notes)) {
    const field = findField(schema, path.split('.'))
    if (!field) continue
    if (description) field.description = description
    Object.assign(optionsOf(field)[0] ?? field, limits)
  }
  return schema
}

function rangeText(least: number | undefined, most: number | undefined, unit = ''): string {
  if (least === undefined) return most === undefined ? '' : ` of at most ${most}${unit}`
  return most === undefined
    ? ` of ${least} or more${unit}`
    : ` ${unit ? 'of' : 'from'} ${least} to ${most}${unit}`
}

function kindText(schema: JsonSchema): string {
  const { type, properties = {}, required = [] } = schema
  if (schema.enum) return `one of ${schema.enum.map((value) => JSON.stringify(value)).join(', ')}`
  if (type === 'string') return `a string${rangeText(schema.minLength, schema.maxLength, ' characters')}`
  if (type === 'array') return `a list${rangeText(schema.minItems, schema.maxItems, ' entries')}`
  if (type === 'boolean') return 'true or false'
  if (type === 'null') return 'null'
  if (type !== 'object')
    return `a ${type === 'integer' ? 'whole ' : ''}number${rangeText(schema.minimum, schema.maximum)}`
  const names = Object.keys(properties).map((name) => (required.includes(name) ? `${name} (required)` : name))
  return `an object with ${names.join(', ')}`
}

/** A sentence about the field at this path. It quotes nothing of the request. */
export function expectationOf(schema: JsonSchema, path: string): string | null {
  const field = findField(schema, path === '' ? [] : path.split('.'))
  return field
    ? `Expected: ${optionsOf(field).map(kindText).join(', or ')}. ${field.description ?? ''}`.trim()
    : null
}

/** A sentence about the fields that could stand in place of an unknown one. */
export function knownBeside(schema: JsonSchema, path: string): string {
  const parent = findField(schema, path.split('.').slice(0, -1)) ?? schema
  const names = optionsOf(parent).flatMap(({ properties = {} }) => Object.keys(properties))
  return `Known here: ${names.join(', ') || 'none'}.`
}
