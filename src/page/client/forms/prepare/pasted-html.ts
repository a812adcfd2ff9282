// A browser's plain copy of a page lacks the numbers of its lists, and shows struck words like any others.

import { maxInvitationBytes } from '../../../../meeting/parts/agenda/invitation/invitation.ts'
import type { DraftField } from '../../kit/drafts/use-draft.ts'

type HtmlPolicy = { createHTML: (html: string) => string }
declare const trustedTypes: { createPolicy: (name: string, rules: HtmlPolicy) => HtmlPolicy } | undefined

let policy: HtmlPolicy | undefined

/** The parsed document runs and loads nothing. Only its text is read, and none of its nodes may enter the page. */
function parse(html: string): HTMLElement {
  // The page's Content-Security-Policy would refuse these attributes there too.
  const rules: HtmlPolicy = {
    createHTML: (given) => given.replace(/<[^<>]+>/g, (tag) => tag.replace(/\sstyle=/i, ' data-style=')),
  }
  policy ??= typeof trustedTypes === 'undefined' ? rules : trustedTypes.createPolicy('clipboard', rules)
  return new DOMParser().parseFromString(policy.createHTML(html), 'text/html').body
}

const styleOf = (element: Element | null): string => element?.getAttribute('data-style') ?? ''

const isStruck = (element: Element): boolean =>
  element.matches('s, del, strike') || styleOf(element).includes('line-through')

const isRaised = (element: Element): boolean =>
  (element.matches('sup') || /vertical-align: ?super/.test(styleOf(element))) &&
  /^\P{L}*\d\P{L}*$/u.test(element.textContent)

const raised = (text: string): string => text.replace(/\d/g, (digit) => '⁰¹²³⁴⁵⁶⁷⁸⁹'.charAt(Number(digit)))

/** Word's comments, and their marks in the text. */
const comments = '.MsoCommentReference, .MsoCommentText, .msocomanchor, [data-style*="mso-element:comment"]'

const romanDigits = ['', 'i', 'ii', 'iii', 'iv', 'v', 'vi', 'vii', 'viii', 'ix']

function markerOf(entry: HTMLLIElement, number: number): string {
  const list = entry.parentElement
  const [, styled] = /list-style(?:-type)?:([^;]*)/.exec(`${styleOf(entry)};${styleOf(list)}`) ?? []
  const type = styled ?? list?.getAttribute('type') ?? ''
  // Its author has typed a number.
  if (/^\s*\d\d?[.)]\s/.test(entry.textContent) && !list?.matches('ol')) return ''
  if (!list?.matches('ol')) return '• '
  if (number < 1 || number > 26) return `${number}. `
  const cased = (letters: string): string => (/^[AI]$|upper/.test(type) ? letters.toUpperCase() : letters)
  if (/^a$|alpha|latin/i.test(type)) return cased(`${(number + 9).toString(36)}) `)
  if (/^i$|roman/i.test(type)) return cased(`${'x'.repeat(number / 10)}${romanDigits[number % 10]}) `)
  return `${number}. `
}

/** Stands where a block begins or ends. Any number of them give one line break. */
const edge = '\f'
const indent = '\v'

const linesIn = (text: string): string[] => text.replace(/^[ \f]+|[ \f]+$/g, '').split(/\n? ?\f[ \f]*|\n/)

const indented = (text: string): string =>
  linesIn(text)
    .map((line) => indent + line)
    .join('\n')

function contentOf(element: Element): string {
  let number = element instanceof HTMLOListElement ? element.start - 1 : 0
  const parts = Array.from(element.childNodes, (node) => {
    if (!(node instanceof HTMLLIElement)) return textOf(node)
    number = node.value || number + 1
    const entry = indented(contentOf(node)).trim()
    return entry && edge + markerOf(node, number) + entry + edge
  })
  return parts.join('').replace(/ {2,}/g, ' ')
}

function textOf(node: Node): string {
  if (node instanceof Text) {
    const keepsLines = node.parentElement?.closest(
      'pre, [data-style*="space: pre"], [data-style*="space:pre"]',
    )
    return keepsLines ? node.data : node.data.replace(/[ \t\r\n]+/g, ' ')
  }
  if (!(node instanceof Element)) return ''
  if (node.matches('br')) return '\n'
  const text = contentOf(node)
  if (isRaised(node)) return raised(text)
  if (node.matches('tr') && node.children.length > 1 && !node.querySelector('li'))
    return edge + text.replace(/[ \f]*\t[ \f]*/g, '\t').trim() + edge
  if (node.matches('td, th')) return `${text}\t`
  // Some editors put a sub-list beside its entry, and Word makes paragraphs of it.
  if (node.matches(':is(ol, ul) > :is(ol, ul)') || /mso-list:\s*\w+ level[2-9]/.test(styleOf(node)))
    return edge + indented(text) + edge
  if (node.matches('ol, ul, p') && !node.closest('li, td'))
    return `${edge}${linesIn(text).join('\n')}\n\n${edge}`
  return node.matches('ol, ul, p, div, tr, pre, blockquote, section, dt, dd, h1, h2, h3, h4, h5, h6')
    ? edge + text + edge
    : text
}

/** Null if the plain copy says as much. */
function readHtml(html: string): { text: string; struck: string[] } | null {
  if (html === '' || html.length > 10 * maxInvitationBytes) return null
  const body = parse(html)
  const struck: string[] = []
  const elements = [...body.querySelectorAll('*')]
  const hasMarks = elements.some((element) => element.matches(comments) || isRaised(element))
  for (const element of elements) {
    if (
      element.matches(`script, style, title, [hidden], ${comments}`) ||
      /display: ?none/.test(styleOf(element))
    )
      element.remove()
    if (!body.contains(element) || !isStruck(element) || element.textContent.trim() === '') continue
    struck.push(element.textContent.trim())
    element.replaceChildren()
  }
  if (!hasMarks && struck.length === 0 && body.querySelectorAll('li').length < 2) return null
  const lines = linesIn(contentOf(body)).map((line) =>
    line
      .replace(/^(\v*) /, '$1')
      .replaceAll(indent, '    ')
      .trimEnd(),
  )
  return { text: lines.join('\n').trim(), struck }
}

/** Pastes lists with their numbers and depth. Struck words are left out, and noted for the preview. */
export function pasteAgenda(event: ClipboardEvent, [, setStruck]: DraftField<readonly string[]>): void {
  const field = event.currentTarget as HTMLTextAreaElement
  const { selectionStart, selectionEnd, value } = field
  const read = readHtml(event.clipboardData?.getData('text/html') ?? '')
  const replacesAll = selectionEnd - selectionStart === value.length
  setStruck((before) => [...(replacesAll ? [] : before), ...(read?.struck ?? [])])
  if (!read) return
  event.preventDefault()
  field.setRangeText(read.text, selectionStart, selectionEnd, 'end')
  field.dispatchEvent(new Event('input', { bubbles: true }))
}
