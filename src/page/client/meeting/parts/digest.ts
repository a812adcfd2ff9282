/** Computes the transcript's check code. Nobody needs that before the end. */
export { computeDigest } from '../member/digest.ts'
