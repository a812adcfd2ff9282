/** Room for the id that a command gets when it is sent. */
const idBytes = 32

/**
 * Whether a command is too long for a door that takes frames of `maxBytes`. The server would end the connection
 * without an answer, so it must not be sent.
 */
export const exceedsFrame = (command: object, maxBytes: number): boolean =>
  new TextEncoder().encode(JSON.stringify(command)).length + idBytes > maxBytes
