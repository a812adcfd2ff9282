// What each command can do to another member's vote. A command that is missing here does not compile.

/** `commands/officers-acts.ts` finds the incidents of each of these in a command's change. */
export type Touch = 'attendance' | 'proxy' | 'right' | 'shares' | 'candidacy' | 'question'

/** A command names what it can touch, or says why it needs no incident. */
type Declaration = Readonly<{ touches: readonly Touch[] } | { untouched: string }>

const own = { untouched: "It is the sender's own act." }
const inSight = { untouched: 'It is done to all alike, and the minutes have it.' }
const planning = {
  untouched: 'The opening compares it with what was sent, and each question with the opening.',
}
const counting = { untouched: 'It is part of a count, for which the minutes name the tellers.' }
const atDoor = { untouched: 'It is the ordinary course. The mail of the minutes tells who was checked in.' }
const debate = { untouched: 'It orders the debate, and no vote depends on it.' }
const noting = { untouched: 'It writes a note, and no vote depends on it.' }

/** A part's commands have their names on the wire, and the others their types. */
export const commandTouches = {
  say: own,
  vote: own,
  open: inSight,
  finish: inSight,
  kick: { touches: ['attendance'] },
  newPoll: { touches: ['question'] },
  abortPoll: inSight,
  endPoll: inSight,
  extendPoll: inSight,

  setRules: planning,
  changeRoll: { touches: ['right'] },
  setWeights: { touches: ['shares'] },
  mandate: { touches: ['proxy'] },
  delegate: own,
  decline: own,
  census: inSight,
  unopen: { untouched: 'It is refused after a vote, and the next opening compares anew.' },
  breakTie: inSight,

  drawPaper: own,
  sealUrn: counting,
  countersign: counting,
  openUrn: counting,

  appoint: inSight,
  checkin: { touches: ['attendance'] },
  papercount: counting,
  confirmcount: { touches: ['attendance'] },
  adopt: inSight,
  object: own,
  visitor: noting,
  setbooth: atDoor,
  openbooth: atDoor,
  closebooth: atDoor,
  leavebooth: own,
  admit: { untouched: 'It lets in somebody who has asked for that.' },

  item: planning,
  items: planning,
  removeitem: planning,
  goto: inSight,
  task: noting,
  keepopen: noting,
  propose: own,
  motion: own,
  unpropose: own,
  amend: { untouched: 'The meeting decides on an amendment.' },
  nominate: { untouched: 'It only adds a name, and the minutes have it.' },
  stand: { touches: ['candidacy'] },
  accept: { touches: ['candidacy'] },
  annul: inSight,
  demandcount: inSight,

  raise: debate,
  lower: debate,
  call: debate,
  enqueue: debate,
  pause: debate,
  endspeech: debate,
  queue: debate,
  hands: debate,

  minute: noting,
  details: planning,
  convened: inSight,
} as const satisfies Record<string, Declaration>

export type CommandName = keyof typeof commandTouches

export function touchesOf(name: CommandName): readonly Touch[] {
  const declared: Declaration = commandTouches[name]
  return 'touches' in declared ? declared.touches : []
}
