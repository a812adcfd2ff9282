// What differs from 0.6.0 on purpose. None of it may stop a program that works with 0.6.0.

import type { ItemHistory } from '../history.ts'
import type { Rule } from '../judge.ts'
import { type Cause, followsFromRefusal, gains, loses } from './forms.ts'

function hasChangedSinceLinks(item: ItemHistory): boolean {
  const { invitations } = item
  const last = invitations.at(-1)
  const hasOnlyLinks = invitations.every(({ step }) => step.by !== 'mail')
  return hasOnlyLinks && last?.agenda.length > 0 && item.hasChanged(last, item.opening)
}

const wasRefusedForLapse: Cause = (item, { step, was }) =>
  was.replies[0] === 'advanceOther' && !step.command.purpose && !item.at().relation && item.hasInheritedLapse

const isAddedUnderAnnounced = (item: ItemHistory): boolean =>
  !item.at(item.opening) && item.above().some((one) => one.at(item.opening))

export const changesIn070: Rule[] = [
  {
    name: 'added under an announced item',
    reason: 'Wording: the remark names the item under which a decision was added.',
    allows: (found) =>
      (loses(found, { remarks: ['late.words'] }) || gains(found, { remarks: ['late.under'] })) &&
      found.answers.now[found.entry].remarks.includes('late.under') &&
      [found.item, ...found.item.below()].some(isAddedUnderAnnounced),
  },
  {
    name: 'added as a main item',
    reason: 'Wording: the remark says that the item was added, and not only that its words are new.',
    allows: (found) =>
      (loses(found, { remarks: ['late.words'] }) || gains(found, { remarks: ['late.item'] })) &&
      found.answers.now[found.entry].remarks.includes('late.item') &&
      !found.item.at(found.item.opening),
  },
  {
    name: 'remark after downloaded links',
    reason:
      'Corrected: if links were downloaded and nothing was mailed, 0.6.0 was silent on a changed agenda.',
    allows: (found) =>
      (gains(found, { incidents: ['changed', 'itemChanged'] }) && hasChangedSinceLinks(found.item)) ||
      (gains(found, { remarks: ['act.changedSinceLinks'] }) && found.item.line().some(hasChangedSinceLinks)),
  },
  {
    name: 'question goes on after an inherited lapse',
    reason:
      'Given back: 0.6.0 refused a question without a purpose if its votes in advance had lapsed through inherited terms.',
    allows: (found) => followsFromRefusal(found, wasRefusedForLapse),
  },
]
