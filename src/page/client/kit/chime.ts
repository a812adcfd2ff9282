import { pause } from './request.ts'

/** Tones that could not sound within this time are dropped. */
const lateMs = 500

/** Two soft tones. Most browsers let a page play sound only after the user has interacted with it, or with the page before it. */
export class Chime {
  #context: AudioContext | null = null

  constructor() {
    // A finger counts only once it is lifted, and a phone suspends the sound again when it is locked.
    for (const event of ['click', 'keydown']) window.addEventListener(event, () => void this.#resume())
  }

  async play(): Promise<void> {
    const context = await Promise.race([this.#resume(), pause(lateMs)])
    if (!context) return
    for (const [index, frequency] of [587.33, 880].entries()) {
      const start = context.currentTime + index * 0.18
      const tone = context.createOscillator()
      const volume = context.createGain()
      tone.frequency.value = frequency
      volume.gain.setValueAtTime(0, start)
      volume.gain.linearRampToValueAtTime(0.25, start + 0.02)
      volume.gain.exponentialRampToValueAtTime(0.001, start + 0.7)
      tone.connect(volume).connect(context.destination)
      tone.start(start)
      tone.stop(start + 0.75)
    }
  }

  /** Does not resolve for as long as the browser forbids sound. */
  async #resume(): Promise<AudioContext | null> {
    try {
      this.#context ??= new AudioContext()
      await this.#context.resume()
      return this.#context
    } catch {
      return null
    }
  }
}
