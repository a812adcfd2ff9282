import type { JSX } from 'preact'
import { maxNames } from '../../../../meeting/voting/marks.ts'
import { isByPairs, isRanked } from '../../../../meeting/voting/ranks.ts'
import type { Election, Rules } from '../../live/assembly/protocol.ts'
import type { Draft } from '../../live/protocol.ts'
import { List, Tick } from '../choice-fields.tsx'
import { Text } from './fields.tsx'
import { measureOf, methodKey, withMethod, withRunOff, withSeats } from './terms.ts'
import { t } from './texts.ts'
import { allRoles, type Role, rolesIn } from '../../../../meeting/parts/office/data.ts'
import { officeOf } from './office.ts'

const methods = ['single', 'limited', 'approval', 'each', 'scottish', 'meek', 'schulze', 'borda'] as const

type FieldsProps = {
  id: string
  rules: Rules
  terms: Draft
  election: Election
  /** Whether each name gets a yes or a no, whatever method was prepared. */
  isEach: boolean
  hasMethod: boolean
  /** Set for the terms of several offices, whose seats are chosen elsewhere. */
  isShared: boolean
  onChange: (terms: Draft, isMethodChosen?: boolean) => void
}

/** An election's seats and method. */
export function ElectionFields({
  id,
  rules,
  terms,
  election,
  isEach,
  hasMethod,
  isShared,
  onChange,
}: FieldsProps): JSX.Element {
  const { seats } = election
  const method = isEach ? 'each' : election.method
  const by = isEach ? undefined : measureOf(terms, rules)
  return (
    <>
      <div class="terms-pair">
        {hasMethod && (
          <List
            id={`${id}-method`}
            isWrapped
            label={t('form.method')}
            value={method}
            options={methods
              .filter((one) => one !== 'single' || seats === 1)
              .map((one) => [one, t(methodKey(one, seats, isShared), { n: seats })])}
            onChange={(chosen) => onChange(withMethod(terms, chosen, seats, rules), true)}
          />
        )}
        {!isShared && (
          <List
            id={`${id}-seats`}
            label={t('form.seats')}
            value={String(seats)}
            options={Array.from({ length: maxNames }, (_, n) => [String(n + 1), t.number(n + 1)])}
            onChange={(chosen) => onChange(withRunOff(withSeats(terms, Number(chosen), rules), rules))}
          />
        )}
      </div>
      {by && (
        <List
          id={`${id}-by`}
          label={t('form.by')}
          value={by}
          options={(['shares', 'heads'] as const).map((one) => [one, t(`form.by.${one}`)])}
          onChange={(chosen) => onChange({ ...terms, election: { ...election, by: chosen } })}
        />
      )}
      {isRanked(method) && <p class="hint">{t(`method.about.${method}`)}</p>}
      {isByPairs(method) && (
        <List
          id={`${id}-unranked`}
          label={t('form.unranked')}
          value={election.unranked ?? 'last'}
          options={[
            ['last', t('form.unranked.last')],
            ['no-opinion', t('form.unranked.none')],
          ]}
          onChange={(unranked) => onChange({ ...terms, election: { ...election, unranked } })}
        />
      )}
    </>
  )
}

/** What few elections have. */
export function RareElectionFields({
  id,
  terms,
  election,
  hasRunOff,
  onChange,
}: Pick<FieldsProps, 'id' | 'terms' | 'election' | 'onChange'> & { hasRunOff: boolean }): JSX.Element {
  const { leastCast, ...others } = election
  const { method } = election
  return (
    <>
      <Text
        id={`${id}-least`}
        label={t('form.leastCast')}
        value={leastCast && 'persons' in leastCast ? String(leastCast.persons) : ''}
        onWrite={(typed) => {
          const persons = Number(typed.replace(/\D/g, '').slice(0, 6))
          onChange({ ...terms, election: { ...others, ...(persons > 0 && { leastCast: { persons } }) } })
        }}
      />
      {method !== 'each' && (
        <Tick
          value={election.reopen === true}
          onChange={(reopen) => onChange({ ...terms, election: { ...election, reopen } })}
          label={t('form.reopen')}
        />
      )}
      {!hasRunOff && (
        <Tick
          value={election.openTie === true}
          onChange={(openTie) => onChange({ ...terms, election: { ...election, openTie } })}
          label={t('form.openTie')}
        />
      )}
      {method === 'single' && hasRunOff && (
        <Tick
          value={election.dropsLast === true}
          onChange={(dropsLast) => onChange({ ...terms, election: { ...election, dropsLast } })}
          label={t('form.dropsLast')}
        />
      )}
    </>
  )
}

/** The roles in this meeting that the elected get. Few elections give one, so it is folded away unless this one does. */
export function OfficeField({
  id,
  terms,
  onChange,
}: Pick<FieldsProps, 'id' | 'terms' | 'onChange'>): JSX.Element {
  const { office, ...rest } = terms
  const roles = rolesIn(office)
  const tick = (role: Role, isOn: boolean): void => {
    const chosen = officeOf(allRoles.filter((one) => (one === role ? isOn : roles.includes(one))))
    onChange(chosen ? { ...rest, office: chosen } : rest)
  }
  return (
    <details>
      <summary>{[t('form.officeTitle'), ...roles.map((role) => t(`office.${role}`))].join(' · ')}</summary>
      <div role="group" aria-labelledby={`${id}-office`}>
        <p id={`${id}-office`}>{t('form.office')}</p>
        {allRoles.map((role) => (
          <Tick
            key={role}
            value={roles.includes(role)}
            onChange={(isOn) => tick(role, isOn)}
            label={t(`office.${role}`)}
          />
        ))}
      </div>
      {roles.includes('chair') && <p class="hint">{t('form.officeChair')}</p>}
    </details>
  )
}
