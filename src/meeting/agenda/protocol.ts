import * as v from 'valibot'
import { cleanText, withoutDirections } from '../../hub/text.ts'
import { atMost, idField, textField } from '../fields.ts'

const maxTitle = 200
const maxText = 10_000
const maxNotes = 20_000
const maxDraft = 10_000

const text = (name: string, limit: number) =>
  v.pipe(textField(`Invalid or no ${name}`), v.trim(), atMost(limit))

/** The text is folded into one line, as in the record. */
const line = (name: string) =>
  v.pipe(
    text(name, maxTitle),
    v.transform((given) => withoutDirections(given).replace(/\s+/g, ' ').trim()),
  )

const id = (name: string) => idField(`Invalid ${name}`)
const title = v.pipe(line('title'), v.nonEmpty('An item needs a title'))

/** The nesting depth of a question with its own majority. Serializing far deeper JSON overflows the stack. */
const deepest = 4
const isDeeper = (value: unknown, than: number): boolean =>
  typeof value === 'object' &&
  value !== null &&
  (than === 0 || Object.values(value).some((one) => isDeeper(one, than - 1)))

const cleaned = (_: string, value: unknown): unknown => (typeof value === 'string' ? cleanText(value) : value)

/** A draft is fully validated only when the question is put. */
const Draft = v.pipe(
  v.looseObject({ question: v.string('Invalid draft') }, 'Invalid draft'),
  v.check((draft) => !isDeeper(draft, deepest), 'Invalid draft'),
  v.transform((draft) => JSON.stringify(draft, cleaned)),
  v.check((json) => json.length <= maxDraft, 'Invalid draft'),
  v.transform((json) => JSON.parse(json) as Readonly<Record<string, unknown>>),
)

const kinds = ['report', 'motion', 'amendment', 'election', 'other'] as const

/** A missing `item` creates a new one. */
export const ItemFields = v.object({
  item: v.optional(v.nullable(id('item')), null),
  title: v.exactOptional(title),
  text: v.exactOptional(text('text', maxText)),
  kind: v.exactOptional(v.picklist(kinds, 'Invalid kind')),
  parent: v.exactOptional(v.nullable(id('parent'))),
  mover: v.exactOptional(line('mover')),
  notes: v.exactOptional(text('notes', maxNotes)),
  draft: v.exactOptional(v.nullable(Draft)),
  state: v.exactOptional(v.picklist(['planned', 'withdrawn', 'postponed'], 'Invalid state')),
  before: v.exactOptional(v.nullable(id('before'))),
})

export const GotoFields = v.object({ item: v.nullable(id('item')) })

export const ProposalFields = v.object({ title, text: v.optional(text('text', maxText), '') })

/** `text` is the whole text of the motion `item` as it would be, and `original` the text that was edited. */
export const AmendFields = v.object({
  item: id('item'),
  text: v.pipe(text('text', maxText), v.nonEmpty('Invalid or no text')),
  original: v.exactOptional(text('text', maxText)),
  title: v.exactOptional(title),
  mover: v.exactOptional(line('mover')),
})

export const RemoveFields = v.object({ item: id('item') })

const ImportedFields = v.object(
  {
    ...ProposalFields.entries,
    kind: v.exactOptional(v.picklist(['report', 'motion', 'election', 'other'], 'Invalid kind')),
  },
  ProposalFields.message,
)

/** Several items at once, each like a proposal. */
export const ItemsFields = v.object({
  items: v.pipe(v.array(ImportedFields, 'Invalid or no items'), v.nonEmpty('Invalid or no items')),
  replace: v.optional(v.boolean('Invalid replace'), false),
})

const noOne = 'Invalid or no user'

/** The person that a candidate command is about; without either field it is the sender. */
const person = {
  item: id('item'),
  user: v.optional(v.nullable(idField(noOne)), null),
  name: v.optional(v.nullable(v.pipe(line('name'), v.nonEmpty('Invalid or no name'))), null),
}

export const NominateFields = v.pipe(
  v.object(person),
  v.check(({ user, name }) => user !== null || name !== null, noOne),
)

export const StandFields = v.object({
  ...person,
  accept: v.optional(v.boolean('Invalid accept'), true),
})
