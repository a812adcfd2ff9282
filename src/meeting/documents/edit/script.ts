// The script of the page on which minutes are edited.

import { draftScript } from '../minutes/draft-notice.ts'

/** A value that a script sets fires no event, and the draft would miss it. */
const beginning = `const form = document.getElementById('edit')
const keepDraft = () => form.dispatchEvent(new Event('input'))`

/**
 * Sends only what has changed, as a long voting list would not fit into a request. The page stays unless the edit is stored, or the
 * answer is the form with its refusal. Only a navigation can show that one, so the form is then sent again.
 */
const saving = `form?.addEventListener('formdata', ({ formData }) => {
  for (const { name, value, dataset } of form.elements) if (value === dataset.stored) formData.delete(name)
})
form?.addEventListener('submit', async (event) => {
  event.preventDefault()
  if (form.ariaBusy) return
  form.ariaBusy = 'true'
  const answer = await fetch(form.action, { method: 'POST', body: new FormData(form) }).catch(() => null)
  const isStored = answer?.ok && answer.redirected && new URL(answer.url).pathname.endsWith('/minutes')
  const isRefused = [409, 422].includes(answer?.status) && /html/.test(answer.headers.get('content-type'))
  form.ariaBusy = null
  document.getElementById('unreached').hidden = isStored || isRefused
  if (!isStored && !isRefused) return scrollTo(0, 0)
  onbeforeunload = null
  if (isRefused) return form.submit()
  form.dispatchEvent(new Event('saved'))
  location.replace(answer.url)
})`

/** A whole name is taken at once, unless another begins with it. Enter also takes the only name that has the typed letters. */
const searching = `const search = document.getElementById('search')
const plain = (text) => text.normalize('NFD').replace(/[\\u0300-\\u036f]/g, '').trim().toLowerCase()
const nameOf = (chip) => plain(chip.dataset.name)
function addPerson(event) {
  const isEnter = event.key === 'Enter'
  if (isEnter) event.preventDefault()
  else if (event.key) return
  const typed = plain(search.value)
  const fitting = [...form.querySelectorAll('[data-name][hidden]')].filter((chip) => typed && nameOf(chip).includes(typed))
  const mayGoOn = event.type === 'input' && fitting.filter((chip) => nameOf(chip).startsWith(typed)).length > 1
  const found = isEnter && fitting.length === 1 ? fitting[0] : fitting.find((chip) => !mayGoOn && nameOf(chip) === typed)
  if (found) {
    found.hidden = false
    found.firstElementChild.value = 'present'
    Array.from(search.list.options).find(({ value }) => value === found.dataset.name).remove()
    search.value = ''
    keepDraft()
  }
  search.setCustomValidity(found || !typed ? '' : search.dataset.fault)
  if (isEnter) search.reportValidity()
}
if (search) search.oninput = search.onchange = search.onkeydown = addPerson`

/** Late notes replace the sealed ones, but nothing that was typed here. */
const takingLateNotes = `for (const button of document.querySelectorAll('[data-takes]'))
  button.onclick = () => {
    const field = form.elements[button.dataset.takes]
    const typed = field.value === field.defaultValue ? '' : field.value + '\\n'
    field.value = typed + button.previousElementSibling.textContent
    button.parentElement.remove()
    field.focus()
    keepDraft()
  }`

export const script = [draftScript, beginning, saving, searching, takingLateNotes].join('\n')
