import * as v from 'valibot'
import { nameField } from '../../edge/text/json.ts'
import type { Rejection } from '../../hub/rejection.ts'
import { allMethods } from '../voting/methods.ts'
import { FloorRules } from '../parts/floor/rules.ts'
import { fault, refuse } from '../model/rejections.ts'
import { groupLimits } from '../../secretariat/group-data.ts'

/** An exact fraction: numerator and denominator. */
export const Fraction = v.pipe(
  v.strictTuple([
    v.pipe(v.number(), v.integer(), v.minValue(1)),
    v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(1000)),
  ]),
  v.check(([numerator, denominator]) => numerator <= denominator),
)

/** With `atLeast`, reaching the share is enough; otherwise it must be exceeded. */
const Threshold = { need: Fraction, atLeast: v.boolean() }
/** A threshold of more than 100% can never be met. */
const isPossible = ({ need: [numerator, denominator], atLeast }: Threshold): boolean =>
  atLeast || numerator < denominator
const ThresholdFields = v.pipe(
  v.strictObject(Threshold),
  v.check((one) => isPossible(one)),
)

/** Whether each member counts once, which is the default, or with their weight. */
const by = v.exactOptional(v.picklist(['heads', 'shares']))
const base = v.picklist(['decided', 'cast', 'present', 'entitled'])
const SecondThreshold = v.pipe(
  v.strictObject({ base, ...Threshold, by }),
  v.check((one) => isPossible(one)),
)

/** A number of members. */
export const persons = v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(1_000_000))
const Persons = v.strictObject({ persons })

/** A majority's own quorum: at least this share of the entitled members, or so many of them. */
export const OwnQuorum = v.lazy((input) => (Array.isArray(input) ? Fraction : Persons))

/** The meeting's quorum: a share of the entitled members, a number of them, or both. `by` is about `need`. */
const Quorum = v.pipe(
  v.strictObject({
    at: v.picklist(['opening', 'vote']),
    need: v.exactOptional(Fraction),
    atLeast: v.exactOptional(v.boolean()),
    persons: v.exactOptional(persons),
    represented: v.boolean(),
    by,
  }),
  v.forward(
    v.check(({ need, persons, by }) => need !== undefined || (persons !== undefined && by !== 'shares')),
    ['need'],
  ),
  v.forward(
    v.check(({ need, atLeast }) => need === undefined || atLeast !== undefined),
    ['atLeast'],
  ),
  v.check(({ need, atLeast = true }) => !need || isPossible({ need, atLeast })),
)

/**
 * The majority that carries a question. `base` names the total of which a share is needed: `decided` counts yes and no,
 * `cast` adds abstentions, `present` counts all electors, and `entitled` adds absent members. `minimum` is a share of
 * all entitled members who must also vote yes. `quorum` is stricter than the meeting's. A second call waives it, and
 * needs `quorumAtSecondCall` if there is one. These three count heads. `and` is a second threshold that must be met too.
 */
export const MajorityFields = v.pipe(
  v.strictObject({
    base,
    ...Threshold,
    by,
    and: v.optional(SecondThreshold),
    tie: v.picklist(['chair', 'lot', 'fails']),
    minimum: v.optional(ThresholdFields),
    quorum: v.optional(OwnQuorum),
    quorumAtSecondCall: v.optional(OwnQuorum),
    /** The same for shares: at least this part of all shares must be there. */
    sharesQuorum: v.optional(Fraction),
    sharesQuorumAtSecondCall: v.optional(Fraction),
    /** Nothing is decided unless so many vote, abstentions and blank papers included. */
    leastCast: v.optional(OwnQuorum),
  }),
  v.check((one) => isPossible(one)),
)

const shortText = v.pipe(v.string(), v.maxLength(1000))
/** Chairs read these names, in any script. Some scripts need joiners; other invisible characters are refused. */
const name = v.pipe(v.string(), v.regex(/^(?:[^\p{C}\p{Zl}\p{Zp}]|\p{Join_Control}){1,50}$/u))
const days = v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(1000))

/** Votes that are cast before the meeting, online or on a form. */
const AdvanceRules = v.strictObject({
  /** So many whole days lie between the last day for them and the day of the meeting. Null: until its time. */
  days: v.nullable(days),
  /** Whether those who have voted in advance count for the quorum. */
  quorum: v.boolean(),
  /** `attending`: it gives way as soon as the member has a vote in the question. `voting`: only if they cast that. */
  replacedBy: v.picklist(['attending', 'voting']),
  /** Whether the holder of the member's proxy replaces it as the member would. If not, the holder cannot vote for them. */
  byHolder: v.boolean(),
  /** What becomes of the votes on a motion whose wording has changed. With `yesLapses` the other answers stand. */
  amended: v.picklist(['lapse', 'yesLapses', 'stand']),
  /** The same for an election with other names, as in a run-off. With `stand` the marks for those who are left count. */
  otherNames: v.picklist(['lapse', 'stand']),
  /** Set if a law prescribes the printed form. */
  form: v.optional(v.literal('fr-copro')),
})

export const MemberDays = v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(groupLimits.days))

export const RulesFields = v.strictObject({
  version: v.literal(1),
  preset: v.optional(v.nullable(name), null),
  /** The origin of these rules. */
  source: v.optional(shortText, ''),
  /** The minutes print the association's name, and how members could take part (a link or a text). */
  association: v.optional(shortText),
  participation: v.optional(shortText),
  /** A printed form says where to send it, and that of French co-owners has the address of their building. */
  formsTo: v.optional(shortText),
  building: v.optional(shortText),
  /** Null if the meeting needs no quorum. */
  quorum: v.nullable(Quorum),
  /** With `members`, a quorum in heads is a share of all members, with a vote or without. Only votes count towards it. */
  quorumBase: v.optional(v.literal('members')),
  /** A member who is younger on the day of the meeting has no vote. Without a date of birth they have one. */
  votingAge: v.optional(v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(99))),
  /** The same for somebody who has been a member for fewer days. A long vote has this in its terms instead. */
  memberDays: v.optional(MemberDays),
  /** A second call needs no quorum; `firstCall` is the meeting that lacked one. */
  call: v.optional(v.picklist([1, 2]), 1),
  firstCall: v.optional(v.nullable(v.pipe(v.number(), v.safeInteger(), v.minValue(1))), null),
  /** The date of the first call. The desk counts days from it, because the site may have no such meeting. */
  firstCallDate: v.optional(v.pipe(v.string(), v.isoDate())),
  /** The allowed range of days between the first and the second call. */
  secondCall: v.optional(v.nullable(v.strictObject({ days: v.strictTuple([days, days]) })), null),
  /** How many days before the meeting the invitations have to go out, and members' motions have to be in. */
  noticeDays: v.optional(days),
  motionDays: v.optional(days),
  mandates: v.strictObject({
    allowed: v.boolean(),
    /** Null means no limit. */
    perHolder: v.nullable(v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(1000))),
    until: v.picklist(['opening', 'end']),
    /** The effect on a mandate when its principal joins. */
    presence: v.picklist(['suspends', 'revokes']),
    /** Whether somebody who is not on the roll may hold proxies. */
    guests: v.optional(v.boolean()),
  }),
  /** Absent if nobody may vote in advance. */
  advance: v.optional(AdvanceRules),
  latecomersVote: v.boolean(),
  /** Whether the member in the chair has no vote of their own, except to decide a tie. */
  castingVoteOnly: v.optional(v.boolean()),
  /** The roles that sign the minutes by hand, in this order. */
  signatures: v.optional(
    v.pipe(v.array(v.picklist(['chair', 'secretary', 'checker', 'teller'])), v.maxLength(10)),
  ),
  /** Whether questions may be put to a secret vote. */
  secretVotes: v.optional(v.boolean()),
  /** Whether a count in the hall needs two people, even if a chair has entered it. */
  countedByTwo: v.optional(v.boolean()),
  floor: v.optional(FloorRules),
  /** The default election method, and the order of names on the paper. */
  elections: v.optional(
    v.strictObject({
      method: v.picklist(allMethods),
      order: v.picklist(['name', 'drawn']),
      /**
       * Whether results show the counts of unelected candidates, or the minimum share of papers for a count
       * to be shown.
       */
      showAll: v.optional(v.union([v.boolean(), ThresholdFields])),
    }),
  ),
  majorities: v.pipe(
    v.record(name, MajorityFields),
    v.check((majorities) => 'ordinary' in majorities && Object.keys(majorities).length <= 20),
  ),
})

/** A share of a total. */
export type Fraction = v.InferOutput<typeof Fraction>
export type Threshold = Readonly<{ need: Fraction; atLeast: boolean }>
export type Majority = v.InferOutput<typeof MajorityFields>
export type AdvanceRules = v.InferOutput<typeof AdvanceRules>
/** An assembly's rules, which are fixed before its roll is. */
export type Rules = v.InferOutput<typeof RulesFields>

/** Parses rules, or returns a rejection that names the invalid one. */
export function parseRules(input: unknown): Rules | Rejection {
  const parsed = v.safeParse(RulesFields, input, { abortEarly: true })
  if (parsed.success) return parsed.output
  const place = nameField(parsed.issues[0].path)
  if (place === null) return refuse('rulesNotObject')
  return refuse('invalidRules', { place })
}

/** A named or custom majority. It is validated once the rules are known. */
export const MajorityChoice = v.union([name, MajorityFields], fault('invalidMajority'))
export type MajorityChoice = v.InferOutput<typeof MajorityChoice>
