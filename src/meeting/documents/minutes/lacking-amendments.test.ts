import { minutesOf } from '../../../../test/support/minutes-sample.ts'
import { testRows } from '../../../../test/support/rows.ts'
import { printedMinutes } from '../short/document.ts'
import { textOf } from './text.ts'
import { minutesTexts } from './wording.ts'

const { facts, ...sample } = minutesOf()
const [first] = facts.polls
const t = minutesTexts('en')

const fee = (sum: number, month = 'May', last = 'We sing.'): string =>
  `Pay ${sum}. It is due in ${month}.\n${last}`
const moved = fee(120)

/** The labels of the last text in the short and the full minutes, of a motion whose amendments were all carried. */
function labelsOf(text: string, amended: string[], { isPut = false, edition = 6 } = {}): string[] {
  const motion = { ...facts.items[1], id: 1, label: '1', kind: 'motion', title: 'Fee', text, moved }
  const amendments = amended.map((words, n) => ({
    ...motion,
    id: n + 2,
    label: `1.${n + 1}`,
    parent: 1,
    kind: 'amendment',
    text: words,
    original: moved,
    moved: null,
  }))
  const polls = [...amendments, ...(isPut ? [motion] : [])].map((item, n) => ({
    ...first,
    id: n + 1,
    item: item.id,
    decision: { ...first.decision, number: n + 1, purpose: item.kind, text: item.text },
  }))
  const items = [{ ...motion, state: isPut ? 'done' : 'postponed' }, ...amendments]
  const minutes = { ...sample, facts: { ...facts, edition, items, polls } }
  return [true, false].map((isShort) => {
    const printed = textOf(printedMinutes(minutes, t, { isShort }), t)
    return /As amended|As decided|Last recorded text|Text before [^:]*/.exec(printed)?.[0] ?? ''
  })
}

const both = (label: string): string[] => [label, label]
const amendments = [fee(110), fee(120, 'June')]

testRows('a text is printed as amended only where the minutes know that it has all amendments', labelsOf, [
  [fee(110), amendments, both('Last recorded text')],
  [fee(110), amendments, { isPut: true }, ['', 'As decided']],
  [`We row!\n${fee(110)}`, [fee(110), `${moved}\nwe row`], { edition: 7 }, both('As amended')],
])
