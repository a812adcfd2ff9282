/** A command of a door's module that has failed. Each module's api.ts lists its codes. */
export class Refusal extends Error {
  override readonly name = 'Refusal'
  readonly code: string

  constructor(code: string, message = code) {
    super(message)
    this.code = code
  }
}

/** For a command that was sent, and whose answer will never come. */
export const inDoubt = (): Refusal => new Refusal('unknown', 'It may or may not have been done')

/** For a command that was never sent, because its client has ended. */
export const hasEnded = (ending: string): Refusal => new Refusal('ended', `The client has ended: ${ending}`)

/** A command's promise. */
export type Promised<Value = void> = { resolve: (value: Value) => void; reject: (error: Refusal) => void }
