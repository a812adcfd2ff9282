import { boardNames } from '../../../secretariat/group-data.ts'
import { useLoaded } from './api.ts'
import type { GroupData, voteKinds } from '../../../association/data.ts'
import { t } from './texts.ts'

/** The board is no group to show or offer until somebody is on it. */
export const isUnnamedBoard = ({ isBoard, members }: GroupData): boolean => isBoard && members.length === 0

/** What the association calls its board, such as "Committee". Null if it has not renamed it. */
export function useBoardName(): string | null {
  const name = useLoaded('/groups').data?.find(({ isBoard }) => isBoard)?.name
  return name === undefined || Object.values(boardNames).includes(name) ? null : name
}

/** Returns a function that names a kind of vote or meeting. */
export function useKindTitle(): (kind: (typeof voteKinds)[number] | 'meeting' | 'table') => string {
  const name = useBoardName()
  return (kind) => (kind === 'board' && name !== null ? t('new.board.named', { name }) : t(`new.${kind}`))
}
