/** Checks the archive of an election in Belenios' format. */
export { verifyArchive } from '../../../../belenios/verify.ts'
