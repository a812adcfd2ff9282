import type { Route } from '../../../access/route.ts'
import { joinTable } from './join.ts'
import { resultTable } from './result-page.ts'
import { signInTable } from './sign-in.ts'

/** The routes below /join, /sign-in and /result. */
export const pageTable: readonly Route<never>[] = [...joinTable, ...signInTable, ...resultTable]
