/**
 * `old`: the peer speaks an unsupported protocol. `refused`: authentication or configuration is wrong.
 * `broken`: the connection failed, and a retry may succeed. `left`: the peer closed it cleanly.
 */
export type ZmtpFault = 'old' | 'refused' | 'broken' | 'left'

/** Ends a connection to a ZeroMQ peer. The message is human-readable and contains no password. */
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
