// The fields of the declared routes. Those of a request come from its schema, and those of an answer from its type.

import { fileURLToPath } from 'node:url'
import { API, type Checker, type Project, type Type } from 'typescript/sync'
import type { Route } from '../src/access/route.ts'
import { pageTable } from '../src/association/api/join/table.ts'
import { organiserTable } from '../src/association/api/table.ts'
import { programTable } from '../src/association/api/v1/table.ts'
import { meetingTable } from '../src/meeting/http/table.ts'

/** `path` is like `.members[].name`, and `type` like `string` or `"open"`. `needs` are the fields that an object must have. */
export type Field = Readonly<{ path: string; type: string; needs?: readonly string[] }>

export type DescribedRoute = Readonly<{
  route: Route<never>
  /** The method and the path, without the patterns of parameters. */
  name: string
  query: Field[]
  body: Field[]
  answer: Field[]
}>

/** The parts of valibot's schemas that lead to further ones. */
type Schema = Readonly<{
  kind: string
  type: string
  pipe?: Schema[]
  wrapped?: Schema
  entries?: Record<string, Schema>
  item?: Schema
  value?: Schema
  options?: (Schema | string | number)[]
  literal?: unknown
}>

const mayBeAbsent = ({ type }: Schema): boolean => ['optional', 'exact_optional', 'nullish'].includes(type)

function fieldsOfSchema(schema: Schema | string | number, path: string): Field[] {
  if (typeof schema !== 'object') return [{ path, type: JSON.stringify(schema) }]
  const { type, pipe, wrapped, entries, item, value, options, literal } = schema
  if (pipe) {
    // What follows a transformation no longer describes the request.
    const end = pipe.findIndex(({ kind }) => kind === 'transformation')
    const steps = end < 0 ? pipe : pipe.slice(0, end)
    return steps.flatMap((step) => (step.kind === 'schema' ? fieldsOfSchema(step, path) : []))
  }
  if (wrapped)
    return [...fieldsOfSchema(wrapped, path), ...(type.startsWith('null') ? [{ path, type: 'null' }] : [])]
  if (options) return options.flatMap((option) => fieldsOfSchema(option, path))
  if (item) return fieldsOfSchema(item, `${path}[]`)
  if (value) return fieldsOfSchema(value, `${path}.*`)
  if (!entries) return [{ path, type: type === 'literal' ? JSON.stringify(literal) : type }]
  const named = Object.entries(entries)
  const needs = named.flatMap(([name, entry]) => (mayBeAbsent(entry) ? [] : [name]))
  return [
    { path, type: 'object', needs },
    ...named.flatMap(([name, entry]) => fieldsOfSchema(entry, `${path}.${name}`)),
  ]
}

export const fieldsOfRequest = (schema: Route<never>['body']): Field[] =>
  typeof schema === 'object' ? fieldsOfSchema(schema, '') : []

/** `known` has each type's fields, relative to it. It also ends the walk through a type that contains itself. */
function fieldsOfType(
  checker: Checker,
  type: Type | undefined,
  path: string,
  known: Map<Type, Field[]>,
): Field[] {
  if (!type) return []
  if (!known.has(type)) {
    known.set(type, [])
    known.set(type, readType(checker, type, known))
  }
  return (known.get(type) ?? []).map((field) => ({ ...field, path: path + field.path }))
}

function readType(checker: Checker, type: Type, known: Map<Type, Field[]>): Field[] {
  const within = (inner: Type | undefined, path: string): Field[] => fieldsOfType(checker, inner, path, known)
  if (type.isUnionType()) return type.getTypes().flatMap((one) => within(one, ''))
  if (!type.isObjectType() && !type.isIntersectionType()) {
    const name = type.isBooleanLiteralType() ? 'boolean' : checker.typeToString(type)
    return ['null', 'undefined', 'void', 'never'].includes(name) ? [] : [{ path: '', type: name }]
  }
  if (checker.getPropertyOfType(type, 'bodyUsed')) return []
  if (checker.getPropertyOfType(type, 'toISOString')) return [{ path: '', type: 'string' }]
  const indexed = checker.getIndexInfosOfType(type).map(({ valueType }) => valueType)
  if (checker.isArrayLikeType(type)) return indexed.flatMap((one) => within(one, '[]'))
  return [
    ...indexed.flatMap((one) => within(one, '.*')),
    ...checker
      .getPropertiesOfType(type)
      .flatMap((one) => within(checker.getTypeOfSymbol(one), `.${one.name}`)),
  ]
}

const fileOf = (path: string): string => fileURLToPath(new URL(`../${path}`, import.meta.url))

/** `typeName` is the union of the table's signatures, which `file` exports. */
function describeTable(
  { checker, program }: Project,
  table: readonly Route<never>[],
  file: string,
  typeName: string,
): DescribedRoute[] {
  const source = program.getSourceFile(fileOf(file))
  const module = source && checker.getSymbolAtLocation(source)
  const symbol = module && checker.getMemberInModuleExports(module, typeName)
  const union = symbol && checker.getDeclaredTypeOfSymbol(symbol)
  if (!union?.isUnionType()) throw new Error(`${file} exports no union ${typeName}`)
  const known = new Map<Type, Field[]>()
  const partOf = (signature: Type, name: string): Field[] => {
    const property = checker.getPropertyOfType(signature, name)
    return fieldsOfType(checker, property && checker.getTypeOfSymbol(property), '', known)
  }
  const answers = new Map(
    union
      .getTypes()
      .map((one) => [
        `${partOf(one, 'method')[0]?.type} ${partOf(one, 'path')[0]?.type}`,
        partOf(one, 'answer'),
      ]),
  )
  return table.map((route) => describeRoute(route, answers.get(`"${route.method}" "${route.path}"`)))
}

const describeRoute = (route: Route<never>, answer: Field[] = []): DescribedRoute => ({
  route,
  name: `${route.method} ${route.path.replace(/\{.*?\}(?=\/|$)/g, '')}`,
  query: fieldsOfRequest(route.query),
  body: fieldsOfRequest(route.body),
  answer,
})

export function describeRoutes(): Record<'organiser' | 'meeting' | 'program' | 'page', DescribedRoute[]> {
  const api = new API({ cwd: fileOf('') })
  try {
    const [project] = api.createSnapshot({ openProjects: [fileOf('tsconfig.json')] }).getProjects()
    if (!project) throw new Error('TypeScript could not open the project')
    return {
      organiser: describeTable(project, organiserTable, 'src/association/api/table.ts', 'OrganiserApi'),
      meeting: describeTable(project, meetingTable, 'src/meeting/http/table.ts', 'MeetingApi'),
      program: describeTable(project, programTable, 'src/association/api/v1/table.ts', 'ProgramApi'),
      page: pageTable.map((route) => describeRoute(route)),
    }
  } finally {
    api.close()
  }
}

/** Most changes of a vote answer like one of its two views. Returns that view's name, and the fields beyond it. */
export function splitAnswer(
  { route, answer }: DescribedRoute,
  table: readonly DescribedRoute[],
): { like?: string; more: Field[] } {
  const paths = new Set(answer.map(({ path }) => path))
  const views =
    route.method === 'POST'
      ? table.filter(({ name }) => ['GET vote.json', 'GET vote.desk'].includes(name))
      : []
  const view = views.find((one) => one.answer.every(({ path }) => paths.has(path)))
  if (!view) return { more: answer }
  const shared = new Set(view.answer.map(({ path }) => path))
  return { like: view.name, more: answer.filter(({ path }) => !shared.has(path)) }
}
