import { type LineCode, lineCodes } from './line-codes.ts'

/**
 * Which lines a client is sent. In a crowd only admins get `all`. The others get `common`, or `brief` if they ask for it
 * (docs/clients/plenum-v1.md, Brief lines in a crowd).
 */
export type Reading = 'all' | 'common' | 'brief'

/**
 * Who voted how, who has no paper, who holds whose vote, and what organisers did to whose link. These grow with the meeting, so sending them to everybody
 * grows with its square.
 */
const rosters: readonly LineCode[] = [
  ...([
    'votesFor',
    'votesAgainst',
    'votesBlank',
    'ranking',
    'onPaper',
    'noPaper',
    'notAwaited',
    'markedGone',
    'markedGoneBetween',
    'proxies',
    'votesHeld',
  ] as const),
  ...(['proxyGiven', 'proxyRecorded', 'proxyNoted', 'proxyByOperator'] as const),
  ...([
    'proxyRevoked',
    'proxyDeclined',
    'revocationRecorded',
    'revocationNoted',
    'revocationByOperator',
  ] as const),
  'organisedOne',
]

const aboutOne = (Object.keys(lineCodes) as LineCode[]).filter(
  (code) => lineCodes[code].audience === 'admins',
)

/** The codes of the lines that a reading leaves out. */
export const leftOut: Readonly<Record<Reading, readonly LineCode[]>> = {
  all: [],
  common: aboutOne,
  brief: [...aboutOne, ...rosters],
}

/** The shortest reading that has a line with this code. */
export function shortestWith(code: LineCode | undefined): Reading {
  if (code === undefined || !leftOut.brief.includes(code)) return 'brief'
  return leftOut.common.includes(code) ? 'all' : 'common'
}
