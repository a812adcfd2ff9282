import type { TransactionSql } from 'postgres'
import * as v from 'valibot'
import { type Officer, officers } from '../../access/caller.ts'
import { coversGroup, isMeetingCovered } from '../../access/group-scope.ts'
import { readIncidents } from '../incidents/store.ts'
import { isCandidate } from '../long/organising.ts'
import type { DeskData } from '../long/data.ts'
import { planElection } from '../long/secret/plan.ts'
import {
  changeSlips,
  confirmPostalCount,
  enterPostalCount,
  findPapersToEncrypt,
  showPost,
} from '../long/secret/postal.ts'
import { encryptPapers } from '../long/secret/postal-box.ts'
import { readElection } from '../long/secret/read.ts'
import { callingOff, extension, givingUp, isWaitingForPaper } from '../long/phases.ts'
import { takeStep } from '../long/steps.ts'
import { addNotice, changeElector, countNow } from '../long/amend.ts'
import { enterPaper } from '../long/cast.ts'
import { endNow, mayEndNow } from '../long/early-end.ts'
import * as fields from '../long/fields.ts'
import { noteIfAllVoted } from '../long/ledger.ts'
import { storeWithdrawal } from '../long/nominations.ts'
import { releaseVote } from '../long/open.ts'
import { addComment, hideComment } from '../long/participation/comments.ts'
import { enterNomination } from '../long/participation/nominating.ts'
import { watchTellers } from '../long/secret/watch.ts'
import { storePlan } from '../long/plan.ts'
import type { Vote } from '../long/read.ts'
import { planStamp } from '../long/plan-stamp.ts'
import { Refused, refused } from '../long/refused.ts'
import { refuse } from '../model/rejections.ts'
import { answerDesk } from './desk-job.ts'
import { announce } from '../long/result/announce.ts'
import { findSuccessor, passOver, reinstate } from '../long/result/passing-over.ts'
import { planReport } from '../long/result/report.ts'
import { readUsedGroups } from '../preparation/groups.ts'
import { voteChange, voteReading } from './vote-change.ts'
import { phaseHas } from '../voting/phase-kinds.ts'
import {
  isStanding,
  needsOtherOfficer,
  noteOwnDecision,
  standsUnchecked,
  watchStandingOfficer,
} from '../long/standing-officers.ts'

const desk = {
  async show(tx: TransactionSql, vote: Vote, caller: Officer): Promise<DeskData> {
    const data = { ...(await answerDesk(tx, vote)), ...(await showPost(tx, vote, caller)) }
    if (await mayEndNow(tx, vote, caller)) data.mayEnd = true
    if (phaseHas(vote.phase, 'isHidden') && (await standsUnchecked(tx, vote.meeting, caller)))
      return { ...data, totals: null, standsUnchecked: true }
    if (await needsOtherOfficer(tx, vote, caller)) {
      const barred = isWaitingForPaper(vote) ? ['extension', 'calloff'] : ['count', 'extension', 'calloff']
      return { ...data, totals: null, actions: data.actions.filter((one) => !barred.includes(one)) }
    }
    const isRunning = data.totals !== null && data.results === null
    return isRunning && (await isStanding(tx, vote.meeting, caller)) ? { ...data, totals: null } : data
  },
  watch: watchStandingOfficer,
  async guard(tx: TransactionSql, { meeting, phase, heldUntil }: Vote, caller: Officer): Promise<void> {
    const isHeld = heldUntil !== undefined && !phaseHas(phase, 'isFinished')
    if (isHeld && caller.type === 'chair' && (await isCandidate(tx, meeting, caller)))
      throw refused('ownElection')
  },
}

/** What the officers of a written vote read and do. */
export const deskRoutes = [
  voteReading({
    path: 'vote.desk',
    summary: 'Gives the plan, the voters and the incidents.',
    allows: officers,
    view: desk,
  }),
  voteChange({
    path: 'vote.entry',
    summary: 'Enters a nomination that came by another way.',
    allows: officers,
    log: 'nominationEntered',
    body: fields.EntryFields,
    view: desk,
    async change({ tx, vote, caller }, sent) {
      await enterNomination(tx, vote, sent, caller.name)
      await watchTellers(tx, vote.meeting)
    },
  }),
  voteChange({
    path: 'vote.reply',
    summary: "Adds an officer's comment.",
    allows: officers,
    log: 'commented',
    body: fields.CommentFields,
    view: desk,
    change: ({ tx, vote, caller }, sent) => addComment(tx, vote, caller, sent),
  }),
  voteChange({
    path: 'vote.hide',
    summary: 'Hides a comment.',
    allows: officers,
    log: 'commentHidden',
    body: fields.HidingFields,
    view: desk,
    change: ({ tx, vote, caller }, { comment, reason }) =>
      hideComment(tx, vote, comment, { by: caller.name, reason }),
  }),
  voteChange({
    path: 'vote.plan',
    summary: 'Stores the text, the terms and the questions.',
    allows: officers,
    log: 'planChanged',
    body: v.object({ ...fields.PlanFields.entries, baseStamp: v.optional(v.number()) }),
    view: desk,
    async change({ tx, vote, caller }, { baseStamp, ...plan }) {
      if (baseStamp !== undefined && baseStamp !== planStamp(await answerDesk(tx, vote)))
        throw new Refused(refuse('textChanged'), 409)
      const known = await readUsedGroups(tx, vote.meeting)
      await storePlan(tx, vote, plan, caller.name)
      const added = (await readUsedGroups(tx, vote.meeting)).filter((id) => !known.includes(id))
      if (caller.type === 'actingOrganiser' && !added.every((id) => coversGroup(caller, id)))
        throw refused('noGroup')
      await planElection(tx, vote.meeting, plan.keys, caller.name)
    },
  }),
  voteChange({
    path: 'vote.release',
    summary: 'Lets a draft open at its time.',
    allows: officers,
    log: 'released',
    body: v.object({}),
    view: desk,
    change: ({ tx, vote }) => releaseVote(tx, vote),
  }),
  voteChange({
    path: 'vote.paper',
    summary: "Enters a member's answers on paper, or takes them back.",
    allows: officers,
    log: ({ answers }) => (answers.length > 0 ? 'paperEntered' : 'paperTakenBack'),
    body: fields.PaperFields,
    view: desk,
    isInAdvanceToo: true,
    change: ({ tx, vote, caller }, sent) => enterPaper(tx, vote, sent, caller.name),
  }),
  voteChange({
    path: 'vote.elector',
    summary: 'Adds a voter, or strikes one off.',
    allows: officers,
    log: ({ entitled }) => (entitled ? 'voterAdded' : 'voterStruck'),
    body: fields.ElectorFields,
    view: desk,
    change: ({ tx, vote, caller }, sent) => changeElector(tx, vote, sent, caller),
  }),
  voteChange({
    path: 'vote.extension',
    summary: 'Moves the end to a later time.',
    allows: officers,
    log: 'extended',
    body: fields.ExtensionFields,
    view: desk,
    async change({ tx, vote, caller }, { until }) {
      await noteOwnDecision(tx, vote, caller)
      await takeStep(tx, vote, extension(vote, until, caller.name))
      await noteIfAllVoted(tx, vote)
    },
  }),
  voteChange({
    path: 'vote.notice',
    summary: 'Adds a notice for all voters.',
    allows: officers,
    log: 'noticeAdded',
    body: fields.NoticeFields,
    view: desk,
    isInAdvanceToo: true,
    change: ({ tx, vote, caller }, { text }) => addNotice(tx, vote, text, caller.name),
  }),
  voteChange({
    path: 'vote.withdrawal',
    summary: 'Records that a candidate has withdrawn.',
    allows: officers,
    log: ({ stands }) => (stands ? 'withdrawalUndone' : 'withdrawalEntered'),
    body: fields.WithdrawalFields,
    view: desk,
    change: ({ tx, vote, caller }, sent) =>
      storeWithdrawal(tx, vote, sent, { by: caller.name, reason: sent.reason }),
  }),
  voteChange({
    path: 'vote.count',
    summary: "Counts a vote that waits for an officer's word.",
    allows: officers,
    log: 'counted',
    body: fields.CountFields,
    view: desk,
    async change({ tx, vote, caller }, { reason }) {
      if (!isWaitingForPaper(vote)) await noteOwnDecision(tx, vote, caller)
      await countNow(tx, vote, caller.name, reason)
    },
  }),
  voteChange({
    path: 'vote.end',
    summary: 'Counts a vote before its time, once all have voted or it is decided.',
    allows: officers,
    log: 'counted',
    body: v.object({}),
    view: desk,
    change: ({ tx, vote, caller }) => endNow(tx, vote, caller),
  }),
  voteChange({
    path: 'vote.slips',
    summary: 'Ticks off the slips of postal ballots, or takes ticks back.',
    allows: officers,
    log: 'slipsTicked',
    body: fields.SlipsFields,
    view: desk,
    change: ({ tx, vote, caller }, sent) => changeSlips(tx, vote, sent, caller),
  }),
  voteChange({
    path: 'vote.postcount',
    summary: 'Enters the count of the postal ballots.',
    allows: officers,
    log: 'postEntered',
    body: fields.PostalCountFields,
    view: desk,
    change: ({ tx, vote, caller }, sent) => enterPostalCount(tx, vote, sent, caller),
  }),
  voteChange({
    path: 'vote.postconfirm',
    summary: 'Confirms the count of the postal ballots.',
    allows: officers,
    log: 'postConfirmed',
    body: fields.PostalConfirmFields,
    view: desk,
    async prepare(withVote, { version }) {
      const papers = await withVote(({ tx, vote, caller }) => findPapersToEncrypt(tx, vote, version, caller))
      return papers && (await encryptPapers(papers))
    },
    change: ({ tx, vote, caller }, sent, ballots) =>
      confirmPostalCount(tx, vote, { ...sent, ballots: ballots ?? null }, caller),
  }),
  voteChange({
    path: 'vote.calloff',
    summary: 'Calls the vote off.',
    allows: officers,
    log: 'calledOff',
    body: fields.ReasonFields,
    view: desk,
    async change({ tx, vote, caller }, { reason }) {
      await noteOwnDecision(tx, vote, caller)
      const incidents = await readIncidents(tx, vote.meeting)
      await takeStep(tx, vote, callingOff(vote, reason, caller.name, incidents))
    },
  }),
  voteChange({
    path: 'vote.abandon',
    summary: 'Gives up a secret count.',
    allows: officers,
    log: 'abandoned',
    body: fields.ReasonFields,
    view: desk,
    async change({ tx, vote, caller }, { reason }) {
      const election = await readElection(tx, vote.meeting)
      await takeStep(tx, vote, givingUp(election, reason, caller.name))
    },
  }),
  voteChange({
    path: 'vote.announce',
    summary: 'Announces a result that has waited for that.',
    allows: officers,
    log: 'announced',
    body: v.object({}),
    view: desk,
    change: ({ tx, vote, caller }) => announce(tx, vote, caller.name),
  }),
  voteChange({
    path: 'vote.successor',
    summary: "Says who would take a winner's seat. It changes nothing.",
    allows: officers,
    unlogged: 'It changes nothing.',
    body: fields.SuccessorFields,
    view: desk,
    change: ({ tx, vote }, sent) => findSuccessor(tx, vote, sent),
  }),
  voteChange({
    path: 'vote.passover',
    summary: 'Passes over a winner.',
    allows: officers,
    log: 'passedOver',
    body: fields.PassOverFields,
    view: desk,
    change: (act, sent) => passOver({ ...act, by: act.caller }, sent),
  }),
  voteChange({
    path: 'vote.reinstate',
    summary: 'Takes a passing over back.',
    allows: officers,
    log: 'reinstated',
    body: fields.ReinstateFields,
    view: desk,
    change: (act, sent) => reinstate({ ...act, by: act.caller }, sent),
  }),
  voteChange({
    path: 'vote.report',
    summary: "Puts the result on a meeting's agenda.",
    // Being in charge of a vote gives no say over a meeting's agenda.
    allows: ['actingOrganiser'],
    log: 'reportPlanned',
    body: fields.ReportFields,
    view: desk,
    async change({ tx, vote, caller }, sent) {
      if (!(await isMeetingCovered(tx, caller, sent.meeting))) throw refused('noComingMeeting')
      await planReport(tx, vote.meeting, sent)
    },
  }),
] as const
