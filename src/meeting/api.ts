// All that the association may use of the meeting. It asks here instead of stating one of the meeting's rules again.

export { type Incident, typesWhere } from './incidents/kinds.ts'
export { type Period } from './incidents/outages.ts'
export { concernedBy, readHolds, readIncident, readIncidents, recordIncident } from './incidents/store.ts'
export { incidentAdvice, incidentText, type IncidentWording } from './incidents/words.ts'
export { copyVotePlan, hasTellers } from './long/copy.ts'
export { maxCounted, maxVoteDays } from './long/limits.ts'
export {
  acceptanceEnd,
  eraseFromNominations,
  handToClock,
  holdNominations,
  losingNomination,
  makeLong,
  setEnd,
  storeKind,
} from './long/organising.ts'
export { commentCount, eraseComments, readUnmailedComments } from './long/participation/comment-queries.ts'
export { nominationRules, type NominationTerms } from './long/participation/nomination-words.ts'
export {
  contestOf,
  keepRunOffs,
  markAsRunOff,
  readMadeRunOffs,
  readRunOffs,
  runOffFor,
} from './long/run-offs.ts'
export {
  hasLateTellers,
  isTellersTurn,
  readLateTellers,
  readOwnBallot,
  remindTellers,
} from './long/secret/progress.ts'
export { countUninvited } from './long/uninvited.ts'
export { advanceFlag, askFirst } from './preparation/advance/flag.ts'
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
  type AskedItem,
  hasAdvanceIncidents,
  readAskedItems,
} from './preparation/advance/items.ts'
export { isConvened, outdatedNotices, readConvening } from './preparation/convening.ts'
export { bodyOf, followGroups, groupUses } from './preparation/groups.ts'
export {
  deleteFromComing,
  deleteMeetingRows,
  findColumns,
  holdMeetingWrites,
} from './preparation/meeting-tables.ts'
export { readWaitingMotions } from './preparation/motions.ts'
export { losingProxyOrMotion, reviewProxies } from './preparation/proxies.ts'
export {
  copyRules,
  giveUsualRules,
  readRules,
  type SharedAdvanceRules,
  type SharedRules,
} from './preparation/rules.ts'
export {
  copyAgenda,
  createDetails,
  renameInComingMeetings,
  storePlace,
  storeZone,
} from './preparation/scheduling.ts'
export { isBoardsDischarge } from './voting/item-kinds.ts'
export { reasonText } from './voting/reason-words.ts'
export { chosenMajority, isMarked, presetsOfLaw } from './voting/usual-rules.ts'
export { settleMeeting } from './preparation/settle.ts'
export { formTextsIn } from './voting/form-texts.ts'
