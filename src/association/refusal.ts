import { keepAcrossThreads } from '../edge/threads/errors.ts'

type Values = Readonly<Record<string, string | number>>

/**
 * Something that was asked for is not done. The page words it by `code` and `values`, as the text `refused.CODE`; a
 * command prints the message.
 */
export class Refusal extends Error {
  readonly code: string
  readonly values: Values
  readonly status: 400 | 401 | 403 | 404 | 409 | 413 | 429 | 503

  constructor(status: Refusal['status'], code: string, message: string, values: Values = {}) {
    super(message)
    this.status = status
    this.code = code
    this.values = values
  }
}

keepAcrossThreads('Refusal', Refusal)

/** A request has a field that its route does not take. */
export class UnknownField extends Refusal {
  constructor(field: string) {
    super(400, 'invalid', `${field || 'the body'} is not known`, { field })
  }
}

export const noGroup = (): Refusal => new Refusal(404, 'noGroup', 'there is no such group')

export const notAllowed = (): Refusal => new Refusal(403, 'notAllowed', 'your role does not allow this')

export const noMember = (): Refusal => new Refusal(404, 'noMember', 'there is no such member')
