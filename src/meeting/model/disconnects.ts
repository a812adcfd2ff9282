/** The messages for a permanent disconnect (docs/clients/protocol.md, Who may enter). The stock page shows them. */
export const disconnects = {
  notAllowed: 'You are not allowed to enter this meeting',
  finished: 'This meeting is already finished and can no longer be joined.',
  inProgress: 'This meeting is already in progress and can no longer be joined.',
  waiting: 'This meeting is already in progress. The chair can see that you are waiting, and can let you in.',
  proxyForbidden:
    'The rules of this meeting do not allow this proxy. The member can cancel it on the site, and attend in person.',
  notYet: 'This meeting cannot be entered yet.',
  takenOver: 'You have connected from a different session. This session is disconnected.',
  kicked: 'You have been forcibly disconnected from this meeting',
  restoredCopy: 'This server is a restored copy. Nobody can enter until an organiser confirms it.',
  deleted: 'This meeting no longer exists',
  refused: 'The meeting database refuses to let you in. Please tell the organisers.',
} as const

export type DisconnectText = (typeof disconnects)[keyof typeof disconnects]

export type DisconnectCode = keyof typeof disconnects

const codes = new Map(Object.entries(disconnects).map(([code, text]) => [text, code as DisconnectCode]))

export const disconnectCodeOf = (text: DisconnectText): DisconnectCode | undefined => codes.get(text)

/** A permanent kick has the same text as any other, but its own close code. */
export const kickedForGood = 'kicked without return' as const

/** The reason for a permanent disconnect. */
export type DisconnectWord = DisconnectText | typeof kickedForGood

/** The text sent for a disconnect reason, in both formats. */
export const toldText = (word: DisconnectWord): DisconnectText =>
  word === kickedForGood ? disconnects.kicked : word

/**
 * Close codes for `plenum.v1` (docs/clients/plenum-v1.md, Close codes). Clients reconnect after codes up to 4499. 1012
 * is the registered code for a service restart.
 */
export const closeCodes = { stopping: 1012, forNow: 4000, notLookedUp: 4001 } as const

const closeCodesOf: Record<DisconnectWord, number> = {
  [disconnects.notAllowed]: 4500,
  [disconnects.finished]: 4501,
  [disconnects.inProgress]: 4502,
  [disconnects.waiting]: 4502,
  [disconnects.notYet]: 4503,
  [disconnects.takenOver]: 4504,
  [disconnects.kicked]: 4505,
  [disconnects.deleted]: 4506,
  [disconnects.refused]: 4507,
  [kickedForGood]: 4508,
  [disconnects.proxyForbidden]: 4509,
  [disconnects.restoredCopy]: 4510,
}

export const closeCodeOf = (word: DisconnectWord): number => closeCodesOf[word]
