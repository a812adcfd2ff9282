import { isMisread } from '../../edge/files/text-file.ts'

/** Whether a name shows that it was saved in one encoding and read in another. */
export const hasDamagedLetters = (name: string): boolean =>
  /[?\ufffd]|\p{Ll}[ŠŸ€†…]/u.test(name) || isMisread(name)
