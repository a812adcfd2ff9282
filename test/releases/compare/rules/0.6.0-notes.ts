// How 0.6.0 has changed warnings, remarks and incidents for programs of 0.5.0.

import { isDeepStrictEqual } from 'node:util'
import { isDone, type ItemHistory, type Moment } from '../history.ts'
import type { Case, Rule } from '../judge.ts'
import { gains, loses } from './forms.ts'

const ofChanges = {
  warnings: ['always.added', 'always.words', 'always.terms'],
  incidents: ['changed', 'itemChanged'],
}

const isMail = ({ step }: Moment): boolean => step.by === 'mail'
const mailsOf = (item: ItemHistory): Moment[] =>
  item.invitations.filter((one) => isMail(one) && one.now.mails !== 0)

/** An incident is on one item. A note can also come from the items above and below. */
const sourcesOf = ({ field, item }: Case): ItemHistory[] => (field === 'incidents' ? [item] : item.line())

/** Without a mail, questions are compared with the agenda at the opening. */
const announcementOf = (item: ItemHistory): Moment => mailsOf(item).at(-1) ?? item.opening

const isRecounted = ({ questions }: ItemHistory): boolean =>
  questions.some(({ step: { counts } }) => counts.length > 1 && !isDeepStrictEqual(counts[0], counts[1]))

const isAnnulled = ({ id, moments }: ItemHistory): boolean =>
  moments.some(
    ({ step: { command }, now }) => command?.type === 'annul' && command.item === id && isDone(now),
  )

const leavesOutAdvance = ({ questions }: ItemHistory, build: 'was' | 'now'): boolean =>
  questions.some((one) => one[build].pollend?.census?.advanceVotes?.leftOut > 0)

function isPutOnOtherTerms(item: ItemHistory, since = announcementOf(item)): boolean {
  const terms = item.terms(since)
  return item.questions
    .flatMap(({ now }) => now.pollend ?? [])
    .some(
      ({ majority, manner }) =>
        majority?.atLeast !== terms.includes('twoThirds') || (terms.includes('paper') && manner !== 'paper'),
    )
}

function hasMoved(item: ItemHistory): boolean {
  const announced = item.at(announcementOf(item))
  return announced !== undefined && announced.parent !== item.at().parent
}

function warningsDueAt(item: ItemHistory): string[] {
  const announcement = announcementOf(item)
  if (!item.at(announcement)) return ['always.added']
  return [
    ...(item.at(announcement).text === item.at().text ? [] : ['always.words']),
    ...(isDeepStrictEqual(item.terms(announcement), item.terms()) ? [] : ['always.terms']),
  ]
}

/** Whether its first own draft has replaced one that 0.5.0 had copied from above, which had an empty question. */
const replacesCopiedDraft = (item: ItemHistory): boolean =>
  item.terms(item.creation).length > 0 &&
  item.invitations.some((one) => !item.at(one)?.draft && item.at(item.opening)?.draft)

export const notesIn060: Rule[] = [
  {
    name: 'no warning after downloaded links',
    reason: 'Break: a download of links no longer counts as what members were sent.',
    allows: (found) =>
      loses(found, ofChanges) &&
      sourcesOf(found).some((item) =>
        item.invitations.some((one) => !isMail(one) && item.hasChanged(one, item.opening)),
      ),
  },
  {
    name: 'no warning after a second mail',
    reason: 'Corrected: 0.5.0 warned of a change that all members had been sent.',
    allows: (found) =>
      loses(found, ofChanges) &&
      mailsOf(found.item).length > 1 &&
      sourcesOf(found).some((item) => item.hasChanged(mailsOf(item)[0], announcementOf(item))),
  },
  {
    name: 'no warning for a first draft',
    reason: 'Corrected: 0.5.0 took the first prepared question of a sub-item for another wording.',
    allows: (found) =>
      loses(found, { warnings: ['always.words'], incidents: ['changed'] }) && replacesCopiedDraft(found.item),
  },
  {
    name: 'teller corrects their own count',
    reason: 'Break: a name that a teller takes out of their own count is no incident, and gives no warning.',
    allows: (found) =>
      loses(found, { incidents: ['enteredVoteDropped'], warnings: ['could.result'] }) &&
      isRecounted(found.item),
  },
  {
    name: 'question is compared with inherited terms',
    reason:
      'Corrected: a sub-item could be put without the terms above it, and neither it nor its motion got a warning.',
    allows(found) {
      const { item } = found
      if (loses(found, { incidents: ['putDiffers'] }))
        return item.hasInherited(item.creation) && !isPutOnOtherTerms(item, item.opening)
      const subItems = [item, ...item.below()].filter(
        (one) => one.at(announcementOf(one))?.parent ?? one.at()?.parent,
      )
      return (
        gains(found, { warnings: ['always.terms'], incidents: ['putDiffers'] }) &&
        subItems.some((one) => isPutOnOtherTerms(one) || isPutOnOtherTerms(one, one.opening))
      )
    },
  },
  {
    name: 'warning for a moved item',
    reason: 'Corrected: an item can mean something else under another heading, and got no warning.',
    allows: (found) =>
      (gains(found, { warnings: ['always.words'], incidents: ['changed', 'putDiffers'] }) ||
        (gains(found, { warnings: ['always.terms'] }) &&
          found.item.hasInherited(announcementOf(found.item)))) &&
      sourcesOf(found).some(hasMoved),
  },
  {
    name: 'motion has the warnings of its clauses',
    reason: 'Corrected: a motion got no warning if a sub-item was added or changed after the invitation.',
    allows: (found) =>
      gains(found, { warnings: ofChanges.warnings }) &&
      found.item.below().some((one) => warningsDueAt(one).includes(found.now)),
  },
  {
    name: 'rewording is told once',
    reason: 'Corrected: a remark repeated the warning that the wording differs.',
    allows: (found) =>
      loses(found, { remarks: ['late.words'] }) &&
      found.answers.now[found.entry].warnings.includes('always.words'),
  },
  {
    name: 'box for dropped votes in advance',
    reason: 'Wording: the box says what happened, and no longer what it could have changed.',
    allows: (found) =>
      (loses(found, { warnings: ['could.result'] }) && leavesOutAdvance(found.item, 'was')) ||
      (gains(found, { warnings: ['box.advanceDropped'] }) &&
        found.item.line().some((one) => leavesOutAdvance(one, 'now'))),
  },
  {
    name: 'box for an annulled vote',
    reason: 'Added: the box has other words, and also stands at the motion of an annulled sub-item.',
    allows: (found) =>
      (gains(found, { warnings: ['box.annulled'] }) || loses(found, { warnings: ['always.annulled'] })) &&
      found.item.line().some(isAnnulled),
  },
  {
    name: 'box for a reversed count',
    reason: 'Added: a count that is entered again with another outcome is an irregularity.',
    allows: (found) =>
      gains(found, { warnings: ['box.countReversed'] }) && found.item.line().some(isRecounted),
  },
  {
    name: 'box for a reversed vote',
    reason: 'Added: a second vote with another outcome is an irregularity.',
    allows: (found) =>
      gains(found, { warnings: ['box.reversed'] }) &&
      found.item.line().some(({ results }) => new Set(results).size > 1),
  },
  {
    name: 'remark on exported links',
    reason: 'Added: a close result says that links were both mailed and exported.',
    allows: (found) =>
      gains(found, { remarks: ['act.linksExported'] }) &&
      new Set(found.item.invitations.map(isMail)).size > 1,
  },
]
