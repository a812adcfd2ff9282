import * as v from 'valibot'
import { WeightField, WeightsFields } from '../parts/shares/protocol.ts'
import type { MemberId } from '../model/member.ts'
import { readFields } from '../../hub/json.ts'
import { isRejection, type Rejection } from '../../hub/rejection.ts'
import { baseField, atMost, idField, textField } from '../model/fields.ts'
import type { PollDraft } from '../model/poll.ts'
import { PollFields } from '../voting/poll-fields.ts'
import type { OfPoll, V1Command } from '../commands/commands.ts'
import type { AssemblyCommand } from './commands.ts'
import { bytes } from '../parts/ballot/fields.ts'
import { maxSigned, maxTellers } from '../parts/ballot/sealed.ts'
import { isPaperKey, isPoint } from '../parts/ballot/sign.ts'
import { parseForPart } from './parts.ts'
import { parseRules } from './rules.ts'
import { ChosenElection, hasTerms, readTerms } from './terms.ts'
import { fault, invalid, missing } from '../model/rejections.ts'
import { purposes } from '../voting/words.ts'
import { maxPapersEach } from '../voting/several-papers.ts'
import { GoneField } from '../parts/hall/protocol.ts'

const maxReason = 500
const maxExtension = 30

const note = (message: string) => v.pipe(textField(message), v.trim(), atMost(maxReason))

const holder = v.nullable(v.union([v.literal('chair'), idField(missing('holder'))], missing('holder')))

/** The fields of each assembly command, by type (docs/clients/plenum-v1.md, Assemblies). */
export const fields = {
  rules: v.object({ rules: v.unknown(), base: baseField(invalid('base')) }),
  roll: v.pipe(
    v.object({
      user: idField(missing('user')),
      entitled: v.boolean(missing('entitled')),
      reason: v.optional(note(fault('noReason')), ''),
      weight: v.exactOptional(WeightField),
      replaces: v.exactOptional(idField(invalid('replaces'))),
      confirmed: v.exactOptional(v.boolean(invalid('confirmed'))),
    }),
    v.check(({ reason, replaces }) => reason !== '' || replaces !== undefined, fault('noReason')),
    v.check(
      ({ entitled, weight, replaces }) => replaces === undefined || (entitled && weight === undefined),
      invalid('replaces'),
    ),
    v.transform(({ user, ...change }) => ({ member: user, ...change })),
  ),
  delegate: v.object({ holder }),
  decline: v.object({ principal: idField(missing('principal')) }),
  mandate: v.object({
    principal: idField(missing('principal')),
    holder,
    note: v.optional(note(invalid('note')), ''),
    waiver: v.exactOptional(note(invalid('waiver'))),
  }),
  extendpoll: v.object({
    minutes: v.pipe(
      v.number(fault('minutesOutOfRange', { min: 1, max: maxExtension })),
      v.integer(fault('minutesOutOfRange', { min: 1, max: maxExtension })),
      v.minValue(1, fault('minutesOutOfRange', { min: 1, max: maxExtension })),
      v.maxValue(maxExtension, fault('minutesOutOfRange', { min: 1, max: maxExtension })),
    ),
  }),
  tiebreak: v.object({
    poll: idField(invalid('poll')),
    answer: idField(invalid('vote')),
    by: v.optional(v.picklist(['chair', 'lot'], invalid('by')), 'chair'),
  }),
} as const

/** A value as long as the 2048-bit modulus, in unpadded base64url. */
const signable = (message: string) => v.pipe(v.string(message), v.regex(/^[\w-]{342}$/, message))

/** Fields of the commands of a secret ballot. */
export const paperFields = v.pipe(
  v.object({
    poll: idField(invalid('poll')),
    for: idField(missing('for')),
    blinded: signable(invalid('paper')),
    more: v.optional(
      v.pipe(
        v.array(signable(invalid('paper')), invalid('paper')),
        v.maxLength(maxPapersEach - 1, invalid('paper')),
      ),
      [],
    ),
    countersign: v.optional(
      v.pipe(
        v.array(signable(invalid('paper')), invalid('paper')),
        v.maxLength(maxTellers, invalid('paper')),
      ),
      [],
    ),
  }),
  v.transform(({ for: member, ...paper }) => ({ ...paper, member })),
)

/** A teller's keys: the sealing key, encoded like `Ballot.pk`, and the countersigning key. */
export const sealFields = v.object({
  poll: idField(invalid('poll')),
  key: v.pipe(
    v.string(invalid('key')),
    v.check((key) => v.is(bytes(65), key) && isPoint(key), invalid('key')),
  ),
  signs: v.exactOptional(v.pipe(v.string(invalid('key')), v.check(isPaperKey, invalid('key')))),
})

const badSignature = invalid('signature')
export const countersignFields = v.object({
  poll: idField(invalid('poll')),
  papers: v.pipe(
    v.array(
      v.pipe(
        v.object({ for: idField(missing('for')), signed: signable(badSignature) }, badSignature),
        v.transform(({ for: member, signed }) => ({ member, signed })),
      ),
      badSignature,
    ),
    v.maxLength(maxSigned, badSignature),
  ),
})

export const PollField = v.object({ poll: v.exactOptional(idField(invalid('poll'))) })
export const EndFields = v.object({
  to: v.exactOptional(v.picklist(['count', 'giveup'], invalid('to'))),
  ...GoneField.entries,
})

/** Adds the poll that the frame names, if any, to a command. */
export function ofPoll<Command>(json: object, command: Command): (Command & OfPoll) | Rejection {
  const named = readFields(PollField, json)
  return isRejection(named) ? named : { ...command, ...named }
}

/** Parses an assembly command; null for any other command. */
export function parseV1(type: string, json: object): V1Command | Rejection | null {
  const ofAssembly = (command: AssemblyCommand): V1Command => ({ type: 'assembly', command })
  switch (type) {
    case 'rules': {
      const read = readFields(fields.rules, json)
      if (!isRejection(read) && read.base)
        return ofAssembly({ type: 'setRules', changed: read.rules, base: read.base })
      return ofAssembly({ type: 'setRules', rules: isRejection(read) ? read : parseRules(read.rules) })
    }
    case 'roll':
      return ofAssembly({ type: 'changeRoll', change: readFields(fields.roll, json) })
    case 'weights':
      return ofAssembly({ type: 'setWeights', given: readFields(WeightsFields, json) })
    case 'census':
    case 'unopen':
      return ofAssembly({ type })
    case 'delegate': {
      const read = readFields(fields.delegate, json)
      return isRejection(read) ? read : ofAssembly({ type: 'delegate', holder: read.holder })
    }
    case 'decline': {
      const read = readFields(fields.decline, json)
      return isRejection(read) ? read : ofAssembly({ type, ...read })
    }
    case 'mandate':
      return ofAssembly({ type: 'mandate', mandate: readFields(fields.mandate, json) })
    case 'tiebreak':
      return ofAssembly({ type: 'breakTie', tiebreak: readFields(fields.tiebreak, json) })
    case 'paper':
      return { type: 'ballot', command: { type: 'drawPaper', paper: readFields(paperFields, json) } }
    case 'sealurn':
      return { type: 'ballot', command: { type: 'sealUrn', seal: readFields(sealFields, json) } }
    case 'countersign':
      return { type: 'ballot', command: { type: 'countersign', signed: readFields(countersignFields, json) } }
    case 'openurn': {
      const read = readFields(GoneField, json)
      if (isRejection(read)) return read
      return ofPoll(json, { type: 'ballot', command: { type: 'openUrn', ...read } } as const)
    }
    case 'gone': {
      const read = readFields(GoneField, json)
      return isRejection(read) ? read : { type: 'markGone', ...read }
    }
    case 'endpoll': {
      const read = readFields(EndFields, json)
      return isRejection(read) ? read : ofPoll(json, { type: 'endPoll', ...read } as const)
    }
    case 'extendpoll': {
      const read = readFields(fields.extendpoll, json)
      return ofPoll(json, { type: 'extendPoll', minutes: isRejection(read) ? read : read.minutes } as const)
    }
    default:
      return parseForPart(type, json)
  }
}

/** Whether to put a question without a quorum, with few on paper, or unlike the one answered in advance. These are no terms: the chair decides them anew each time. */
export const AnywayFields = v.object({
  anyway: v.optional(v.boolean(invalid('anyway')), false),
  fewAgree: v.exactOptional(v.boolean(invalid('fewAgree'))),
  advanceKnown: v.exactOptional(v.boolean(invalid('advanceKnown'))),
})

export const PurposeField = v.object({
  purpose: v.exactOptional(v.picklist(purposes, invalid('purpose'))),
  isWorded: v.exactOptional(v.boolean(invalid('isWorded'))),
  isMajorityChosen: v.exactOptional(v.boolean(invalid('isMajorityChosen'))),
  chosenElection: v.exactOptional(ChosenElection),
  itemStamp: v.exactOptional(v.number(invalid('itemStamp'))),
})

/** Parses `newpoll` from a client that may request a question decided by rules. */
export function parseDraft(json: Readonly<Record<string, unknown>>): PollDraft | Rejection {
  // Without these fields it is a plain poll. With any of them, a mistake must not turn it into one.
  if (!hasTerms(json) && !('anyway' in json)) return readFields(PollFields, json)
  const [terms, anyway] = [readTerms(json), readFields(AnywayFields, json)]
  if (isRejection(terms)) return terms
  if (isRejection(anyway)) return anyway
  const purpose = readFields(PurposeField, json)
  if (isRejection(purpose)) return purpose
  const gone = readFields(GoneField, json)
  if (isRejection(gone)) return gone
  const { question, answers, minutes, ...decision } = terms
  return { question, answers, minutes, assembly: { ...decision, ...anyway, ...purpose, ...gone } }
}

export const VoteForFields = v.object({ for: v.optional(v.nullable(idField(missing('for'))), null) })

/** Parses the principal of a vote cast by proxy. */
export function parseVoteFor(json: object): { for?: MemberId } | Rejection {
  const read = readFields(VoteForFields, json)
  if (isRejection(read)) return read
  return read.for === null ? {} : { for: read.for }
}
