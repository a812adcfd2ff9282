// Pages take the type `Terms` from here, so their compiler reads the checks too, though no page runs them.
/// <reference lib="es2024.string" />

import * as v from 'valibot'
import { readFields } from '../../hub/json.ts'
import type { Rejection } from '../../hub/rejection.ts'
import { maxNames, namesOn, unrankedReadings } from '../voting/marks.ts'
import { allMethods } from '../voting/methods.ts'
import { isByPairs, isRanked } from '../voting/ranks.ts'
import { withoutDirections } from '../../hub/text.ts'
import { declaredResults, fitsQuestion, maxDeclaredWords } from '../voting/declaration.ts'
import { atMost, foldText, idField, textField } from '../model/fields.ts'
import { ElectionFields, LongChoiceFields, maxAnswers, PollFields } from '../voting/poll-fields.ts'
import { MajorityChoice, OwnQuorum } from './rules.ts'
import { fault, invalid } from '../model/rejections.ts'
import { groupLimits } from '../../secretariat/group-data.ts'
import { areWordsTooLong, maxWords } from '../voting/words.ts'
import { OfficeField } from '../parts/office/protocol.ts'

const badRoles = fault('noYesAndNo')
const badElection = invalid('election')

/** With `group`, the name and the members follow that group until the opening, and a long vote takes any number of them. */
const someMembers = (bad: string) =>
  v.pipe(
    v.object(
      {
        name: v.pipe(
          textField(bad),
          v.transform((name) => foldText(withoutDirections(name))),
          v.nonEmpty(bad),
          v.maxLength(groupLimits.name, bad),
        ),
        members: v.array(idField(bad), bad),
        group: v.exactOptional(idField(bad)),
      },
      bad,
    ),
    v.check(({ members, group }) => group !== undefined || members.length <= groupLimits.classInMeeting, bad),
  )

const badDeclaration = invalid('declared')
const DeclarationFields = v.object(
  {
    result: v.picklist(declaredResults, badDeclaration),
    winners: v.exactOptional(v.array(idField(badDeclaration), badDeclaration)),
    words: v.exactOptional(
      v.pipe(
        textField(badDeclaration),
        v.transform((given) => foldText(withoutDirections(given))),
        atMost(maxDeclaredWords),
      ),
    ),
  },
  badDeclaration,
)

/** What a question has beyond a plain poll. */
export const decisionFields = {
  kind: v.picklist(['motion', 'choice', 'election'], invalid('kind')),
  mode: v.optional(v.picklist(['named', 'hidden', 'secret'], invalid('mode')), 'named'),
  /** The role of each answer of a motion. */
  roles: v.optional(v.nullable(v.array(v.picklist(['yes', 'no', 'abstain'], badRoles), badRoles)), null),
  /** Null leaves it to the kind of question: see `majorityFor`. */
  majority: v.optional(v.nullable(MajorityChoice), null),
  barred: v.optional(
    v.pipe(
      v.array(idField(invalid('barred')), invalid('barred')),
      v.maxLength(groupLimits.barred, invalid('barred')),
    ),
    [],
  ),
  /** Set if only one class of members votes. */
  class: v.exactOptional(someMembers(invalid('class'))),
  /** The group whose members are among the barred (secretariat/group-data.ts). */
  barredGroup: v.exactOptional(someMembers(invalid('barred'))),
  /** The poll that this vote repeats. */
  repeats: v.optional(v.nullable(idField(invalid('repeats'))), null),
  /** The agenda item. Null means none; if it is left out, `defaultItem` decides. */
  item: v.exactOptional(v.nullable(idField(invalid('item')))),
  /** Set for a secret vote whose ballots the tellers must open. */
  seal: v.exactOptional(v.picklist(['tellers'], invalid('seal'))),
  /** Whether the tellers countersign the papers of a sealed vote. */
  signers: v.exactOptional(v.boolean(invalid('signers'))),
  /** Set for a vote that is held wholly in the hall. */
  manner: v.exactOptional(v.picklist(['hands', 'paper', 'assent', 'declared'], invalid('manner'))),
  /** Whether the hall's part of an open vote is entered as totals. */
  hallTotals: v.exactOptional(v.boolean(invalid('hallTotals'))),
  declared: v.exactOptional(DeclarationFields),
  /** The names that a motion elects together. */
  bloc: v.exactOptional(v.pipe(v.array(v.unknown(), invalid('bloc')), ElectionFields.entries.answers)),
  office: v.exactOptional(OfficeField),
  election: v.exactOptional(
    v.object(
      {
        method: v.picklist(allMethods, badElection),
        seats: v.pipe(v.number(badElection), v.integer(badElection), v.minValue(1, badElection)),
        unranked: v.exactOptional(v.picklist(unrankedReadings, badElection)),
        by: v.exactOptional(v.picklist(['heads', 'shares'], badElection)),
        reopen: v.exactOptional(v.boolean(badElection)),
        dropsLast: v.exactOptional(v.boolean(badElection)),
        openTie: v.exactOptional(v.boolean(badElection)),
        leastCast: v.exactOptional(v.message(OwnQuorum, badElection)),
      },
      badElection,
    ),
  ),
}

const words = (field: string) =>
  v.pipe(textField(invalid(field)), v.transform(withoutDirections), v.trim(), atMost(maxWords))

/** See `PutWords`. They do not make a plain poll a question. */
export const wordFields = {
  items: v.exactOptional(
    v.pipe(v.array(idField(invalid('items')), invalid('items')), v.nonEmpty(invalid('items'))),
  ),
  text: v.exactOptional(words('text')),
  correction: v.exactOptional(words('correction')),
  wordings: v.exactOptional(
    v.pipe(
      v.array(v.unknown(), invalid('wordings')),
      v.maxLength(maxAnswers, invalid('wordings')),
      v.array(words('wordings')),
      v.check((wordings) => !areWordsTooLong({ wordings }), invalid('wordings')),
    ),
  ),
}

const termsWith = ({ entries }: typeof PollFields, isLong = false) =>
  v.pipe(
    v.object({ ...entries, ...decisionFields, ...wordFields }),
    v.check(
      ({ kind, answers, wordings }) => !wordings || (kind === 'choice' && wordings.length === answers.length),
      invalid('wordings'),
    ),
    v.check(
      ({ kind, election }) =>
        (kind === 'election') === (election !== undefined) &&
        (election?.method === 'single' ? election.seats === 1 : !election?.dropsLast) &&
        (isLong || election?.openTie === undefined) &&
        (election?.method !== 'each' || !election.reopen),
      badElection,
    ),
    v.check(({ election }) => !election?.unranked || isByPairs(election.method), fault('noUnranked')),
    v.check(
      ({ election, majority }) => majority === null || !isRanked(election?.method),
      fault('rankedMajority'),
    ),
    v.check(({ mode, seal }) => seal === undefined || mode === 'secret', invalid('seal')),
    v.check(
      ({ manner, mode, kind }) =>
        !manner || (mode !== 'secret' && (manner !== 'assent' || kind === 'motion')),
      invalid('manner'),
    ),
    v.check(({ manner, declared }) => (manner === 'declared') === (declared !== undefined), badDeclaration),
    v.check((terms) => !terms.declared || fitsQuestion(terms.declared, terms), badDeclaration),
    v.check(({ kind, bloc }) => !bloc || kind === 'motion', invalid('bloc')),
    v.check(({ office, election, bloc }) => !office || Boolean(election ?? bloc), invalid('office')),
    v.check(({ signers, seal }) => !signers || seal !== undefined, invalid('signers')),
    v.check(({ kind, roles, answers }) => {
      const hasOne = (role: string): boolean => roles?.filter((one) => one === role).length === 1
      return kind === 'motion'
        ? hasOne('yes') && hasOne('no') && roles?.length === answers.length
        : roles === null
    }, badRoles),
    v.check(({ election, answers }) => {
      const names = namesOn({ answers, election }).length
      return !election || election.seats <= (isLong && names > 0 ? maxNames : names)
    }, fault('tooFewNames')),
  )

const [withAnswers, withNames] = [termsWith(PollFields), termsWith(ElectionFields)]
const OfElection = v.object({ kind: v.literal('election') })

/**
 * The terms of a question: what is asked, who votes and how, and what decides. An item stores them, the desk's form
 * edits them, and `newpoll` carries them.
 */
const Terms = v.lazy((input) => (v.is(OfElection, input) ? withNames : withAnswers))
export type Terms = v.InferOutput<typeof Terms>

/** An election as the chair chose it, before the desk fitted it to its few names. */
export const ChosenElection = v.object(
  { election: v.unwrap(decisionFields.election), majority: decisionFields.majority },
  badElection,
)
export type ChosenElection = v.InferOutput<typeof ChosenElection>

/** Whether a poll asks to be decided by rules. */
export const hasTerms = (json: object): boolean => Object.keys(decisionFields).some((field) => field in json)

const usualMotion = { answers: ['Yes', 'No', 'Abstain'], roles: ['yes', 'no', 'abstain'] }

export function readTerms(json: Readonly<Record<string, unknown>>): Terms | Rejection {
  const isUsual = json['kind'] === 'motion' && json['answers'] === undefined
  const implied = json['declared'] !== undefined && { manner: 'declared', minutes: 1 }
  return readFields(Terms, { ...implied, ...json, ...(isUsual && usualMotion) })
}

const [longChoice, longElection] = [termsWith(LongChoiceFields), termsWith(ElectionFields, true)]

/** In a long vote an election may have fewer names than seats, and a choice as many answers as an election has names. */
export function readLongTerms(json: Readonly<Record<string, unknown>>): Terms | Rejection {
  if (json['kind'] === 'election') return readFields(longElection, json)
  return json['kind'] === 'choice' ? readFields(longChoice, json) : readTerms(json)
}
