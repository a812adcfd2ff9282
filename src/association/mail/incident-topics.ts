import type { Incident } from '../../meeting/api.ts'

type IncidentType = Incident['type']

/** The incidents whose mails share a subject, by its case in `incident.subject`. An organiser's own notice has none. */
const topics: Readonly<Record<string, readonly IncidentType[]>> = {
  late: ['overdue', 'unopened', 'late'],
  outage: ['outage', 'providerDown', 'signInLimited'],
  restored: ['restored', 'restoredDraft', 'restoredMeeting', 'restoredComing', 'restoredResult'],
  invitations: ['slowInvitations'],
  chair: ['chairChanged'],
  noChair: ['noChair'],
  papers: ['paperAdded', 'advancePaperRemoved', 'formsOutdated'],
  moved: ['advanceMoved'],
  comment: ['commentHidden'],
  list: [
    'voteLost',
    'sharesChanged',
    'struck',
    'putBack',
    'rightChanged',
    'substituted',
    'weightChanged',
    'listedTwice',
  ],
  vote: [
    'paperTakenBack',
    'paperVoid',
    'sharedLinkAnswer',
    'enteredVoteDropped',
    'enteredVoteChanged',
    'takenOut',
  ],
  advance: ['advanceLapsed', 'advanceChanged', 'advanceRestored', 'advanceLeftOut'],
  proxy: ['proxyException', 'proxyRecorded'],
  removed: ['removed'],
  letBack: ['letBack'],
  nomination: ['outsiderNominated', 'nominationEntered', 'secondTakenBack', 'candidateRenamed'],
  terms: ['secondersChanged', 'proposerChanged', 'electionReworded', 'runOffChanged'],
  leftOff: ['leftOff', 'candidateLeft', 'nomineeErased', 'candidateDropped'],
  withdrew: ['withdrew', 'candidacyEnded'],
  standsAgain: ['standsAgain'],
  ownCount: ['candidateDecided', 'tellerStands'],
  tellers: ['newCode', 'newTellers', 'newSetup'],
  tellerFailed: ['tellerRefused', 'wrongDecryption', 'decryptionDropped'],
  ended: ['collecting', 'awaitsPost', 'held'],
  counted: ['counted', 'postponed'],
  seats: ['passedOver', 'reinstated', 'officesUnsettled', 'electionAnnulled'],
}

export const topicOf = (type: IncidentType): string =>
  Object.keys(topics).find((topic) => topics[topic]?.includes(type)) ?? 'other'
