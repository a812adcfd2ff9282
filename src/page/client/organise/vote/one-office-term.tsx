import type { JSX } from 'preact'
import type { LongTerms } from '../../../../meeting/long/data.ts'
import { Tick } from '../../forms/terms/fields.tsx'
import { withTerm } from './edited.ts'
import { bold, Term } from './term.tsx'
import { t } from './texts.ts'

type Props = { terms: LongTerms; onChange: (terms: LongTerms) => void }

export const OneOfficeTerm = ({ terms, onChange }: Props): JSX.Element => (
  <Term name="offices" says={[terms.oneOffice ? bold(t('said.oneOffice')) : t('said.anyOffices')]}>
    <Tick
      isOn={terms.oneOffice === true}
      onTick={(isOn) => onChange(withTerm(terms, 'oneOffice', isOn || undefined))}
    >
      {t('terms.oneOffice')}
    </Tick>
    <p class="hint">{t('terms.oneOffice.about')}</p>
  </Term>
)
