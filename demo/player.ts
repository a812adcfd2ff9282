import { setTimeout as wait } from 'node:timers/promises'
import type { AgendaData, ItemData } from '../src/meeting/parts/agenda/data.ts'
import type { FloorData } from '../src/meeting/parts/floor/data.ts'
import { Attendee, type AttendeeDeps } from '../src/meeting/cli/rehearsal/attendee.ts'
import { Fault } from '../src/meeting/cli/rehearsal/fault.ts'
import { Refused } from '../src/meeting/cli/rehearsal/front.ts'
import { castOne } from '../src/meeting/cli/rehearsal/secret.ts'
import { agenda, type SampleItem } from './agenda.ts'
import type { Seat } from './association.ts'
import { choiceOf, markPapers, type Poll } from './voting.ts'
import { inLanguage, type Say } from './language.ts'

type Frame =
  | { type: 'welcome'; data: { meeting: { state: string } } }
  | { type: 'meeting'; data: { state: string } }
  | { type: 'users'; data: { users: { id: number }[] } }
  | { type: 'adduser'; data: { id: number } }
  | { type: 'agenda'; data: AgendaData }
  | { type: 'floor'; data: FloorData }

/** `phone` is the address that shows a member's page as on a phone. */
export type Script = Readonly<{ say: Say; phone: string }>

const speechSeconds = 7
const retrySeconds = 0.5

const scriptOf = (item: ItemData | undefined): SampleItem | undefined =>
  agenda.find(({ title }) => item && title === inLanguage('en', item.title))

/**
 * Plays a sample member, as a client of the server. When a person opens the same seat the server sends this one away,
 * and it stays away.
 */
export class Player {
  readonly #seat: Seat
  readonly #seats: readonly Seat[]
  readonly #deps: AttendeeDeps & Script
  readonly #onSeen: (member: number) => void
  readonly #attendee: Attendee
  readonly #items = new Map<number, ItemData>()
  readonly #begun = new Set<string>()
  /** Seconds that this member takes to make up their mind. */
  readonly #pause: number
  #state = ''
  #hasCompany = false
  #floor: FloorData | null = null
  /** The item for which they have raised their hand. */
  #raisedFor: number | null = null

  /** `onSeen` is told everybody who is in the meeting. */
  constructor(
    seat: Seat,
    seats: readonly Seat[],
    deps: AttendeeDeps & Script,
    onSeen: (member: number) => void,
  ) {
    this.#seat = seat
    this.#seats = seats
    this.#deps = deps
    this.#onSeen = onSeen
    this.#pause = 1 + seats.indexOf(seat) * 0.35
    const onFrame = (frame: { type: string }): void => {
      this.#take(frame as Frame)
      if (this.#attendee.isIn) this.#act()
    }
    this.#attendee = new Attendee({ ...seat, isChair: false, proxyName: null }, true, { ...deps, onFrame })
  }

  get isGone(): boolean {
    return !this.#attendee.isIn
  }

  async join(): Promise<void> {
    await this.#joinOnceServed().catch((error: unknown) => this.#report(error))
  }

  /** `npm run dev` may be restarting the server. */
  async #joinOnceServed(): Promise<void> {
    for (;;) {
      try {
        return await this.#attendee.join()
      } catch (error) {
        const isAway = error instanceof Refused && (error.status === null || error.status === 503)
        if (!isAway) throw error
        await this.#wait(retrySeconds)
      }
    }
  }

  #take(frame: Frame): void {
    if (frame.type === 'welcome') this.#state = frame.data.meeting.state
    if (frame.type === 'meeting') this.#state = frame.data.state
    if (frame.type === 'users') for (const { id } of frame.data.users) this.#onSeen(id)
    if (frame.type === 'adduser') this.#onSeen(frame.data.id)
    this.#hasCompany ||= frame.type === 'adduser' || (frame.type === 'users' && frame.data.users.length > 1)
    if (frame.type === 'floor') this.#floor = frame.data
    if (frame.type === 'agenda')
      for (const item of frame.data.items)
        this.#items.set(item.id, { ...this.#items.get(item.id), ...item } as ItemData)
  }

  #act(): void {
    // Nobody speaks before a person has come, whose browser decides the language.
    if (this.#state === 'pending' && this.#hasCompany) this.#once('greet', 1, () => this.#greet())
    for (const item of this.#items.values()) this.#answerNomination(item)
    if (this.#state !== 'open') return
    for (const item of this.#items.values()) this.#amend(item)
    this.#debate()
    this.#vote()
  }

  /** Does something after a while, once for each `key`. */
  #once(key: string, seconds: number, deed: () => Promise<unknown>): void {
    if (this.#begun.has(key)) return
    this.#begun.add(key)
    this.#wait(seconds)
      .then(deed)
      // The server refuses what the chair has overtaken, such as a vote that is over.
      .catch((error: unknown) => error instanceof Fault || this.#report(error))
  }

  #wait(seconds: number): Promise<void> {
    return wait(seconds * 1000, undefined, { signal: this.#deps.signal })
  }

  #report(error: unknown): void {
    if (!this.#deps.signal.aborted) console.error(`The sample member ${this.#seat.name}: ${String(error)}`)
  }

  #say(text: string, ...more: string[]): Promise<void> {
    return this.#attendee.ask({ type: 'message', message: [this.#deps.say(text), ...more].join(' ') })
  }

  async #greet(): Promise<void> {
    const { greeting, part } = this.#seat.person
    if (greeting) await this.#say(greeting)
    if (part === 'secretary') await this.#say('See here what a member has on their phone:', this.#deps.phone)
  }

  #answerNomination({ id, state, candidates }: ItemData): void {
    const isAsked = candidates.some(({ user, stands }) => user === this.#seat.memberId && !stands)
    if (isAsked && state === 'now')
      this.#once(`stand ${id}`, 1.5, () => this.#attendee.ask({ type: 'stand', item: id }))
  }

  /** The amendment is moved early, so that a quick chair does not pass it by. */
  #amend(motion: ItemData): void {
    const script = scriptOf(motion)
    if (!script?.amendment || motion.voted || inLanguage('en', motion.text) !== script.text) return
    const { by } = script.amendment
    const text = this.#deps.say(script.amendment.text)
    const moved = [...this.#items.values()].find((one) => one.parent === motion.id && one.text === text)
    const { id, part } = this.#seat.person
    if (!moved && id === by)
      this.#once('amend', 1, () =>
        this.#attendee.ask({ type: 'amend', item: motion.id, text, original: motion.text }),
      )
    if (moved?.proposed && moved.state === 'planned' && part === 'secretary')
      this.#once('take up', 1, () => this.#attendee.ask({ type: 'item', item: moved.id, state: 'planned' }))
  }

  /** The item under way, or its motion if it is an amendment; none once it is being decided. */
  #debated(): ItemData | undefined {
    const now = [...this.#items.values()].find(({ state }) => state === 'now')
    return !now || now.voted || this.#attendee.poll ? undefined : this.#items.get(now.parent ?? now.id)
  }

  #debate(): void {
    const item = this.#debated()
    const { speeches, remarks } = scriptOf(item) ?? {}
    const [speech, remark] = [speeches?.[this.#seat.person.id], remarks?.[this.#seat.person.id]]
    const isStill = (): boolean => this.#debated()?.id === item?.id
    if (item && remark) this.#once(`remark ${item.id}`, 2, async () => isStill() && (await this.#say(remark)))
    if (item && speech)
      this.#once(`raise ${item.id}`, this.#pause, async () => {
        if (!isStill()) return
        this.#raisedFor = item.id
        await this.#attendee.ask({ type: 'raise' })
      })
    const { speaker, hands, yourPlace = null } = this.#floor ?? {}
    if (yourPlace !== null && this.#raisedFor !== null && this.#raisedFor !== item?.id)
      this.#once(`lower ${this.#raisedFor}`, 0, () => this.#attendee.ask({ type: 'lower' }))
    if (speaker?.user === this.#seat.memberId)
      this.#once(`speak ${speaker.number}`, 1, async () => {
        await this.#say(speech ?? 'Thank you. I have nothing to add.')
        await this.#wait(speechSeconds)
        if (this.#floor?.speaker?.number === speaker.number) await this.#attendee.ask({ type: 'endspeech' })
      })
    if (hands)
      this.#once(`hands ${hands.question}`, this.#pause, () =>
        this.#attendee.ask({ type: 'hands', yes: !this.#seat.person.leaning }),
      )
  }

  #vote(): void {
    const attendee = this.#attendee
    const poll: Poll | null = attendee.poll
    if (!poll) return
    const { id = 0, question, kind, mode, seal } = poll
    const choiceFor = (member: number): ReturnType<typeof choiceOf> =>
      choiceOf(poll, this.#seats.find(({ memberId }) => memberId === member)?.person.leaning ?? 0)
    if (!kind)
      return this.#once(`vote ${id}`, this.#pause, () =>
        attendee.ask({ type: 'vote', poll: id, question, vote: choiceFor(this.#seat.memberId) }),
      )
    if (seal) {
      if (this.#seat.person.part === 'secretary')
        this.#once(`sealed ${id}`, 1, () =>
          this.#say('We sample members cannot vote into a sealed ballot box.'),
        )
      return
    }
    const held = attendee.votes?.poll === id ? attendee.votes.votes : []
    const votes = held.flatMap(({ for: member, state }) =>
      state === 'open' ? [{ member, choice: choiceFor(member) }] : [],
    )
    if (votes.length === 0) return
    if (mode === 'secret') this.#once(`vote ${id}`, 0, () => this.#voteSecretly(poll, votes))
    else
      this.#once(`vote ${id}`, this.#pause, async () => {
        for (const { member, choice } of votes)
          await attendee.ask({
            ...{ type: 'vote', poll: id, question, vote: choice },
            ...(member !== this.#seat.memberId && { for: member }),
          })
      })
  }

  async #voteSecretly(poll: Poll, votes: Parameters<typeof markPapers>[3]): Promise<void> {
    const ballots = await markPapers(this.#attendee, this.#deps.meeting, poll, votes)
    const phase = (): string | undefined =>
      this.#attendee.poll?.id === poll.id ? this.#attendee.poll?.phase : undefined
    while (phase() === 'papers') await this.#wait(0.2)
    await this.#wait(this.#pause / 2)
    for (const ballot of ballots) if (phase() === 'urn') await castOne(this.#deps, poll.id ?? 0, ballot)
  }
}
