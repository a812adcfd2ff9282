// All that the association may use of the meeting. It asks here instead of stating one of the meeting's rules again.

export type { AdvanceRules, Rules } from './assembly/rules.ts'
export { keepSettledTies, readCheckCode } from './documents/erasure.ts'
export { type Incident, typesWhere } from './incidents/kinds.ts'
export type { Period } from './incidents/outages.ts'
export {
  concernedBy,
  callingOff,
  hasIncident,
  readHolds,
  readIncident,
  readIncidents,
  readRefilledSeats,
  recordIncident,
} from './incidents/store.ts'
export { dismissRewording, listReworded } from './documents/minutes/rewording.ts'
export { incidentAdvice, incidentText, type IncidentWording, refilledText } from './incidents/words.ts'
export type { RefilledSeats } from './voting/seats.ts'
export { castingChair, soleChair } from './long/chair.ts'
export { citeSource, copyVotePlan, hasTellers } from './long/copy.ts'
export { type LongTerms, usualTerms } from './long/data.ts'
export { ProgramPlanFields, releaseDraft, storeProgramPlan } from './long/from-program.ts'
export { Refused } from './long/refused.ts'
export { countElectors } from './long/ledger.ts'
export { mayEndNow } from './long/early-end.ts'
export { listSmallVotes, type SmallVote } from './long/small-votes.ts'
export { maxVoteDays } from './long/limits.ts'
export {
  acceptanceEnd,
  ballotWaitsForOpening,
  eraseFromNominations,
  handToClock,
  hasOpenNomination,
  holdNominations,
  losingNomination,
  makeLong,
  setEnd,
  storeKind,
} from './long/organising.ts'
export { commentCount, eraseComments, readUnmailedComments } from './long/participation/comment-queries.ts'
export { isClosedVote, isOpenVote } from './long/phases.ts'
export { hasQuestion } from './long/put.ts'
export { type Question, shownQuestion } from './long/questions.ts'
export { readReplacement } from './long/replaced-answers.ts'
export { reviewHeldResults } from './long/standing-officers.ts'
export { readVote, type Vote } from './long/read.ts'
export {
  contestOf,
  findRepetition,
  markAsRepetition,
  markAsRunOff,
  needsRunOff,
  readLaterRounds,
  readMadeRunOffs,
  readRunOffs,
  runOffFor,
  type RunOffItem,
} from './long/run-offs.ts'
export {
  hasLateTellers,
  isTellersTurn,
  readLateTellers,
  readOwnBallot,
  readTellerRefusals,
  remindTellers,
} from './long/secret/progress.ts'
export { type CarriedMotion, copyAgenda, readCarriedMotions } from './store/copy-agenda.ts'
export { readElectionResults } from './long/election-results.ts'
export { attachMinutes, listUnapproved, planItems, replaceElections } from './store/planned-items.ts'
export {
  describeOpenItem,
  forgetErasedOwners,
  type OpenItem,
  planOpenItems,
  readOffered,
  readOwnedItems,
} from './store/open-items.ts'
export { readApologies, storeApology } from './preparation/apologies.ts'
export { seatAtTable } from './store/table-meeting.ts'
export { maxAtTable } from './parts/hall/data.ts'
export { isBoardOffice, kindOf } from './voting/item-kinds.ts'
export {
  eraseNameFromComing,
  readProxyNames,
  type StoredNominee,
  withoutErasedPeople,
} from './long/erased-names.ts'
export { keepLongForm } from './store/sent/forms.ts'
export { tellOfLostVotes } from './store/sent/lost-votes.ts'
export { readNewItems, keepSent, keepSentEarlier } from './store/sent/snapshot.ts'
export { readRestatedValue } from './store/restated-value.ts'
export { countNeverInvited, countUninvited, countUnsent } from './store/sent/uninvited.ts'
export { advanceFlag, advanceKnownIn, askFirst, withAdvanceWarning } from './preparation/advance/flag.ts'
export { keepForm } from './preparation/advance/forms.ts'
export {
  AdvanceAffected,
  guardAdvance,
  guardAllAdvance,
  hasAdvanceVotes,
  losingAdvance,
} from './preparation/advance/guard.ts'
export {
  advanceTermsText,
  advanceUntil,
  outdatedAdvance,
  proxyCaveatText,
  type AskedItem,
  hasAdvanceIncidents,
  readAskedItems,
} from './preparation/advance/items.ts'
export type { Convening, Way } from './preparation/convening-data.ts'
export { isConvened, outdatedNotices, readConvening } from './preparation/convening.ts'
export { bodyOf, followGroups, groupUses, readDischarging, readSentLists } from './preparation/groups.ts'
export {
  deleteFromComing,
  deleteMeetingRows,
  eraseAsMover,
  findColumns,
  holdMeetingWrites,
} from './preparation/meeting-tables.ts'
export { isMotion, readMotions, readWaitingMotions } from './parts/agenda/motions/store.ts'
export { losingProxyOrMotion, readGivenProxy, readHeldProxies, reviewProxies } from './preparation/proxies.ts'
export { copyRules, giveUsualRules, readRules } from './preparation/rules.ts'
export { createDetails, renameInComingMeetings, storePlace, storeZone } from './preparation/scheduling.ts'
export { settleMeeting } from './preparation/settle.ts'
export { type MemberColumns, readMeetingData, readMemberRows } from './store/member-data.ts'
export { holdVotesOf, recordListedTwice } from './long/listed-twice.ts'
export { nominatedMembers, readRecordUses } from './store/record-uses.ts'
export { countTurnout, hasVoted, hasVotedBefore, readVoterIds } from './store/turnout.ts'
export { formTextsIn } from './voting/form-texts.ts'
export { type Phase, phaseHas, phasesWith } from './voting/phase-kinds.ts'
export { answerLabel } from './voting/answer-roles.ts'
export { reasonTexts } from './voting/reason-texts.ts'
export { reasonText } from './voting/reason-words.ts'
export { termsAbout } from './voting/term-kinds.ts'
export { nominationRules, termSentences } from './voting/term-words.ts'
export { ofAll } from './voting/needed.ts'
export { readPreparedMajorities } from './store/prepared-majorities.ts'
export { readMovers } from './store/movers.ts'
export { readStandingNames } from './store/standing-names.ts'
export { namesOn } from './voting/marks.ts'
export { ballotPaper, ballotStyle, choiceBoxes } from './documents/ballot-paper.ts'
export type { SharedNotes } from './documents/decision/decision.ts'
export { decisionLines, withShortWords } from './documents/decision/lines.ts'
export {
  listDecisions,
  listRankedCounts,
  rankedFor,
  unlistDecisions,
  decisionDay,
  decisionName,
  sharedNotesFor,
  headingsInName,
  typedLine,
  wordedFor,
} from './documents/decision-list.ts'
export { readMinutesFiles } from './documents/minutes-files.ts'
export { baseName, safeFileName } from './documents/record/file-name.ts'
export { answerText } from './documents/minutes/verdict.ts'
export { linkEntryText } from './documents/minutes/links.ts'
export { minutesTexts } from './documents/minutes/document.ts'
export { recordProviderOutage, recordSignInLimit } from './long/provider-outage.ts'
export { ImportedFields } from './parts/agenda/protocol.ts'
export { readCheckIn } from './parts/hall/store.ts'
export { tellOfHandOver } from './long/hand-over.ts'
export { figureTexts } from './documents/decision/texts.ts'
export { readLeavingMemos } from './store/sent/leaving-memos.ts'
export { retitled, standsUnderTitle } from './parts/agenda/standing/titles.ts'
export {
  ballotTextsIn,
  changeTextsIn,
  markedOldAndNew,
  markedPassages,
  type MarkedPassage,
} from './documents/minutes/changes.ts'
export { asAmended } from './parts/agenda/standing/amended.ts'
export { namingPlaces } from './parts/agenda/standing/change.ts'
export type { Place } from './parts/agenda/standing/data.ts'
export { amendmentName } from './parts/agenda/standing/names.ts'
export { renumbered } from './parts/agenda/standing/numbers.ts'
export { hasNumbers, numbersOf, paragraphsOf } from './parts/agenda/standing/paragraphs.ts'
export { numbersChangedBy, placesOf } from './parts/agenda/standing/passages.ts'
export { onSameParagraph } from './parts/agenda/standing/same-paragraph.ts'
export { recommendationText } from './documents/minutes/recommendation.ts'
export type { Recommends } from './parts/agenda/data.ts'
