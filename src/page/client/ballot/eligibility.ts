import type { LongTerms } from '../../../meeting/long/data.ts'
import { t } from './texts.ts'

export const eligibilitySentences = ({ memberDays, standingDays, standingGroup }: LongTerms): string[] => [
  ...(memberDays ? [t('only.memberDays', { days: memberDays })] : []),
  ...(standingDays ? [t('only.standingDays', { days: standingDays })] : []),
  ...(standingGroup ? [t('only.standingGroup', { name: standingGroup.name })] : []),
]
