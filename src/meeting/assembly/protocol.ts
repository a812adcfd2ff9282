import * as v from 'valibot'
import type { Role } from './data.ts'
import type { MemberId } from '../rules/member.ts'
import { readFields } from '../../hub/json.ts'
import { isRejection, reject, type Rejection } from '../../hub/rejection.ts'
import { methods } from '../election/marks.ts'
import { atMost, idField, textField } from '../fields.ts'
import type { OfPoll, V1Command } from '../rules/commands.ts'
import type { PollDraft } from '../rules/poll.ts'
import type { AssemblyCommand } from './commands.ts'
import { bytes } from '../ballot/fields.ts'
import { maxSigned, maxTellers } from '../ballot/sealed.ts'
import { isPaperKey, isPoint } from '../ballot/sign.ts'
import { parseForPart } from './parts.ts'
import type { QuestionDraft } from './question.ts'
import { MajorityChoice, parseRules } from './rules.ts'

const maxReason = 500
const maxBarred = 100
const maxExtension = 30

const note = (invalid: string) => v.pipe(textField(invalid), v.trim(), atMost(maxReason))

/** The fields of each assembly command, by type (docs/clients/plenum-v1.md, Assemblies). */
const fields = {
  rules: v.object({ rules: v.unknown() }),
  roll: v.pipe(
    v.object({
      user: idField('Invalid or no user'),
      entitled: v.boolean('Invalid or no entitled'),
      reason: v.pipe(note('A reason is needed'), v.nonEmpty('A reason is needed')),
    }),
    v.transform(({ user, entitled, reason }) => ({ member: user, entitled, reason })),
  ),
  delegate: v.object({ holder: v.nullable(idField('Invalid or no holder')) }),
  mandate: v.object({
    principal: idField('Invalid or no principal'),
    holder: v.nullable(idField('Invalid or no holder')),
    note: v.optional(note('Invalid note'), ''),
  }),
  extendpoll: v.object({
    minutes: v.pipe(
      v.number(`Invalid or no minutes, from 1 to ${maxExtension}`),
      v.integer(`Invalid or no minutes, from 1 to ${maxExtension}`),
      v.minValue(1, `Invalid or no minutes, from 1 to ${maxExtension}`),
      v.maxValue(maxExtension, `Invalid or no minutes, from 1 to ${maxExtension}`),
    ),
  }),
  tiebreak: v.object({
    poll: idField('Invalid poll'),
    answer: idField('Invalid vote'),
    by: v.optional(v.picklist(['chair', 'lot'], 'Invalid by'), 'chair'),
  }),
} as const

/** A value as long as the 2048-bit modulus, in unpadded base64url. */
const signable = (invalid: string) => v.pipe(v.string(invalid), v.regex(/^[\w-]{342}$/, invalid))

/** Fields of the commands of a secret ballot. */
const paperFields = v.pipe(
  v.object({
    poll: idField('Invalid poll'),
    for: idField('Invalid or no for'),
    blinded: signable('Invalid paper'),
    countersign: v.optional(
      v.pipe(v.array(signable('Invalid paper'), 'Invalid paper'), v.maxLength(maxTellers, 'Invalid paper')),
      [],
    ),
  }),
  v.transform(({ for: member, ...paper }) => ({ ...paper, member })),
)

/** A teller's keys: the sealing key, encoded like `Ballot.pk`, and the countersigning key. */
const sealFields = v.object({
  poll: idField('Invalid poll'),
  key: v.pipe(
    v.string('Invalid key'),
    v.check((key) => v.is(bytes(65), key) && isPoint(key), 'Invalid key'),
  ),
  signs: v.exactOptional(v.pipe(v.string('Invalid key'), v.check(isPaperKey, 'Invalid key'))),
})

const badSignature = 'Invalid signature'
const countersignFields = v.object({
  poll: idField('Invalid poll'),
  papers: v.pipe(
    v.array(
      v.pipe(
        v.object({ for: idField('Invalid or no for'), signed: signable(badSignature) }, badSignature),
        v.transform(({ for: member, signed }) => ({ member, signed })),
      ),
      badSignature,
    ),
    v.maxLength(maxSigned, badSignature),
  ),
})

const PollField = v.object({ poll: v.exactOptional(idField('Invalid poll')) })
const EndFields = v.object({ to: v.exactOptional(v.picklist(['count', 'giveup'], 'Invalid to')) })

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
      return ofAssembly({ type: 'setRules', rules: isRejection(read) ? read : parseRules(read.rules) })
    }
    case 'roll':
      return ofAssembly({ type: 'changeRoll', change: readFields(fields.roll, json) })
    case 'census':
      return ofAssembly({ type: 'census' })
    case 'delegate': {
      const read = readFields(fields.delegate, json)
      return isRejection(read) ? read : ofAssembly({ type: 'delegate', holder: read.holder })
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
    case 'openurn':
      return ofPoll(json, { type: 'ballot', command: { type: 'openUrn' } } as const)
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

const badRoles = 'The answers need one yes and one no'
const badElection = 'Invalid election'

const QuestionFields = v.pipe(
  v.object({
    kind: v.picklist(['motion', 'choice', 'election'], 'Invalid kind'),
    mode: v.optional(v.picklist(['named', 'hidden', 'secret'], 'Invalid mode'), 'named'),
    roles: v.optional(v.nullable(v.array(v.picklist(['yes', 'no', 'abstain'], badRoles), badRoles)), null),
    majority: v.optional(v.nullable(MajorityChoice), null),
    barred: v.optional(
      v.pipe(v.array(idField('Invalid barred'), 'Invalid barred'), v.maxLength(maxBarred, 'Invalid barred')),
      [],
    ),
    repeats: v.optional(v.nullable(idField('Invalid repeats')), null),
    anyway: v.optional(v.boolean('Invalid anyway'), false),
    item: v.exactOptional(v.nullable(idField('Invalid item'))),
    seal: v.exactOptional(v.picklist(['tellers'], 'Invalid seal')),
    signers: v.exactOptional(v.boolean('Invalid signers')),
    election: v.exactOptional(
      v.object(
        {
          method: v.picklist(methods, badElection),
          seats: v.pipe(v.number(badElection), v.integer(badElection), v.minValue(1, badElection)),
        },
        badElection,
      ),
    ),
  }),
  v.check(
    ({ kind, election }) =>
      (kind === 'election') === (election !== undefined) &&
      (election?.method !== 'single' || election.seats === 1),
    badElection,
  ),
  v.check(({ mode, seal }) => seal === undefined || mode === 'secret', 'Invalid seal'),
  v.check(({ signers, seal }) => !signers || seal !== undefined, 'Invalid signers'),
  v.check(({ kind, roles }) => {
    const count = (role: Role): number => roles?.filter((one) => one === role).length ?? 0
    return kind === 'motion' ? count('yes') === 1 && count('no') === 1 : roles === null
  }, badRoles),
) satisfies v.GenericSchema<unknown, QuestionDraft>

/** Any of these fields makes a poll a question decided by rules. */
const ofQuestions = [
  'kind',
  'mode',
  'roles',
  'majority',
  'barred',
  'repeats',
  'anyway',
  'item',
  'election',
  'seal',
  'signers',
]
const defaults = { answers: ['Yes', 'No', 'Abstain'], roles: ['yes', 'no', 'abstain'] }

/**
 * Parses `newpoll` from a client that may request a question decided by rules. `parsePoll` parses the fields
 * common to all polls.
 */
export function parseDraft(
  json: Readonly<Record<string, unknown>>,
  parsePoll: (json: object, isElection?: boolean) => PollDraft | Rejection,
): PollDraft | Rejection {
  // Without these fields it is a plain poll. With any of them, a mistake must not turn it into one.
  if (!ofQuestions.some((field) => field in json)) return parsePoll(json)
  const asked = json['kind'] === 'motion' && json['answers'] === undefined ? { ...json, ...defaults } : json
  const draft = parsePoll(asked, json['kind'] === 'election')
  const assembly = readFields(QuestionFields, asked)
  if (isRejection(draft)) return draft
  if (isRejection(assembly)) return assembly
  if (assembly.roles && assembly.roles.length !== draft.answers.length) return reject(badRoles)
  if (assembly.election && assembly.election.seats > draft.answers.length)
    return reject('There are fewer names than seats')
  return { ...draft, assembly }
}

const VoteForFields = v.object({ for: v.optional(v.nullable(idField('Invalid or no for')), null) })

/** Parses the principal of a vote cast by proxy. */
export function parseVoteFor(json: object): { for?: MemberId } | Rejection {
  const read = readFields(VoteForFields, json)
  if (isRejection(read)) return read
  return read.for === null ? {} : { for: read.for }
}
