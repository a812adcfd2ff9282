import type { GenericSchema } from 'valibot'
import * as assembly from '../src/meeting/assembly/protocol.ts'
import * as agenda from '../src/meeting/parts/agenda/protocol.ts'
import { BoothFor, SetBooth } from '../src/meeting/parts/booth/protocol.ts'
import { ConvenedFields, DetailsFields } from '../src/meeting/parts/details/protocol.ts'
import { fields as floor } from '../src/meeting/parts/floor/protocol.ts'
import * as hall from '../src/meeting/parts/hall/protocol.ts'
import { Appoint } from '../src/meeting/parts/office/protocol.ts'
import { WeightsFields } from '../src/meeting/parts/shares/protocol.ts'

/** The schemas by their commands. A command that is read by two schemas is named twice. */
const commands: Record<string, GenericSchema> = {
  ...assembly.fields,
  endpoll: assembly.EndFields,
  'endpoll, abortpoll, extendpoll, openurn': assembly.PollField,
  paper: assembly.paperFields,
  sealurn: assembly.sealFields,
  countersign: assembly.countersignFields,
  weights: WeightsFields,
  annul: agenda.AnnulFields,
  appoint: Appoint,
  details: DetailsFields,
  convened: ConvenedFields,
  item: agenda.ItemFields,
  items: agenda.ItemsFields,
  goto: agenda.GotoFields,
  'propose, motion': agenda.ProposalFields,
  amend: agenda.AmendFields,
  'unpropose, removeitem': agenda.RemoveFields,
  task: agenda.TaskFields,
  keepopen: agenda.KeepOpenFields,
  nominate: agenda.NominateFields,
  stand: agenda.StandFields,
  accept: agenda.AcceptFields,
  raise: floor.raise,
  lower: floor.lower,
  call: floor.call,
  enqueue: floor.enqueue,
  'enqueue (a guest in the hall)': floor.enqueueGuest,
  pause: floor.pause,
  queue: floor.queue,
  'hands (to ask)': floor.hands,
  'hands (to respond)': floor.hand,
  checkin: hall.CheckIn,
  door: hall.DoorFields,
  papercount: hall.EnterCount,
  confirmcount: hall.ConfirmCount,
  'adopt, object': hall.Assent,
  setbooth: SetBooth,
  'openbooth, closebooth': BoothFor,
}

/** The parts of valibot's schemas and actions that the page prints. */
type Schema = Readonly<{
  type: string
  expects?: string | null
  pipe?: Schema[]
  wrapped?: Schema
  entries?: Record<string, Schema>
  item?: Schema
  default?: unknown
  requirement?: unknown
  message?: unknown
}>

function limitsOf({ type, pipe, requirement, message }: Schema): string[] {
  if (pipe) return pipe.flatMap(limitsOf)
  if (type === 'integer' || type === 'safe_integer') return ['whole']
  if (type === 'non_empty') return ['not empty']
  if (requirement instanceof RegExp) return [`matches \`${requirement.source}\``]
  if (typeof requirement === 'number') return [`${type.replace('_', '. ')} ${requirement}`]
  // atMost() keeps its limit only in its refusal.
  return typeof message === 'string' ? (message.match(/at most [\d,]+ characters/g) ?? []) : []
}

const unwrap = (schema: Schema): Schema => (schema.wrapped ? unwrap(schema.wrapped) : schema)

function describe(schema: Schema): string {
  const inner = unwrap(schema)
  const type = (schema.expects ?? schema.type).replace(/[()]| \| undefined/g, '')
  const notes = [`\`${type}\``, ...limitsOf(inner)]
  if (schema.default !== undefined) notes.push(`by default \`${JSON.stringify(schema.default)}\``)
  if (inner.item) notes.push(`each ${describe(inner.item)}`)
  return notes.join(', ')
}

function linesOf(schema: Schema, indent: string): string[] {
  const { item, entries = {} } = unwrap(schema)
  if (item) return linesOf(item, indent)
  return Object.entries(entries)
    .filter(([name]) => name !== 'type')
    .flatMap(([name, entry]) => {
      const mark = ['optional', 'exact_optional', 'nullish'].includes(entry.type) ? '?' : ''
      return [`${indent}- \`${name}${mark}\`: ${describe(entry)}`, ...linesOf(entry, `${indent}  `)]
    })
}

/** Generates docs/reference/command-fields.md from the schemas that read an assembly's commands. */
export function commandFieldsDocument(): string {
  const sections = Object.entries(commands).map(
    ([name, schema]) => `## ${name}\n\n${linesOf(schema, '').join('\n')}\n`,
  )
  return `# Fields of an assembly's commands

\`npm run docs\` makes this page from the schemas. A command may leave out the fields with a \`?\`. [The errors](errors.md) name further checks.
The pages on [assemblies](../clients/assembly-protocol.md), [the agenda](../clients/agenda-protocol.md) and [the hall](../clients/hall-protocol.md) say what
the fields mean. They also describe the rules, \`newpoll\`, \`vote\` and the other commands that are not listed here.

${sections.join('\n')}`
}
