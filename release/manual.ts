import { type Command, commands, localCommands } from '../src/server/settings/commands.ts'
import { flags } from '../src/server/settings/flags.ts'
import { databaseVariables } from '../src/db/conninfo.ts'

const files: readonly (readonly [string, string])[] = [
  ['/etc/default/plenum', 'Settings of the service, one environment variable for each flag.'],
  ['/usr/share/plenum/plenum.js', 'The program in the Debian package; /usr/bin/plenum links to it.'],
  [
    '/run/plenum/socket',
    "Where the service listens with the packaged settings. The web server's group may connect.",
  ],
  ['~/.pgpass', 'Database passwords, in the format that psql(1) reads.'],
]

const variables: readonly (readonly [string, string])[] = [
  [
    'PLENUM_*',
    'Each flag has a variable, listed with it above, that applies when the flag is not given and the variable is not empty.',
  ],
  [
    databaseVariables.join(', '),
    'Where and how to connect to the database, for anything that -dburl does not specify. They have the same meaning as for psql(1).',
  ],
  [
    'LISTEN_PID, LISTEN_FDS, LISTEN_FDNAMES',
    'Set by systemd: the sockets that it passes are used instead of -listen. Sockets named admin or profile (FileDescriptorName=) replace -adminlisten and -profilelisten.',
  ],
  [
    'JOURNAL_STREAM',
    'Set by systemd: shows whether the log goes to the journal, which determines its format (-logformat).',
  ],
  [
    'NOTIFY_SOCKET, WATCHDOG_USEC, WATCHDOG_PID',
    'Set by systemd: used to report readiness and shutdown, and to send periodic watchdog pings.',
  ],
]

const signals: readonly (readonly [string, string])[] = [
  [
    'SIGTERM, SIGINT',
    'Shut the server down gracefully, within 10 seconds: work in progress is stored and sent first. A second signal stops it immediately.',
  ],
  ['SIGHUP', 'Reloads TLS certificates, origins and limits; meetings continue.'],
]

const exits: readonly (readonly [string, string])[] = [
  ['0', 'The command succeeded, or the answer is yes.'],
  ['1', 'The command failed, or the answer is no.'],
  ['2', 'A flag, variable or argument is unknown or invalid. One line names it.'],
]

const examples: readonly (readonly [string, string])[] = [
  [
    'Serve a site, behind a web server on the same machine:',
    'plenum -origin https://www.example.org -behindproxy -listen /run/plenum/socket',
  ],
  [
    'Check that the database has everything Plenum needs:',
    'plenum check -origin https://www.example.org -dburl postgres:///postgresqleu',
  ],
  ['Ask a server whether it is ready:', 'plenum health -listen /run/plenum/socket'],
  [
    'Check whether a meeting would go well, through the web server and with the settings of the service:',
    'sudo -u plenum plenum rehearse -config /etc/default/plenum -through https://meetings.example.org',
  ],
]

const withoutFlags = new Set(['version', 'help', ...localCommands.map(({ name }) => name)])
const maxLine = 78

/** The manual page plenum(1), in the macros of man(7). Commands and flags are those of src/server/settings/. */
export function manual({ version, date }: { version: string; date: Date }): string {
  return `${[
    `.TH PLENUM 1 ${date.toISOString().slice(0, 10)} "plenum ${version}" "User Commands"`,
    // A variable name or an address that is split across lines cannot be copied.
    '.nh',
    '.ad l',
    '.SH NAME',
    'plenum \\- general assemblies of associations',
    '.SH SYNOPSIS',
    ...synopsis(),
    '.SH DESCRIPTION',
    prose(
      `Plenum is the server on which an association holds its general assembly, by itself or beside pgeu-system: members talk, vote in polls,
and what is said in an open meeting becomes its record, in the association's own PostgreSQL database.`,
    ),
    '.PP',
    prose(
      `It listens on localhost unless told otherwise, and runs behind a web server. It stores its state in its
own schema, plenum. If several servers share a database, one serves and the others wait to take over.`,
    ),
    '.PP',
    prose(
      'The log goes to standard error, in the format that -logformat selects. It contains no keys, no passwords and nothing that members say.',
    ),
    '.SH COMMANDS',
    ...commands.flatMap(({ name, args, manual, flags }) => [
      ...entry(signature(name, args), manual),
      ...(flags ? ['.RS', ...ownFlags(flags), '.RE'] : []),
    ]),
    '.SH OPTIONS',
    prose('Flags take one dash or two, and their value after a space or =.'),
    ...flags.flatMap(({ name, value, default: normal, env, help }) =>
      entry(
        signature(`-${name}`, value ?? ''),
        `${sentence(help)} ${defaultOf(normal)} Environment: ${env}.`,
      ),
    ),
    '.SH ENVIRONMENT',
    ...list(variables),
    '.SH SIGNALS',
    ...list(signals),
    '.SH FILES',
    ...list(files),
    '.SH EXIT STATUS',
    ...list(exits),
    '.SH EXAMPLES',
    ...examples
      .flatMap(([purpose, command]) => [
        prose(purpose),
        '.PP',
        '.RS 4',
        '.nf',
        literal(command),
        '.fi',
        '.RE',
        '.PP',
      ])
      .slice(0, -1),
    '.SH SEE ALSO',
    '.BR psql (1),',
    '.BR nginx (8),',
    '.BR systemctl (1),',
    '.BR systemd.exec (5)',
  ].join('\n')}\n`
}

function synopsis(): string[] {
  const lines = commands.map(({ name, args }) => {
    const flagsToo = withoutFlags.has(name) ? '' : ' [\\fIflags\\fR]'
    const word = name === 'serve' ? '[\\fBserve\\fR]' : `\\fB${name}\\fR`
    return `\\fBplenum\\fR ${word}${args ? ` \\fI${literal(args)}\\fR` : ''}${flagsToo}`
  })
  return lines.flatMap((line, index) => (index === 0 ? [line] : ['.br', line]))
}

function ownFlags(flags: NonNullable<Command['flags']>): string[] {
  return Object.entries(flags).flatMap(([name, { value, default: normal, help }]) =>
    entry(
      signature(`-${name}`, value ?? ''),
      `${sentence(help)} ${value === null ? '' : defaultOf(normal)}`.trim(),
    ),
  )
}

function signature(name: string, value: string): string {
  return `\\fB${literal(name)}\\fR${value ? ` \\fI${literal(value)}\\fR` : ''}`
}

function entry(term: string, text: string): string[] {
  return ['.TP', term, prose(text)]
}

function list(entries: readonly (readonly [string, string])[]): string[] {
  return entries.flatMap(([term, text]) => entry(`\\fB${literal(term)}\\fR`, text))
}

function sentence(text: string): string {
  return `${text.replace(/^[a-z]+(?=[ ,])/, (word) => word.slice(0, 1).toUpperCase() + word.slice(1))}.`
}

function defaultOf(normal: string | null): string {
  if (normal === null) return 'Required by serve and check.'
  return normal === '' ? 'Not set by default.' : `Default: ${normal}.`
}

/** Escapes text for copying, so that every character is preserved. */
function literal(text: string): string {
  return guard(escape(text).replaceAll('-', '\\-').replaceAll("'", '\\(aq'))
}

/** Formats prose with each sentence on a new line. Hyphens between letters stay ordinary hyphens. */
function prose(text: string): string {
  const readable = escape(text).replaceAll(/(?<![a-z])-|-(?![a-z])/gi, '\\-')
  return readable
    .split(/(?<=[^.]\.)\s+(?=[A-Z])/)
    .flatMap(fold)
    .map(guard)
    .join('\n')
}

function fold(text: string): string[] {
  const lines: string[] = []
  let line = ''
  for (const word of text.split(/\s+/)) {
    const longer = line ? `${line} ${word}` : word
    if (longer.length > maxLine) lines.push(line)
    line = longer.length > maxLine ? word : longer
  }
  return [...lines, line]
}

function escape(text: string): string {
  return text.replaceAll('\\', '\\(rs').replaceAll('~', '\\(ti').replaceAll('^', '\\(ha')
}

/** A line that begins with one of these would be read as a roff request. */
function guard(line: string): string {
  return /^[.']/.test(line) ? `\\&${line}` : line
}
