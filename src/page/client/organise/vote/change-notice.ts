import { call } from '../hooks.ts'

type NoticeChange = Partial<{ when: string; until: string; chairs: readonly number[] }>

/** Changes these fields of a stored vote, and leaves the others as they are now. */
export async function changeNotice(id: number, change: NoticeChange): Promise<void> {
  await call('PUT', `/meetings/${id}`, { ...change, base: {} })
}
