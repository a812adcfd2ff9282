import { isSame } from '../../edge/tokens/secret.ts'
import { printable } from '../../edge/text/printable.ts'
import { ZmtpError } from './zmtp-error.ts'
import { commandOf } from './zmtp-frames.ts'

/** The next step of a handshake. `metadata` holds the peer's properties, and completes the handshake. */
export type Step = Readonly<{
  reply: Buffer | null
  metadata: Buffer | null
  /** Set if the reply is a refusal, which ends the handshake. */
  refusal?: string
}>

/** Encrypts and decrypts what is sent after the handshake. */
export type Box = Readonly<{
  /** Encrypts a frame's flags and body. The result is sent in a frame without flags. */
  seal(flags: number, body: Uint8Array): Buffer
  /** @throws ZmtpError if the message is forged or replayed */
  open(sealed: Buffer): { flags: number; body: Buffer }
  /** The flags of a frame of which only the beginning was kept. */
  flagsOf(head: Buffer): number
}>

/** One side of a handshake of ZMTP 3 (RFC 37). An object serves one connection. */
export interface Mechanism {
  readonly name: 'NULL' | 'PLAIN' | 'CURVE'
  readonly isServer: boolean
  /** The first command; null if the other side begins. */
  begin(): Buffer | null
  /** @throws ZmtpError if the command is unexpected or malformed */
  answer(command: string, data: Buffer): Step
  /** Null if messages are not encrypted. Valid only after the handshake. */
  readonly box: Box | null
}

/** The credentials of the PLAIN mechanism. */
export type Credentials = Readonly<{ user: string; password: string }>

/** No authentication (RFC 37): the peers only exchange metadata. */
export function nullMechanism(metadata: Buffer): Mechanism {
  return {
    name: 'NULL',
    isServer: false,
    box: null,
    begin: () => commandOf('READY', metadata),
    answer: (command, data) => (command === 'READY' ? done(data) : unexpected(command)),
  }
}

/** The client side of PLAIN (RFC 24), which sends user and password in clear text. */
export function plainClient(metadata: Buffer, { user, password }: Credentials): Mechanism {
  return {
    name: 'PLAIN',
    isServer: false,
    box: null,
    begin: () => commandOf('HELLO', ...[user, password].map(shortText)),
    answer(command, data) {
      if (command === 'WELCOME') return { reply: commandOf('INITIATE', metadata), metadata: null }
      return command === 'READY' ? done(data) : unexpected(command)
    },
  }
}

/** The server side of PLAIN, which checks the peer's credentials. */
export function plainServer(metadata: Buffer, { user, password }: Credentials): Mechanism {
  const wanted = Buffer.concat([user, password].map(shortText))
  let isKnown = false
  return {
    name: 'PLAIN',
    isServer: true,
    box: null,
    begin: () => null,
    answer(command, data) {
      if (command === 'HELLO') {
        isKnown = isSame(data, wanted)
        if (isKnown) return { reply: commandOf('WELCOME'), metadata: null }
        // Refuse as ZeroMQ does, with a ZAP status code (RFC 27).
        const reply = commandOf('ERROR', shortText('400'))
        return { reply, metadata: null, refusal: 'a wrong user or password was given' }
      }
      if (command !== 'INITIATE' || !isKnown) return unexpected(command)
      return { reply: commandOf('READY', metadata), metadata: data }
    },
  }
}

export const done = (metadata: Buffer): Step => ({ reply: null, metadata })

export function unexpected(command: string): never {
  throw new ZmtpError(
    'broken',
    `the message bus sends the command ${printable(command.slice(0, 40))} in the handshake`,
  )
}

/** Encodes up to 255 bytes with a length prefix. */
function shortText(text: string): Buffer {
  const bytes = Buffer.from(text)
  return Buffer.concat([Buffer.from([bytes.length]), bytes])
}
