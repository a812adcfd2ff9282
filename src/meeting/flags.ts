import { contents, flag, flagTable, parseDecimal, seconds, wholeNumber } from '../config/flag.ts'
import { readSigner, type Signer } from './minutes/sign.ts'

export type MeetingConfig = Readonly<{
  graceMs: number
  closeAfterMs: number
  /** How long before a meeting's time its members may join; null is at any time. */
  joinWindowMs: number | null
  /** The pages' public base URL, without a trailing slash; null if unknown. */
  publicUrl: string | null
  /** The attendee count above which a meeting is a crowd. */
  crowd: number
  /** The key that signs minutes; null if they are not signed. */
  signer: Signer | null
}>

const maxMinutes = 366 * 24 * 60

/** The meeting door's part of the command line. */
export const meetingFlags = flagTable(
  {
    grace: flag({
      ...seconds(0),
      default: '10',
      after: 'profilelisten',
      help: 'how long a member may lose the connection without having left',
      meaning: 'How long a member may lose the connection without having left; 0 for not at all',
    }),
    closeafter: flag({
      ...seconds(0),
      default: '300',
      after: 'grace',
      help: 'how long a finished meeting that has lost everyone waits before it is closed for good',
      meaning:
        'How long a finished meeting whose last people were lost, and had not left by themselves, may be opened again before it is closed for good; after an outage it counts anew',
    }),
    crowd: flag({
      ...wholeNumber(1, 1_000_000),
      default: '5000',
      help: 'with more people in a meeting than that its members are told of admins and speakers alone',
      meaning:
        'How many people may be in a meeting before it is a crowd: then arrivals, departures and single votes are told live to admins alone, and the list has the admins and who spoke lately; the record has all',
    }),
    signkey: flag({
      ...contents,
      help: 'private key to sign minutes with, as "plenum keygen" makes one',
      meaning:
        'The private key that the [minutes](assembly.md#minutes) of assemblies are signed with, as `plenum keygen` makes one. Without it they have a digest, and say that they are not signed',
      takes: 'a file with an Ed25519 key in PEM, as "plenum keygen" makes it',
      parse(text, context): Signer | null {
        const pem = contents.parse(text, context)
        return pem === null ? null : readSigner(pem)
      },
    }),
    joinwindow: flag({
      value: 'MINUTES',
      default: 'off',
      help: "how long before a meeting's time members may enter; off is at any time",
      meaning:
        "How long before a meeting's time its members may enter, admins excepted; `off` is at any time",
      takes: 'off, or minutes, 0 or more',
      parse: (text) => (text === 'off' ? null : Math.round(parseDecimal(text, 0, maxMinutes) * 60_000)),
    }),
    publicurl: flag({
      value: 'URL',
      default: '',
      help: 'where members reach the pages: who is to vote on one of them is told its address',
      meaning:
        "Where members reach Plenum's pages, as `https://meetings.example.org`: in a [secret vote](secret.md) and in an election those on the site's page are told the address of their own, and the last line of an assembly says where its minutes are",
      takes: 'an address as https://meetings.example.org',
      parse(text) {
        if (text === '') return null
        const { protocol, origin, pathname, username, search, hash } = new URL(text)
        if (!/^https?:$/.test(protocol) || `${username}${search}${hash}` !== '')
          throw new Error('no address of pages')
        return `${origin}${pathname.replace(/\/+$/, '')}`
      },
    }),
  },
  ({ grace, closeafter, joinwindow, crowd, publicurl, signkey: signer }): MeetingConfig => ({
    crowd,
    signer,
    graceMs: grace,
    closeAfterMs: closeafter,
    joinWindowMs: joinwindow,
    publicUrl: publicurl,
  }),
)
