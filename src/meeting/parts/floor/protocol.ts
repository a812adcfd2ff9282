import * as v from 'valibot'
import { reading } from '../../../hub/json.ts'
import type { Part } from '../../model/part.ts'
import { atMost, foldText, idField, textField } from '../../model/fields.ts'
import { invalid, missing } from '../../model/rejections.ts'
import { maxSeconds } from './rules.ts'

const maxNote = 200
const maxName = 200
const maxQuestion = 500

const shortText = (message: string, max: number) =>
  v.pipe(textField(message), v.transform(foldText), atMost(max))
const user = idField(missing('user'))
const kind = v.picklist(['speak', 'order', 'reply', 'question'], invalid('kind'))
const noSeconds = invalid('seconds')
const noQuestion = missing('question')

export const fields = {
  raise: v.object({
    kind: v.optional(kind, 'speak'),
    note: v.optional(shortText(invalid('note'), maxNote), ''),
  }),
  lower: v.object({
    user: v.optional(v.nullable(user), null),
    kind: v.optional(v.nullable(kind), null),
    earlier: v.optional(v.boolean(invalid('earlier')), false),
  }),
  call: v.object({ user: v.optional(v.nullable(user), null) }),
  enqueue: v.object({ user, kind: v.optional(kind, 'speak') }),
  enqueueGuest: v.object({
    name: v.pipe(shortText(missing('name'), maxName), v.nonEmpty(missing('name'))),
    kind: v.optional(kind, 'speak'),
  }),
  pause: v.object({ paused: v.optional(v.boolean(invalid('paused')), true) }),
  queue: v.object({ open: v.boolean(missing('open')) }),
  speakingtime: v.object({
    seconds: v.pipe(
      v.number(noSeconds),
      v.integer(noSeconds),
      v.minValue(0, noSeconds),
      v.maxValue(maxSeconds, noSeconds),
    ),
  }),
  hand: v.object({ yes: v.boolean(missing('yes')) }),
  hands: v.object({
    question: v.nullable(v.pipe(shortText(noQuestion, maxQuestion), v.nonEmpty(noQuestion))),
  }),
} as const

const enqueue = reading(fields.enqueue, (asked) => ({ type: 'enqueue', ...asked }))
const enqueueGuest = reading(fields.enqueueGuest, (asked) => ({ type: 'enqueueGuest', ...asked }))
const showHand = reading(fields.hand, ({ yes }) => ({ type: 'showHand', isYes: yes }))
const askHands = reading(fields.hands, ({ question }) => ({ type: 'askHands', question }))

/** Commands by their names on the wire (docs/clients/assembly-protocol.md). */
export const floorCommands = {
  raise: { for: 'everybody', read: reading(fields.raise, (asked) => ({ type: 'raise', ...asked })) },
  lower: {
    for: 'everybody',
    read: reading(fields.lower, ({ earlier, ...asked }) =>
      earlier ? { type: 'lowerEarlier' } : { type: 'lower', ...asked },
    ),
  },
  call: { for: 'chair', read: reading(fields.call, ({ user }) => ({ type: 'call', user })) },
  enqueue: {
    for: 'chair',
    read: (json) => ('name' in json && !('user' in json) ? enqueueGuest(json) : enqueue(json)),
  },
  pause: { for: 'chair', read: reading(fields.pause, ({ paused }) => ({ type: 'pause', isPaused: paused })) },
  endspeech: { for: 'everybody', read: () => ({ type: 'endSpeech' }) },
  queue: { for: 'chair', read: reading(fields.queue, ({ open }) => ({ type: 'setList', isOpen: open })) },
  speakingtime: {
    for: 'chair',
    read: reading(fields.speakingtime, (time) => ({ type: 'setTime', ...time })),
  },
  hands: { for: 'everybody', read: (json) => ('yes' in json ? showHand(json) : askHands(json)) },
} as const satisfies Part<'floor'>['commands']
