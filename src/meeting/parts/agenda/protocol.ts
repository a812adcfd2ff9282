import * as v from 'valibot'
import { cleanText, withoutDirections } from '../../../hub/text.ts'
import { wordingLimits } from '../../../hub/wording.ts'
import { atMost, baseField, foldText, idField, isDay, textField } from '../../model/fields.ts'
import { trimAroundCells, withPlainSigns } from '../../../hub/controls.ts'
import { fault, invalid, missing } from '../../model/rejections.ts'
import { maxWords } from '../../voting/words.ts'
import { maxReason, recommendations } from './data.ts'
import { fieldsWith } from './item-fields.ts'
import { relations } from './standing/data.ts'
import { maxLevels } from './tree.ts'
import { termNames } from '../../voting/chosen-terms.ts'

const maxTitle = 200
const maxNotes = 20_000
const maxDraft = 10_000

const text = (name: string, limit: number) =>
  v.pipe(
    textField(missing(name)),
    v.transform(withoutDirections),
    v.transform(withPlainSigns),
    v.transform(trimAroundCells),
    atMost(limit),
  )

/** The text is folded into one line, as in the record. */
const line = (name: string) =>
  v.pipe(
    text(name, maxTitle),
    v.transform((given) => given.replace(/\s+/g, ' ').trim()),
  )

const id = (name: string) => idField(invalid(name))
const title = v.pipe(line('title'), v.nonEmpty(fault('noTitle')))

/** The nesting depth of a question with its own majority. Serializing far deeper JSON overflows the stack. */
const deepest = 4
const isDeeper = (value: unknown, than: number): boolean =>
  typeof value === 'object' &&
  value !== null &&
  (than === 0 || Object.values(value).some((one) => isDeeper(one, than - 1)))

const cleaned = (_: string, value: unknown): unknown =>
  typeof value === 'string' ? withoutDirections(cleanText(value)) : value

/** A draft is fully validated only when the question is put. */
const Draft = v.pipe(
  v.looseObject({ question: v.string(invalid('draft')) }, invalid('draft')),
  v.check((draft) => !isDeeper(draft, deepest), invalid('draft')),
  v.transform((draft) => JSON.stringify(draft, cleaned)),
  // The members of a class do not count, as a group can have thousands.
  v.check(
    (json) => json.replace(/("class":\{[^{}]{0,300})"members":\[[\d,]{1,35000}\]/, '$1').length <= maxDraft,
    invalid('draft'),
  ),
  v.transform((json) => JSON.parse(json) as Readonly<Record<string, unknown>>),
)

const kinds = ['report', 'motion', 'amendment', 'election', 'other'] as const

const relation = v.exactOptional(v.picklist(relations, invalid('relation')))
const paragraphs = v.exactOptional(text('text', maxWords))

const schemasOf = <Name extends string, Schema>(
  names: readonly Name[],
  schemaOf: (name: Name) => Schema,
): Record<Name, Schema> =>
  Object.fromEntries(names.map((name) => [name, schemaOf(name)])) as Record<Name, Schema>

/** A missing `item` creates a new one. */
export const ItemFields = v.object({
  item: v.optional(v.nullable(id('item')), null),
  title: v.exactOptional(title),
  ...schemasOf(fieldsWith('paragraphs'), () => paragraphs),
  kind: v.exactOptional(v.picklist(kinds, invalid('kind'))),
  parent: v.exactOptional(v.nullable(id('parent'))),
  relation,
  separately: v.exactOptional(v.boolean(invalid('separately'))),
  recommends: v.exactOptional(v.picklist(recommendations, invalid('recommends'))),
  ...schemasOf(fieldsWith('line'), (name) => v.exactOptional(line(name))),
  notes: v.exactOptional(text('notes', maxNotes)),
  draft: v.exactOptional(v.nullable(Draft)),
  state: v.exactOptional(v.picklist(['planned', 'withdrawn', 'postponed'], invalid('state'))),
  keepsRivals: v.exactOptional(v.boolean(invalid('keepsRivals'))),
  closed: v.exactOptional(v.boolean(invalid('closed'))),
  edited: v.exactOptional(
    v.pipe(
      v.array(v.picklist(termNames, invalid('edited')), invalid('edited')),
      v.maxLength(termNames.length, invalid('edited')),
    ),
  ),
  base: baseField(invalid('base')),
  itemStamp: v.exactOptional(v.number(invalid('itemStamp'))),
  before: v.exactOptional(v.nullable(id('before'))),
})

export const GotoFields = v.object({ item: v.nullable(id('item')) })

/** `user` is a member, and `owner` any name. */
const ownerAndDay = {
  user: v.exactOptional(id('user')),
  owner: v.exactOptional(line('owner')),
  due: v.exactOptional(v.nullable(v.pipe(v.string(invalid('due')), v.check(isDay, invalid('due'))))),
}

export const TaskFields = v.object({
  parent: v.exactOptional(v.nullable(id('parent'))),
  title,
  text: v.optional(text('text', maxWords), ''),
  ...ownerAndDay,
})

export const KeepOpenFields = v.object({
  item: id('item'),
  status: v.optional(v.nullable(v.picklist(['open', 'reading', 'done'], invalid('status'))), 'open'),
  ...ownerAndDay,
})

export const ProposalFields = v.object({ title, text: v.optional(text('text', maxWords), '') })

export const MotionFields = v.object({ ...ProposalFields.entries, background: paragraphs })

/** `text` is the whole text of the motion `item` as it would be, and `original` the text that was edited. */
export const AmendFields = v.object({
  item: id('item'),
  text: v.pipe(text('text', maxWords), v.nonEmpty(missing('text'))),
  original: v.exactOptional(text('text', maxWords)),
  title: v.exactOptional(title),
  background: paragraphs,
  mover: v.exactOptional(line('mover')),
  seconder: v.exactOptional(line('seconder')),
})

/** `item` is an amendment, and `original` the present text of its motion. */
export const RewordFields = v.object({
  ...v.pick(AmendFields, ['item', 'text']).entries,
  original: text('text', maxWords),
})

export const RemoveFields = v.object({ item: id('item') })

const typedName = v.pipe(line('name'), v.nonEmpty(missing('name')))

const People = v.object(
  {
    candidates: v.exactOptional(
      v.array(v.union([id('people'), typedName], invalid('people')), invalid('people')),
    ),
    mover: v.exactOptional(id('people')),
    seconder: v.exactOptional(id('people')),
  },
  invalid('people'),
)

export const ImportedFields = v.object(
  {
    ...MotionFields.entries,
    kind: v.exactOptional(v.picklist(['report', 'motion', 'election', 'other'], invalid('kind'))),
    draft: v.exactOptional(Draft),
    people: v.exactOptional(People),
    relation,
    level: v.exactOptional(
      v.pipe(
        v.number(invalid('level')),
        v.integer(invalid('level')),
        v.minValue(1, invalid('level')),
        v.maxValue(maxLevels, fault('itemTooDeep', { max: maxLevels })),
      ),
    ),
  },
  ProposalFields.message,
)

const WordingFields = v.object(
  {
    opening: v.exactOptional(text('text', wordingLimits.opening)),
    closing: v.exactOptional(text('text', wordingLimits.closing)),
    signature: v.exactOptional(text('text', wordingLimits.signature)),
    base: baseField(invalid('base')),
  },
  missing('text'),
)

/**
 * Several items at once, each like a proposal. They go under `parent`, if there is one. `wording` is the rest of the
 * invitation that they were taken from.
 */
export const ItemsFields = v.object({
  items: v.pipe(v.array(ImportedFields, missing('items')), v.nonEmpty(missing('items'))),
  parent: v.exactOptional(id('parent')),
  replace: v.optional(v.boolean(invalid('replace')), false),
  wording: v.exactOptional(WordingFields),
})

const noOne = missing('user')

/** The person that a candidate command is about; without either field it is the sender. */
const person = {
  item: id('item'),
  user: v.optional(v.nullable(idField(noOne)), null),
  name: v.optional(v.nullable(typedName), null),
  proposer: v.exactOptional(line('proposer')),
  seconder: v.exactOptional(line('seconder')),
}

export const NominateFields = v.pipe(
  v.object(person),
  v.check(({ user, name }) => user !== null || name !== null, noOne),
)

export const StandFields = v.object({
  ...person,
  accept: v.optional(v.boolean(invalid('accept')), true),
})

export const AcceptFields = v.object({
  item: id('item'),
  name: line('name'),
  accepts: v.boolean(invalid('accept')),
})

/** It names a `poll`, or an `item` for the last vote on it that stands. */
export const AnnulFields = v.pipe(
  v.object({
    poll: v.exactOptional(id('poll')),
    item: v.exactOptional(id('item')),
    isSlip: v.exactOptional(v.boolean(invalid('isSlip'))),
    isMistyped: v.exactOptional(v.boolean(invalid('isMistyped'))),
    reason: v.pipe(
      textField(fault('noReason')),
      v.transform((given) => foldText(withoutDirections(given))),
      v.nonEmpty(fault('noReason')),
      atMost(maxReason),
    ),
  }),
  v.check(({ poll, item }) => (poll === undefined) !== (item === undefined), invalid('poll')),
)
