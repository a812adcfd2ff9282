import { onOff, parseDecimal, wholeNumber } from '../config/flag.ts'
import { maxSocketPathBytes, parseAddress } from '../edge/address.ts'
import type { OwnFlag, StagedCommand } from '../hub/door.ts'
import type { RehearsalOptions } from './rehearsal/rehearse.ts'

const flags: { readonly [Name in keyof RehearsalOptions]: OwnFlag<RehearsalOptions[Name]> } = {
  members: { ...wholeNumber(10, 500), default: '60', help: 'how many members there are' },
  minutes: {
    value: 'MINUTES',
    default: '5',
    help: 'how long it lasts, about',
    takes: 'minutes, from 0.05 to 30',
    parse: (text) => parseDecimal(text, 0.05, 30),
  },
  through: {
    value: 'URL',
    default: '',
    help: 'members come through the web server at this address, as on the evening',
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
    help: 'the Unix socket to which the web server leads',
    takes: `the path of a Unix socket, from / on, at most ${maxSocketPathBytes} bytes`,
    parse(text) {
      if (parseAddress(text)?.type !== 'unix') throw new Error('no path')
      return text
    },
  },
  database: {
    value: 'NAME',
    default: '',
    help: 'an empty database beside that of the site, where the role may make none',
    takes: 'the name of an empty database',
    parse: (text) => text || null,
  },
  anyway: { ...onOff, help: 'also while a meeting is open' },
  json: { ...onOff, help: 'prints all of it as one JSON object at the end' },
}

/**
 * `plenum rehearse`: simulates a meeting on this machine with a temporary database, and cleans up afterwards.
 */
export const rehearseCommand: StagedCommand<RehearsalOptions> = {
  name: 'rehearse',
  args: '',
  help: 'play an evening on this machine, then say what is wrong',
  manual:
    'Plays an evening with members that it makes up: they enter, talk and vote, the server is killed and comes back, and the record is compared with what was sent. It has the settings of the service, but a database of its own, which it removes at the end; that of the site is only read. A line is printed for each step, then figures; it ends with 0 if all was well, else with 1. It has these flags besides.',
  flags,
  // Load the simulation only when it is used.
  run: async (stage, asked) => await (await import('./rehearsal/rehearse.ts')).rehearse(stage, asked),
}
