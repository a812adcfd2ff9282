import { isRejection, reject, type Rejection } from '../../hub/rejection.ts'
import { type ElectionFault, electionFaults } from './secret/data.ts'
import { type VoteFault, voteFaults } from './data.ts'
import { keepAcrossThreads } from '../../edge/threads/errors.ts'

/** A request that is turned down. It is thrown, so that its transaction stores nothing. */
export class Refused extends Error {
  readonly rejection: Rejection
  readonly status: 403 | 409 | 413 | 422 | 503

  /** `item` or `place` says which question it is about. */
  constructor(rejection: Rejection, status: Refused['status'] = 422, about: Rejection['values'] = {}) {
    super(rejection.text)
    this.rejection = { ...rejection, values: { ...rejection.values, ...about } }
    this.status = status
  }
}

keepAcrossThreads('Refused', Refused)

const faults = { ...voteFaults, ...electionFaults }

export function refused(code: VoteFault | ElectionFault, about?: Rejection['values']): Refused {
  const [status, text] = faults[code]
  return new Refused(reject(text, { code }), status, about)
}

/** Returns the value, or throws it if it is a rejection. */
export function accepted<Value>(value: Value | Rejection, about?: Rejection['values']): Value {
  if (isRejection(value)) throw new Refused(value, 422, about)
  return value
}
