import { brotliDecompressSync } from 'node:zlib'

/** Opens a text that the build has packed, so that it takes little memory until it is needed. */
export const unpack = (packed: string): string =>
  brotliDecompressSync(Buffer.from(packed, 'base64')).toString()
