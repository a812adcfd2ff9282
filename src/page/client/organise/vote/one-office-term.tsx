import type { JSX } from 'preact'
import type { LongTerms } from '../../../../meeting/long/data.ts'
import { withTerm } from './edited.ts'
import { bold, Term } from './term.tsx'
import { t } from './texts.ts'
import { Tick } from '../../forms/choice-fields.tsx'

type Props = { terms: LongTerms; onChange: (terms: LongTerms) => void }

export const OneOfficeTerm = ({ terms, onChange }: Props): JSX.Element => (
  <Term name="offices" says={[terms.oneOffice ? bold(t('said.oneOffice')) : t('said.anyOffices')]}>
    <Tick
      label={t('terms.oneOffice')}
      value={terms.oneOffice === true}
      onChange={(isOn) => onChange(withTerm(terms, 'oneOffice', isOn || undefined))}
    />
    <p class="hint">{t('terms.oneOffice.about')}</p>
  </Term>
)
