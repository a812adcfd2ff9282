import { Chime } from '../kit/chime.ts'
import { stayAwake } from '../kit/wake-lock.ts'
import type { MeetingClient } from './client.ts'
import { noticesOf } from './notices.ts'
import { isAsked, isAttending, type State } from './state.ts'
import { t } from './texts.ts'

const buzzes = [200, 100, 200]

/** Calls a member to a vote: it keeps their screen on, and uses the tab's title and icon, sound and vibration. */
export class Caller {
  isSoundOn: boolean
  readonly chime = new Chime()
  readonly #client: MeetingClient
  #hasPaper = false
  #letSleep: (() => void) | null = null

  constructor(client: MeetingClient, isSoundOn: boolean) {
    this.#client = client
    this.isSoundOn = isSoundOn
    client.watch((state, before) => this.#follow(state, before))
    this.#showTitle()
  }

  /** Says whether a secret ballot waits to be marked, which the state does not know. */
  holdsPaper(hasPaper: boolean): void {
    this.#hasPaper = hasPaper
    this.#showTitle()
  }

  #follow(state: State, before: State): void {
    this.#showTitle()
    if (isAttending(state)) this.#letSleep ??= stayAwake()
    else {
      this.#letSleep?.()
      this.#letSleep = null
    }
    const isBoxOpened = before.poll?.phase === 'papers' && state.poll?.phase === 'urn'
    if (!isBoxOpened && !noticesOf(before, state).some(({ type }) => type === 'pollBegan')) return
    if (this.isSoundOn) void this.chime.play()
    // Before the first tap a browser refuses, and logs an error.
    if (navigator.userActivation?.hasBeenActive) navigator.vibrate?.(buzzes)
  }

  #showTitle(): void {
    const { state } = this.#client
    const { meeting, unseen, you } = state
    const isAsking = this.#hasPaper || isAsked(state)
    const mark = isAsking ? `● ${t('titlePoll')} – ` : unseen > 0 ? `(${t.number(unseen)}) ` : ''
    document.title = mark + (you ? `${you.name} – ` : '') + (meeting?.name ?? t('meeting'))
    const color = isAsking ? '%23c2410c' : '%23175c4c'
    document
      .querySelector('link[rel=icon]')
      ?.setAttribute(
        'href',
        `data:image/svg+xml,<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 16 16'><circle cx='8' cy='8' r='7' fill='${color}'/></svg>`,
      )
  }
}
