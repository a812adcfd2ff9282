// Makes the OpenAPI document from the table of routes.

import { type JsonSchema, toJsonSchema } from '@valibot/to-json-schema'
import * as v from 'valibot'
import { described, type ProgramRoute } from './route.ts'
import { programTable } from './table.ts'

const RefusalFields = v.object({
  error: described(v.string(), 'A code that does not change.'),
  message: described(v.string(), 'The cause, in English.'),
  values: v.record(v.string(), v.union([v.string(), v.number()])),
})

/** JSON Schema cannot express a check that is a function, so the server may refuse what the document allows. */
function schemaOf(schema: v.GenericSchema): JsonSchema {
  const { $schema: _dialect, ...rest } = toJsonSchema(schema, {
    target: 'draft-2020-12',
    typeMode: 'input',
    errorMode: 'ignore',
  })
  return rest
}

const contentOf = (schema: v.GenericSchema): object => ({ 'application/json': { schema: schemaOf(schema) } })

function parametersOf(fields: v.GenericSchema | undefined, place: 'query' | 'header'): object[] {
  if (!fields) return []
  const { properties = {}, required = [] } = schemaOf(fields)
  return Object.entries(properties).map(([name, schema]) => ({
    name,
    in: place,
    required: required.includes(name),
    schema,
  }))
}

function operationOf({
  operationId,
  summary,
  allows,
  path,
  query,
  headers,
  body,
  answer,
}: ProgramRoute): object {
  const ids = Array.from(path.matchAll(/:(\w+)/g), ([, name]) => ({
    name,
    in: 'path',
    required: true,
    schema: { type: 'integer' },
  }))
  return {
    operationId,
    summary,
    ...(!allows.includes('readingToken') && { description: 'It needs a token that writes.' }),
    parameters: [...ids, ...parametersOf(query, 'query'), ...parametersOf(headers, 'header')],
    ...(typeof body === 'object' && { requestBody: { required: true, content: contentOf(body) } }),
    responses: {
      200: { description: 'The request has succeeded.', content: contentOf(answer) },
      default: { $ref: '#/components/responses/Refusal' },
    },
  }
}

const paths: Record<string, Record<string, object>> = {}
for (const route of programTable) {
  const path = route.path.replace(/:(\w+)/g, '{$1}')
  paths[path] = { ...paths[path], [route.method.toLowerCase()]: operationOf(route) }
}

const components = {
  securitySchemes: { token: { type: 'http', scheme: 'bearer' } },
  responses: { Refusal: { description: 'The request is refused.', content: contentOf(RefusalFields) } },
}

export const openApiDocument = (url: string): object => ({
  openapi: '3.1.0',
  info: { title: 'Plenum', version: '1' },
  servers: [{ url }],
  security: [{ token: [] }],
  paths,
  components,
})
