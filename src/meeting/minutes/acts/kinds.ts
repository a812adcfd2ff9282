// Every kind of act, and its class. docs/reference/acts.md is generated from this table.

/**
 * - `nothing`: only the full version of the minutes has it.
 * - `always`: a plain sentence.
 * - `ordinary`: a plain sentence, if it could matter.
 * - `byMargin`: a box, if it could matter.
 * - `irregular`: a box.
 */
export type ActClass = keyof typeof actKinds

export const actKinds = {
  nothing: {
    elected: 'A group was changed to follow an election that Plenum has recorded.',
    twinStruck: 'The second entry of one person was struck off.',
    ownCorrection: 'An officer corrected their own count, with the same outcome.',
    stoppedUnseen: 'A vote was stopped before anybody could see any totals.',
    repeatedAlike: 'A vote was stopped or annulled, and its repeat agrees.',
    markedGone: 'A chair marked somebody who was not connected as gone.',
  },
  always: {
    papersCounted: 'Who counted ballot papers, and who witnessed a postal count.',
    divided: 'A decision was divided from a motion.',
    worded: 'The chair worded a motion from its clauses, or from amendments that overlap.',
    copied: 'A vote without a meeting is a copy of one that members had been sent.',
    foundPresent:
      'The verdict or the quorum depends on people who gave no sign during the vote, and a chair found them present.',
    presenceUnconfirmed:
      'The verdict or the quorum depends on such people, and no chair was asked about them.',
    changedSinceLinks:
      'An item was added or changed after the last download of links, and nothing else was sent.',
  },
  ordinary: {
    joined: 'Somebody joined the voting list before the opening.',
    left: 'A member left the association.',
    excluded: 'A member came off the voting list before the invitation.',
    given: 'An officer added a voter after the opening.',
    regrouped: 'A member moved into or out of a group on which a question depends.',
    reweighed: 'Shares were changed.',
    readdressed: 'An e-mail address was changed, where members vote by link.',
    accountChanged: 'A sign-in account was changed, where members vote by link.',
    linksExported: 'Links that members had by e-mail or by signing in were also exported, shown or printed.',
    replaced: 'An answer was replaced through a link that somebody else may have had.',
    uninvited: 'A member got no invitation.',
    notReinvited: 'The link in a member’s invitation was replaced, and the invitation was not sent again.',
    proxyEntered: 'An officer entered or moved a proxy.',
    proxyEnded: 'An officer ended a proxy.',
    paper: 'An officer entered a paper answer.',
    paperTakenBack: 'An officer took a paper answer back.',
    envelopesClosed: 'Postal envelopes stayed closed, as their codes had been used online.',
    movedFromPhone: 'A check-in moved a vote from a connected device to the hall.',
    movedFromOffline:
      'During a vote, an officer moved a vote from a device that was asleep or offline to the hall.',
    movedFromProxy: 'A check-in moved a vote from its proxy to the hall.',
    missedWhileGone: 'A member who was marked as gone missed a vote, and came back later.',
    holderMissedWhileGone:
      'A proxy was not used, as its holder was marked as gone. The holder came back later.',
    advanceReplaced: 'Votes in advance gave way because their members were present.',
    advanceLapsed: 'Votes in advance lapsed because the wording or the candidates changed in the meeting.',
    advanceKept: 'Votes in advance counted although the wording or the candidates had changed.',
    checkInUndone: 'A member counted as present through a check-in that was undone as a mistake.',
    struckAsAbsent: 'A member had no vote after a check-in was undone as a mistake in the meeting.',
    keptOffline: 'A mistaken check-in kept a member from voting online.',
    proxyLost: 'A mistaken check-in ended a proxy.',
    enteredVoteDropped: 'Undoing a check-in took out a vote that had been entered by name.',
    recounted:
      'An officer entered their own count again, and Plenum cannot say what the first would have given.',
  },
  byMargin: {
    taken: 'After the invitation, an officer took the vote from somebody who is still a member.',
    displaced:
      'A substitute took the place of a delegate who was present then or at the vote, or had a proxy or a vote in advance.',
    removed: 'An officer removed a voter from the meeting.',
    holderGone: 'An officer removed or struck off the holder of a proxy.',
    advanceDropped: 'Any other change dropped votes in advance.',
    countChanged: 'An officer changed a count that somebody else had entered.',
    ticksTakenBack: 'Fewer postal slips were ticked in the end than before.',
  },
  irregular: {
    reversed: 'A repeat reversed the outcome of a count.',
    countReversed: 'A count was entered again, and that reversed the outcome.',
    takenOut:
      'A chair found that somebody had gone before a vote, and that changed its verdict or its quorum.',
    stopped: 'A vote was stopped once totals could be seen, and no repeat agrees with them.',
    annulled: 'A vote was annulled, and no repeat agrees with it.',
    words: 'The wording differs from what was sent or copied, by more than two swapped letters.',
    papers: 'A paper that was sent was replaced or removed.',
    terms: 'The majority or other terms differ from what was sent.',
    candidates: 'The candidates or answers differ from what was sent.',
    voters: 'Who could vote on a question differs from what was sent.',
    added: 'A question was added after the invitation.',
    castingVote: 'A casting vote decided, and had gone to somebody else after the invitation.',
    noneInvited:
      'No invitation is on record, the chair has stated none, and the meeting was not typed up afterwards. If all were present at every decision, it gets a plain sentence instead.',
    listedTwice: 'One person has voted under two entries.',
    extended: 'The deadline was extended while officers could see the totals.',
    held: 'An incident held the count, and an officer let it go ahead.',
    envelopesRemoved: 'Postal envelopes were taken out after their papers had been counted.',
    papersMissing: 'The postal count has fewer papers than envelopes were opened.',
    runOffRepeated: 'A run-off repeats an earlier one.',
    runOffErased: 'An earlier run-off was counted and then erased.',
    reopened: 'The meeting was opened again after it had ended.',
    restored: 'The server was restored from a backup.',
  },
} as const

export type ActKind<Class extends ActClass = ActClass> = Class extends ActClass
  ? keyof (typeof actKinds)[Class]
  : never

export const isOfClass = <Class extends ActClass>(kind: ActKind, name: Class): kind is ActKind<Class> =>
  kind in actKinds[name]
