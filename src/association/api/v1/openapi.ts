// Makes the OpenAPI document from the table of routes.

import * as v from 'valibot'
import eventTexts from '../../../texts/en/webhook.json' with { type: 'json' }
import { type FieldNotes, jsonSchemaOf } from './expectation.ts'
import { OutlineFields, ResultFields } from './lists.ts'
import { fieldNotes } from './notes.ts'
import { described, type ProgramRoute } from './route.ts'
import { programTable } from './table.ts'

const RefusalFields = v.object({
  error: described(v.string(), 'A code that does not change.'),
  message: described(v.string(), 'The cause, in English.'),
  values: v.record(v.string(), v.union([v.string(), v.number()])),
})

const ChatFields = v.object({ text: described(v.string(), 'For people, in the association’s language.') })

const EventFields = v.object({
  type: described(
    v.string(),
    `One of ${Object.keys(eventTexts).join(', ')}. Ignore a type that you do not know.`,
  ),
  timestamp: v.pipe(v.string(), v.isoTimestamp()),
  ...ChatFields.entries,
  data: described(
    v.partial(v.object({ meeting: OutlineFields, result: ResultFields, url: v.string() })),
    'Empty for a test. Only result.announced has `result`.',
  ),
})

const SignatureHeaders = v.object(
  v.entriesFromList(['webhook-id', 'webhook-timestamp', 'webhook-signature'], v.string()),
)

const contentOf = (schema: v.GenericSchema, notes?: FieldNotes): object => ({
  'application/json': { schema: jsonSchemaOf(schema, notes) },
})

function parametersOf(fields: v.GenericSchema | undefined, place: 'query' | 'header'): object[] {
  if (!fields) return []
  const { properties = {}, required = [] } = jsonSchemaOf(fields, fieldNotes)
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
    ...(typeof body === 'object' && {
      requestBody: { required: true, content: contentOf(body, fieldNotes) },
    }),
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

const webhookOf = (summary: string, body: v.GenericSchema, headers?: v.GenericSchema): object => ({
  post: {
    summary,
    security: [],
    parameters: parametersOf(headers, 'header'),
    requestBody: { required: true, content: contentOf(body) },
    responses: { '2XX': { description: 'It is delivered.' }, 410: { description: 'It is not tried again.' } },
  },
})

const webhooks = {
  event: webhookOf('With -webhook-secret: signed as Standard Webhooks says.', EventFields, SignatureHeaders),
  chat: webhookOf('Without -webhook-secret.', ChatFields),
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
  webhooks,
  components,
})
