import type { JSX } from 'preact'
import { maxNames } from '../../../../meeting/voting/marks.ts'
import { isByPairs, isRanked } from '../../../../meeting/voting/ranks.ts'
import type { Election, Rules } from '../assembly/protocol.ts'
import type { Draft } from '../protocol.ts'
import { List, Tick } from './fields.tsx'
import { measureOf, withMethod } from './terms.ts'
import { t } from './texts.ts'

const methods = ['single', 'limited', 'approval', 'each', 'scottish', 'meek', 'schulze'] as const

type FieldsProps = {
  id: string
  rules: Rules
  terms: Draft
  election: Election
  onChange: (terms: Draft) => void
}

/** An election's seats and method. */
export function ElectionFields({ id, rules, terms, election, onChange }: FieldsProps): JSX.Element {
  const { method, seats } = election
  const by = measureOf(terms, rules)
  return (
    <>
      <div class="terms-pair">
        <List
          id={`${id}-method`}
          isWrapped
          label={t('form.method')}
          chosen={method}
          options={methods
            .filter((one) => one !== 'single' || seats === 1)
            .map((one) => [one, t(`method.${one}`)])}
          onChoose={(chosen) => onChange(withMethod(terms, chosen, seats))}
        />
        <List
          id={`${id}-seats`}
          label={t('form.seats')}
          chosen={String(seats)}
          options={Array.from({ length: maxNames }, (_, n) => [String(n + 1), t.number(n + 1)])}
          onChoose={(chosen) => {
            // One mark per paper could fill only one seat.
            const possible = method === 'single' && chosen !== '1' ? 'limited' : method
            onChange({ ...terms, election: { ...election, method: possible, seats: Number(chosen) } })
          }}
        />
      </div>
      {by && (
        <List
          id={`${id}-by`}
          label={t('form.by')}
          chosen={by}
          options={(['shares', 'heads'] as const).map((one) => [one, t(`form.by.${one}`)])}
          onChoose={(chosen) => onChange({ ...terms, election: { ...election, by: chosen } })}
        />
      )}
      {isRanked(method) && <p class="hint">{t(`method.about.${method}`)}</p>}
      {isByPairs(method) && (
        <List
          id={`${id}-unranked`}
          label={t('form.unranked')}
          chosen={election.unranked ?? 'last'}
          options={[
            ['last', t('form.unranked.last')],
            ['no-opinion', t('form.unranked.none')],
          ]}
          onChoose={(unranked) => onChange({ ...terms, election: { ...election, unranked } })}
        />
      )}
    </>
  )
}

/** What few elections have. */
export function RareElectionFields({
  terms,
  election,
  onChange,
}: Pick<FieldsProps, 'terms' | 'election' | 'onChange'>): JSX.Element {
  const { method } = election
  return (
    <>
      {method !== 'each' && (
        <Tick
          isOn={election.reopen === true}
          onTick={(reopen) => onChange({ ...terms, election: { ...election, reopen } })}
        >
          {t('form.reopen')}
        </Tick>
      )}
      {method === 'single' && (
        <Tick
          isOn={election.dropsLast === true}
          onTick={(dropsLast) => onChange({ ...terms, election: { ...election, dropsLast } })}
        >
          {t('form.dropsLast')}
        </Tick>
      )}
    </>
  )
}
