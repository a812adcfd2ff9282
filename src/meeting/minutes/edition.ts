// Minutes are worded anew at each reading, and have to keep the statements that were approved.
// Only this file asks which release has sealed them.

import type { Minutes, MinutesFacts } from './facts.ts'

export const currentEdition = 5

type Signs = Pick<MinutesFacts, 'edition' | 'standings' | 'acts'> & Pick<Minutes, 'wasApprovedInFull'>

const since050 = ({ wasApprovedInFull }: Signs): boolean => !wasApprovedInFull
const since060 = ({ edition }: Signs): boolean => edition !== undefined
/** 0.6.0 has also brought these two. A vote without a meeting never has standings. */
const withActs = ({ acts }: Signs): boolean => acts !== undefined
const withStandings = ({ standings }: Signs): boolean => standings !== undefined
const since070 = ({ edition }: Signs): boolean => (edition ?? 0) >= 3
const since080 = ({ edition }: Signs): boolean => (edition ?? 0) >= 4
const since090 = ({ edition }: Signs): boolean => (edition ?? 0) >= 5

/** What newer minutes state and older ones do not, each with the minutes for which it holds. */
const differences = {
  hasShortForm: since050,
  hasWarnings: since050,
  /** Entries follow the order of events. Before, they followed the agenda. */
  isInOrderOfEvents: since050,

  namesWhoWasAway: since060,
  namesAbstainers: since060,
  tellsOfAdvanceVotes: since060,
  tellsIfNoQuorumIsNeeded: since060,
  /** French co-owners get the attendance sheet and all names but those in favour, also under adapted rules. */
  followsFrenchDecree: since060,
  omitsUntakenAttendance: since060,
  omitsGroundsOfApproval: since060,
  omitsRoutineEntries: since060,

  /** Notes on officers come from the sealed acts. Before, `warnings/frozen/` derived them. */
  hasSealedActs: withActs,
  /** A row of the list has the notes of its amendments, earlier rounds and void votes. */
  listsNotesOfSteps: withActs,
  /** The head's number leaves out mistaken check-ins and proxies that make no quorum, and can be that of any vote. */
  hasExactAttendance: withActs,
  countsAllWhoDidNotVote: withActs,
  tellsOfWithdrawnRest: withActs,

  /** Which votes stand, and what was not announced, is sealed. Before, it was guessed from texts. */
  hasSealedStandings: withStandings,
  treatsClausesAsSteps: withStandings,
  namesHeadings: withStandings,
  renamesAmendedTitles: withStandings,
  quotesAllRivals: withStandings,
  /** A joint motion loses the words of the items that were put again. */
  omitsReplacedWords: withStandings,
  /** A sub-item is broken off where the item above it was put. */
  interruptsSubItems: withStandings,

  /** "Agreed" and "Teller" take the place of who declared an outcome, and who confirmed their own count. */
  hasPlainWords: since070,
  /** A vote that no device took part in was by show of hands. */
  goesByDevicesUsed: since070,
  /** An outcome has its words, even if those are only a title, a plain item's text or the usual approval. */
  quotesAllDecisions: since070,
  /** The text as moved is left out if the amendments give it. */
  omitsTextAsMoved: since070,
  omitsMarkOnOtherBusiness: since070,
  namesFirstMinuteTaker: since070,
  givesLastStage: since070,
  ignoresOrderOfTyping: since070,
  omitsMistypedTicks: since070,
  countsPapersForSeats: since070,
  givesAttendanceInExtracts: since070,
  ordersStepsBeforeJointVote: since070,

  /** A side question was added under the item that was under way. Before, it was on no item. */
  placesSideQuestions: since080,
  /** Any title that was made from a wording follows it, and heads no other decision once it is void. */
  followsWordings: since080,
  /** An amendment that was edited has its last words. Before, it had its first. */
  quotesAmendmentsAsPut: since080,
  keepsAmountsWhole: since080,
  hasRevisedTranslationsInExtracts: since080,
  /** A decision that has only its words has no heading. Before, it had its number. */
  omitsBareHeadings: since080,
  tellsOfCounterMotions: since080,
  /** A title that has only lost the names of its candidates is not quoted. */
  omitsCutCandidates: since080,
  omitsVacancyBeforeRunOff: since080,
  /** A vote's attendance is called that of its start, if more have voted. */
  datesAttendanceAtVote: since080,
  /** A proxy from before the opening, or a switch to a hand, stands in the head if it matters at several decisions. */
  tellsOfLastingActsOnce: since080,
  statesUnchangedQuorum: since080,
  fillsItemForApologies: since080,
  namesWhoRecordedConvening: since080,
  tellsIfHeldOnline: since080,
  tellsOfNextMeeting: since080,
  /** Before, the represented "took part" where no quorum was needed. */
  countsRepresentedApart: since080,
  tellsThatTurnoutOmitsInvalid: since080,
  callsOnlyAppointedTellers: since080,
  /** A check-in soon after the opening leaves the time before it, in which the member was counted by their page. */
  keepsStayAtOpening: since080,
  /** A motion without a meeting is "Resolved" even if it has only its question. Before, it was "Carried". */
  resolvesWrittenQuestions: since080,

  /** An online meeting has no hall, and a ballot on paper says that it left out the call. */
  tellsHallFromCall: since090,
  /** A chosen ordinary majority is also named if that for the statutes would have failed. */
  namesMajorityBelowStatutes: since090,
  /** The chair's own question heads an amended motion. Before, its title did. */
  headsAmendedByQuestion: since090,
  /** Some languages have another word for a carried motion that has no words of its own. */
  adoptsBareMotions: since090,
  /** A tie before a run-off does not say that its seat stays empty. Before, it did in some languages, and if the run-off was held twice. */
  omitsVacancyInTie: since090,
  hasWordsOf090InExtracts: since090,
}

export type Edition = Readonly<Record<keyof typeof differences, boolean>>

export function editionOf(minutes: Minutes | Signs): Edition {
  const signs = 'facts' in minutes ? { ...minutes.facts, ...minutes } : minutes
  return Object.fromEntries(
    Object.entries(differences).map(([name, holds]) => [name, holds(signs)]),
  ) as Edition
}
