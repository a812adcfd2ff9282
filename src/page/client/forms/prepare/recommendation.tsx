import type { JSX } from 'preact'
import { recommendations } from '../../../../meeting/parts/agenda/data.ts'
import { maxWords } from '../../../../meeting/voting/words.ts'
import type { Item } from '../../live/assembly/items.ts'
import { Pills, TextField } from '../rules/fields.tsx'
import { t } from '../rules/texts.ts'

type Recommended = Pick<Item, 'recommends' | 'recommendedBy' | 'recommendedFor'>

type FieldsProps = { item: Recommended; onChange: (change: Recommended) => void }

/** Few motions have one, so it is folded away. */
export function RecommendationFields({ item, onChange }: FieldsProps): JSX.Element {
  const { recommends = '', recommendedBy = '', recommendedFor = '' } = item
  return (
    <details open={item.recommends !== undefined}>
      <summary>{t('item.recommends')}</summary>
      <div class="prepare-body">
        <Pills
          label={t('item.recommends')}
          isLabelHidden
          value={recommends}
          options={recommendations.map((one) => [one, t('recommends', { recommends: one })])}
          onChange={(chosen) => onChange({ recommends: chosen })}
        />
        {recommends !== '' && (
          <>
            <TextField
              label={t('item.recommendedBy')}
              value={recommendedBy}
              onChange={(by) => onChange({ recommendedBy: by })}
            />
            <TextField
              label={t('item.recommendedFor')}
              value={recommendedFor}
              limit={maxWords}
              rows={2}
              onChange={(why) => onChange({ recommendedFor: why })}
            />
          </>
        )}
      </div>
    </details>
  )
}
