/** The name of an archive's first file, with which a tar file begins. */
const beginning = 'BELENIOS\0'

/** Whether a file begins as an archive does. This is a module of its own, so that asking loads no cryptography. */
export const isArchive = (bytes: Uint8Array): boolean =>
  String.fromCharCode(...bytes.subarray(0, beginning.length)) === beginning
