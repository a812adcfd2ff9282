import type { Adjournment, MinutesFacts, MinutesPoll } from './facts.ts'

export const isPutAfter = ({ afterPoll = 0 }: Pick<Adjournment, 'afterPoll'>, poll: MinutesPoll): boolean =>
  poll.id > afterPoll

/** The break before the sitting in which a poll was put. The first sitting has none. */
export const breakBefore = ({ adjournments }: MinutesFacts, poll: MinutesPoll): Adjournment | undefined =>
  adjournments?.findLast((one) => isPutAfter(one, poll))
