// What stands after a meeting's acts, by docs/clients/purposes.md. It imports nothing, so that Plenum can be held to it.

export type Role = 'heading' | 'motion' | 'clause' | 'amendment' | 'rival'

/** An item's id is its place in the agenda, from 1. An amendment's `text` is its motion's as it would be. */
export type Item = Readonly<{
  id: number
  parent: number | null
  role: Role
  title: string
  text: string
  state?: 'withdrawn' | 'postponed' | 'unmoved'
  majority?: Majority
}>

export type Majority = 'ordinary' | 'twoThirds'

/** Without `items` it is a side question. A `tally` is for and against, or in a choice each rival's and then None's. */
export type Question = Readonly<{ items: readonly number[]; lacksQuorum?: boolean; repeats?: number }>

/** An `item` of null is the side question. */
export type Act = Readonly<
  | ({ type: 'put'; tally: readonly number[] } & Question)
  | ({ type: 'declare'; isCarried: boolean } & Question)
  | ({ type: 'cancel' } & Question)
  | { type: 'repeat'; item: number | null; tally: readonly number[] }
  | { type: 'demand' | 'annul'; item: number | null }
  | { type: 'move' | 'withdraw' | 'postpone' | 'resume'; item: number }
  | { type: 'terms'; item: number; majority: Majority }
>

export type Vote = Question &
  Readonly<{
    purpose: 'motion' | 'clause' | 'amendment' | 'choice' | 'side'
    majority: Majority
    /** The sentences on its ballot. */
    words: readonly string[]
    carried: readonly number[]
    /** In a choice, "None" can be what is carried. */
    isCarried: boolean
    ending: 'completed' | 'stopped' | 'annulled'
    isDeclared?: boolean
    isDemanded?: boolean
  }>

export type Meeting = Readonly<{ items: readonly Item[]; votes: readonly Vote[] }>

const itemOf = ({ items }: Meeting, id: number): Item => items[id - 1]

const under = ({ items }: Meeting, id: number | null, role: Role): Item[] =>
  items.filter((item) => item.parent === id && item.role === role)

const lastOf = (votes: readonly Vote[]): Vote | undefined =>
  votes.findLast(({ lacksQuorum }) => !lacksQuorum) ?? votes.at(-1)

/** The last vote that was completed and not annulled. One without a quorum never replaces one that had it. */
export const standingOn = ({ votes }: Meeting, id: number): Vote | undefined =>
  lastOf(votes.filter(({ ending, items }) => ending === 'completed' && items.includes(id)))

const isCarried = (meeting: Meeting, id: number): boolean =>
  standingOn(meeting, id)?.carried.includes(id) ?? false

export function majorityOf(meeting: Meeting, id: number): Majority {
  const { majority, parent, role } = itemOf(meeting, id)
  return majority ?? (parent === null || role === 'amendment' ? 'ordinary' : majorityOf(meeting, parent))
}

/** An item's own sentence, as amended. */
export function textOf(meeting: Meeting, id: number): string {
  const amendment = under(meeting, id, 'amendment').find((one) => isCarried(meeting, one.id))
  return (amendment ?? itemOf(meeting, id)).text
}

function wordingOf(meeting: Meeting, id: number): string[] {
  const isStruck = (clause: Item): boolean =>
    clause.state !== undefined ||
    (standingOn(meeting, clause.id) !== undefined && !isCarried(meeting, clause.id))
  const clauses = under(meeting, id, 'clause').filter((clause) => !isStruck(clause))
  return [textOf(meeting, id), ...clauses.map((clause) => textOf(meeting, clause.id))]
}

/** The motion or rival that an item is, or is a part of. */
function matterOf(meeting: Meeting, id: number): Item {
  const item = itemOf(meeting, id)
  return item.role === 'clause' || item.role === 'amendment' ? matterOf(meeting, item.parent) : item
}

function rivalsOf(meeting: Meeting, id: number): Item[] {
  const matter = matterOf(meeting, id)
  const above = matter.role === 'rival' ? itemOf(meeting, matter.parent) : matter
  const all = [...(above.role === 'motion' ? [above] : []), ...under(meeting, above.id, 'rival')]
  return all.filter((rival) => rival !== matter)
}

/** If an annulment leaves two rivals carried, the later one stands, unless only the earlier had a quorum. */
function isResolved(meeting: Meeting, id: number): boolean {
  const carried = [id, ...rivalsOf(meeting, id).map((rival) => rival.id)].filter((one) =>
    isCarried(meeting, one),
  )
  const last = lastOf(
    meeting.votes.filter((vote) => carried.some((one) => standingOn(meeting, one) === vote)),
  )
  const { role } = itemOf(meeting, id)
  return (role === 'motion' || role === 'rival') && isCarried(meeting, id) && standingOn(meeting, id) === last
}

function sideStands(meeting: Meeting, vote: Vote): boolean {
  const firstOf = (one: Vote): Vote => (one.repeats === undefined ? one : firstOf(meeting.votes[one.repeats]))
  const same = meeting.votes.filter((one) => one.ending === 'completed' && firstOf(one) === firstOf(vote))
  return lastOf(same) === vote
}

/** The votes whose words are resolved, each with those words. */
export function resolutionsOf(meeting: Meeting): { vote: number; words: readonly string[] }[] {
  return meeting.votes.flatMap((vote, place) => {
    const resolves = (id: number): boolean => standingOn(meeting, id) === vote && isResolved(meeting, id)
    if (vote.purpose === 'side')
      return vote.isCarried && sideStands(meeting, vote) ? { vote: place, words: vote.words } : []
    if (!vote.items.some(resolves)) return []
    return { vote: place, words: vote.purpose === 'choice' ? [textOf(meeting, vote.carried[0])] : vote.words }
  })
}

/** What became of a clause's motion. */
function fateOf(meeting: Meeting, motion: number): string {
  if (isResolved(meeting, motion)) return 'included'
  return standingOn(meeting, motion) ? 'failed' : 'undecided'
}

type Outcome = { verdict: string | undefined; words: string | undefined; whole: string | undefined }

/** An item's own verdict, the words that it was given on, and for a clause what became of its motion. */
export function outcomeOf(meeting: Meeting, id: number): Outcome {
  const { role, parent } = itemOf(meeting, id)
  const vote = standingOn(meeting, id)
  const last = meeting.votes.findLast(({ items }) => items.includes(id))
  const plain = { words: last && textOf(meeting, id), whole: undefined }
  if (!vote) return { ...plain, verdict: last && (last.ending === 'stopped' ? 'undecided' : 'annulled') }
  const verdict = isCarried(meeting, id) ? 'carried' : 'rejected'
  if (role === 'clause') return { ...plain, verdict, whole: fateOf(meeting, parent) }
  const isOutdone = role !== 'amendment' && verdict === 'carried' && !isResolved(meeting, id)
  if (isOutdone) return { ...plain, verdict: 'voted' }
  if (vote.purpose === 'choice') return { ...plain, verdict: vote.isCarried ? verdict : 'undecided' }
  return { ...plain, verdict, words: vote.words.join('\n') }
}

/** The items whose vote was stopped, or of which only clauses were put. */
export function undecidedIn(meeting: Meeting): number[] {
  const wasBegun = (id: number): boolean =>
    meeting.votes.some(({ ending, items }) => ending === 'stopped' && items.includes(id)) ||
    under(meeting, id, 'clause').some((clause) => standingOn(meeting, clause.id))
  return meeting.items.map(({ id }) => id).filter((id) => wasBegun(id) && !standingOn(meeting, id))
}

/** What the next meeting gets: each postponed item, and the clauses of a postponed motion that have not failed. */
export function leftOpenIn(meeting: Meeting): { text: string; majority: Majority }[] {
  const goesWithMotion = ({ id, role, parent, state }: Item): boolean =>
    role === 'clause' &&
    itemOf(meeting, parent).state === 'postponed' &&
    state !== 'withdrawn' &&
    outcomeOf(meeting, id).verdict !== 'rejected'
  return meeting.items
    .filter((item) => item.role !== 'amendment' && (item.state === 'postponed' || goesWithMotion(item)))
    .map(({ id }) => ({ text: textOf(meeting, id), majority: majorityOf(meeting, id) }))
}

/** Why neither a vote on this clause or amendment can be taken, nor one annulled. */
function closedBy(meeting: Meeting, id: number): string[] {
  const { role, parent } = itemOf(meeting, id)
  if (role !== 'clause' && role !== 'amendment') return []
  return standingOn(meeting, parent) ? [role === 'clause' ? 'wholeDecided' : 'motionDecided'] : []
}

const namesOf = (reasons: object): string[] => Object.keys(reasons).filter((name) => reasons[name])

function refusalsOfPutting(meeting: Meeting, { items }: Question): string[] {
  const isWaiting = ({ id, state }: Item): boolean => !state && !standingOn(meeting, id)
  return items.flatMap((id) => {
    const item = itemOf(meeting, id)
    const vote = standingOn(meeting, id)
    const rivals = rivalsOf(meeting, id).filter((rival) => !items.includes(rival.id))
    const reasons = {
      noItem: [item, matterOf(meeting, id)].some(({ state }) => state === 'withdrawn'),
      // Several are put on the item above them.
      amendmentFirst: under(meeting, items.length > 1 ? item.parent : id, 'amendment').some(isWaiting),
      rivalStands: rivals.some((rival) => isResolved(meeting, rival.id)),
      clauseFirst: under(meeting, id, 'clause').some(
        (clause) => isWaiting(clause) && majorityOf(meeting, clause.id) !== majorityOf(meeting, id),
      ),
      decidedBefore: item.role === 'amendment' && vote?.isCarried && !vote.isDeclared,
    }
    return [...closedBy(meeting, id), ...namesOf(reasons)]
  })
}

function refusalsOfJoining(meeting: Meeting, { items, majority, repeats }: Vote): string[] {
  return items.flatMap((id) => {
    const vote = standingOn(meeting, id)
    const isRepeated = vote?.isDeclared || meeting.votes[repeats] === vote
    return namesOf({
      itemSettled: itemOf(meeting, id).state === 'postponed' || (isCarried(meeting, id) && !isRepeated),
      ownVoteNeeded: majorityOf(meeting, id) !== majority,
      decidedBefore: vote?.isDeclared,
    })
  })
}

function refusalsOfDeclaring(meeting: Meeting, asked: Vote): string[] {
  const isSame = (vote: Vote): boolean =>
    vote.items.some((id) => asked.items.includes(id)) ||
    (vote.purpose !== 'amendment' && vote.words.join() === asked.words.join())
  const isAbove = (one: number, other: number): boolean =>
    itemOf(meeting, other).parent === one && itemOf(meeting, other).role === 'clause'
  const isOfMatter = (vote: Vote): boolean =>
    isSame(vote) || vote.items.some((one) => asked.items.some((id) => isAbove(one, id) || isAbove(id, one)))
  return meeting.votes.flatMap((vote) => {
    if (!vote.isDeclared || vote.isDemanded) return isOfMatter(vote) ? 'countedBefore' : []
    return vote.ending === 'completed' && vote.items.some((id) => asked.items.includes(id))
      ? 'decidedBefore'
      : []
  })
}

export const sideWords = 'We take a break.'

/** A question as it would be put now, before it has a result. */
export function ballotOf(meeting: Meeting, { items, lacksQuorum = false, repeats }: Question): Vote {
  const asked = { items, lacksQuorum, repeats, carried: [], isCarried: false, ending: 'stopped' } as const
  if (items.length === 0) return { ...asked, purpose: 'side', majority: 'ordinary', words: [sideWords] }
  const { role, parent } = itemOf(meeting, items[0])
  const asRival = items.length > 1 ? 'choice' : 'motion'
  return {
    ...asked,
    purpose: role === 'clause' || role === 'amendment' ? role : asRival,
    majority: majorityOf(meeting, items.length > 1 ? parent : items[0]),
    words: items.flatMap((id) => wordingOf(meeting, id)),
  }
}

function counted(ballot: Vote, tally: readonly number[]): Vote {
  const cast = tally.reduce((sum, votes) => sum + votes)
  const isEnough = (votes: number): boolean =>
    ballot.majority === 'twoThirds' ? 3 * votes >= 2 * cast : 2 * votes > cast
  const carried = ballot.items.filter((_, place) => isEnough(tally[ballot.purpose === 'choice' ? place : 0]))
  return {
    ...ballot,
    ending: 'completed',
    carried,
    isCarried: ballot.purpose === 'choice' ? tally.some(isEnough) : isEnough(tally[0]),
  }
}

/** The place of the vote that stands on an item, or of the last completed side question; -1 if there is none. */
export function placeOf(meeting: Meeting, item: number | null): number {
  if (item !== null) return meeting.votes.indexOf(standingOn(meeting, item))
  return meeting.votes.findLastIndex(({ ending, purpose }) => ending === 'completed' && purpose === 'side')
}

/** The question that an act puts, if any. */
export function questionOf(meeting: Meeting, act: Act): Question | undefined {
  if (act.type !== 'repeat') return 'items' in act ? act : undefined
  const repeats = placeOf(meeting, act.item)
  return repeats < 0 ? undefined : { items: meeting.votes[repeats].items, repeats }
}

const withVote = (meeting: Meeting, place: number, change: Partial<Vote>): Meeting => ({
  ...meeting,
  votes: meeting.votes.with(place, { ...meeting.votes[place], ...change }),
})

/** A count ends a declaration on its item once it has a result, or as it starts if it was demanded. */
function withCount(meeting: Meeting, count: Vote): Meeting {
  const ends = (vote: Vote): boolean =>
    vote.isDeclared &&
    vote.items.some((id) => count.items.includes(id)) &&
    (vote.isDemanded || count.ending === 'completed') &&
    (vote.lacksQuorum || !count.lacksQuorum)
  const votes = meeting.votes.map((vote): Vote => (ends(vote) ? { ...vote, ending: 'annulled' } : vote))
  return { ...meeting, votes: [...votes, count] }
}

function put(meeting: Meeting, act: Act, question: Question): Meeting | string[] {
  const ballot = ballotOf(meeting, question)
  const refusals = refusalsOfPutting(meeting, question)
  if (question.items.length > 1) refusals.push(...refusalsOfJoining(meeting, ballot))
  if (act.type === 'declare') refusals.push(...refusalsOfDeclaring(meeting, ballot))
  if (refusals.length > 0) return refusals
  if (act.type !== 'declare') return withCount(meeting, 'tally' in act ? counted(ballot, act.tally) : ballot)
  const declared = { ...counted(ballot, act.isCarried ? [1, 0] : [0, 1]), isDeclared: true }
  return { ...meeting, votes: [...meeting.votes, declared] }
}

/** After the vote on the whole, each clause counts as voted on. */
export function isVoted(meeting: Meeting, id: number): boolean {
  const { role, parent } = itemOf(meeting, id)
  return standingOn(meeting, id) !== undefined || (role === 'clause' && isVoted(meeting, parent))
}

/** Clauses and rivals that were not dealt with go with their item. */
function withState(meeting: Meeting, id: number, state: Item['state']): Meeting | string[] {
  if (isVoted(meeting, id)) return ['votedOn']
  const follows = (item: Item): boolean =>
    item.parent === id &&
    item.role !== 'amendment' &&
    item.state === itemOf(meeting, id).state &&
    !isVoted(meeting, item.id)
  return {
    ...meeting,
    items: meeting.items.map((item) => (item.id === id || follows(item) ? { ...item, state } : item)),
  }
}

function move(meeting: Meeting, id: number): Meeting | string[] {
  const motion = matterOf(meeting, id)
  const refusals = namesOf({ votedOn: isVoted(meeting, motion.id), noItem: motion.state === 'withdrawn' })
  return refusals.length > 0 ? refusals : withState(meeting, id, undefined)
}

/** Returns the meeting after an act, or each reason to refuse it. It is undefined if there is nothing to act on. */
export function after(meeting: Meeting, act: Act): Meeting | string[] | undefined {
  switch (act.type) {
    case 'put':
    case 'declare':
    case 'cancel':
    case 'repeat': {
      const question = questionOf(meeting, act)
      return question && put(meeting, act, question)
    }
    case 'demand':
    case 'annul': {
      const place = placeOf(meeting, act.item)
      if (place < 0) return undefined
      if (act.type === 'demand')
        return meeting.votes[place].isDeclared ? withVote(meeting, place, { isDemanded: true }) : undefined
      const refusals = meeting.votes[place].items.flatMap((id) => closedBy(meeting, id))
      return refusals.length > 0 ? refusals : withVote(meeting, place, { ending: 'annulled' })
    }
    case 'move':
      return move(meeting, act.item)
    case 'withdraw':
      return withState(meeting, act.item, 'withdrawn')
    case 'postpone':
      return withState(meeting, act.item, 'postponed')
    case 'resume':
      return withState(meeting, act.item, undefined)
    case 'terms': {
      const item = { ...itemOf(meeting, act.item), majority: act.majority }
      return { ...meeting, items: meeting.items.with(act.item - 1, item) }
    }
  }
}
