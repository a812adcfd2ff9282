import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { quorumOf } from '../../../../meeting/voting/needed.ts'
import { isRanked } from '../../../../meeting/voting/ranks.ts'
import { AskDialog } from '../../kit/dialog.tsx'
import type { Rules } from '../../live/assembly/protocol.ts'
import type { State } from '../../live/state.ts'
import { Tick } from '../choice-fields.tsx'
import { NumberField } from '../rules/fields.tsx'
import { ClubRulesLink } from './club-rules-link.tsx'
import { Panel, type PanelProps } from './panel.tsx'
import { PlainHttp } from './plain-http.tsx'
import { t } from '../rules/texts.ts'
import { AdvanceVotes } from './rules-advance.tsx'
import { type Amount, AmountField } from '../rules/rules-amount.tsx'
import { Majorities, type RulesProps } from '../rules/rules-majorities.tsx'
import { Elections, MoreRules } from './rules-more.tsx'
import { Periods } from './rules-notice.tsx'
import { presets } from '../../../../meeting/assembly/presets.ts'
import { asOwn, fromPreset, presetOf, voidUnder } from '../rules/rules.ts'
import { AllPresets, NearPreset, type PresetChoice } from './rules-presets.tsx'
import { quorumWords } from '../rules/rules-words.ts'
import { Section } from './section.tsx'
import { usualRules } from '../../../../meeting/voting/usual-rules.ts'
import { groupLimits } from '../../../../secretariat/group-data.ts'
import { reconcile } from '../../kit/reconcile.tsx'
import { changedFields, withBase } from '../../../../hub/base-stamps.ts'
import { describeRules, type EditedRules } from './their-rules.ts'
import { useSend } from '../../live/send.ts'

const maxNamed = 10

function Quorum({ rules, onChange, assembly }: RulesProps & Pick<State, 'assembly'>): JSX.Element {
  const { entitled = 0, voteless = 0 } = assembly ?? {}
  const base = rules.quorumBase === 'members' ? entitled + voteless : entitled
  const { quorum } = rules
  const { need, persons, atLeast = true, at = 'opening', represented = true, by } = quorum ?? {}
  function quorumFor(amount: Amount): Rules['quorum'] {
    if (!Array.isArray(amount)) return amount ? { at, represented, ...amount } : null
    return {
      at,
      represented,
      need: amount,
      atLeast,
      ...(by && { by }),
      ...(need && persons !== undefined && { persons }),
    }
  }
  const needed = need?.includes(0) ? 0 : quorumOf(rules, base)
  return (
    <Section title={t('quorum')}>
      <div class="row prepare-quorum">
        {' '}
        <AmountField
          label={t('quorum')}
          isLabelHidden
          value={need ?? (persons === undefined ? undefined : { persons })}
          onChange={(amount) => onChange({ ...rules, quorum: quorumFor(amount) })}
        />
        {entitled > 0 && needed > 0 && (
          <p class={needed > entitled ? 'fault' : 'hint'}>{t('quorum.means', { needed, entitled: base })}</p>
        )}
      </div>
      {need && persons !== undefined && <p class="hint">{quorumWords(rules)}</p>}
      {by === 'shares' && <p class="hint">{t('quorum.byShares')}</p>}
      {quorum && (
        <Tick
          label={t('quorum.eachVote')}
          value={at === 'vote'}
          onChange={(isEach) =>
            onChange({ ...rules, quorum: { ...quorum, at: isEach ? 'vote' : 'opening' } })
          }
        />
      )}
    </Section>
  )
}

function Proxies({ rules, onChange }: RulesProps): JSX.Element {
  const { mandates } = rules
  return (
    <Section title={t('proxies')}>
      <div class="row">
        <Tick
          label={t('proxies.allowed')}
          value={mandates.allowed}
          onChange={(allowed) => onChange({ ...rules, mandates: { ...mandates, allowed } })}
        />
        {mandates.allowed && (
          <NumberField
            label={t('proxies.perHolder')}
            value={mandates.perHolder}
            max={1000}
            empty={t('noLimit')}
            onChange={(perHolder) => onChange({ ...rules, mandates: { ...mandates, perHolder } })}
          />
        )}
      </div>
    </Section>
  )
}

function VotingAge({ rules, onChange }: RulesProps): JSX.Element {
  return (
    <Section title={t('age')}>
      <NumberField
        label={t('age.from')}
        value={rules.votingAge ?? null}
        max={99}
        empty={t('noLimit')}
        onChange={(age) => onChange({ ...rules, votingAge: age ?? undefined })}
      />
      {rules.votingAge && <p class="hint">{t('age.more')}</p>}
      <NumberField
        label={t('memberDays')}
        value={rules.memberDays ?? null}
        max={groupLimits.days}
        empty={t('noLimit')}
        onChange={(days) => onChange({ ...rules, memberDays: days ?? undefined })}
      />
      {rules.memberDays && <p class="hint">{t('memberDays.more')}</p>}
    </Section>
  )
}

function QuorumBase({ rules, onChange }: RulesProps): JSX.Element | null {
  const { need, by } = rules.quorum ?? {}
  const hasShare =
    (need && by !== 'shares') ||
    Object.values(rules.majorities).some((one) => [one.quorum, one.quorumAtSecondCall].some(Array.isArray))
  return hasShare ? (
    <Section title={t('quorum.base')}>
      <Tick
        label={t('quorum.ofAll')}
        value={rules.quorumBase === 'members'}
        onChange={(isOn) => onChange({ ...rules, quorumBase: isOn ? 'members' : undefined })}
      />
    </Section>
  ) : null
}

/** A meeting's first rules do not turn away the site's proxies who have come. */
function firstRules({ people }: State): Rules {
  const allowed = [...people.values()].some(({ proxy }) => proxy !== undefined)
  return { ...usualRules, mandates: { ...usualRules.mandates, allowed } }
}

/** The rules as a form. After the opening it can only be read. */
export function RulesPanel({
  state,
  onClose,
  onStored = onClose,
}: PanelProps & { onStored?: () => void }): JSX.Element {
  const known: Rules = state.assembly?.rules ?? firstRules(state)
  const isFixed = state.meeting?.state !== 'pending' || state.assembly?.forecast === false
  const [edited, edit] = useState<Rules>(known)
  const [seen] = useState(known)
  const rules = isFixed ? known : edited
  const [choice, choose] = useState<PresetChoice>(presetOf(known) ?? 'own')
  // A look at a preset leaves these as they were typed.
  const [own, setOwn] = useState(choice === 'own' ? known : null)
  const [isAsking, setAsking] = useState(false)
  const { send, isBusy } = useSend(state, onStored)
  const onChange = (changed: Rules): void => {
    const preset = presetOf(changed)
    edit(preset ? changed : asOwn(changed))
    choose(preset ?? 'own')
    if (!preset) setOwn(asOwn(changed))
  }
  function onChoose(name: PresetChoice): void {
    const { secretVotes, call, firstCallDate } = rules
    // A period that came with the last preset goes with it.
    const [noticeDays, motionDays] = (['noticeDays', 'motionDays'] as const).map((period) =>
      choice !== 'own' && rules[period] === presets[choice][period] ? own?.[period] : rules[period],
    )
    choose(name)
    if (name !== 'own') edit(fromPreset(name, { ...rules, noticeDays, motionDays }))
    else edit(own ? { ...own, secretVotes, call, firstCallDate, noticeDays, motionDays } : asOwn(rules))
  }
  const lost = voidUnder(rules, state.mandates)
  async function store(): Promise<void> {
    const typed = choice === 'own' ? asOwn(rules) : rules
    if (!state.assembly) return send({ type: 'rules', rules: typed })
    // A preset may lack a rule that is stored.
    const none = Object.fromEntries(Object.keys(known).map((rule) => [rule, undefined]))
    const { preset, source, ...values } = { ...none, ...typed }
    const merged = await reconcile<EditedRules>(seen, values, known, describeRules(known))
    if (!merged) return
    const whole = { ...known, ...merged, ...changedFields(seen, { preset, source }) }
    // Two people's rules together may be neither's preset.
    const { base, ...changed } = withBase(changedFields(known, presetOf(whole) ? whole : asOwn(whole)), known)
    send({ type: 'rules', rules: changed, base })
  }
  const save = {
    label: t('rules.save'),
    disabled: isBusy,
    onPress: () => (lost.length > voidUnder(known, state.mandates).length ? setAsking(true) : void store()),
  }
  const fields = { rules, onChange }
  // It goes by the stored rules, so that the list does not move while somebody chooses from it.
  const usesRanks = isRanked(known.elections?.method)
  const advanceVoters = state.assembly?.advanceVoters
  return (
    <Panel title={t('rules')} tools={<ClubRulesLink />} onClose={onClose} {...(!isFixed && { save })}>
      {isFixed && <p class="hint">{t('rules.areFixed')}</p>}
      <fieldset class="prepare-rules" disabled={isFixed}>
        {!isFixed && <NearPreset {...{ choice, onChoose }} />}
        {advanceVoters && !rules.advance && <p class="fault">{t('advance.lost', { n: advanceVoters })}</p>}
        <Quorum {...fields} assembly={state.assembly} />
        <Section title={t('majorities')}>
          <Majorities {...fields} isBrief />
        </Section>
        {usesRanks && <Elections {...fields} />}
        <Proxies {...fields} />
        <Section title={t('secret')}>
          <Tick
            label={t('secret.allowed')}
            value={rules.secretVotes === true}
            onChange={(secretVotes) => onChange({ ...rules, secretVotes })}
          />
          {rules.secretVotes && <PlainHttp />}
        </Section>
        {choice !== 'own' && <p class="hint">{t(`preset.${choice}.more`)}</p>}
        <details open={known.call === 2 || undefined}>
          <summary>{t('rules.more')}</summary>
          {!isFixed && <AllPresets {...{ choice, onChoose }} />}
          <AdvanceVotes {...fields} />
          <Periods {...fields} />
          <VotingAge {...fields} />
          <QuorumBase {...fields} />
          <MoreRules {...fields} hasElections={!usesRanks} />
        </details>
      </fieldset>
      {isAsking && (
        <AskDialog
          title={t('void', { n: lost.length })}
          yes={t('rules.save')}
          no={t('void.back')}
          onYes={() => void store()}
          onClose={() => setAsking(false)}
        >
          <ul>
            {lost.slice(0, maxNamed).map(({ principal, principalName, holderName }) => (
              <li key={principal}>
                {t('proxies.votesFor', { holder: holderName, principal: principalName })}
              </li>
            ))}
            {lost.length > maxNamed && <li>{t('andMore', { n: lost.length - maxNamed })}</li>}
          </ul>
          <p>{t('void.more')}</p>
        </AskDialog>
      )}
    </Panel>
  )
}
