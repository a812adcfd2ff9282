/**
 * `old`: the other side speaks another protocol, as it will tomorrow. `refused`: it does not want us, or we cannot trust it,
 * until somebody changes a setting. `broken`: this connection has ended, and the next one may do better. `left`: the other
 * side has ended it in good order.
 */
export type ZmtpFault = 'old' | 'refused' | 'broken' | 'left'

/** Ends a connection to a ZeroMQ peer. The message is for people, without a password. */
export class ZmtpError extends Error {
  readonly fault: ZmtpFault

  constructor(fault: ZmtpFault, message: string) {
    super(message)
    this.fault = fault
  }
}

/** The reasons for a failed authentication. */
export const refusedPassword = 'the message bus refuses the user or the password'
export const refusedKey = 'the message bus refuses our key, or has another one itself than we were told'
