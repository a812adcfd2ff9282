// Another officer's rules in words, for the question whether to replace them.

import type { ShownField } from '../../kit/reconcile.tsx'
import type { Rules } from '../../live/assembly/protocol.ts'
import { majoritiesWords, quorumWords } from '../rules/rules-words.ts'
import { t } from '../rules/texts.ts'

/** The form changes neither the others nor, by itself, where the rules come from. */
export type EditedRules = Omit<
  Rules,
  'version' | 'preset' | 'source' | 'firstCall' | 'association' | 'participation'
>

const lines = (...all: (string | false | null | undefined)[]): string => all.filter(Boolean).join('\n')

const labelled = (label: string, value: string | number | null | undefined): string =>
  value === null || value === undefined ? '' : `${label}: ${value}`

const proxyWords = ({ allowed, perHolder, until, guests, presence }: Rules['mandates']): string | false =>
  allowed &&
  lines(
    labelled(t('proxies.perHolder'), perHolder ?? t('noLimit')),
    until === 'end' && t('proxies.untilEnd'),
    guests && t('proxies.guests'),
    presence === 'revokes' && t('proxies.revokes'),
  )

const advanceWords = (advance: NonNullable<Rules['advance']>): string =>
  lines(
    labelled(t('advance.days'), advance.days),
    advance.quorum && t('advance.quorum'),
    labelled(t('advance.replacedBy'), t(`advance.replacedBy.${advance.replacedBy}`)),
    advance.byHolder && t('advance.byHolder'),
    labelled(t('advance.amended'), t(`advance.amended.${advance.amended}`)),
    labelled(t('advance.otherNames'), t(`advance.otherNames.${advance.otherNames}`)),
  )

const floorWords = ({ seconds, quietFirst, mode }: NonNullable<Rules['floor']>): string =>
  lines(
    labelled(t('floor.minutes'), seconds.speak ? t.number(seconds.speak / 60) : t('noLimit')),
    quietFirst && t('floor.quietFirst'),
    mode === 'called' && t('floor.called'),
  )

const electionWords = ({ method, order, showAll = true }: NonNullable<Rules['elections']>): string =>
  lines(
    t(`method.${method}`),
    order === 'drawn' && t('elections.drawn'),
    showAll !== true && t('elections.withheld'),
  )

export function describeRules(rules: Rules): Record<keyof EditedRules, ShownField> {
  const { quorum, advance, floor, elections, secondCall } = rules
  return {
    quorum: [
      t('quorum'),
      lines(
        quorumWords({ ...rules, call: 1 }),
        quorum?.at === 'vote' && t('quorum.eachVote'),
        quorum?.represented && t('quorum.represented'),
      ),
    ],
    quorumBase: [t('quorum.ofAll'), rules.quorumBase === 'members'],
    majorities: [t('majorities'), majoritiesWords(rules)],
    mandates: [t('proxies'), proxyWords(rules.mandates)],
    secretVotes: [t('secret'), rules.secretVotes === true],
    advance: [t('advance'), advance ? advanceWords(advance) : false],
    formsTo: [t('advance.formsTo'), rules.formsTo],
    building: [t('advance.building'), rules.building],
    noticeDays: [t('periods.noticeDays'), rules.noticeDays],
    motionDays: [t('periods.motionDays'), rules.motionDays],
    votingAge: [t('age.from'), rules.votingAge],
    memberDays: [t('memberDays'), rules.memberDays],
    latecomersVote: [t('latecomers.vote'), rules.latecomersVote],
    call: [t('again.is'), rules.call === 2],
    firstCallDate: [t('again.date'), rules.firstCallDate],
    secondCall: [
      t('again'),
      lines(labelled(t('again.min'), secondCall?.days[0]), labelled(t('again.max'), secondCall?.days[1])),
    ],
    countedByTwo: [t('counting.byTwo'), rules.countedByTwo === true],
    castingVoteOnly: [t('chair.castingOnly'), rules.castingVoteOnly === true],
    floor: [t('floor'), floor && floorWords(floor)],
    elections: [t('elections'), elections && electionWords(elections)],
    signatures: [t('signatures'), t.list(rules.signatures?.map((role) => t(`role.${role}`)) ?? [])],
  }
}
