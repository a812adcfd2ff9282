// What members and officers send.

import * as v from 'valibot'
import { trimAroundCells } from '../../hub/controls.ts'
import { withoutDirections } from '../../hub/text.ts'
import { Fraction, MajorityChoice, persons, RulesFields } from '../assembly/rules.ts'
import { KeysField } from './secret/fields.ts'
import { atMost, foldText, idField, isDay, textField } from '../model/fields.ts'
import { maxAnswer } from '../voting/poll-fields.ts'
import { fault, invalid, missing } from '../model/rejections.ts'
import { MarksField } from '../voting/marks-field.ts'
import { groupLimits } from '../../secretariat/group-data.ts'
import { type EntryAct, entryActs, longLimits } from './data.ts'
import { ProposalFields } from '../parts/agenda/protocol.ts'
import { EnterCount } from '../parts/hall/protocol.ts'
import { conflictsIn, termKinds, type TermName, withoutConflicts } from '../voting/term-kinds.ts'

const text = (field: string, max: number) =>
  v.pipe(textField(invalid(field)), v.transform(withoutDirections), v.trim(), atMost(max))

const Background = v.pipe(
  textField(invalid('text')),
  v.transform(withoutDirections),
  v.transform(trimAroundCells),
  atMost(longLimits.text),
)

const instant = (field: string) =>
  v.pipe(
    v.string(invalid(field)),
    v.isoTimestamp(invalid(field)),
    v.check((time) => isDay(time.slice(0, 10)) && !Number.isNaN(Date.parse(time)), invalid(field)),
    v.transform((time) => new Date(time).toISOString()),
  )

const item = v.pipe(idField(invalid('item')), v.minValue(1, invalid('item')), v.maxValue(2 ** 31 - 1))
const member = idField(invalid('member'))
const tag = v.optional(v.pipe(v.string(invalid('tag')), v.regex(/^[\w-]{1,64}$/, invalid('tag'))))
const receivedOn = v.pipe(v.string(invalid('receivedOn')), v.check(isDay, invalid('receivedOn')))

const answers = v.pipe(
  v.array(v.unknown(), invalid('answers')),

  v.maxLength(500, invalid('answers')),
  v.array(
    v.object({
      item,
      choice: v.union([v.pipe(v.number(), v.safeInteger()), MarksField], invalid('vote')),
      version: v.optional(v.string(invalid('version'))),
      replaces: v.optional(v.nullable(instant('replaces'))),
      tag,
    }),
  ),
  v.check((all) => new Set(all.map((one) => one.item)).size === all.length, invalid('answers')),
)

const reason = v.pipe(text('reason', longLimits.reason), v.transform(foldText), v.nonEmpty(fault('noReason')))

export const AnswersFields = v.object({
  answers: v.pipe(answers, v.minLength(1, invalid('answers'))),
  changedAt: v.nullish(instant('changedAt')),
  seenAt: v.optional(instant('seenAt')),
})

export const TakeBackFields = v.object({ seenAt: v.optional(instant('seenAt')) })

export const PaperFields = v.object({
  answers,
  member,
  takenBack: v.optional(v.number(invalid('takenBack'))),
  voidItems: v.optional(v.array(item, invalid('voidItems'))),
  defersEnd: v.optional(v.boolean(invalid('defersEnd'))),
  form: v.optional(v.string(invalid('form'))),
  receivedOn,
  reason: v.optional(reason),
})

export const CandidacyFields = v.object({
  item,
  stands: v.boolean(),
  statement: v.optional(text('statement', longLimits.statement), ''),
  replaces: v.optional(v.nullable(instant('replaces'))),
})

export const WithdrawalFields = v.object({
  item,
  answer: v.number(),
  stands: v.optional(v.boolean(), false),
  reason,
})

export const SuccessorFields = v.object({
  item,
  name: v.pipe(v.string(invalid('name')), v.transform(withoutDirections)),
})
export const ReinstateFields = v.object({
  ...SuccessorFields.entries,
  reason,
  seen: v.optional(v.number(invalid('seen'))),
})
export const PassOverFields = v.object({
  ...ReinstateFields.entries,
  cause: v.picklist(['declined', 'ineligible'], invalid('cause')),
})
export const ReportFields = v.object({
  meeting: idField(invalid('meeting')),
  title: ProposalFields.entries.title,
})

export const ElectorFields = v.object({
  member,
  entitled: v.optional(v.boolean(invalid('entitled')), true),
  reason,
})

export const NoticeFields = v.object({
  text: v.pipe(text('text', longLimits.notice), v.transform(foldText), v.nonEmpty(invalid('text'))),
})

export const ReasonFields = v.pick(ElectorFields, ['reason'])

export const CountFields = v.partial(ReasonFields)

const members = v.optional(v.array(member, invalid('member')), [])

export const SlipsFields = v.object({ add: members, remove: members, reason: v.optional(reason) })

export const PostalCountFields = v.object({
  counts: v.pipe(
    v.array(
      v.object({ item, ...v.pick(EnterCount, ['totals', 'rankings', 'invalid']).entries }),
      invalid('totals'),
    ),
    v.check((all) => new Set(all.map((one) => one.item)).size === all.length, invalid('item')),
  ),
  replaces: v.optional(v.nullable(idField(invalid('replaces')))),
})

export const PostalConfirmFields = v.object({
  version: idField(invalid('version')),
  witness: v.optional(v.pipe(text('witness', maxAnswer), v.transform(foldText))),
})

export const ExtensionFields = v.object({ until: instant('until') })

type NumberTerm = {
  [Name in TermName]: (typeof termKinds)[Name] extends { limits: object } ? Name : never
}[TermName]

function withinLimits(name: NumberTerm) {
  const { min, max } = termKinds[name].limits
  return v.pipe(v.number(), v.integer(), v.minValue(min), v.maxValue(max))
}

const numberTerm = (name: NumberTerm) => v.message(withinLimits(name), invalid(name))

const TermsFields = v.pipe(
  v.object({
    preset: v.nullable(v.pipe(v.string(), v.regex(/^[\w-]{1,50}$/))),
    memberDays: v.optional(numberTerm('memberDays')),
    standingDays: v.optional(numberTerm('standingDays')),
    standingGroup: v.optional(
      v.object({
        group: idField(invalid('standingGroup')),
        name: v.optional(text('standingGroup', groupLimits.name), ''),
      }),
    ),
    isFinal: v.boolean(),
    majority: v.nullable(MajorityChoice),
    endsWhenDecided: v.boolean(),
    endsWhenAllVoted: v.exactOptional(v.boolean()),
    turnout: v.nullable(
      v.union([
        v.strictObject({ persons }),
        v.strictObject({ need: Fraction, by: v.picklist(['heads', 'shares']) }),
      ]),
    ),
    names: v.picklist(['shown', 'totals', 'secret']),
    oneOffice: v.exactOptional(v.boolean(invalid('oneOffice'))),
    needsProposer: v.exactOptional(v.boolean(invalid('needsProposer'))),
    seconders: v.exactOptional(numberTerm('seconders')),
    acceptDays: v.exactOptional(numberTerm('acceptDays')),
    hidesStatements: v.exactOptional(v.boolean(invalid('hidesStatements'))),
    hasComments: v.exactOptional(v.boolean(invalid('hasComments'))),
    showsTotals: v.boolean(),
    paperDays: v.exactOptional(numberTerm('paperDays')),
    byPost: v.exactOptional(v.boolean(invalid('byPost'))),
    holdDays: v.exactOptional(numberTerm('holdDays')),
    sharesMayTell: v.exactOptional(v.boolean()),
    leastBallots: v.exactOptional(withinLimits('leastBallots')),
  } satisfies Record<TermName, v.GenericSchema>),
  v.rawCheck(({ dataset, addIssue }) => {
    if (!dataset.typed) return
    for (const { answer, name, field = name } of conflictsIn(dataset.value))
      if (answer === 'invalid') addIssue({ message: invalid(field) })
  }),
  v.transform((terms) =>
    withoutConflicts(
      terms,
      conflictsIn(terms).filter(({ answer }) => answer === 'dropped'),
    ),
  ),
)

const nominee = v.object({
  member: v.nullable(member),
  name: v.pipe(text('name', maxAnswer), v.transform(foldText), v.nonEmpty(invalid('name'))),
})

export const NominationFields = v.object({
  item,
  act: v.picklist(['nominate', 'second', 'unsecond'], invalid('act')),
  // A member is known by their id, and may have a longer name than a ballot takes.
  nominee: v.variant(
    'member',
    [
      v.object({ member, name: v.optional(v.string(), '') }),
      v.object({ ...nominee.entries, member: v.null() }),
    ],
    invalid('nominee'),
  ),
  statement: v.optional(text('statement', longLimits.statement)),
})

export const EntryFields = v.pipe(
  v.object({
    ...NominationFields.entries,
    act: v.picklist(Object.keys(entryActs) as EntryAct[], invalid('act')),
    backer: v.optional(member),
    receivedOn: v.optional(receivedOn),
    reason: v.optional(reason),
  }),
  v.check(({ act, backer }) => entryActs[act].hasBacker === (backer !== undefined), invalid('backer')),
  v.check(({ act, receivedOn }) => !entryActs[act].isReceived || !!receivedOn, missing('receivedOn')),
  v.check(({ act, reason }) => entryActs[act].isReceived || !!reason, fault('noReason')),
)

export const CommentFields = v.object({
  text: v.pipe(text('text', longLimits.comment), v.nonEmpty(invalid('text'))),
  tag,
})

export const HidingFields = v.object({ comment: idField(invalid('comment')), reason })

/** More can be nominated than the ballot has names. */
const maxNominees = 1000

const QuestionFields = v.object({
  item: v.nullable(item),
  text: Background,
  draft: v.record(v.string(), v.unknown()),
  nominees: v.exactOptional(
    v.pipe(v.array(nominee), v.maxLength(maxNominees, fault('tooManyAnswers', { max: maxNominees }))),
  ),
  struck: v.exactOptional(v.pipe(v.array(member), v.maxLength(maxNominees))),
})

export const PlanFields = v.object({
  text: Background,
  terms: TermsFields,
  nominationsUntil: v.nullable(instant('nominationsUntil')),
  questions: v.array(QuestionFields),
  majorities: v.exactOptional(RulesFields.entries.majorities),
  castingVoteOnly: v.exactOptional(v.boolean(invalid('castingVoteOnly'))),
  keys: v.exactOptional(KeysField),
})
