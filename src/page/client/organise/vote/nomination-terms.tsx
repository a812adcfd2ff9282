import type { JSX } from 'preact'
import type { LongTerms } from '../../../../meeting/long/data.ts'
import { words } from '../../ballot/participation.tsx'
import { Tick } from '../../forms/choice-fields.tsx'
import { NumberField } from '../../forms/rules/fields.tsx'
import { withTerms } from './edited.ts'
import { Term } from './term.tsx'
import { t } from './texts.ts'
import { nominationRules } from '../../../../meeting/voting/term-words.ts'
import { termKinds } from '../../../../meeting/voting/term-kinds.ts'

type Props = { terms: LongTerms; onChange: (terms: LongTerms) => void }

export const NominationTerms = ({ terms, onChange }: Props): JSX.Element => (
  <Term
    name="nominations"
    says={[
      !terms.seconders && !terms.needsProposer && t('said.noSeconders'),
      ...nominationRules(terms, words),
    ]}
  >
    <Tick
      label={t(termKinds.needsProposer.tick)}
      value={terms.needsProposer === true}
      onChange={(needsProposer) => onChange(withTerms(terms, { needsProposer }))}
    />
    {(['seconders', 'acceptDays'] as const).map((name) => (
      <NumberField
        key={name}
        label={t(`terms.${name}`)}
        value={terms[name] ?? 0}
        {...termKinds[name].limits}
        onChange={(n) => onChange(withTerms(terms, { [name]: n ?? 0 }))}
      />
    ))}
    <Tick
      label={t(termKinds.hidesStatements.tick)}
      value={terms.hidesStatements === true}
      onChange={(hidesStatements) => onChange(withTerms(terms, { hidesStatements }))}
    />
  </Term>
)
