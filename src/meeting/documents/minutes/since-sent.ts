import type { AttachedMinutes, ChangeSinceSent } from '../../minutes/facts.ts'
import type { MinutesTexts } from './wording.ts'

function changeText({ field, subject, before, after, by }: ChangeSinceSent, t: MinutesTexts): string {
  if (field === 'reopened') return t('sinceSent.reopened')
  const isCode = field === 'presence' || field === 'nominee'
  const worded = (value: string): string => (isCode ? t('sinceSent.value', { value }) : value || '–')
  const what = [t('sinceSent.field', { field }), subject].filter(Boolean).join(', ')
  return t(before === '' ? 'sinceSent.added' : 'sinceSent.changed', {
    what,
    before: worded(before),
    after: worded(after),
    by,
  })
}

/** What the approving meeting is told of changes to the minutes before it; nothing if there are none. */
export function sinceSentTexts(attached: AttachedMinutes | undefined, t: MinutesTexts): string[] {
  if (!attached?.changes) return []
  return [
    t('sinceSent', { title: attached.title }),
    ...attached.changes.map((change) => changeText(change, t)),
  ]
}
