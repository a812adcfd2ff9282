// Makes a meeting from a seed: the acts of short meetings, on a random agenda. The steps do not depend on any server's replies.

import { Random } from '../../support/random.ts'
import type { Act, Item, Role } from '../../support/reference-meeting.ts'
import { commandOf, commandsToPrepare, rules } from '../../support/short-meetings.ts'
import { electionSteps } from './elections.ts'
import { atHome } from './people.ts'

/** `narrow` is more than half, and less than two thirds. The votes in advance can turn it. */
const tallies = { narrow: [3, 2], wide: [4, 1], lost: [1, 4], tied: [2, 2] }
const titles = ['Roof', 'Loan', 'Pond', 'Gate', 'Hut', 'Boat', 'Path', 'Shed', 'Well', 'Lawn', 'Mast', 'Oven']

// oxlint-disable-next-line typescript/no-explicit-any -- the fields depend on the type
export type Command = Readonly<Record<string, any>>

/** With `usesDraft`, the program adds the terms that the server has given for the item. The last of the `counts` is confirmed. */
export type Question = Readonly<{ type: 'put'; command: Command; usesDraft: boolean; counts: number[][] }>

/** The hall casts as many of the `papers` as it has votes. */
export type Election = Readonly<{ type: 'elect'; command: Command; papers: number[][] }>

export type Step = Readonly<
  | { type: 'give'; command: Command }
  | { type: 'invite'; by: 'mail' | 'download' | 'command' }
  | { type: 'answer'; item: number; choices: number[] }
  | { type: 'open' }
  | { type: 'proxy'; principal: string; holder: string | null }
  | Question
  | Election
>

export type Script = Readonly<{ seed: number; steps: readonly Step[] }>

class ScriptWriter {
  readonly steps: Step[] = []
  readonly #random: Random
  readonly #items: Item[] = []
  /** How often the program sends `relation`, `purpose` and `inherits`. */
  readonly #newFieldShare: number

  constructor(seed: number) {
    this.#random = new Random(seed)
    this.#newFieldShare = [0, 1, 0.5][seed % 3]
  }

  prepare(): void {
    const random = this.#random
    const amended = random.pick(['lapse', 'yesLapses', 'stand'])
    const advance = {
      days: null,
      quorum: true,
      replacedBy: 'attending',
      byHolder: true,
      otherNames: 'lapse',
      amended,
    }
    const isInvited = random.chance(0.9)
    const hasAdvance = isInvited && random.chance(0.4)
    this.#give({
      type: 'rules',
      rules: { ...rules, quorum: null, secretVotes: true, ...(hasAdvance && { advance }) },
    })
    if (random.chance(0.1)) this.#invite()
    this.#addMatter(1 + random.below(3))
    if (random.chance(0.5)) this.#addMatter(random.below(2))
    if (random.chance(0.3)) this.#change()
    if (isInvited) this.#invite()
    for (const { id, role } of this.#items)
      if (hasAdvance && role !== 'heading' && random.chance(0.6))
        this.steps.push({ type: 'answer', item: id, choices: atHome.map(() => random.pick([0, 1, 1])) })
    for (let left = random.below(3); left > 0; left--) this.#change()
    if (isInvited && random.chance(0.2)) this.#invite()
  }

  hold(): void {
    this.steps.push({ type: 'open' })
    if (this.#random.chance(0.2)) this.#change()
    for (const item of this.#under(null)) this.#take(item)
    this.#give({ type: 'finish' })
  }

  #give(command: Command): void {
    this.steps.push({ type: 'give', command })
  }

  #invite(): void {
    const withoutMail = this.#random.chance(0.05) ? 'command' : 'download'
    this.steps.push({ type: 'invite', by: this.#random.chance(0.5) ? 'mail' : withoutMail })
  }

  #under(parent: number | null): Item[] {
    return this.#items.filter((item) => item.parent === parent && item.role !== 'amendment')
  }

  #commandOf(act: Act): Command {
    return commandOf({ items: this.#items, votes: [] }, act, { polls: [], leaver: 0 })
  }

  #perhaps(newFields: Command): Command {
    return this.#random.chance(this.#newFieldShare) ? newFields : {}
  }

  #draft({ title }: Item): Command {
    const twoThirds = { majority: 'twoThirds' }
    const terms = this.#random.pick([
      twoThirds,
      twoThirds,
      twoThirds,
      { majority: 'ordinary' },
      { manner: 'paper' },
    ])
    return { question: title, ...terms, ...this.#perhaps({ inherits: true }) }
  }

  #newItem(role: Role, parent: number | null): Item {
    const id = this.#items.length + 1
    const title = titles[id - 1] ?? `Plot${id}`
    const text = role === 'heading' ? '' : `The ${title.toLowerCase()} gets ${id}00 euros.`
    this.#items.push({ id, parent, role, title, text })
    return this.#items[id - 1]
  }

  #add(role: Role, parent: number | null): Item {
    const item = this.#newItem(role, parent)
    const [{ relation, ...command }]: Command[] = commandsToPrepare({ items: [item], votes: [] })
    this.#give({
      ...command,
      ...(relation && this.#perhaps({ relation: role === 'motion' ? 'independent' : relation })),
      ...(this.#random.chance(parent === null ? 0.4 : 0.15) && { draft: this.#draft(item) }),
    })
    return item
  }

  #addUnder({ id, role }: Item): Item {
    const roles: Role[] = role === 'heading' ? ['motion', 'rival'] : ['clause', 'clause', 'motion', 'rival']
    const [sibling] = this.#under(id)
    return this.#add(sibling && this.#random.chance(0.7) ? sibling.role : this.#random.pick(roles), id)
  }

  #addMatter(subItems: number): void {
    const main = this.#add(subItems > 0 && this.#random.chance(0.35) ? 'heading' : 'motion', null)
    for (let left = subItems; left > 0; left--) {
      const item = this.#addUnder(main)
      if (item.role === 'motion' && this.#random.chance(0.25)) this.#addUnder(item)
    }
  }

  /** Changes the agenda. Some programs confirm that votes in advance may lapse. */
  #change(): void {
    const random = this.#random
    const main = random.pick(this.#under(null))
    const motion = random.pick(this.#items.filter(({ role }) => role !== 'heading'))
    const known = random.chance(0.3) && { advanceKnown: true }
    const edit = ({ id }: Item, fields: Command): void =>
      this.#give({ type: 'item', item: id, ...fields, ...known })
    const move = (): void => {
      const isLeaf = this.#under(motion.id).length === 0
      const parent = isLeaf && main !== motion && main.id !== motion.parent ? main.id : null
      this.#items[motion.id - 1] = { ...motion, parent, role: 'motion' }
      edit(motion, { parent, ...(parent !== null && this.#perhaps({ relation: 'independent' })) })
    }
    random.pick([
      () => edit(main, { draft: this.#draft(main) }),
      () => edit(main, { draft: this.#draft(main) }),
      () => edit(motion, { draft: this.#draft(motion) }),
      () => edit(motion, { text: motion.text.replace('00', '50') }),
      () => (random.chance(0.5) ? this.#add('motion', null) : this.#addUnder(main)),
      move,
    ])()
  }

  /** Deals with an item and all under it. */
  #take(item: Item): void {
    const random = this.#random
    if (random.chance(0.12)) {
      const type = random.pick(['postpone', 'postpone', 'withdraw'] as const)
      this.#give(this.#commandOf({ type, item: item.id }))
      if (random.chance(0.8)) return
      this.#give(this.#commandOf({ type: 'resume', item: item.id }))
    }
    this.#give({ type: 'goto', item: item.id })
    const isWholeFirst = random.chance(0.15)
    if (isWholeFirst) this.#decide(item)
    const subItems = this.#under(item.id)
    if (subItems.length > 1 && random.chance(0.35)) this.#put(item, subItems)
    else for (const subItem of subItems) if (random.chance(0.9)) this.#take(subItem)
    if (!isWholeFirst && random.chance(0.95)) this.#decide(item)
  }

  #decide(item: Item): void {
    const random = this.#random
    if (item.role === 'heading') return
    if (random.chance(0.08)) this.#amend(item)
    this.#put(item)
    if (random.chance(0.06)) this.#give(this.#commandOf({ type: 'annul', item: item.id }))
    if (random.chance(0.08)) this.#put(item)
  }

  #amend(motion: Item): void {
    const amendment = this.#newItem('amendment', motion.id)
    const { title, text } = amendment
    this.#give({ type: 'amend', item: motion.id, title, text })
    const [yes, no] = this.#put(amendment)
    if (yes > no) this.#give({ type: 'item', item: motion.id, text })
  }

  /** The same question is refused for some seconds, so a reply to it would depend on the clock. */
  #newQuestion(words: string): string {
    const wasAsked = this.steps.some((step) => step.type === 'put' && step.command.question === words)
    return wasAsked ? `${words}: do you agree?` : words
  }

  /** Puts an item, or several under it. Returns how the hall votes. */
  #put({ id, title }: Item, subItems?: Item[]): number[] {
    const random = this.#random
    const items = subItems?.map((item) => item.id) ?? [id]
    const { purpose, manner: _, ...asked } = this.#commandOf({ type: 'put', items, tally: [] })
    const answers = purpose === 'choice' && subItems.map((item) => item.title)
    const count = (): number[] => {
      const tally = tallies[random.pick(['narrow', 'narrow', 'narrow', 'wide', 'lost', 'lost', 'tied'])]
      return answers ? random.shuffled(answers.map((_, place) => tally[place] ?? 0)) : tally
    }
    const tally = count()
    const way = answers
      ? 'hands'
      : random.pick(['hands', 'hands', 'hands', 'paper', 'names', 'names', 'declared'])
    const command = {
      ...asked,
      item: id,
      question: this.#newQuestion(subItems ? `${title}, the sub-items` : title),
      ...(answers && { answers }),
      ...this.#perhaps({ purpose }),
      ...((way === 'hands' || way === 'paper') && { manner: way }),
      ...(way === 'declared' && { declared: { result: tally[0] > tally[1] ? 'carried' : 'rejected' } }),
      ...(random.chance(0.3) && { advanceKnown: true }),
    }
    const isCounted = way !== 'declared' && random.chance(0.95)
    const counts = random.chance(0.1) ? [count(), tally] : [tally]
    const usesDraft = random.chance(subItems ? 0.4 : 0.75)
    this.steps.push({ type: 'put', command, usesDraft, counts: isCounted ? counts : [] })
    return tally
  }
}

/** Of each 250 seeds, the last 50 hold elections. */
const hasElections = (seed: number): boolean => (seed - 1) % 250 >= 200

/** A seed gives the same meeting for each release, but for the fields that the release does not know. */
export function generate(seed: number, unknownFields: readonly string[]): Script {
  if (hasElections(seed)) return { seed, steps: electionSteps(seed) }
  const writer = new ScriptWriter(seed)
  writer.prepare()
  writer.hold()
  const known = JSON.stringify(writer.steps, (name, value) =>
    unknownFields.includes(name) ? undefined : value,
  )
  return { seed, steps: JSON.parse(known) }
}
