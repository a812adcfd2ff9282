// The page imports this file.
import { formStamp } from '../../hub/base-stamps.ts'
import type { DeskData } from './data.ts'

/** Changes with whatever `POST vote.plan` replaces. */
export const planStamp = ({ plan, rules }: DeskData): number => formStamp([plan, rules])
