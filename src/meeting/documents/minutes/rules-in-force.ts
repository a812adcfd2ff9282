import { isDeepStrictEqual } from 'node:util'
import type { Majority, Rules } from '../../assembly/data.ts'
import { presets } from '../../assembly/presets.ts'
import type { MinutesFacts } from '../../minutes/facts.ts'
import { moreThanHalf } from '../../voting/needed.ts'
import { advanceRulesText } from './advance.ts'
import { type Block, type Fact, facts, section } from './block.ts'
import { incidentBlocks, longSections } from './long.ts'
import { membersText, needsText, shareText } from './share.ts'
import type { MinutesTexts, Wording } from './wording.ts'

/** The rules of a meeting, or the terms of a long vote, and the incidents. */
export const rulesSections = ({ rules, long, incidents = [] }: MinutesFacts, wording: Wording): Block[] =>
  long
    ? longSections(long, wording)
    : [
        ...section('rules', wording.t('rules'), rulesInForce(rules, wording.t)),
        ...section('incidents', wording.t('incidents'), incidentBlocks(incidents, wording)),
      ]

/** The source in rules that were stored before the French owners' preset had postal votes. */
const withoutPostalVotes =
  'France, loi du 10 juillet 1965: article 22 (votes are shares; three proxies), 24 (majority of the votes cast), 25 (majority of all shares), 26 (most owners and two thirds of all shares). Left out: the second votes of articles 25-1 and 26-1, which the chair puts; cutting an owner of more than half down to the others’ sum; more than three proxies within 10 % of the votes; postal votes; charges of a part of the building.'

/** PostgreSQL Europe's preset, as it was stored before it had the majority of article 15. */
const earlierPgeu: Rules = {
  ...presets.pgeu,
  source:
    'PostgreSQL Europe, statutes, article 7: quorum of 15 %, a second call 7 to 30 days later without one, majority of the members participating, the President decides a tie, 50 % to dissolve.',
  majorities: {
    ...presets.pgeu.majorities,
    dissolution: { ...moreThanHalf, base: 'cast', quorum: [50, 100] },
  },
}

/** States the rules that applied, from their values. */
export function rulesInForce(rules: Rules, t: MinutesTexts): Block[] {
  const { mandates, latecomersVote } = rules
  const majorities = Object.entries(rules.majorities).sort(
    ([one], [other]) => Number(other === 'ordinary') - Number(one === 'ordinary'),
  )
  return facts([
    [t('source'), sourceOf(rules, t)],
    [t('quorum'), quorumOf(rules, t)],
    [t('votingAge'), rules.votingAge ? t('rule.votingAge', { age: rules.votingAge }) : ''],
    [t('memberDays'), rules.memberDays ? t('rule.memberDays', { days: rules.memberDays }) : ''],
    [
      t('proxies'),
      mandates.allowed
        ? [
            t('rule.proxies', { count: mandates.perHolder ?? 0, until: mandates.until }),
            ...(mandates.guests ? [t('rule.guestHolders')] : []),
          ].join(' ')
        : t('rule.noProxies'),
    ],
    [t('advance'), advanceRulesText(rules, t)],
    ...majorities.map(([name, majority]): Fact => [
      t('rule.majority', { name }),
      majorityOf(majority, rules, t),
    ]),
    [t('role.chair'), rules.castingVoteOnly ? t('rule.castingOnly') : ''],
    [t('latecomers'), t(latecomersVote ? 'rule.latecomersVote' : 'rule.latecomersWatch')],
    [t('rule.counting'), rules.countedByTwo ? t('rule.countedByTwo') : ''],
  ])
}

/** Minutes that were signed with this source keep their words. */
const earlierUsSource =
  'United States, Delaware General Corporation Law, for nonstock corporations: § 215 (a quorum of one third, proxies, a majority of those present or represented, directors by plurality), § 222 (ten days of notice), §§ 275, 276 (a majority of all members to dissolve).'

/** The origin of the rules; '' if it is a preset's, and the rules are not. It would describe rules that did not apply. */
function sourceOf(rules: Rules, t: MinutesTexts): string {
  const [name, preset] =
    Object.entries({
      ...presets,
      'pgeu.earlier': earlierPgeu,
      'us.earlier': { ...presets.us, source: earlierUsSource },
      'fr-copro.earlier': { ...presets['fr-copro'], advance: undefined, source: withoutPostalVotes },
    }).find(([, { source }]) => source === rules.source) ?? []
  if (!preset) return rules.source
  // Meetings from before the owners' presets had these two rules keep their source.
  const [{ guests }, { toBeElected }] = [preset.mandates, preset.majorities]
  const asPreset = toBeElected
    ? { ...rules, mandates: { guests, ...rules.mandates }, majorities: { toBeElected, ...rules.majorities } }
    : rules
  const fields = ['quorum', 'mandates', 'majorities'] as const
  if (!fields.every((field) => isDeepStrictEqual(preset[field], asPreset[field]))) return ''
  if (preset.advance && !isDeepStrictEqual(preset.advance, rules.advance)) return ''
  const key = `preset.${name}`
  return t.has(key) ? t(key) : rules.source
}

function quorumOf({ quorum, call, quorumBase }: Rules, t: MinutesTexts): string {
  if (call === 2) return t('quorum.reconvened')
  if (!quorum) return t('quorum.none')
  const { need, atLeast = true, persons, represented, at, by = 'heads' } = quorum
  const needed = t.list([
    ...(need ? [shareText({ need, atLeast, by }, (by === 'heads' && quorumBase) || 'entitled', t)] : []),
    ...(persons ? [t('atLeastMembers', { count: persons })] : []),
  ])
  return t('rule.quorum', { needed, who: represented ? 'all' : 'inPerson', at })
}

function majorityOf(majority: Majority, { call, quorumBase }: Rules, t: MinutesTexts): string {
  const own = call === 1 ? majority.quorum : majority.quorumAtSecondCall
  const shares = call === 1 ? majority.sharesQuorum : majority.sharesQuorumAtSecondCall
  const needed = t.list([
    ...(own ? [membersText(own, t, quorumBase)] : []),
    ...(shares ? [shareText({ need: shares, atLeast: true, by: 'shares' }, 'entitled', t)] : []),
  ])
  return [
    ...needsText(majority, majority.base, t),
    t('rule.tie', { tie: majority.tie }),
    ...(needed ? [t('rule.ownQuorum', { needed })] : []),
  ].join(' ')
}
