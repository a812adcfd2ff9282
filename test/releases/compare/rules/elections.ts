// How the notes at elections have changed. Replies, counts and winners have not.

import { rankedMethods } from '../elections.ts'
import type { Command } from '../generator.ts'
import { isDone } from '../history.ts'
import type { Case, Rule } from '../judge.ts'
import { gains, loses } from './forms.ts'

const electionAt = ({ item }: Case): Command =>
  item.moments.find(({ step }) => step.type === 'elect' && step.command.item === item.id)?.step.command
    .election ?? {}

const hasEnteredProxy = ({ item }: Case): boolean =>
  item.moments.some(({ step, was }) => step.type === 'proxy' && isDone(was))

const gainsRemark = ({ field, now }: Case, words: RegExp): boolean =>
  field === 'remarks' && words.test(now ?? '')

const proxyRemarks = { remarks: ['act.proxyTo', 'act.proxyEntered', 'act.proxyEnded', 'act.movedFromProxy'] }

export const electionsIn060: Rule[] = [
  {
    name: 'remark for an entered proxy',
    reason: 'Break: a proxy that an officer has entered is told in a remark, and no longer in a warning.',
    allows: (found) =>
      hasEnteredProxy(found) &&
      (gains(found, proxyRemarks) ||
        loses(found, { warnings: ['could.result', 'could.quorum'] }) ||
        (found.field === 'warnings' && (found.was ?? '').startsWith('Officers made entries for'))),
  },
]

export const electionsIn070: Rule[] = [
  {
    name: 'figures of an election',
    reason: 'Added: how many took part in an election for several seats, and the votes after transfers.',
    allows(found) {
      const { method, seats } = electionAt(found)
      if (method === 'limited') return seats > 1 && gainsRemark(found, /^\d+ took part, with up to/)
      return method === 'scottish' && gainsRemark(found, /^After transfers: /)
    },
  },
  {
    name: 'no remark for an idle proxy',
    reason:
      'Corrected: proxies were told at a ranked election for one seat that they could not have changed.',
    allows(found) {
      const { method, seats } = electionAt(found)
      return seats === 1 && rankedMethods.includes(method) && loses(found, proxyRemarks)
    },
  },
]
