import { asMessage } from '../../hub/json.ts'
import { reject, type Rejection } from '../../hub/rejection.ts'
import { type RefusalCode, refusalCodes, type RefusalValues } from './refusal-codes.ts'
import { fill } from './wording.ts'

type Given<Code extends RefusalCode> = keyof RefusalValues<Code> extends never ? [] : [RefusalValues<Code>]

export function refuse<Code extends RefusalCode>(code: Code, ...[given]: Given<Code>): Rejection {
  const { english, isPassing = false, label } = refusalCodes[code]
  const values = (given ?? {}) as Readonly<Record<string, string | number>>
  const text = fill(english, values)
  return reject(text, { again: isPassing, reason: label ?? text, code, values })
}

/** A refusal as the message of a schema. */
export const fault = <Code extends RefusalCode>(code: Code, ...given: Given<Code>): string =>
  asMessage(refuse(code, ...given))

export const invalid = (field: string): string => fault('invalid', { field })
export const missing = (field: string): string => fault('missing', { field })

const ofDatabase = [refuse('refusedByDatabase'), refuse('unknownCharacter'), refuse('tooLongForDatabase')]

/** The refusal for what `explain` says of an error. Nodes pass these on as text, whatever their release. */
export const refusedAs = (explained: string): Rejection =>
  ofDatabase.find(({ text }) => text === explained) ?? refuse('rollUnreadable', { fault: explained })

/** The rejection for non-admins and for screens. */
export const notPermitted = refuse('notPermitted')
export const unavailable = refuse('unavailable')
export const busy = refuse('busy')
export const meetingClosed = refuse('meetingClosed')
