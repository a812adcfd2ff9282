// The drafts of whoever is signed in.

import { createContext } from 'preact'
import { useContext } from 'preact/hooks'
import { deskIdOf } from '../../../secretariat/organiser-id.ts'
import { wallNow } from '../kit/clock.ts'
import { joinWords } from '../kit/drafts/changes.ts'
import { markSent, openDrafts, type StoredDrafts } from '../kit/drafts/store.ts'
import type { DraftHandle } from '../kit/drafts/use-draft.ts'
import { randomId } from '../kit/id.ts'
import { openVault } from '../kit/vault.ts'
import { Refused, withChangeId } from './api.ts'
import type { Edited } from './vote/edited.ts'

export const OwnDrafts = createContext<StoredDrafts>(null as never)
export const useOwnDrafts = (): StoredDrafts => useContext(OwnDrafts)

/** Also takes over the votes' forms that releases up to 0.7.0 kept, each as a whole. */
export function openOwnDrafts(organiser: number): StoredDrafts {
  const drafts = openDrafts(deskIdOf(organiser))
  const former = openVault(`organiser ${organiser}`)
  for (const form of former.names().filter((name) => name.startsWith('vote '))) {
    const { seen, ...changed } = former.read<Partial<Edited>>(form, {})
    const words = joinWords([changed.title, changed.questions?.[0]?.terms.question])
    drafts.write(form, { changed, base: seen ?? {}, words })
    if (!drafts.isOnlyInMemory(form)) former.write(form, null)
  }
  return drafts
}

/**
 * Sends a request that makes something. After a lost reply, an unchanged draft repeats its first request, even after a
 * reload. A new one could differ, as a form's defaults may then come from the very thing that it has made.
 */
export async function sendOnce<Body, Answer>(
  { drafts, form }: DraftHandle,
  body: Body,
  ask: (body: Body) => Promise<Answer>,
): Promise<Answer> {
  const earlier = drafts.read(form)?.sent
  const sent = earlier ?? { id: randomId(), at: wallNow(), request: body }
  markSent(drafts, form, sent)
  try {
    return await withChangeId(sent.id, () => ask(sent.request as Body))
  } catch (error) {
    // An ended session says nothing about an earlier try.
    const undecided = ['unreachable', 'failed', ...(earlier ? ['signedOut'] : [])]
    if (error instanceof Refused && !undecided.includes(error.code)) markSent(drafts, form, undefined)
    throw error
  }
}
