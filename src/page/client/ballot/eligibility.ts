import type { LongTerms } from '../../../meeting/long/data.ts'
import { words } from './participation.tsx'

export const eligibilitySentences = ({ memberDays, standingDays, standingGroup }: LongTerms): string[] => [
  ...(memberDays ? [words('only.memberDays', { days: memberDays })] : []),
  ...(standingDays ? [words('only.standingDays', { days: standingDays })] : []),
  ...(standingGroup ? [words('only.standingGroup', { name: standingGroup.name })] : []),
]
