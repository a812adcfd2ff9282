// A message between threads would lose an error's class and fields, by which its catcher tells a refusal from a failure.

type ErrorClass = abstract new (...args: never[]) => Error

export type PackedError = Readonly<{ kind: string; message: string; stack: string; fields: object }>

const classes = new Map<string, ErrorClass>()
/** The kinds of received errors, which a thread passes on even if it lacks their class. */
const receivedKinds = new WeakMap<Error, string>()

/** Lets errors of this class keep it in another thread. Their fields have to be plain data. */
export function keepAcrossThreads(kind: string, errorClass: ErrorClass): void {
  classes.set(kind, errorClass)
}

export function packError(thrown: unknown): PackedError {
  const error = thrown instanceof Error ? thrown : new Error(String(thrown))
  const kind = receivedKinds.get(error) ?? [...classes].find(([, one]) => error instanceof one)?.[0] ?? ''
  const fields = Object.entries(error).filter(([, value]) => kind !== '' || typeof value === 'string')
  return { kind, message: error.message, stack: error.stack ?? '', fields: Object.fromEntries(fields) }
}

export function unpackError({ kind, message, stack, fields }: PackedError): Error {
  const error = Object.assign(new Error(message), fields, { stack })
  receivedKinds.set(error, kind)
  return Object.setPrototypeOf(error, (classes.get(kind) ?? Error).prototype) as Error
}
