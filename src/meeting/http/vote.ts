import { keyHolders, participants } from '../../access/caller.ts'
import { readCodes } from '../long/secret/show.ts'
import { takeBackAnswers } from '../long/advance/take-back.ts'
import { castAnswers } from '../long/cast.ts'
import * as fields from '../long/fields.ts'
import { storeCandidacy } from '../long/nominations.ts'
import { addComment } from '../long/participation/comments.ts'
import { findNominees, storeNomination } from '../long/participation/nominating.ts'
import { showVote } from '../long/show.ts'
import { voteChange, voteReading } from './vote-change.ts'

const ballot = { show: showVote }

/** What voters read and send. */
export const voterRoutes = [
  voteReading({
    path: 'vote.json',
    summary: "Gives the ballot with the caller's answers, or a preview to an organiser.",
    allows: participants,
    view: ballot,
  }),
  voteChange({
    path: 'vote.answers',
    summary: "Stores the caller's answers.",
    allows: keyHolders,
    unlogged: 'The log never tells who voted when.',
    body: fields.AnswersFields,
    view: ballot,
    isInAdvanceToo: true,
    isAnswer: true,
    change: ({ tx, vote, caller, waitedMs }, sent) => castAnswers(tx, vote, caller.id, sent, waitedMs),
  }),
  voteChange({
    path: 'vote.takeback',
    summary: "Takes back the caller's votes in advance.",
    allows: keyHolders,
    unlogged: 'The log never tells who voted when.',
    body: fields.TakeBackFields,
    view: ballot,
    isInAdvanceToo: true,
    isAnswer: true,
    change: ({ tx, vote, caller, waitedMs }, { seenAt }) =>
      takeBackAnswers(tx, vote, caller.id, seenAt, waitedMs),
  }),
  voteChange({
    path: 'vote.candidacy',
    summary: 'Stands for election, accepts a nomination, or withdraws.',
    allows: keyHolders,
    unlogged: "It is a member's own act.",
    body: fields.CandidacyFields,
    view: ballot,
    change: ({ tx, vote, caller, waitedMs }, sent) => storeCandidacy(tx, vote, caller.id, sent, waitedMs),
  }),
  voteReading({
    path: 'vote.members',
    summary: 'Finds members to nominate, by `search`.',
    allows: keyHolders,
    view: { show: (tx, vote, { id }, search) => findNominees(tx, vote, id, search) },
  }),
  voteChange({
    path: 'vote.nomination',
    summary: 'Nominates or seconds, or takes that back.',
    allows: keyHolders,
    unlogged: "It is a member's own act.",
    body: fields.NominationFields,
    view: ballot,
    change: ({ tx, vote, caller, waitedMs }, sent) => storeNomination(tx, vote, caller.id, sent, waitedMs),
  }),
  voteChange({
    path: 'vote.comment',
    summary: 'Adds a comment.',
    allows: keyHolders,
    unlogged: "It is a member's own act.",
    body: fields.CommentFields,
    view: ballot,
    change: ({ tx, vote, caller }, sent) => addComment(tx, vote, caller, sent),
  }),
  voteReading({
    path: 'vote.codes',
    summary: 'Lists the tracking codes of the secret ballots.',
    allows: participants,
    view: { show: (tx, vote) => readCodes(tx, vote.meeting) },
  }),
] as const
