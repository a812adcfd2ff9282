// The record digests sent to `plenum.v1` clients (docs/clients/assembly-protocol.md). Pages import these types.

/** `seal`: the digest of the record up to the line of this id, a SHA-256 in hex. */
export type SealData = Readonly<{ line: number; hash: string }>
