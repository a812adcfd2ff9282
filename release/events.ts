import { doors } from '../src/doors.ts'
import { type EventTable, serverEvents } from '../src/edge/log/events.ts'
import { indented } from './flags.ts'

function section(heading: string, events: EventTable): string {
  const entries = Object.entries(events).map(([name, { levels, meaning, values }]) => {
    const names = Object.entries(values).map(
      ([value, kind]) => `\`${value}\`${kind.endsWith('?') ? '?' : ''}`,
    )
    const given = names.length > 0 ? `: ${names.join(', ')}` : ''
    return `- \`${name}\` (${levels.join(', ')})${given}\n\n${indented(`${meaning.charAt(0).toUpperCase()}${meaning.slice(1)}.`)}\n`
  })
  return `## ${heading}\n\n${entries.join('\n')}`
}

/** Generates docs/reference/events.md from the log events of the server and of the doors. */
export function eventsDocument(): string {
  return `# Log events

This page is generated from the tables in the code by \`npm run docs\`. [Monitoring](../operator/monitoring.md#log) says
where the log goes. Each event is listed with its level and its values.
\`address\` is the client's address, \`request\` is the same in all entries of one connection, and a value
marked ? may be absent.

${[section('Server', serverEvents), ...doors.map(({ name, events }) => section(`Service: ${name}`, events))].join('\n')}`
}
