import { commands } from '../src/server/settings/commands.ts'
import { flags } from '../src/server/settings/flags.ts'

/** Generates docs/reference/flags.md from the commands and flags in src/server/settings/ and the doors. */
export function flagsDocument(): string {
  const entries = flags.map(({ name, env, value, default: normal, meaning, live }) => {
    const set = normal === null ? 'required, ' : normal === '' ? '' : `default \`${normal}\`, `
    const reload = live ? ', reloaded' : ''
    return `- \`-${name}${value === null ? '' : ` ${value}`}\` (${set}\`${env}\`${reload})\n\n${indented(`${meaning}.`)}\n`
  })
  const uses = commands.map(({ name, args, manual, flags: own = {} }) => {
    const words = [name === 'serve' ? '[serve]' : name, args].filter((word) => word !== '')
    const listed = Object.entries(own).map(([flag, { value, default: normal, help }]) => {
      const set = value === null || normal === '' ? '' : ` (default \`${normal}\`)`
      return `  - \`-${flag}${value === null ? '' : ` ${value}`}\`${set}: ${help}\n`
    })
    return `- \`plenum ${words.join(' ')}\`\n\n${indented(manual)}\n${listed.length > 0 ? `\n${listed.join('')}` : ''}`
  })
  return `# Commands and flags

This page is generated from the tables in the code by \`npm run docs\`.

## Commands

All commands but \`verify\`, \`keygen\`, \`version\` and \`help\` take flags; only \`serve\` and \`check\` need \`-origin\`. The exit
status is 0, or 1 for a negative answer or a failure. SIGTERM and SIGINT shut the server down gracefully, within 10
seconds; a second signal stops it immediately.

${uses.join('\n')}
## Flags

Flags take one dash or two. Write \`-flag value\` or \`-flag=value\`; for a boolean flag, \`-flag\` or \`-flag=false\`. The
environment variable applies when the flag is not given. A flag without a default is not set. An unknown flag or an invalid value aborts startup with exit
status 2 and one line that names it. For flags marked "reloaded", a running server picks up a new value on
[SIGHUP](../operator/settings.md#settings-and-reload).

${entries.join('\n')}`
}

const widest = 110

/** Formats a text as a paragraph of a list item. Text in backticks stays on one line. */
export function indented(text: string): string {
  const lines: string[] = []
  let line = ' '
  for (const word of text.match(/(?:`[^`]*`|\S)+/g) ?? []) {
    if (line.length + 1 + word.length > widest && line !== ' ') {
      lines.push(line)
      line = ' '
    }
    line += ` ${word}`
  }
  return [...lines, line].join('\n')
}
