import { onOff, parseDecimal, wholeNumber } from '../../config/flag.ts'
import { maxSocketPathBytes, parseAddress } from '../../edge/network/address.ts'
import type { OwnFlag, StagedCommand } from '../../hub/door.ts'
import type { RehearsalOptions } from './rehearsal/rehearse.ts'

const flags: { readonly [Name in keyof RehearsalOptions]: OwnFlag<RehearsalOptions[Name]> } = {
  members: { ...wholeNumber(10, 500), default: '60', help: 'number of members' },
  minutes: {
    value: 'MINUTES',
    default: '5',
    help: 'approximate duration',
    takes: 'minutes, from 0.05 to 30',
    parse: (text) => parseDecimal(text, 0.05, 30),
  },
  through: {
    value: 'URL',
    default: '',
    help: 'connect members through the web server at this address, as in a real meeting',
    takes: 'the address of your web server, as https://meetings.example.org',
    parse(text) {
      if (text === '') return null
      const url = new URL(text)
      if (url.protocol !== 'https:' || url.username !== '') throw new Error('no such address')
      return url
    },
  },
  socket: {
    value: 'FILE',
    default: '/run/plenum/rehearsal.sock',
    help: 'the Unix socket that the web server proxies to',
    takes: `the path of a Unix socket, from / on, at most ${maxSocketPathBytes} bytes`,
    parse(text) {
      if (parseAddress(text)?.type !== 'unix') throw new Error('no path')
      return text
    },
  },
  database: {
    value: 'NAME',
    default: '',
    help: "an empty database next to the site's, for use if the role may not create one",
    takes: 'the name of an empty database',
    parse: (text) => text || null,
  },
  anyway: { ...onOff, help: 'run even while a meeting is open' },
  json: { ...onOff, help: 'print all results as one JSON object at the end' },
}

/**
 * `plenum rehearse`: simulates a meeting on this machine with a temporary database, and cleans up afterwards.
 */
export const rehearseCommand: StagedCommand<RehearsalOptions> = {
  name: 'rehearse',
  args: '',
  help: 'simulate a meeting on this machine and report problems',
  manual:
    "Simulates a meeting with made-up members: they join, talk and vote, the server is killed and restarts, and the record is compared with what was sent. It uses the service's settings but its own database, which it removes at the end; the site's database is only read. It prints a line for each step, then statistics, and exits with 0 if all went well, otherwise with 1. It takes these additional flags.",
  flags,
  // Load the simulation only when it is used.
  run: async (stage, asked) => await (await import('./rehearsal/rehearse.ts')).rehearse(stage, asked),
}
