// Keeps the drafts of forms that the server writes. meeting/documents/minutes/draft-notice.ts has the markup.

import { nameFor } from '../hash.ts'
import { type Changes, hasChanges, joinWords, noChanges } from './changes.ts'
import { openDrafts } from './store.ts'

type Control = HTMLInputElement | HTMLTextAreaElement | HTMLSelectElement

/** A form that has come back with a refusal shows what was typed, and has the stored text beside it. */
const storedIn = (control: Control): string =>
  control.dataset['stored'] ?? ('defaultValue' in control ? control.defaultValue : '')

/** A stored value may be a member's name, and a draft only has to know it again. */
const baseOf = (control: Control): string => nameFor(storedIn(control))

/** The server tidies white space and control characters. */
const folded = (text?: string): string | undefined => text?.replace(/[\s\p{C}]/gu, '')

/** `data-last` is what a form that adds something has added last. */
function isSaved(control: Control, typed: string): boolean {
  return typed.trim() === storedIn(control) || folded(typed) === folded(control.dataset['last'])
}

function showValue(control: Control, value: string): void {
  control.value = value
  control.closest('details')?.setAttribute('open', '')
  control.closest('[hidden]')?.removeAttribute('hidden')
}

function keepDraftOf(notice: HTMLElement): void {
  const { person, meeting, question, draft: name = '' } = notice.dataset
  const drafts = openDrafts(Number(person), Number(meeting))
  const form = document.forms.namedItem(name)
  const named = form?.querySelectorAll<Control>('[name]:not(button, [type=hidden])') ?? []
  const controls = new Map(Array.from(named, (control) => [control.name, control]))
  const isRefused = form?.dataset['unsaved'] === 'true'
  const kept: Changes = drafts.read(name) ?? noChanges
  /** What was typed into fields that this page no longer has. */
  const gone: Record<string, string> = {}
  /** The bases of fields that somebody else has changed, unless the page shows their text. */
  const outdated = new Map<string, unknown>()

  function restore(field: string, typed: string): void {
    const control = controls.get(field)
    if (!control) {
      gone[field] = typed
      return
    }
    if (isSaved(control, typed)) return
    const isOtherShown = form?.querySelector(`[data-stored-in="${field}"]`)
    if (kept.base[field] !== baseOf(control) && !isOtherShown) outdated.set(field, kept.base[field])
    if (isRefused && control.value.trim() === typed.trim()) return
    showValue(control, typed)
    notice.hidden = false
  }

  function keep(): void {
    const typed = [...controls.values()].filter((one) => one.value !== storedIn(one))
    const draft = {
      changed: { ...gone, ...Object.fromEntries(typed.map((one) => [one.name, one.value])) },
      base: Object.fromEntries(typed.map((one) => [one.name, outdated.get(one.name) ?? baseOf(one)])),
      words: joinWords(typed.filter((one) => !one.matches('select')).map((one) => one.value)),
    }
    drafts.write(name, hasChanges(draft) ? draft : null)
    onbeforeunload = drafts.isOnlyInMemory(name) ? () => true : null
  }

  function end(): void {
    drafts.write(name, null)
    onbeforeunload = null
  }

  // A form that needs a text has been saved as a whole once that text is.
  const isAdded = [...controls.values()].some(
    (one) => one.required && isSaved(one, (kept.changed[one.name] as string | undefined) ?? ''),
  )
  if (!isAdded) for (const [field, typed] of Object.entries(kept.changed)) restore(field, typed as string)
  const goneWords = notice.querySelector('textarea')
  if (goneWords && Object.keys(gone).length > 0) {
    showValue(goneWords, joinWords(Object.values(gone)))
    notice.hidden = false
  }
  if (notice.hidden && !isRefused) end()

  form?.addEventListener('input', keep)
  form?.addEventListener('saved', end)
  form?.addEventListener('formdata', ({ formData }) => {
    // Without a version the server saves nothing, and shows the stored texts below the typed ones.
    if (outdated.size > 0) formData.set('seen', '')
  })
  document.querySelector(`[data-cancels="${name}"]`)?.addEventListener('click', (event) => {
    if (!drafts.read(name) || confirm(question)) end()
    else event.preventDefault()
  })
  const address = new URL(location.pathname + location.search, location.href)
  notice.querySelector('button')?.addEventListener('click', () => {
    end()
    // A reload would send a refused form again.
    location.replace(address)
  })
}

addEventListener('DOMContentLoaded', () => {
  for (const notice of document.querySelectorAll<HTMLElement>('[data-draft]')) keepDraftOf(notice)
})
