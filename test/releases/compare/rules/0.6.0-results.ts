// How 0.6.0 has changed replies and results for programs of 0.5.0. Breaks belong in docs/operator/upgrades.md too.

import { isDeepStrictEqual } from 'node:util'
import { isDone, type ItemHistory, type Moment } from '../history.ts'
import type { Case, Rule } from '../judge.ts'
import {
  type Cause,
  followsFromAdvance,
  followsFromMajority,
  followsFromRefusal,
  gains,
  isUnlisted,
} from './forms.ts'

/** The verdicts of the motions that were put after this sub-item, or after a joint vote under them. */
function laterVerdicts({ item, entry, answers }: Case): string[] {
  const isJoint = entry.endsWith('(earlier)') && item.questions[0].step.command.items
  return [...(isJoint ? [item] : []), ...item.above()]
    .filter((motion) => item.isPutBefore(motion))
    .map((motion) => answers.now[`item ${motion.at().title}`].verdict)
}

/** Whether the terms are now the documented ones. A declaration takes no manner. */
function hasPresentTerms({ field, now, item, moment }: Case): boolean {
  const isSent = (term: string): boolean => term !== 'paper' || !moment?.step.command.declared
  return (
    field === 'terms' && !item.at(moment).draft && isDeepStrictEqual(now, item.terms(moment).filter(isSent))
  )
}

const differsIn = (term: string, { was, now }: Moment): boolean =>
  was.terms.includes(term) !== now.terms.includes(term)

const hadCopiedSecrecy: Cause = (item, { was }) =>
  was.replies[0] === 'secretPrepared' &&
  [item, ...item.below()].some((one) => !one.at().draft && one.terms(one.creation).includes('paper'))

const passesOverTerms: Cause = (item, question) =>
  question.was.replies[0] === 'ownVoteNeeded' &&
  item
    .below()
    .some((one) => one.questions.includes(question) && !one.at().draft && one.terms(one.creation).length > 0)

const omitsInheritedMajority: Cause = (item, question) =>
  item.answering !== undefined &&
  !item.at().draft &&
  item.terms(question).includes('twoThirds') &&
  !question.step.usesDraft

function isAnsweredThoughSecret(item: ItemHistory): boolean {
  const { answering, creation } = item
  const isTakenNow =
    answering?.was.replies[0] === '422 unknownQuestion' &&
    answering.now.replies.every((one) => one === 'done')
  return isTakenNow && !item.at(answering).draft && item.terms(creation).includes('paper')
}

export const resultsIn060: Rule[] = [
  {
    name: 'sub-item falls with its motion',
    reason:
      'Break: a sub-item that is carried before its motion is a clause, and no decision if the motion fails.',
    allows: (found) => isUnlisted(found, 'carried', 'chosen') && laterVerdicts(found).includes('rejected'),
  },
  {
    name: 'rejected sub-item is not listed',
    reason:
      'Break: a sub-item that is rejected before its motion is decided is a struck clause, and no decision.',
    allows: (found) =>
      isUnlisted(found, 'rejected') &&
      laterVerdicts(found).some((one) => one === 'carried' || one === 'rejected'),
  },
  {
    name: 'sub-item is postponed with its motion',
    reason: 'Break: the sub-item is listed only as a part of that motion.',
    allows: (found) =>
      isUnlisted(found, 'postponed') &&
      found.item
        .above()
        .map((one) => one.at())
        .some(
          ({ kind, title }) => kind === 'motion' && found.answers.now[`item ${title}`].state === 'postponed',
        ),
  },
  {
    name: 'terms of the present place',
    reason: 'Break: 0.5.0 copied the terms from above when a sub-item without a draft was added.',
    allows: (found) => hasPresentTerms(found) && found.item.hasInherited(found.item.creation),
  },
  {
    name: 'amendment inherits secrecy',
    reason: 'Break: in 0.5.0, the draft of an amendment had no terms from above.',
    allows: (found) => hasPresentTerms(found) && found.item.at().kind === 'amendment',
  },
  {
    name: 'result under inherited terms',
    reason: 'Break: a program that puts an item with the draft that it was given now sends other terms.',
    allows: (found) =>
      ['pollend.manner', 'pollend.mode'].includes(found.field)
        ? differsIn('paper', found.moment)
        : followsFromMajority(found, (_, question) => differsIn('twoThirds', question)),
  },
  {
    name: 'sub-item of a secret motion can be declared',
    reason: 'Break: a question without a purpose inherits no secrecy, so that is no reason to refuse it.',
    allows: (found) =>
      (found.field === 'replies' && hadCopiedSecrecy(found.item, found.moment)) ||
      followsFromRefusal(found, hadCopiedSecrecy),
  },
  {
    name: 'joint vote passes over inherited terms',
    reason: 'Break: without a purpose, such a vote is no longer refused.',
    allows: (found) => followsFromRefusal(found, passesOverTerms),
  },
  {
    name: 'votes in advance lapse through inherited terms',
    reason: 'Break: in 0.5.0, a change above an answered sub-item left its answers alone.',
    allows: (found) =>
      (gains(found, { incidents: ['advanceLapsed', 'advanceRestored'] }) && found.item.hasInheritedLapse) ||
      followsFromAdvance(found, 'was', (item) => item.hasInheritedLapse),
  },
  {
    name: 'lapsed votes in advance leave the quorum',
    reason: 'Break: members whose answers have all lapsed through inherited terms no longer count for it.',
    allows({ field, now, item }) {
      const answered = item.all().filter(({ answering }) => answering && isDone(answering.was))
      const isGone = ['pollend.census.advance', 'turnout.advance'].includes(field) && now === undefined
      return isGone && answered.every((one) => one.hasInheritedLapse)
    },
  },
  {
    name: 'majority changes above an answered sub-item in the meeting',
    reason: 'Break: a question with that majority needs advanceKnown.',
    allows: (found) =>
      followsFromRefusal(
        found,
        (item, question) =>
          question.now.replies[0] === 'advanceOther' &&
          differsIn('twoThirds', question) &&
          item.hasInherited(item.opening),
      ),
  },
  {
    name: 'votes in advance count without the inherited majority',
    reason:
      'Break: 0.5.0 refused a question that lacked the majority from above, or left its votes in advance out.',
    allows: (found) =>
      followsFromAdvance(found, 'now', omitsInheritedMajority) ||
      followsFromRefusal(
        found,
        (item, question) =>
          question.was.replies[0] === 'advanceOther' && omitsInheritedMajority(item, question),
      ),
  },
  {
    name: 'sub-item of a secret motion takes votes in advance',
    reason: 'Break: 0.5.0 refused such an answer. It now counts if the question is put openly.',
    allows(found) {
      const { item, moment, field, now } = found
      if (field === 'format') return now === 'plenum-minutes-3' && item.all().some(isAnsweredThoughSecret)
      const isOfAnswer = moment?.step.type === 'answer' || gains(found, { incidents: ['advanceLapsed'] })
      return isOfAnswer
        ? isAnsweredThoughSecret(item)
        : followsFromAdvance(found, 'now', isAnsweredThoughSecret)
    },
  },
  {
    name: 'second vote replaces the first',
    reason:
      'Corrected: if a motion was put again by another question, 0.5.0 listed both results as standing.',
    allows: (found) =>
      found.entry.endsWith('(earlier)') &&
      found.item.results.length > 1 &&
      ((found.field === 'verdict' && found.now === 'repeated') ||
        (found.field === 'score' && found.now === null) ||
        gains(found, { remarks: ['repeated'] })),
  },
  {
    name: 'motion keeps its own outcome',
    reason: 'Corrected: a later choice among its sub-items overwrote the outcome of a motion.',
    allows: ({ kind, field, was, now, item }) =>
      kind === 'item' &&
      field === 'verdict' &&
      was === 'chosen' &&
      item.results.length > 0 &&
      now === (item.results.at(-1) ? 'carried' : 'rejected'),
  },
]
